using System.Text.Json.Nodes;
using Custodian.Node.Host;
using Custodian.Node.Keys;
using Custodian.Node.Tests.Storage;
using Custodian.Node.Verify;
using Custodian.Server;
using Custodian.Server.Host;
using Custodian.Server.Replicas;
using Microsoft.Extensions.Logging.Abstractions;

namespace Custodian.Node.Tests.Host;

/// <summary>The commands of a node on PostgreSQL. <c>data=elsewhere</c> stands for another machine.</summary>
[Trait("Stage", "node")]
public sealed class SharedCommandTests : IAsyncLifetime
{
    private static readonly string[] Elsewhere = ["--override", "data=elsewhere"];

    private readonly NodeOnDisk _node = new(isShared: true);

    public async ValueTask InitializeAsync() => await DoneAsync("init");

    public ValueTask DisposeAsync()
    {
        _node.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task Init_AgainOnAnotherMachine_IsRefusedAndNoFolderHasAFile()
    {
        (int status, string said) = await _node.RunAsync(["init", .. Elsewhere]);

        Assert.Equal(ExitCode.Failed, status);
        Assert.Contains($"{_node.Database.Name} is there already", said, StringComparison.Ordinal);
        Assert.Empty(Directory.GetFileSystemEntries(_node["data"]).Concat(Directory.GetFileSystemEntries(_node["elsewhere"])));
    }

    [Fact]
    public async Task Serve_WithoutWitnesses_IsRefusedWithBothSettings()
    {
        (int status, string said) = await _node.RunAsync("serve");

        Assert.Equal(ExitCode.Usage, status);
        Assert.Contains("witness:set_files, or set database:postgres:accept_unnoticed_rollback to true", said, StringComparison.Ordinal);
        _node.Load("database:postgres:accept_unnoticed_rollback=true").RequireRollbackWatch();
    }

    [Fact]
    public async Task Account_DestroyedOnAnotherMachine_SaysThatCopiesStayAndVerifies()
    {
        string[] user = ["--set", "acme", "--issuer", "https://login.example", "--subject", "ann", .. Elsewhere];
        AccountId account = AccountId.Derive(SetId.Parse("acme"), "https://login.example", "ann");
        await using (NodeRuntime runtime = await NodeRuntime.OpenAsync(_node.Load(), CancellationToken.None))
        {
            Assert.IsType<DatabaseClock>(runtime.Store.Time);
            await runtime.Store.AddAsync(account, Samples.Record(account));
        }

        Assert.Contains("generation 1", await DoneAsync(["account", "show", .. user]), StringComparison.Ordinal);
        string said = await DoneAsync(["account", "destroy", "--yes", .. user]);

        Assert.Contains("PostgreSQL keeps the sealed key material", said, StringComparison.Ordinal);
        Assert.Contains("DestroyedByOperator", await DoneAsync(["audit", .. user]), StringComparison.Ordinal);
        Assert.EndsWith("\nsound\n", await DoneAsync(["verify", "--hsm", .. Elsewhere]), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Commands_WithoutAnIndexAndAConstraint_NameBoth()
    {
        _node.Database.Edit("DROP INDEX records_of_slot; ALTER TABLE accounts DROP CONSTRAINT accounts_row_key");
        string[] serve = ["serve", "--override", "database:postgres:accept_unnoticed_rollback=true"];

        (int Status, string Said)[] outcomes =
        [
            await _node.RunAsync("doctor"),
            await _node.RunAsync("verify"),
            await _node.RunAsync("status"),
            await _node.RunAsync(serve),
        ];

        Assert.Equal([ExitCode.Findings, ExitCode.Findings, ExitCode.NotReady, ExitCode.Failed], outcomes.Select(one => one.Status));
        Assert.All(outcomes, one => Assert.Contains("constraints: accounts_row_key, records_of_slot", one.Said, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Verify_TableDropped_NamesTheChangedTables()
    {
        _node.Database.Edit("DROP TABLE free_slots");

        (int status, string said) = await _node.RunAsync("verify");

        Assert.Equal(ExitCode.Findings, status);
        Assert.StartsWith("schema: the tables", said, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Status_TwoLiveReplicas_ListsThemAndTheLeader()
    {
        await using Presence first = await Loops.JoinAsync(_node.Database);
        await using Presence second = await Loops.JoinAsync(_node.Database);

        JsonArray listed = JsonNode.Parse((await _node.RunAsync("status", "--json")).Said)!["replicas"]!.AsArray();
        string said = (await _node.RunAsync("status")).Said;

        Assert.Equal(
            new Dictionary<string, bool> { [first.Id] = true, [second.Id] = false },
            listed.ToDictionary(replica => (string)replica!["id"]!, replica => (bool)replica!["is_leader"]!)
        );
        Assert.Contains("\nreplicas  2 live\n", said, StringComparison.Ordinal);
        Assert.Matches($"{first.Id} on .*: leader, ", said);
    }

    [Fact]
    public async Task KeysRotate_CommandOnAnotherMachineHoldsTheLock_IsRefusedUntilItEnds()
    {
        await using (await KeyLock.TakeAsync(_node.Load("data=elsewhere"), CancellationToken.None))
        {
            (int status, string said) = await _node.RunAsync("keys", "rotate", "--purpose", "seal");

            Assert.Equal(ExitCode.Failed, status);
            Assert.Contains("another 'custodian keys'", said, StringComparison.Ordinal);
        }

        Assert.Contains("custodian/seal/2", await DoneAsync("keys", "rotate", "--purpose", "seal"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task KeyLock_LeaseHasRunOut_IsNotConfirmed()
    {
        await using KeyLock keyLock = await KeyLock.TakeAsync(_node.Load(), CancellationToken.None);
        keyLock.Confirm();

        _node.Database.Edit("UPDATE leases SET until_ms = 0");

        Assert.Contains("lost its lock", Assert.Throws<OperatorException>(keyLock.Confirm).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Verify_DatabaseFailsMeanwhile_FailsWithoutAFinding()
    {
        using Sql other = _node.Database.OpenWriter();
        other.BeginWrite();
        other.Execute("LOCK TABLE free_slots");
        using NodeSecrets secrets = NodeSecrets.Draw();
        DatabaseOptions hurried = _node.Database with { BusyTimeout = TimeSpan.FromMilliseconds(10) };

        var failure = Assert.Throws<StorageException>(() =>
            new DatabaseVerifier(hurried, secrets, VerificationText.Progress).Run(CancellationToken.None)
        );

        Assert.True(failure.Driver!.IsHeld);
    }

    [Fact]
    public async Task Command_WhileAnotherReplacesTheDatabase_IsRefused()
    {
        await using Lease? alone = await Lease.TryTakeAsync(_node.Database, Lease.Alone);

        (int status, string said) = await _node.RunAsync("audit");

        Assert.Equal(ExitCode.Failed, status);
        Assert.Contains($"is at work on {_node.Database.Name}", said, StringComparison.Ordinal);
    }

    [Fact]
    public void KeepClaims_SecondReplicaHasAnotherClaim_IsRefused()
    {
        NodeConfiguration first = _node.Load();
        NodeConfiguration second = _node.Load("data=elsewhere", "issuers:0:subject_claim=oid");
        KeptClaims.Keep(first.Database, first.Issuers, NullLogger.Instance);

        var refused = Assert.Throws<OperatorException>(() => KeptClaims.Keep(second.Database, second.Issuers, NullLogger.Instance));

        Assert.Contains("set it back to 'sub'", refused.Message, StringComparison.Ordinal);
        Assert.Contains("the table subject_claims", refused.Message, StringComparison.Ordinal);
        Assert.Equal("sub", Assert.Single(KeptClaims.Read(second.Database)!).Value);
    }

    private async Task<string> DoneAsync(params string[] command)
    {
        (int status, string said) = await _node.RunAsync(command);
        Assert.True(status == ExitCode.Done, said);
        return said;
    }
}
