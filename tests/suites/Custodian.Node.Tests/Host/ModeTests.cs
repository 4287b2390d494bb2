using System.Diagnostics.Metrics;
using System.Text.Json.Nodes;
using Custodian.Node.Keys;
using Custodian.Node.Tests.Storage;
using Custodian.Server;
using Custodian.Server.Replicas;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;

namespace Custodian.Node.Tests.Host;

/// <summary>
/// Tests the evaluation mode of a node: the reports of the commands, that no command chooses the weaker mode by itself, and that nobody can
/// change the mode later.
/// </summary>
public sealed class ModeTests : IDisposable
{
    private static readonly NodeId Node = NodeId.TryParse("node-1", out NodeId id) ? id : throw new InvalidOperationException();

    private readonly NodeOnDisk _node = new();

    private SoftHsmToken Token => _node.Token;

    private DatabaseOptions Database => _node.Database;

    [Theory]
    [Trait("Stage", "node")]
    [InlineData(nameof(Function.EncryptInit))]
    [InlineData(nameof(Function.SignInit))]
    public async Task InitAndDoctor_ModuleThatServesInNoMode_AdviseNoOtherMode(string lacking)
    {
        using var module = new InterceptedModule();
        module.FailEvery(called => called == Function.DeriveKey || called.ToString() == lacking ? new ModuleFault(0x70) : null);

        (int refused, string ofInit) = await RunAsync("init");
        (int unfit, string ofDoctor) = await RunAsync("doctor");

        Assert.Equal((ExitCode.Failed, ExitCode.Findings), (refused, unfit));
        Assert.DoesNotContain("--evaluate-in-memory", ofInit + ofDoctor, StringComparison.Ordinal);
        Assert.Matches("\nUNFIT .* could serve neither", ofDoctor);
    }

    [Fact]
    [Trait("Stage", "node")]
    public async Task Init_ModuleWithoutRawEcdh_IsRefusedWithTheOptionAndItsCostAndServesWithIt()
    {
        using var module = new InterceptedModule();
        module.FailEvery(called => called == Function.DeriveKey ? new ModuleFault(0x70) : null);

        (int refused, string said) = await RunAsync("init");
        Assert.Equal(ExitCode.Failed, refused);
        Assert.Contains("The module does not derive a raw x-coordinate", said, StringComparison.Ordinal);
        Assert.Contains(
            "'custodian init --evaluate-in-memory' makes a node that does not need that, but then anybody who reads the memory",
            said,
            StringComparison.Ordinal
        );
        Assert.False(Database.Exists());
        Assert.Empty(await TokenKeys.FindAsync(Token.Options(), CancellationToken.None));

        (int unfit, said) = await RunAsync("doctor");
        Assert.Equal(ExitCode.Findings, unfit);
        Assert.Contains("'custodian init --evaluate-in-memory' makes a node that can", said, StringComparison.Ordinal);
        Assert.Equal(ExitCode.Done, (await RunAsync("doctor", "--evaluate-in-memory")).Status);

        (int made, said) = await RunAsync("init", "--evaluate-in-memory");
        Assert.Equal(ExitCode.Done, made);
        Assert.Contains("evaluates in memory: anybody who reads the memory", said, StringComparison.Ordinal);
        Assert.DoesNotContain("custodian/wrap/", said, StringComparison.Ordinal);
        Assert.Equal(EvaluationMode.Memory, NodeMode.Claimed(Database));

        // From now on, the database determines the mode.
        (int fit, said) = await RunAsync("doctor", "--json");
        Assert.Equal(ExitCode.Done, fit);
        Assert.Equal(
            ("memory", "memory"),
            (JsonNode.Parse(said)!["evaluation"]!.ToString(), JsonNode.Parse(said)!["modes"]!.AsArray().Single()!.ToString())
        );
    }

