using Custodian.Node.Host;
using Custodian.Node.Tests.Host;
using Custodian.Server;

namespace Custodian.Node.Tests.Sheets;

/// <summary>An operator names a sheet as any account.</summary>
[Trait("Database", "Both")]
public sealed class SheetCommandTests : IDisposable
{
    private readonly NodeOnDisk _node = new();

    [Fact]
    public async Task AccountShowAndDestroy_OfOneSheet_ShowItsClaim_AndLeaveTheOtherSheet()
    {
        string[] serves = ["--override", $"sets:0={ClientRecord.Set}"];
        (ClientSheet claimed, ClientSheet other) = (new ClientSheet(), new ClientSheet(SheetKind.Drawer, number: 4));
        Assert.Equal(ExitCode.Done, (await _node.RunAsync("init")).Status);
        await using (NodeRuntime runtime = await NodeRuntime.OpenAsync(_node.Load(), CancellationToken.None))
        {
            NodeStore store = runtime.Store;
            await store.DecideAsync(other.Name, account => other.Store(account, store.NowMs()), CancellationToken.None);
            await store.DecideAsync(claimed.Name, account => claimed.Store(account, store.NowMs()), CancellationToken.None);
            await store.DecideAsync(claimed.Name, account => SheetRule.Claim(account, claimed.Id, store.NowMs()), CancellationToken.None);
        }

        Assert.Contains("sheet TRUSTED, wait 604800 s, WAITING until ", await RunAsync(claimed, "show"), StringComparison.Ordinal);
        await RunAsync(claimed, "destroy", "--yes");

        Assert.Contains("DestroyedByOperator", await RunAsync(claimed, "show"), StringComparison.Ordinal);
        Assert.Contains("\"IDLE\"", await RunAsync(other, "show", "--json"), StringComparison.Ordinal);

        async Task<string> RunAsync(ClientSheet sheet, params string[] command)
        {
            string[] name = ["--set", sheet.Name.Set.Value, "--issuer", sheet.Name.Issuer, "--subject", sheet.Name.Subject];
            (int status, string said) = await _node.RunAsync(["account", .. command, .. name, .. serves]);
            Assert.True(status == ExitCode.Done, said);
            return said;
        }
    }

    public void Dispose() => _node.Dispose();
}
