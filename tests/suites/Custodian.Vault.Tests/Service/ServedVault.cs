using System.Security.Cryptography.X509Certificates;
using Custodian.EndToEnd.Tests.Harness;
using Custodian.Server;
using Custodian.Server.Health;
using Custodian.Server.Host;
using Custodian.Server.Log;
using Custodian.Server.Tls;
using Custodian.Vault.Service.Host;
using Grpc.Core;
using Grpc.Net.Client;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Stub = Custodian.Vault.Protocol.Wire.Vault.VaultClient;

namespace Custodian.Vault.Tests.Service;

/// <summary>A vault that serves in this process, over TLS on loopback.</summary>
internal sealed class ServedVault : IAsyncDisposable
{
    private readonly VaultRuntime _runtime;
    private readonly WebApplication _app;
    private readonly TestLog _log;
    private readonly List<GrpcChannel> _channels = [];

    private ServedVault(VaultFolder folder, VaultRuntime runtime, WebApplication app, TestLog log)
    {
        (Folder, _runtime, _app, _log) = (folder, runtime, app, log);
        Address = new Uri(BareServer.AddressOf(app));
    }

    internal VaultFolder Folder { get; }

    internal Uri Address { get; }

    internal IServiceProvider Services => _app.Services;

    internal VaultRuntime Runtime => _runtime;

    /// <summary>Serves the vault of a folder; makes it if there is none.</summary>
    /// <param name="folder">The folder. The caller disposes it.</param>
    /// <param name="clock">The clock of its calls; the database's by default.</param>
    /// <param name="settings">Settings that replace the usual ones, as <c>name=value</c>.</param>
    internal static async Task<ServedVault> StartAsync(VaultFolder folder, TimeProvider? clock = null, params string[] settings)
    {
        if (!folder.Database.Exists() && !folder.Load(settings).Database.Exists())
        {
            Assert.Equal(0, await folder.RunAsync("init"));
        }

        VaultConfiguration configuration = folder.Load(settings);
        VaultRuntime runtime = await VaultRuntime.OpenAsync(configuration, NullLogger.Instance, CancellationToken.None);
        WebApplication app = WebServer.Build(runtime, ServerCertificate.Load(configuration.Tls), services =>
        {
            if (clock is not null)
            {
                services.AddSingleton(clock);
            }
        });
        var log = new TestLog();
        app.Services.GetRequiredService<ILoggerFactory>().AddProvider(log);
        await app.StartAsync();
        runtime.Readiness.Holds(ReadinessPart.Start);
        return new ServedVault(folder, runtime, app, log);
    }

    /// <summary>Takes the errors in the vault's log. A test must take those that it expects; others fail it.</summary>
    internal IReadOnlyList<string> TakeErrors() => _log.TakeWarnings(LogLevel.Error);

    /// <summary>Waits until a checkpoint covers all entries that the log has now.</summary>
    internal async Task WaitForCheckpointAsync()
    {
        long newest = await _runtime.Store.Database.ReadAsync(_runtime.Store.Log.ReadNewest, CancellationToken.None);
        await Eventually.HoldsAsync(() => Services.GetRequiredService<CheckpointLoop>().Newest?.Checkpoint.Size >= newest);
    }

    /// <summary>A client with a token for a user.</summary>
    internal Stub ClientFor(string subject) => Connect(Folder, Address, () => Folder.TokenFor(subject), _channels);

    /// <summary>Options of the SDK for a user.</summary>
    /// <param name="subject">The user.</param>
    /// <param name="clock">The clock of the user's device; the system's by default.</param>
    internal VaultOptions OptionsFor(string subject, TimeProvider? clock = null)
    {
        using var certificate = X509CertificateLoader.LoadCertificateFromFile(Folder.At("tls.pem"));
        var options = new VaultOptions
        {
            Vault = Formats.Person.Vault,
            Address = Address,
            Token = _ => ValueTask.FromResult(Folder.TokenFor(subject)),
            Pins = [OwnCertificate.PinOf(certificate)],
            ReadingKeyBits = 0,
            TimeProvider = clock ?? TimeProvider.System,
        };
        return Patient.AppliedTo(options);
    }

    /// <summary>A client with any token.</summary>
    internal Stub ClientWith(string token) => Connect(Folder, Address, () => token, _channels);

    /// <summary>A client of any vault that has a folder's certificate.</summary>
    internal static Stub Connect(VaultFolder folder, Uri address, Func<string> token, List<GrpcChannel> channels)
    {
        using var own = X509Certificate2.CreateFromPemFile(folder.At("tls.pem"), folder.At("tls.key"));
        byte[] expected = own.RawData;
        var handler = new SocketsHttpHandler
        {
            SslOptions =
            {
                RemoteCertificateValidationCallback = (_, shown, _, _) => shown!.GetRawCertData().AsSpan().SequenceEqual(expected),
            },
        };
        var credentials = CallCredentials.FromInterceptor(
            (_, metadata) =>
            {
                metadata.Add("authorization", $"Bearer {token()}");
                return Task.CompletedTask;
            }
        );
        var channel = GrpcChannel.ForAddress(
            address,
            new GrpcChannelOptions
            {
                HttpHandler = handler,
                DisposeHttpClient = true,
                Credentials = ChannelCredentials.Create(ChannelCredentials.SecureSsl, credentials),
                MaxReceiveMessageSize = 16 << 20,
            }
        );
        channels.Add(channel);
        return new Stub(channel);
    }

    public async ValueTask DisposeAsync()
    {
        _channels.ForEach(channel => channel.Dispose());
        await _app.StopAsync();
        await _app.DisposeAsync();
        await _runtime.DisposeAsync();
        if (TakeErrors() is { Count: > 0 } errors)
        {
            AfterTheTestAttribute.Fail(string.Join("\n", errors));
        }
    }
}
