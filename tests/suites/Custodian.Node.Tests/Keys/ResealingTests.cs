using Custodian.Hsm.Tests;
using Custodian.Node.Keys;
using Custodian.Node.Tests.Api.Node;
using Custodian.Node.Tests.Storage;
using Microsoft.Data.Sqlite;

namespace Custodian.Node.Tests.Keys;

/// <summary>Moving records and the node's secrets to a new seal key, during other work.</summary>
[Trait("Database", "Both")]
public sealed class ResealingTests : SealedNodeTests
{
    [Theory]
    [InlineData(EvaluationMode.Hsm)]
    [InlineData(EvaluationMode.Memory)]
    public async Task Watch_NewSealKey_MovesRecordsAndSecretsAndKeepsTheirContent(EvaluationMode mode)
    {
        await ReopenAsync(mode);
        List<SealedRecord> records = await _node.AddAsync(12);
        await _node.Store.EvaluateAsync(records[0].Account, records[0].Record.Id);
        StoredRecord charged = (await _node.Store.ReadAsync(records[0].Account)).Records[0];
        uint version = await _node.RotateSealAsync();
        SealedRecord later = await _node.AddAsync();

        await using (_node.Watch())
        {
            await _node.ResealedAsync(version);
        }

        KeyUse use = await _node.UseAsync();
        long wrapped = mode == EvaluationMode.Hsm ? 13 : 0;
        Assert.Equal((13L, wrapped, 0L), (use.Under(KeyPurpose.Seal, 2), use.Under(KeyPurpose.Wrap, 1), use.Unreadable));
        Assert.Equal(use.Records, (await _node.ReadVerifiedAsync()).Use.Records);
        StoredRecord found = (await _node.Store.ReadAsync(records[0].Account)).Records[0];
        Samples.AssertSame(charged with { SealedPart = found.SealedPart }, found);
        foreach (SealedRecord record in records)
        {
            await _node.AssertEvaluatesAsync(record);
            Assert.Equal(AuditKind.Resealed, (await _node.Store.ReadAuditAsync(record.Account))[^1].Entry!.Event.Kind);
        }

        Assert.Single(await _node.Store.ReadAuditAsync(later.Account));
        await _node.AssertSoundAsync(13);
        TokenVersions.DestroyInSoftHsm(KeyPurpose.Seal, 1);
        await _node.ReopenAsync();
        await _node.AssertEvaluatesAsync(records[^1]);
    }

    [Fact]
    public async Task Watch_NothingUnderAnOlderKey_WritesOnlyTheTimeOfUse()
    {
        await _node.AddAsync(2);

        await using (_node.Watch())
        {
            await Eventually.HoldsAsync(async () => (await _node.UseAsync()).FirstUseMs.Count == 3);
            await Eventually.HoldsAsync(() => _node.Log.Lines.Any(l => l.Contains("are made under", StringComparison.Ordinal)));
        }

        // The entry that began the log, and one for each record.
        Assert.Equal(3, (await _node.Store.ReadAuditAsync()).Count);

        // Each start begins this time again, because nobody knows which keys were in use before. A time that somebody wrote there does not
        // count.
        _node.Tamper("UPDATE key_uses SET first_ms = 1");
        await using (_node.Watch())
        {
            await Eventually.HoldsAsync(() => _node.Log.Lines.Count(l => l.Contains("are made under", StringComparison.Ordinal)) == 2);
        }

        Assert.All((await _node.UseAsync()).FirstUseMs.Values, since => Assert.True(since > 1));
    }

    [Fact]
    [Trait("Stage", "node")]
    public async Task Watch_RecordsChangedAndDestroyedMeanwhile_KeepsEveryChange()
    {
        // This is more than the store reads in one page.
        List<SealedRecord> records = await _node.AddAsync(Effort.Times(300, 3_000));
        uint version = await _node.RotateSealAsync();
        SealedRecord[] doomed = [.. records.Where((_, i) => i % 3 == 0)];
        SealedRecord[] charged = [.. records.Except(doomed)];

        await using (_node.Watch())
        {
            // The store refuses calls once too many wait.
            ParallelOptions bounded = new() { MaxDegreeOfParallelism = 200 };
            await Task.WhenAll(Parallel.ForEachAsync(charged, bounded, async (r, _) =>
                {
                    for (int i = 0; i < 5; i++)
                    {
                        Assert.NotNull((await _node.Store.EvaluateAsync(r.Account, r.Record.Id)).Answer);
                    }
                }), Parallel.ForEachAsync(doomed, bounded, async (r, _) => await _node.Store.DestroyAsync(r.Account, r.Record.Id)));
            await _node.ResealedAsync(version);
        }

        foreach (SealedRecord record in charged)
        {
            Assert.Equal(5, (await _node.Store.ReadAsync(record.Account)).Records[0].Charges.Length);
            await _node.AssertEvaluatesAsync(record);
        }

        foreach (SealedRecord record in doomed)
        {
            Assert.Empty((await _node.Store.ReadAsync(record.Account)).Records);
        }

        await _node.AssertSoundAsync(charged.Length);
    }

