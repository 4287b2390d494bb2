using System.Net.Security;
using System.Security.Cryptography.X509Certificates;
using Custodian.Client.Testing;
using Custodian.Vault.Tests.Service;
using Grpc.Core.Interceptors;
using Grpc.Net.Client;

namespace Custodian.Vault.Tests.Grants;

/// <summary>
/// Tests that the real vault and the one for tests of apps must both pass. Anna and a bank have accounts, and Anna has stored a passport.
/// </summary>
public abstract partial class VaultContract : IAsyncLifetime
{
    private protected readonly HeldWaits _waits = new();
    private readonly List<GrpcChannel> _channels = [];
    private Device _anna = null!;
    private Device _bank = null!;
    private Stored _passport = null!;

    public virtual async ValueTask InitializeAsync()
    {
        (_anna, _bank) = (await BeginAsync("anna"), await BeginAsync("bank"));
        _passport = await _anna.PutAsync(Encoding.UTF8.GetBytes("passport"));
    }

    public virtual ValueTask DisposeAsync()
    {
        _channels.ForEach(channel => channel.Dispose());
        return ValueTask.CompletedTask;
    }

    private protected abstract VaultOptions OptionsFor(string user);

    private Task<Device> BeginAsync(string user) => LogIn(user, TimeProvider.System.GetUtcNow().ToUnixTimeSeconds()).BeginAsync();

    /// <param name="issued">The token's <c>iat</c>.</param>
    private protected abstract string TokenFor(string user, long issued);

    private Device LogIn(string user, long issued)
    {
        string token = TokenFor(user, issued);
        VaultOptions options = OptionsFor(user);
        var tls = new SslClientAuthenticationOptions
        {
            RemoteCertificateValidationCallback = (_, shown, _, _) => options.Pins.Contains(OwnCertificate.PinOf((X509Certificate2)shown!)),
        };
        var channel = GrpcChannel.ForAddress(
            options.Address,
            new GrpcChannelOptions
            {
                HttpHandler = new SocketsHttpHandler { SslOptions = tls },
                DisposeHttpClient = true,
            }
        );
        _channels.Add(channel);
        var client = new Protocol.Wire.Vault.VaultClient(channel.Intercept(_ => new() { { "authorization", $"Bearer {token}" } }));
        return new Device(client, new Person(user));
    }
}

/// <summary>The contract at the real vault.</summary>
[Trait("Database", "Both")]
public sealed class ServedVaultContract : VaultContract
{
    private readonly VaultFolder _folder = new();
    private ServedVault _vault = null!;

    public override async ValueTask InitializeAsync()
    {
        _vault = await ServedVault.StartAsync(_folder, _waits);
        await base.InitializeAsync();
    }

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        await _vault.DisposeAsync();
        _folder.Dispose();
    }

    private protected override string TokenFor(string user, long issued) => _folder.TokenFor(user, issued);

    private protected override VaultOptions OptionsFor(string user) => _vault.OptionsFor(user);
}

/// <summary>The contract at the vault for tests of apps.</summary>
public sealed class TestVaultContract : VaultContract
{
    private TestVault _vault = null!;

    public override async ValueTask InitializeAsync()
    {
        _vault = await TestVault.StartAsync(Person.Vault, _waits);
        await base.InitializeAsync();
    }

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        await _vault.DisposeAsync();
    }

    private protected override string TokenFor(string user, long issued) =>
        TestTokens.For(Person.Vault.Value, user, "https://login.example", issued: issued);

    private protected override VaultOptions OptionsFor(string user) =>
        _vault.OptionsFor(user) with
        {
            Token = _ => ValueTask.FromResult(TestTokens.For(Person.Vault.Value, user, "https://login.example")),
        };
}
