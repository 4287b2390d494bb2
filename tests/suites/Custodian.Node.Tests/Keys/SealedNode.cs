using System.Diagnostics.Metrics;
using Custodian.Hsm.Tests;
using Custodian.Node.Keys;
using Custodian.Node.Tests.Api.Node;
using Custodian.Node.Tests.Storage;
using Custodian.Node.Verify;
using Custodian.Server.Replicas;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Custodian.Node.Tests.Keys;

/// <summary>A record that the HSM sealed, its evaluation of the generator, and its share.</summary>
internal sealed record SealedRecord(AccountId Account, StoredRecord Record, byte[] Evaluated, byte[] MaskedShare);

/// <summary>A token, an HSM, and a database with records that the HSM sealed. There is no server.</summary>
internal sealed class SealedNode : IAsyncDisposable
{
    internal static readonly NodeId Node = NodeId.Parse("node-a.example");

    private static readonly byte[] Generator = Convert.FromHexString(
        "046B17D1F2E12C4247F8BCE6E563A440F277037D812DEB33A0F4A13945D898C2964FE342E2FE1A7F9B8EE7EB4A7C0F9E162BCE33576B315ECECBB6406837BF51F5"
    );

    private readonly SoftHsmToken _token = new();
    private readonly string _folder = Directory.CreateTempSubdirectory("custodian-sealed-").FullName;
    private readonly ServiceProvider _services = new ServiceCollection().AddMetrics().BuildServiceProvider();
    private Presence _presence = null!;

    private SealedNode(bool isShared)
    {
        DatabaseOptions options = Patient.Store(Path.Combine(_folder, "custodian.db"));
        Options = isShared ? options.OnPostgres() : options.OfThisPass();
    }

    internal DatabaseOptions Options { get; }

    internal CuedHsm Hsm { get; private set; } = null!;

    internal NodeStore Store { get; private set; } = null!;

    internal TestLog Log { get; } = new();

    internal IMeterFactory Meters => _services.GetRequiredService<IMeterFactory>();

    /// <param name="isShared">Whether the database is PostgreSQL in every pass. This node leads its replicas.</param>
    internal static async Task<SealedNode> OpenAsync(EvaluationMode mode = EvaluationMode.Hsm, bool isShared = false)
    {
        var node = new SealedNode(isShared);
        await node._token.CreateKeysAsync(mode);
        node.Hsm = new CuedHsm(await LocalHsm.OpenAsync(node._token.Options(sessions: 4, evaluation: mode), CancellationToken.None));
        await NodeDatabase.CreateAsync(node.Options, Node, node.Hsm, TimeProvider.System);
        node.Store = await StoreFolder.OpenAsync(node.Options, node.Hsm);
        node._presence = await Loops.JoinAsync(node.Options);
        return node;
    }

    /// <summary>Closes the store and opens another on the same database.</summary>
    /// <param name="migrate">Whether an older schema is upgraded.</param>
    internal async Task ReopenAsync(bool migrate = false)
    {
        await Store.DisposeAsync();
        Store = await StoreFolder.OpenAsync(Options with { Migrate = migrate }, Hsm);
    }

    /// <summary>Stores a record for a new account, as Deposit and Activate would.</summary>
    internal async Task<SealedRecord> AddAsync()
    {
        AccountId account = Samples.NewAccount();
        StoredRecord record = Samples.Record(account, maxAttempts: 100);
        byte[] aad = SealedContext.OfRecord(Node, Store.RowOf(account).Span, record.Id);
        PreparedKey prepared = await AdmittedAsync(admission => Hsm.PrepareAsync(admission, Generator, long.MaxValue, aad));
        byte[] share = RandomNumberGenerator.GetBytes(32);
        AdoptedKey adopted = await AdmittedAsync(admission => Hsm.AdoptAsync(admission, prepared.SealedKey, 0, aad, share, aad));
        var added = new SealedRecord(account, record with { SealedPart = adopted.SealedRecord! }, prepared.Evaluated, share);
        await Store.AddAsync(account, added.Record);
        return added;
    }