    [Fact]
    public async Task Watch_StoppedRepeatedly_ContinuesAndResealsEachRecordOnce()
    {
        List<SealedRecord> records = await _node.AddAsync(40);
        uint version = await _node.RotateSealAsync();

        for (long left = 40; left > 0; )
        {
            // The watch is stopped at any moment. However late that is, it has resealed at most ten more records.
            _node.Hsm.GrantOnly(10);
            await using (_node.Watch(rate: 400))
            {
                long before = left;
                await Eventually.HoldsAsync(async () => (left = (await _node.UseAsync()).SealedBefore(version)) < before);
            }

            left = (await _node.UseAsync()).SealedBefore(version);
            await _node.ReopenAsync();
        }

        _node.Hsm.GrantOnly(null);
        foreach (SealedRecord record in records)
        {
            await _node.AssertEvaluatesAsync(record);
            Assert.Single(await _node.Store.ReadAuditAsync(record.Account), e => e.Entry!.Event.Kind == AuditKind.Resealed);
        }

        await _node.AssertSoundAsync(40);
    }

    [Fact]
    public async Task Watch_HsmFailsAndIsBusy_ContinuesAfterwards()
    {
        await _node.AddAsync(8);
        uint version = await _node.RotateSealAsync();
        _node.Hsm.IsFull = true;
        _node.Hsm.FailNext(new HsmException(HsmErrorClass.Fatal, 0x30, "C_Encrypt", "The HSM is away."));

        await using (_node.Watch())
        {
            await Eventually.HoldsAsync(() => _node.Hsm.Admissions > 20);
            Assert.Equal(8, (await _node.UseAsync()).SealedBefore(version));
            _node.Hsm.IsFull = false;
            await _node.ResealedAsync(version);
        }

        Assert.Contains(
            "resealing pauses and is tried again: The HSM is away",
            Assert.Single(_node.Log.TakeWarnings()),
            StringComparison.Ordinal
        );
        await _node.AssertSoundAsync(8);
    }

    [Theory]
    [InlineData("a part that the HSM does not open")]
    [InlineData("the part of another record")]
    [InlineData("a row that was edited")]
    [Trait("Database", "Sqlite")]
    public async Task Watch_OneRecordIsDamaged_IsLoggedOnceAndTheOthersAreResealed(string fault)
    {
        List<SealedRecord> records = await _node.AddAsync(6);
        uint version = await _node.RotateSealAsync();
        await SpoilAsync(fault);

        await using (_node.Watch())
        {
            await _node.ResealedAsync(version, but: 1);

            // There are at least two passes. Only the first one warns.
            await Eventually.HoldsAsync(() =>
                _node.Log.Lines.Count(l => l.Contains("no readable record is left", StringComparison.Ordinal)) >= 2
            );
        }

        Assert.Contains("1 records stay under an older seal key", Assert.Single(_node.Log.TakeWarnings()), StringComparison.Ordinal);
        foreach (SealedRecord record in records.Skip(1))
        {
            await _node.AssertEvaluatesAsync(record);
        }
    }

    /// <summary>For example, an older seal key or a row is restored much later.</summary>
    [Fact]
    [Trait("Database", "Sqlite")]
    public async Task Watch_DamagedRecordIsRepaired_IsResealedWithoutARestart()
    {
        List<SealedRecord> records = await _node.AddAsync(2);
        uint version = await _node.RotateSealAsync();
        string whole = _node.PutBackOfTheFirstPart();
        await SpoilAsync("a part that the HSM does not open");

        await using (_node.Watch(leftoverDelay: TimeSpan.FromMilliseconds(100)))
        {
            await Eventually.HoldsAsync(() =>
                _node.Log.Lines.Count(l => l.Contains("no readable record is left", StringComparison.Ordinal)) >= 3
            );
            _node.Tamper(whole);
            await _node.ResealedAsync(version);
        }

        Assert.Contains("1 records stay under an older seal key", Assert.Single(_node.Log.TakeWarnings()), StringComparison.Ordinal);
        await _node.AssertEvaluatesAsync(records[0]);
        await _node.AssertSoundAsync(2);
    }

