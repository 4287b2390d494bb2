namespace Custodian.Hsm.Tests;

/// <summary>The tests of key versions that every <see cref="IHsm"/> with a wrap key must pass.</summary>
public abstract class KeyVersionContract : SealAndAuditVersionContract
{
    private protected KeyVersionContract(IHsm hsm)
        : base(hsm) { }

    private protected override KeyPurpose[] Purposes => [KeyPurpose.Seal, KeyPurpose.Wrap, KeyPurpose.Audit];

    [Theory]
    [InlineData(4)]
    [InlineData(8)]
    public Task Evaluate_VersionThatTheTokenNeverHad_IsDataAndNothingElseIsDisturbed(int versionAt) =>
        AssertUnknownVersionIsDataAsync(versionAt, isOfSealKey: versionAt == 4);

    [Fact]
    public async Task Refresh_NewWrapKey_IsThatOfNewKeysAndPreparedOnesAreAdoptedUnderTheOld()
    {
        var prepared = await PrepareAsync();

        var version = await RotateAsync(KeyPurpose.Wrap);

        var record = await AdoptAsync(prepared.SealedKey);
        var newer = await PrepareAsync();
        Assert.Equal(VersionsOf(prepared.SealedKey).Wrap, VersionsOf(record).Wrap);
        Assert.True(VersionsOf(record).Wrap < version);
        Assert.Equal(version, VersionsOf(newer.SealedKey).Wrap);
        Assert.Equal(prepared.Evaluated, (await EvaluateAsync(record)).Evaluated);
        Assert.Equal(newer.Evaluated, (await EvaluateAsync(await AdoptAsync(newer.SealedKey))).Evaluated);
    }

    [Fact]
    public async Task Evaluate_WrapKeyThatIsGone_IsDataOfThatReasonAndNothingElseIsDisturbed()
    {
        var (record, _) = await NewRecordAsync();
        var gone = VersionsOf(record).Wrap!.Value;
        await RotateAsync(KeyPurpose.Wrap);
        var (newer, evaluated) = await NewRecordAsync();

        await DestroyAsync(Listed(KeyPurpose.Wrap, gone));

        // The operation itself finds that the key is gone, before any refresh.
        Assert.True((await AssertDataAsync(() => EvaluateAsync(record))).IsOfMissingKey);
        Assert.Equal(evaluated, (await EvaluateAsync(newer)).Evaluated);
        await Hsm.ProbeAsync(CancellationToken.None);
    }

    /// <summary>A record under a destroyed key could be stored but never evaluated.</summary>
    [Fact]
    public async Task Adopt_WrapKeyThatIsGone_IsRejectedAndAKeyUnderTheNewestIsAdopted()
    {
        var prepared = await PrepareAsync();
        var gone = VersionsOf(prepared.SealedKey).Wrap!.Value;
        await RotateAsync(KeyPurpose.Wrap);
        var newer = await PrepareAsync();

        await DestroyAsync(Listed(KeyPurpose.Wrap, gone));
        Assert.DoesNotContain(gone, (await Hsm.RefreshKeysAsync()).Of(KeyPurpose.Wrap));

        var refused = await TryAdoptAsync(prepared.SealedKey);
        Assert.Equal((AdoptOutcome.Rejected, null), (refused.Outcome, refused.SealedRecord));
        Assert.Equal(newer.Evaluated, (await EvaluateAsync(await AdoptAsync(newer.SealedKey))).Evaluated);
    }

    /// <summary>
    /// The HSM was not refreshed after the key was destroyed. The operation itself must find that out, and must not store a record that can
    /// never be evaluated.
    /// </summary>
    [Fact]
    public async Task Adopt_WrapKeyThatWentAMomentAgo_IsRejectedAndAKeyUnderTheNewestIsAdopted()
    {
        var prepared = await PrepareAsync();
        var gone = VersionsOf(prepared.SealedKey).Wrap!.Value;
        await RotateAsync(KeyPurpose.Wrap);
        var newer = await PrepareAsync();

        await DestroyAsync(Listed(KeyPurpose.Wrap, gone));

        Assert.Equal(AdoptOutcome.Rejected, (await TryAdoptAsync(prepared.SealedKey)).Outcome);
        Assert.Equal(newer.Evaluated, (await EvaluateAsync(await AdoptAsync(newer.SealedKey))).Evaluated);
        await Hsm.ProbeAsync(CancellationToken.None);
    }
}