    internal async Task<List<SealedRecord>> AddAsync(int count)
    {
        List<SealedRecord> records = [];
        while (records.Count < count)
        {
            records.Add(await AddAsync());
        }

        return records;
    }

    /// <summary>Makes the next seal key and lists it, so that the open HSM uses it.</summary>
    internal async Task<uint> RotateSealAsync(bool mayReseal = true)
    {
        uint next = (await Hsm.RefreshKeysAsync()).Newest(KeyPurpose.Seal) + 1;
        await ListAsync(TokenVersions.MakeInSoftHsm(KeyPurpose.Seal, next), mayReseal);
        Assert.Equal(
            next,
            (await Hsm.RefreshKeysAsync((await Store.ReadKeyListAsync(CancellationToken.None))!.Authorised)).Newest(KeyPurpose.Seal)
        );
        return next;
    }

    /// <summary>Makes the next audit key and lists it, so that the open HSM uses it.</summary>
    internal async Task RotateAuditAsync()
    {
        uint next = (await Hsm.RefreshKeysAsync()).Newest(KeyPurpose.Audit) + 1;
        await ListAsync(TokenVersions.MakeInSoftHsm(KeyPurpose.Audit, next), mayReseal: false);
        await Hsm.RefreshKeysAsync((await Store.ReadKeyListAsync(CancellationToken.None))!.Authorised);
    }

    /// <summary>Lists a key in the database.</summary>
    internal Task ListAsync(TokenKey key, bool mayReseal) =>
        Store.ChangeKeyListAsync(list => list!.With(new ListedKey(key, mayReseal)), CancellationToken.None);

    /// <summary>Changes the database without the node.</summary>
    internal void Tamper(string script)
    {
        if (Options.IsShared)
        {
            Options.Edit(script);
            return;
        }

        // Some scripts have a PRAGMA, which has no effect inside a transaction.
        using Sql sql = Options.OpenWriter();
        sql.Execute(script);
    }

    /// <summary>SQL that restores the present list.</summary>
    internal string PutBackOfTheList() =>
        $"UPDATE key_list SET list = {Literal("SELECT list FROM key_list")}, mac = {Literal("SELECT mac FROM key_list")}";

    /// <summary>SQL that restores the present sealed part of the first slot.</summary>
    internal string PutBackOfTheFirstPart() =>
        $"UPDATE sealed_parts SET part = {Literal("SELECT part FROM sealed_parts WHERE slot = 1")} WHERE slot = 1";

    /// <summary>The database's file, without its write-ahead log.</summary>
    internal Task<byte[]> ReadFileAsync() => File.ReadAllBytesAsync(Options.Path);

    /// <summary>Verifies the keys and returns the findings.</summary>
    internal async Task<IReadOnlyList<Finding>> FindingsOfKeysAsync()
    {
        using NodeSecrets secrets = await NodeDatabase.OpenSecretsAsync(Options, NodeDatabase.ReadIdentity(Options), Hsm);
        var report = new VerificationReport();
        await KeyVersionCheck.RunAsync(Options, secrets, () => Hsm.RefreshKeysAsync(), report);
        return report.Findings;
    }

    internal KeyWatch Watch(int rate = 100_000, TimeSpan? interval = null, TimeSpan? leftoverDelay = null) =>
        WatchOf(Hsm, Store, _presence, rate, interval, leftoverDelay);

    /// <summary>The same HSM with cues of its own, for another replica. This node closes it.</summary>
    internal CuedHsm AnotherHsm() => new(Hsm);

    /// <summary>What a watch has last told Describe of the token.</summary>
    internal KeyInventory? FoundKeys { get; private set; }

    /// <summary>The watch of any replica of this node.</summary>
    internal KeyWatch WatchOf(IHsm hsm, NodeStore store, Presence presence, int rate, TimeSpan? interval, TimeSpan? leftoverDelay = null) =>
        new KeyWatch(
            hsm,
            store,
            presence,
            new ResealPace(rate)
            {
                SecondPassDelay = TimeSpan.FromMilliseconds(50),
                LeftoverDelay = leftoverDelay ?? TimeSpan.FromMinutes(10),
                RetryDelay = TimeSpan.FromMilliseconds(10),
            },
            new KeyMetrics(Meters),
            new LoggerFactory([Log]).CreateLogger("keys"),
            interval
        )
        {
            Found = keys => FoundKeys = keys,
        }.Started();