    [Fact]
    public async Task Watch_ResealingNotAllowedYet_OnlyNewRecordsAreUnderTheNewKey()
    {
        await _node.AddAsync(3);
        uint version = await _node.RotateSealAsync(mayReseal: false);
        await _node.AddAsync(1);

        await using (_node.Watch(interval: TimeSpan.FromMilliseconds(10)))
        {
            await Eventually.HoldsAsync(async () => (await _node.UseAsync()).FirstUseMs.ContainsKey((KeyPurpose.Seal, version)));
            await _node.CheckedAgainAsync();
            KeyUse before = await _node.UseAsync();
            Assert.Equal(
                (3L, 1L, true),
                (before.Under(KeyPurpose.Seal, 1), before.Under(KeyPurpose.Seal, version), before.HoldsSecrets(KeyPurpose.Seal, 1))
            );
            await _node.ListAsync((await _node.Hsm.RefreshKeysAsync()).Used(KeyPurpose.Seal), mayReseal: true);
            await _node.ResealedAsync(version);
        }

        await _node.AssertSoundAsync(4);
    }

    /// <summary>
    /// The operator rotates again during a pass. Resealing is allowed for the previous version only, because the new key has no clone yet.
    /// </summary>
    [Fact]
    public async Task Watch_RotatedAgainDuringAPass_NothingMovesToTheNewestKeyBeforeItIsAllowed()
    {
        await _node.AddAsync(12);
        uint second = await _node.RotateSealAsync();
        _node.Hsm.GrantOnly(5);
        await using KeyWatch watch = _node.Watch(interval: TimeSpan.FromMilliseconds(10));
        await Eventually.HoldsAsync(async () => (await _node.UseAsync()).Under(KeyPurpose.Seal, second) == 5);

        // The HSM uses the new key before the watch notices it. The pass goes on, and tries its records again and again.
        Stall check = _node.Hsm.StallRefresh();
        await check.Reached;
        uint third = await _node.RotateSealAsync(mayReseal: false);
        _node.Hsm.GrantOnly(null);
        int asked = _node.Hsm.Admissions;
        await Eventually.HoldsAsync(() => _node.Hsm.Admissions > asked + 20);
        check.LetGo();

        await Eventually.HoldsAsync(async () => (await _node.UseAsync()).FirstUseMs.ContainsKey((KeyPurpose.Seal, third)));
        await _node.CheckedAgainAsync();
        KeyUse held = await _node.UseAsync();
        Assert.Equal(
            (7L, 5L, 0L),
            (held.Under(KeyPurpose.Seal, 1), held.Under(KeyPurpose.Seal, second), held.Under(KeyPurpose.Seal, third))
        );
        Assert.False(held.HoldsSecrets(KeyPurpose.Seal, third));

        await _node.ListAsync((await _node.Hsm.RefreshKeysAsync()).Used(KeyPurpose.Seal), mayReseal: true);
        await _node.ResealedAsync(third);
        await _node.AssertSoundAsync(12);
    }

    [Fact]
    [Trait("Database", "Sqlite")]
    public async Task Watch_ReaderHoldsTheLog_FormerPartsAreErasedAfterwards()
    {
        await _node.AddAsync(3);
        uint version = await _node.RotateSealAsync();
        byte[][] former =
        [
            .. (await _node.Store.Database.ReadAsync(sql => KeyTables.ReadParts(sql, long.MinValue), CancellationToken.None)).Select(p =>
                p.Part
            ),
        ];
        using SqliteConnection reader = Patient.Connect(_node.Options.Path);
        reader.Run("BEGIN");
        reader.Number("SELECT count(*) FROM sealed_parts");

        await using (_node.Watch())
        {
            await _node.ResealedAsync(version);
            Assert.Equal(3, former.Count(InLog));
            reader.Run("COMMIT");

            // The log's length proves nothing, because the node may write to it again.
            await Eventually.HoldsAsync(() => !former.Any(InLog));
        }

        bool InLog(byte[] part) => FileInUse.Read(_node.Options.Path + "-wal").AsSpan().IndexOf(part) >= 0;
    }

    private async Task SpoilAsync(string fault)
    {
        // This is the first record's slot. The store is closed, so that it has nothing of it in its cache.
        string sql = fault switch
        {
            "a row that was edited" => "UPDATE records SET stored_ms = stored_ms + 1 WHERE slot = 1",
            "the part of another record" => "UPDATE sealed_parts SET part = (SELECT part FROM sealed_parts WHERE slot = 2) WHERE slot = 1",
            _ => """
                UPDATE sealed_parts
                SET part = CAST(substr(part, 1, 30) || iif(substr(part, 31, 1) = x'FF', x'00', x'FF') || substr(part, 32) AS BLOB)
                WHERE slot = 1
                """,
        };
        await _node.Store.DisposeAsync();
        _node.Tamper(sql);
        await _node.ReopenAsync();
    }
}
