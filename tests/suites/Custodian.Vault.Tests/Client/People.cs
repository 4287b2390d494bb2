using Custodian.Client.Testing;

namespace Custodian.Vault.Tests.Client;

/// <summary>A vault with users, each with a root of their own and as many devices as a test wants.</summary>
internal sealed class People : IAsyncDisposable
{
    internal static readonly VaultConsent Words = new("to open an account", "Bank, 1 High Street", "The bank reads your passport once.");

    private readonly List<VaultClient> _clients = [];

    private People(TestVault vault) => Vault = vault;

    internal TestVault Vault { get; }

    internal static DateTimeOffset Tomorrow { get; } = TimeProvider.System.GetUtcNow().AddDays(1);

    internal static async Task<People> StartAsync(TimeProvider? time = null) => new(await TestVault.StartAsync(time));

    internal static byte[] RootOf(string user) => SHA256.HashData(Encoding.UTF8.GetBytes(user));

    /// <summary>Opens a user's vault on another device.</summary>
    internal async Task<VaultClient> DeviceOf(string user, IVaultStore? store = null, byte[]? root = null)
    {
        VaultOptions options = Vault.OptionsFor(user) with { Store = store ?? new MemoryVaultStore() };
        VaultClient client = await VaultClient.OpenAsync(root ?? RootOf(user), options);
        _clients.Add(client);
        return client;
    }

    /// <summary>Makes two users contacts of each other.</summary>
    internal static async Task<(VaultContact AsOwner, VaultContact AsReader)> IntroduceAsync(VaultClient owner, VaultClient reader) =>
        (await reader.AddContactAsync("Anna", owner.Invitation), await owner.AddContactAsync("The bank", reader.InvitationJson));

    internal static Task<VaultItem> PutAsync(VaultClient client, string name, string text) =>
        client.PutAsync(new MemoryStream(Encoding.UTF8.GetBytes(text)), new VaultCard(name, "text/plain", name + ".txt"));

    internal static async Task<string> ReadAsync(VaultClient client, VaultItem item)
    {
        using var data = new MemoryStream();
        await client.GetAsync(item.Id, data);
        return Encoding.UTF8.GetString(data.ToArray());
    }

    public async ValueTask DisposeAsync()
    {
        _clients.ForEach(client => client.Dispose());
        await Vault.DisposeAsync();
    }
}
