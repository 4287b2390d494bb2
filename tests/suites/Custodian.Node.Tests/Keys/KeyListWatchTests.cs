using Custodian.Hsm.Tests;
using Custodian.Node.Keys;
using Custodian.Node.Tests.Storage;
using Custodian.Node.Verify;

namespace Custodian.Node.Tests.Keys;

/// <summary>Somebody plants keys in the token, or edits the list of the node's keys, while the node serves.</summary>
public sealed class KeyListWatchTests : SealedNodeTests
{
    [Fact]
    public async Task Watch_PlantedKey_IsNotUsedAndLoggedOnce()
    {
        await _node.AddAsync(1);
        TokenKey planted = TokenVersions.MakeInSoftHsm(KeyPurpose.Seal, 2);

        await using (_node.Watch(interval: TimeSpan.FromMilliseconds(10)))
        {
            await Eventually.HoldsAsync(() => _node.Log.Lines.Any(l => l.Contains("check the key", StringComparison.Ordinal)));
            await _node.CheckedAgainAsync();
        }

        string said = Assert.Single(_node.Log.TakeWarnings());
        Assert.Contains("custodian/seal/2", said, StringComparison.Ordinal);
        Assert.Contains(planted.Identity, said, StringComparison.Ordinal);
        Assert.Contains("the database does not list it", said, StringComparison.Ordinal);
        Assert.DoesNotContain("remove", said, StringComparison.Ordinal);
        await _node.AddAsync(1);
        Assert.Equal(2, (await _node.UseAsync()).Under(KeyPurpose.Seal, 1));
        Assert.Empty(await _node.FindingsOfKeysAsync());
    }

    public static TheoryData<string> Edits =>
        [
            "DELETE FROM key_list",
            "UPDATE key_list SET mac = zeroblob(32)",
            "UPDATE key_list SET list = zeroblob(4)",
            "UPDATE key_list SET list = CAST(list || x'01000000020100000000' AS BLOB)",
        ];

    [Theory]
    [Trait("Stage", "node")]
    [MemberData(nameof(Edits))]
    public async Task Watch_EditedList_NodeKeepsItsKeysAndLogsOnce(string sql)
    {
        SealedRecord record = await _node.AddAsync();
        uint version = await _node.RotateSealAsync(mayReseal: false);
        _node.Tamper(sql);

        await using (_node.Watch())
        {
            await Eventually.HoldsAsync(() => _node.Log.Lines.Any(l => l.Contains("keeps its present keys", StringComparison.Ordinal)));
            await _node.AddAsync();
        }

        Assert.Contains("key_list", Assert.Single(_node.Log.TakeWarnings()), StringComparison.Ordinal);
        Assert.Equal(1, (await _node.UseAsync()).Under(KeyPurpose.Seal, version));
        await _node.AssertEvaluatesAsync(record);
        Finding found = Assert.Single(await _node.FindingsOfKeysAsync());
        Assert.Equal(("key", "key_list"), (found.Part, found.Record));
    }

    /// <summary>The node wrote this list, but it is not the newest.</summary>
    [Fact]
    [Trait("Database", "Both")]
    public async Task Read_OlderListPutBack_IsRefusedAndFoundByDataUnderTheNewerKey()
    {
        await _node.AddAsync(2);
        string older = _node.PutBackOfTheList();
        uint version = await _node.RotateSealAsync();
        await using (_node.Watch())
        {
            await _node.ResealedAsync(version);
            Assert.Empty(_node.Log.TakeWarnings());
        }

        _node.Tamper(older);
        KeyStatus status = await _node.StatusAsync();

        Assert.Contains("the node's secrets are under custodian/seal/2", status.Refusal, StringComparison.Ordinal);
        Finding found = Assert.Single(await _node.FindingsOfKeysAsync());
        Assert.Equal("custodian/seal/2", found.Record);
        Assert.Contains("2 records are under it, but the list of the node's keys does not name it", found.What, StringComparison.Ordinal);
    }

    /// <summary>Before any data is under the newer key, only a running node can notice the older list.</summary>
    [Fact]
    [Trait("Database", "Both")]
    public async Task Watch_OlderListPutBack_IsNotUsed()
    {
        string older = _node.PutBackOfTheList();
        uint version = await _node.RotateSealAsync(mayReseal: false);
        await using KeyWatch watch = _node.Watch(interval: TimeSpan.FromMilliseconds(50));
        await Eventually.HoldsAsync(async () => (await _node.UseAsync()).FirstUseMs.ContainsKey((KeyPurpose.Seal, version)));
        Assert.Contains(version, _node.FoundKeys!.Of(KeyPurpose.Seal));

        _node.Tamper(older);
        await Eventually.HoldsAsync(() => _node.Log.Lines.Any(l => l.Contains("has lost keys", StringComparison.Ordinal)));
        Assert.Null(_node.FoundKeys);

        await _node.AddAsync();
        Assert.Equal(1, (await _node.UseAsync()).Under(KeyPurpose.Seal, version));
        Assert.Single(_node.Log.TakeWarnings());
    }