    [Fact]
    public async Task Init_ModuleThatServesBoth_EvaluatesInTheHsmUnlessTold()
    {
        (int made, string said) = await RunAsync("init", "--json");

        Assert.Equal(ExitCode.Done, made);
        Assert.Equal("hsm", JsonNode.Parse(said)!["evaluation"]!.ToString());
        Assert.Equal(EvaluationMode.Hsm, NodeMode.Claimed(Database));
        (int refused, said) = await RunAsync("doctor", "--evaluate-in-memory");
        Assert.Equal(ExitCode.Usage, refused);
        Assert.Contains("this node evaluates in the HSM, which cannot be changed", said, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Init_AgainOnTheKeysOfANodeThatEvaluatesInMemory_ReusesThemThereOnly()
    {
        await Token.CreateKeysAsync(EvaluationMode.Memory);

        (int refused, string said) = await RunAsync("init", "--reuse-keys");
        (int made, _) = await RunAsync("init", "--reuse-keys", "--evaluate-in-memory");

        Assert.Equal((ExitCode.Failed, ExitCode.Done), (refused, made));
        Assert.Contains("add --evaluate-in-memory", said, StringComparison.Ordinal);
    }

    /// <summary>The token has all keys, so only the mode can prevent opening.</summary>
    [Theory]
    [InlineData(EvaluationMode.Hsm, EvaluationMode.Memory)]
    [InlineData(EvaluationMode.Memory, EvaluationMode.Hsm)]
    public async Task Secrets_WhoseModeWasEditedInTheDatabase_DoNotOpen(EvaluationMode made, EvaluationMode edited)
    {
        await Token.CreateKeysAsync();
        Directory.CreateDirectory(Path.GetDirectoryName(Database.Path)!);
        await using (LocalHsm hsm = await OpenAsync(made))
        {
            await NodeDatabase.CreateAsync(Database, Node, hsm, TimeProvider.System);
        }

        await using (LocalHsm other = await OpenAsync(edited))
        {
            StorageException named = await Assert.ThrowsAsync<StorageException>(() => OpenSecretsAsync(other));
            Assert.Contains(
                $"of a node that evaluates {made.Words()}; this one evaluates {edited.Words()}",
                named.Message,
                StringComparison.Ordinal
            );
        }

        EditMode(edited == EvaluationMode.Memory ? (byte)2 : (byte)0);
        Assert.Equal(edited, NodeMode.Claimed(Database));
        foreach (EvaluationMode mode in EvaluationModes.All)
        {
            await using LocalHsm hsm = await OpenAsync(mode);
            await Assert.ThrowsAsync<StorageException>(() => OpenSecretsAsync(hsm));
        }

        (int refused, string said) = await RunAsync("status");
        Assert.Equal(ExitCode.Failed, refused);
        Assert.Contains("does not open the node's secrets", said, StringComparison.Ordinal);
    }

    /// <summary>Runs every command for keys on a node without a wrap key.</summary>
    [Fact]
    [Trait("Stage", "node")]
    [Trait("Database", "Both")]
    public async Task Keys_OfANodeThatEvaluatesInMemory_AreListedRotatedAndRetiredWithoutAWrapKey()
    {
        Assert.Equal(ExitCode.Done, (await RunAsync("init", "--evaluate-in-memory")).Status);
        Assert.Equal(["custodian/seal/1 newest", "custodian/audit/1 newest"], await ListAsync());

        foreach (
            string[] command in (string[][])
                [
                    ["rotate"],
                    ["retire", "--version", "1", "--yes"],
                    ["adopt", "--version", "1", "--yes"],
                ]
        )
        {
            (int refused, string why) = await RunAsync(["keys", .. command, "--purpose", "wrap"]);
            Assert.Equal(ExitCode.NotFound, refused);
            Assert.Contains("this node evaluates in memory and has no wrap key", why, StringComparison.Ordinal);
        }

        Assert.Equal(ExitCode.Done, (await RunAsync("keys", "rotate", "--purpose", "seal")).Status);
        Assert.Equal(ExitCode.Done, (await RunAsync("keys", "rotate", "--purpose", "audit")).Status);
        Assert.Equal(
            ["custodian/seal/2 newest", "custodian/seal/1 kept", "custodian/audit/2 newest", "custodian/audit/1 kept"],
            await ListAsync()
        );

        (int held, string said) = await RunAsync("keys", "retire", "--purpose", "seal", "--version", "1", "--yes");
        Assert.Equal(ExitCode.Failed, held);
        Assert.Contains("the node's own secrets are under it", said, StringComparison.Ordinal);
        (int allowed, said) = await RunAsync("keys", "reseal", "--override", "hsm:reseal_rate=0");
        Assert.Equal(ExitCode.Done, allowed);
        Assert.Contains("hsm:reseal_rate is 0", said, StringComparison.Ordinal);
        Assert.DoesNotContain("reseal_rate", (await RunAsync("keys", "reseal")).Said, StringComparison.Ordinal);
        await ServeUntilResealedAsync();
        using (Sql stray = Database.OpenWriter())
        {
            stray.InTransaction(() => stray.Run("INSERT INTO sealed_parts (slot, part) VALUES (9, ?1)", new byte[] { 1 }));
            (held, said) = await RunAsync("keys", "retire", "--purpose", "seal", "--version", "1", "--yes");
            Assert.Equal(ExitCode.Findings, held);
            Assert.Contains("to destroy it, add --with-findings", said, StringComparison.Ordinal);
            (held, said) = await RunAsync("keys", "retire", "--purpose", "seal", "--version", "2", "--yes", "--with-findings");
            Assert.Equal(ExitCode.Failed, held);
            Assert.Contains("it is the newest", said, StringComparison.Ordinal);
            (held, said) = await RunAsync("keys", "retire", "--purpose", "seal", "--version", "1", "--yes", "--with-findings");
            Assert.True(held == ExitCode.Done, said);
            stray.InTransaction(() => stray.Run("DELETE FROM sealed_parts"));
        }

        (int retired, said) = await RunAsync("keys", "retire", "--purpose", "audit", "--version", "1", "--yes");
        Assert.True(retired == ExitCode.Done, said);

        Assert.Equal(["custodian/seal/2 newest", "custodian/audit/2 newest", "custodian/audit/1 retired"], await ListAsync());

        // The public half of a retired audit key is kept.
        Assert.Equal(
            ["custodian/audit/1", "custodian/audit/2", "custodian/seal/2"],
            (await TokenKeys.FindAsync(Token.Options(), CancellationToken.None)).Order(StringComparer.Ordinal)
        );
        Assert.Equal(ExitCode.Done, (await RunAsync("verify", "--hsm")).Status);
        Assert.Contains("seal 2, no wrap key, audit 2", (await RunAsync("status")).Said, StringComparison.Ordinal);
    }

    [Fact]
    public void Claimed_NoDatabaseOrOneThatSaysNothing_IsTheStrongerPlace()
    {
        Assert.Equal(EvaluationMode.Hsm, NodeMode.Claimed(Database));
        Directory.CreateDirectory(Path.GetDirectoryName(Database.Path)!);
        File.WriteAllText(Database.Path, "no database");
        Assert.Equal(EvaluationMode.Hsm, NodeMode.Claimed(Database));
    }

    public void Dispose() => _node.Dispose();

    private Task<(int Status, string Said)> RunAsync(params string[] command) => _node.RunAsync(command);

    /// <summary>The labels and states of the keys in the command's output.</summary>
    private async Task<IEnumerable<string>> ListAsync()
    {
        (int status, string said) = await RunAsync("keys", "list", "--json");
        Assert.True(status == ExitCode.Done, said);
        JsonNode listed = JsonNode.Parse(said)!;
        Assert.Empty(listed["remarks"]!.AsArray());
        return listed["keys"]!.AsArray().Select(key => $"{key!["label"]} {key["state"]}");
    }

    /// <summary>
    /// Does the work of a serving node on its keys. Then lets the time pass in which clients may still use prepared keys from before.
    /// </summary>
    private async Task ServeUntilResealedAsync()
    {
        await using ServiceProvider services = new ServiceCollection().AddMetrics().BuildServiceProvider();
        await using LocalHsm hsm = await OpenAsync(EvaluationMode.Memory);
        await using NodeStore store = await StoreFolder.OpenAsync(Database, hsm);
        await using Presence presence = await Loops.JoinAsync(Database);
        await using (
            new KeyWatch(
                hsm,
                store,
                presence,
                new ResealPace(1000) { SecondPassDelay = TimeSpan.FromMilliseconds(50), RetryDelay = TimeSpan.FromMilliseconds(10) },
                new KeyMetrics(services.GetRequiredService<IMeterFactory>()),
                NullLogger.Instance,
                TimeSpan.FromMilliseconds(50)
            ).Started()
        )
        {
            await Eventually.HoldsAsync(async () =>
                await store.Database.ScanAsync(KeyTables.ReadUse, CancellationToken.None) is var use
                && use.HoldsSecrets(KeyPurpose.Seal, 2)
                && use.FirstUseMs.ContainsKey((KeyPurpose.Seal, 2))
            );
        }

        await store.Database.WriteApartAsync(sql => sql.Run("UPDATE key_uses SET first_ms = 1"), CancellationToken.None);
    }

    private Task<LocalHsm> OpenAsync(EvaluationMode mode) => LocalHsm.OpenAsync(Token.Options(evaluation: mode), CancellationToken.None);

    private async Task OpenSecretsAsync(IHsm hsm)
    {
        using NodeSecrets secrets = await NodeDatabase.OpenSecretsAsync(Database, NodeDatabase.ReadIdentity(Database), hsm);
    }

    private void EditMode(byte mechanism)
    {
        using Sql connection = Database.OpenWriter();
        byte[] secrets = NodeDatabase.ReadIdentity(Database).SealedSecrets.ToArray();
        secrets[3] = mechanism;
        connection.Write("UPDATE node SET secrets = ?1", secrets);
    }
}
