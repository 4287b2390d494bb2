using Custodian.Vault.Tests.Notices;
using Custodian.Vault.Tests.Operators;
using Grpc.Core;

namespace Custodian.Vault.Tests.Service;

/// <summary>The operator of a vault that is behind may put the newer database back, so the vault must confirm nothing that would be lost.</summary>
[Trait("Database", "Both")]
public sealed class BehindCallTests : IDisposable
{
    private readonly VaultFolder _folder = new();

    [Fact]
    public async Task Calls_WhileTheVaultIsBehind_StoreNothingUntilTheAcceptance()
    {
        await using ServedVault vault = await ServedVault.StartAsync(_folder);
        vault.StoreNotices();
        Device anna = await new Device(vault.ClientFor("anna"), new Person("anna")).BeginAsync();
        string dismissal = new Dismissal(anna.Person.Account, [1]).Sign(anna.Person.Signing);
        Dictionary<string, Func<Task>> calls = new()
        {
            ["Upload"] = () => anna.UploadAsync([1, 2, 3]),
            ["Ask"] = () => Device.AskAsync(vault.ClientFor("ben"), anna.Person, "an ask"),
            ["Dismiss"] = async () => await anna.Client.DismissAsync(new() { VaultId = Person.Vault.Value, Dismissal = dismissal }),
            ["Reset"] = anna.AskForResetAsync,
            ["SetAddresses"] = () => anna.SetAddressesAsync("anna@mail.example"),
        };

        await MarkBehindAsync(vault);

        Assert.Equal(calls.Keys.Select(name => $"{name} STORAGE_UNAVAILABLE"), await CallAllAsync());
        await vault.Runtime.Store.Restore.AcceptAsync(CancellationToken.None);
        Assert.Equal(calls.Keys.Select(name => $"{name} "), await CallAllAsync());

        async Task<List<string>> CallAllAsync()
        {
            List<string> results = [];
            foreach ((string name, Func<Task> call) in calls)
            {
                Exception? failure = await Record.ExceptionAsync(call);
                results.Add($"{name} {(failure is RpcException refused ? refused.Status.Detail.Split(':')[0] : failure?.Message)}");
            }

            return results;
        }
    }

    [Fact]
    public async Task Operator_WhileTheVaultIsBehind_CanSuspendButNotDestroy()
    {
        await using ServedVault vault = await ServedVault.StartAsync(_folder);
        Device anna = await new Device(vault.ClientFor("anna"), new Person("anna")).BeginAsync();
        await anna.PutAsync(Encoding.UTF8.GetBytes("passport"));
        await MarkBehindAsync(vault);

        await anna.EndLoginsAsync();
        Assert.Equal(0, await _folder.AccountAsync("suspend"));
        Assert.Equal(1, await _folder.AccountAsync("destroy --yes"));
        Assert.Equal(1, _folder.CountContents());

        await vault.Runtime.Store.Restore.AcceptAsync(CancellationToken.None);
        Assert.Equal(0, await _folder.AccountAsync("destroy --yes"));
    }

    public void Dispose() => _folder.Dispose();

    private static Task MarkBehindAsync(ServedVault vault) =>
        vault.Runtime.Store.Restore.MarkBehindAsync(TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds(), CancellationToken.None);
}