    /// <summary>In a database of an older version, keys were authorised by their labels alone.</summary>
    [Theory]
    [InlineData(EvaluationMode.Hsm)]
    [InlineData(EvaluationMode.Memory)]
    public async Task Open_DatabaseWithoutList_ListsItsFirstKeysInTheUpgradeOnly(EvaluationMode mode)
    {
        await ReopenAsync(mode);
        SealedRecord record = await _node.AddAsync();
        _node.Tamper(StoreFolder.BackTo(2));

        await _node.ReopenAsync(migrate: true);

        KeyList list = (await _node.Store.ReadKeyListAsync(CancellationToken.None))!;
        Assert.Equal((await _node.Hsm.RefreshKeysAsync()).InUse, list.Authorised);
        Assert.Null((await _node.StatusAsync()).Refusal);
        await _node.AssertEvaluatesAsync(record);

        // A key that is planted later is not on the list.
        TokenVersions.MakeInSoftHsm(KeyPurpose.Seal, 2);
        Assert.Equal(1U, (await _node.StatusAsync()).Newest(KeyPurpose.Seal));

        // If somebody deletes the list after the upgrade, it is not made again.
        _node.Tamper("DELETE FROM key_list");
        await _node.ReopenAsync(migrate: true);
        Assert.Null(await _node.Store.ReadKeyListAsync(CancellationToken.None));
    }

    /// <summary>Data under a later version shows that there was a list. So the first keys must not be listed automatically.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Open_ListDeletedAndSchemaSetBack_ListsNothingAndRefuses(bool isLaterKeyGone)
    {
        SealedRecord record = await _node.AddAsync();
        TokenKey key = await RotateAsync(isLaterKeyGone);
        await _node.AddAsync();
        if (isLaterKeyGone)
        {
            TokenVersions.DestroyInSoftHsm(KeyPurpose.Seal, key.Version);
            await _node.Hsm.RefreshKeysAsync();
        }

        _node.Tamper(StoreFolder.BackTo(2));
        await _node.ReopenAsync(migrate: true);

        Assert.Empty((await _node.Store.ReadKeyListAsync(CancellationToken.None))!.Keys);
        Assert.Contains("custodian keys adopt", (await _node.StatusAsync()).Refusal, StringComparison.Ordinal);
        await _node.AssertEvaluatesAsync(record);
    }

    [Fact]
    public async Task Watch_ChecksThatFailForLong_AreLoggedOnce()
    {
        _node.Hsm.OnRefresh = () => throw new HsmException(HsmErrorClass.Fatal, 0x30, "C_FindObjects", "The device is away.");

        await using (_node.Watch(interval: TimeSpan.FromMilliseconds(10)))
        {
            await _node.CheckedAgainAsync();
        }

        Assert.Contains("The device is away", Assert.Single(_node.Log.TakeWarnings()), StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Database", "Both")]
    public async Task Watch_UseRecordedWhileTheClockRanAhead_IsRecordedAgain()
    {
        await using KeyWatch watch = _node.Watch(interval: TimeSpan.FromMilliseconds(10));
        await Eventually.HoldsAsync(async () => (await _node.UseAsync()).FirstUseMs.Count == 3);

        _node.Tamper("UPDATE key_uses SET first_ms = first_ms + 31536000000");

        await Eventually.HoldsAsync(async () =>
            !await _node.Store.Database.ReadAsync(
                sql => KeyTables.IsUseAhead(sql, _node.Store.Time.GetUtcNow().ToUnixTimeMilliseconds()),
                CancellationToken.None
            )
        );
        KeyUse use = await _node.UseAsync();
        Assert.Equal(use.FirstUseMs[(KeyPurpose.Seal, 1)], use.FirstUseMs[(KeyPurpose.Wrap, 1)]);
    }

    /// <summary>Anybody with the PIN can put a wrap key there. A node that evaluates in memory does not use it.</summary>
    [Fact]
    public async Task Read_WrapKeyThatSomebodyPlanted_IsNamedAndNothingIsUnderIt()
    {
        await ReopenAsync(EvaluationMode.Memory);
        TokenVersions.MakeInSoftHsm(KeyPurpose.Wrap, 1);

        KeyStatus status = await _node.StatusAsync();

        Assert.Null(status.Refusal);
        Assert.Equal([KeyPurpose.Seal, KeyPurpose.Audit], status.Keys.InUse.Select(k => k.Purpose));
        UnusedKey planted = Assert.Single(status.Warnings);
        Assert.Equal("custodian/wrap/1", planted.Label);
        Assert.Contains("evaluates in memory", planted.Why, StringComparison.Ordinal);
        await _node.AssertEvaluatesAsync(await _node.AddAsync());
    }

    /// <summary>A proof has test data for the newest versions only. A label and a CKA_ID can be given to any key.</summary>
    [Fact]
    public async Task UntestedLabels_VersionsWithoutTestData_AreNamed()
    {
        SealedRecord record = await _node.AddAsync();
        uint version = await _node.RotateSealAsync(mayReseal: false);
        KeyInventory keys = await _node.Hsm.RefreshKeysAsync();
        var proof = new CloneProof
        {
            Format = 2,
            NodeId = "node-a",
            TokenSerial = "1",
            Keys = keys.Fit,
            AuditPublicKey = keys.SigningPoint.ToArray(),
            SealedSecret = await _node.Hsm.SealAsync(new byte[1], new byte[1]),
            SecretSha256 = [],
            SealedRecord = record.Record.SealedPart.ToArray(),
            EvaluatedSha256 = [],
        };

        Assert.Equal(2U, version);
        Assert.Equal(["custodian/seal/1"], proof.UntestedLabels);
        Assert.Empty((proof with { Keys = keys.InUse }).UntestedLabels);
    }

    private async Task<TokenKey> RotateAsync(bool isUsed)
    {
        if (!isUsed)
        {
            return TokenVersions.MakeInSoftHsm(KeyPurpose.Seal, 2);
        }

        await _node.RotateSealAsync(mayReseal: false);
        return (await _node.Hsm.RefreshKeysAsync()).Used(KeyPurpose.Seal);
    }
}