    /// <summary>Waits until a <see cref="Watch"/> has checked the keys so often that it would warn again.</summary>
    internal Task CheckedAgainAsync()
    {
        int before = Hsm.Refreshes;
        return Eventually.HoldsAsync(() => Hsm.Refreshes > before + 30);
    }

    /// <summary>Verifies the database and counts what is under each key. Fails if there are findings, unless they are expected.</summary>
    internal Task<KeyReport> ReadVerifiedAsync(Action<VerificationReport>? checkFindings = null, TimeProvider? time = null) =>
        KeyReport.ReadVerifiedAsync(
            Options,
            Store,
            Hsm,
            TimeSpan.Zero,
            time ?? Store.Time,
            checkFindings ?? (found => Assert.Fail(string.Join('\n', found.Findings))),
            CancellationToken.None
        );

    internal Task<KeyStatus> StatusAsync() => KeyStatus.ReadAsync(Store, Hsm, CancellationToken.None);

    internal Task<KeyUse> UseAsync() => Store.Database.ScanAsync(KeyTables.ReadUse, CancellationToken.None);

    /// <summary>Waits until only this many records are under an older seal key.</summary>
    internal Task ResealedAsync(uint version, long but = 0) =>
        Eventually.HoldsAsync(async () =>
        {
            KeyUse use = await UseAsync();
            return use.SealedBefore(version) == but && use.HoldsSecrets(KeyPurpose.Seal, version);
        });

    /// <summary>Asserts that the record evaluates as it did when it was made.</summary>
    internal async Task AssertEvaluatesAsync(SealedRecord made)
    {
        StoredRecord record = (await Store.ReadAsync(made.Account)).Find(made.Record.Id)!;
        byte[] aad = SealedContext.OfRecord(Node, Store.RowOf(made.Account).Span, record.Id);
        Evaluation evaluation = await AdmittedAsync(admission => Hsm.EvaluateAsync(admission, record.SealedPart, aad, Generator));
        Assert.Equal(made.Evaluated, evaluation.Evaluated);
        Assert.Equal(made.MaskedShare, evaluation.MaskedShare);
    }

    /// <summary>Asserts that a whole verification finds nothing, and that the HSM opens this many sealed parts.</summary>
    internal async Task AssertSoundAsync(long sealedParts)
    {
        var progress = new VerificationProgress(_ => { }, TimeProvider.System);
        using NodeSecrets secrets = await NodeDatabase.OpenSecretsAsync(Options, NodeDatabase.ReadIdentity(Options), Hsm);
        VerificationReport report = new DatabaseVerifier(Options, secrets, progress).Run(CancellationToken.None);
        await KeyVersionCheck.RunAsync(Options, secrets, () => Hsm.RefreshKeysAsync(), report);
        await new SealedPartCheck(Node, Hsm).RunAsync(Options, report, progress, CancellationToken.None);
        Assert.True(report.IsSound, string.Join('\n', report.Findings));
        Assert.Equal(sealedParts, report.SealedParts);
    }

    public async ValueTask DisposeAsync()
    {
        await _presence.DisposeAsync();
        await Store.DisposeAsync();
        await Hsm.DisposeAsync();
        await _services.DisposeAsync();
        _token.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    /// <summary>The bytes that a query finds, as SQL.</summary>
    private string Literal(string query)
    {
        string hex = Convert.ToHexString(Options.Read(sql => sql.ReadFirst(query, found => found.Blob(0)))!);
        return Options.IsShared ? $"decode('{hex}', 'hex')" : $"x'{hex}'";
    }

    private async Task<T> AdmittedAsync<T>(Func<HsmAdmission, ValueTask<T>> operation)
    {
        using HsmAdmission admission = (await Hsm.AdmitAsync(CancellationToken.None))!;
        return await operation(admission);
    }
}
