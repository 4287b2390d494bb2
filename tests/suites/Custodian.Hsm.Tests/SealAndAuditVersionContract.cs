using System.Runtime.CompilerServices;

namespace Custodian.Hsm.Tests;

/// <summary>
/// The tests that every <see cref="IHsm"/> must pass when versions of its seal and audit keys are made and destroyed. The test class
/// of an HSM without a wrap key derives from this. It supplies an open HSM, and methods that make and destroy a version directly in it.
/// </summary>
public abstract class SealAndAuditVersionContract
{
    private const long Now = 1_800_000_000_000;
    private const long Later = Now + (15 * 60 * 1000);

    private static readonly byte[] Aad = Encoding.UTF8.GetBytes("record account 1 record 1");
    private static readonly byte[] OtherAad = Encoding.UTF8.GetBytes("record account 1 record 2");
    private static readonly byte[] Share = [.. Enumerable.Range(1, 32).Select(i => (byte)i)];

    // The HSM remembers the authorised keys as long as it is open, so all tests of a class share this list.
    private static readonly ConditionalWeakTable<IHsm, List<TokenKey>> AuthorisedAt = [];

    private protected SealAndAuditVersionContract(IHsm hsm) => Hsm = hsm;

    private protected IHsm Hsm { get; }

    private protected List<TokenKey> Authorised =>
        AuthorisedAt.GetValue(Hsm, static first => [.. first.RefreshKeysAsync().AsTask().GetAwaiter().GetResult().InUse]);

    private protected virtual KeyPurpose[] Purposes => [KeyPurpose.Seal, KeyPurpose.Audit];

    [Fact]
    public async Task Refresh_NewSealKey_IsThatOfNewBlobsAndTheOldOnesOpen()
    {
        var (record, evaluated) = await NewRecordAsync();
        var secret = await Hsm.SealAsync(Share, Aad);

        var version = await RotateAsync(KeyPurpose.Seal);

        var (newer, newerEvaluated) = await NewRecordAsync();
        Assert.True(VersionsOf(record).Seal < version);
        Assert.Equal(version, VersionsOf(newer).Seal);
        Assert.Equal(version, VersionsOf(await Hsm.SealAsync(Share, Aad)).Seal);
        Assert.Equal(evaluated, (await EvaluateAsync(record)).Evaluated);
        Assert.Equal(newerEvaluated, (await EvaluateAsync(newer)).Evaluated);
        Assert.Equal(Share, await Hsm.OpenAsync(secret, Aad));
    }

    [Fact]
    public async Task Refresh_NewAuditKey_SignsAndOldSignaturesVerifyEvenOnceTheirKeyIsGone()
    {
        var message = "an entry"u8.ToArray();
        var old = await Hsm.SignAsync(message);
        var oldPoint = (await Hsm.RefreshKeysAsync()).SigningPoint;

        var version = await RotateAsync(KeyPurpose.Audit);
        var signature = await Hsm.SignAsync(message);
        var byOlder = await Hsm.SignAsync(message, old.KeyVersion);
        await DestroyAsync(Listed(KeyPurpose.Audit, old.KeyVersion));
        var keys = await Hsm.RefreshKeysAsync();
        var gone = await Assert.ThrowsAsync<HsmException>(async () => await Hsm.SignAsync(message, old.KeyVersion));

        Assert.Equal(version, signature.KeyVersion);
        Assert.NotEqual(version, old.KeyVersion);
        Assert.DoesNotContain(old.KeyVersion, keys.Of(KeyPurpose.Audit));
        Assert.Equal(version, keys.Newest(KeyPurpose.Audit));
        Assert.True(gone.IsOfMissingKey);
        Assert.True(P256.Verifies(oldPoint, old, message));
        Assert.True(P256.Verifies(oldPoint, byOlder, message));
        Assert.True(P256.Verifies(keys.SigningPoint, signature, message));
        Assert.False(P256.Verifies(keys.SigningPoint, signature, Share));
        Assert.False(P256.Verifies(keys.SigningPoint, old, message));
        Assert.Equal(version, (await Hsm.SignAsync(message)).KeyVersion);
    }

    [Fact]
    public async Task Refresh_NothingCame_TellsTheVersionsThereAre()
    {
        var keys = await Hsm.RefreshKeysAsync();

        Assert.NotEmpty(keys.Of(KeyPurpose.Seal));
        Assert.Equal(keys.Of(KeyPurpose.Seal).Order().Distinct(), keys.Of(KeyPurpose.Seal));
        Assert.All(Purposes, purpose => Assert.Equal(keys.Of(purpose)[^1], keys.Newest(purpose)));
        Assert.All(keys.InUse, used => Assert.Contains(used, keys.Fit));
        Assert.Equal(keys.Newest(KeyPurpose.Audit), (await Hsm.SignAsync(Share)).KeyVersion);
    }

    [Fact]
    public async Task Reseal_RecordUnderAnOlderKey_IsUnderTheNewestAndEvaluatesAsBefore()
    {
        var (record, evaluated) = await NewRecordAsync();
        var version = await RotateAsync(KeyPurpose.Seal);
        if (Purposes.Contains(KeyPurpose.Wrap))
        {
            await RotateAsync(KeyPurpose.Wrap);
        }

        var resealed = await ResealAsync(record, Aad);

        Assert.Equal(new BlobVersions(version, VersionsOf(record).Wrap), VersionsOf(resealed));
        Assert.Equal(record.Length, resealed.Length);
        var evaluation = await EvaluateAsync(resealed);
        Assert.Equal(evaluated, evaluation.Evaluated);
        Assert.Equal(Share, evaluation.MaskedShare);
        Assert.Equal(evaluated, (await EvaluateAsync(record)).Evaluated);
    }

    [Fact]
    public async Task Reseal_NodeSecretUnderAnOlderKey_OpensToTheSame()
    {
        var secret = await Hsm.SealAsync(Share, Aad);
        var version = await RotateAsync(KeyPurpose.Seal);

        var resealed = await ResealAsync(secret, Aad);

        Assert.Equal(new BlobVersions(version, null), VersionsOf(resealed));
        Assert.Equal(Share, await Hsm.OpenAsync(resealed, Aad));
    }

    [Fact]
    public async Task Reseal_UnderTheNewestKeyAlready_IsTheSameBytes()
    {
        var (record, _) = await NewRecordAsync();

        Assert.Equal(record, await ResealAsync(record, Aad));
    }

    [Fact]
    public async Task Reseal_WhatDoesNotOpenHere_IsData()
    {
        var (record, evaluated) = await NewRecordAsync();
        var prepared = (await PrepareAsync()).SealedKey;
        await RotateAsync(KeyPurpose.Seal);

        await AssertDataAsync(() => ResealAsync(record, OtherAad));
        await AssertDataAsync(() => ResealAsync(prepared, Aad));
        foreach (var mutation in Mutations.PartOf(record))
        {
            await AssertDataAsync(() => ResealAsync(mutation, Aad));
        }
        Assert.Equal(evaluated, (await EvaluateAsync(record)).Evaluated);
    }

    [Fact]
    public async Task Open_KeyThatIsGone_IsDataOfThatReasonAndNothingElseIsDisturbed()
    {
        var prepared = await PrepareAsync();
        var (record, _) = await NewRecordAsync();
        var secret = await Hsm.SealAsync(Share, Aad);
        var gone = VersionsOf(record);
        await RotateAsync(KeyPurpose.Seal);
        var resealed = await ResealAsync(record, Aad);

        await DestroyAsync(Listed(KeyPurpose.Seal, gone.Seal));
        Assert.DoesNotContain(gone.Seal, (await Hsm.RefreshKeysAsync()).Of(KeyPurpose.Seal));

        Assert.True((await AssertDataAsync(() => EvaluateAsync(record))).IsOfMissingKey);
        Assert.True((await AssertDataAsync(async () => await Hsm.OpenAsync(secret, Aad))).IsOfMissingKey);
        Assert.True((await AssertDataAsync(() => ResealAsync(record, Aad))).IsOfMissingKey);
        Assert.Contains(
            $"custodian/seal/{gone.Seal}",
            (await AssertDataAsync(() => EvaluateAsync(record))).Message,
            StringComparison.Ordinal
        );
        Assert.Equal(AdoptOutcome.Rejected, (await TryAdoptAsync(prepared.SealedKey)).Outcome);
        Assert.Equal(Share, (await EvaluateAsync(resealed)).MaskedShare);
    }

    [Fact]
    public async Task Evaluate_PartsOfTwoRecordsPutTogether_IsData()
    {
        var (first, _) = await NewRecordAsync();
        var (second, _) = await NewRecordAsync();

        // A blob has the header, the IV and the ciphertext. In the ciphertext, a length of four bytes stands before the wrapped key.
        List<byte[]> mixed =
        [
            [.. first[..^16], .. second[^16..]],
            [.. first[..12], .. second[12..24], .. first[24..]],
        ];
        for (var take = 8; take < first.Length - 40; take += 13)
        {
            mixed.Add([.. first[..28], .. second[28..(28 + take)], .. first[(28 + take)..]]);
        }

        // All ciphertexts of KMS begin with their key's id, so a part from there changes nothing.
        foreach (var blob in mixed.Where(one => !one.SequenceEqual(first)))
        {
            await AssertDataAsync(() => EvaluateAsync(blob));
        }
    }

    [Fact]
    [Trait("Stage", "hsm-rest")]
    public async Task Everything_WhileVersionsCome_AllRight()
    {
        var records = await Task.WhenAll(Enumerable.Range(0, Effort.Times(3, 8)).Select(_ => NewRecordAsync()));
        using var stop = new CancellationTokenSource();

        var load = Task.WhenAll(
            records.Select(record =>
                Task.Run(async () =>
                {
                    var (blob, evaluated) = record;
                    while (!stop.IsCancellationRequested)
                    {
                        blob = await ResealAsync(blob, Aad);
                        Assert.Equal(evaluated, (await EvaluateAsync(blob)).Evaluated);
                        await NewRecordAsync();
                        Assert.Equal(64, (await Hsm.SignAsync(blob)).Value.Length);
                    }
                    return VersionsOf(await ResealAsync(blob, Aad)).Seal;
                })
            )
        );
        foreach (var purpose in (KeyPurpose[])[.. Purposes, KeyPurpose.Seal, KeyPurpose.Seal])
        {
            await RotateAsync(purpose);
        }
        await stop.CancelAsync();

        var newest = (await Hsm.RefreshKeysAsync()).Newest(KeyPurpose.Seal);
        Assert.All(await load, version => Assert.Equal(newest, version));
    }

    /// <summary>Makes a version directly in the token.</summary>
    private protected abstract Task<TokenKey> MakeAsync(KeyPurpose purpose, uint version);

    /// <summary>Destroys a version directly in the token. Of an audit key, only the private half is destroyed.</summary>
    private protected abstract Task DestroyAsync(TokenKey key);

    /// <summary>Changes the version at this offset of a record's header.</summary>
    private protected async Task AssertUnknownVersionIsDataAsync(int versionAt, bool isOfSealKey)
    {
        var (record, evaluated) = await NewRecordAsync();
        var other = (byte[])record.Clone();
        other[versionAt] = 0x77;

        var failure = await AssertDataAsync(() => EvaluateAsync(other));

        // The HSM looks for the version of the seal key first. The wrap key's version is authenticated data: a changed one fails earlier,
        // as a bad blob.
        Assert.Equal(isOfSealKey, failure.IsOfMissingKey);
        await Hsm.ProbeAsync(CancellationToken.None);
        Assert.Equal(evaluated, (await EvaluateAsync(record)).Evaluated);
    }

    private protected async Task<uint> RotateAsync(KeyPurpose purpose)
    {
        var before = await Hsm.RefreshKeysAsync();
        var next = before.Newest(purpose) + 1;
        var made = await MakeAsync(purpose, next);
        Assert.Equal(next - 1, (await Hsm.RefreshKeysAsync()).Newest(purpose));
        Authorised.Add(made);
        Assert.Equal(next, (await Hsm.RefreshKeysAsync([.. Authorised])).Newest(purpose));
        return next;
    }

    private protected TokenKey Listed(KeyPurpose purpose, uint version) =>
        Authorised.Single(key => key.Purpose == purpose && key.Version == version);

    private protected static BlobVersions VersionsOf(byte[] blob) =>
        BlobVersions.TryRead(blob, out var versions) ? versions : throw new InvalidOperationException("No blob.");

    private protected static async Task<HsmException> AssertDataAsync(Func<Task> operation)
    {
        var failure = await Assert.ThrowsAsync<HsmException>(operation);
        Assert.Equal(HsmErrorClass.Data, failure.Class);
        return failure;
    }

    private protected async Task<(byte[] Record, byte[] Evaluated)> NewRecordAsync()
    {
        var prepared = await PrepareAsync();
        return (await AdoptAsync(prepared.SealedKey), prepared.Evaluated);
    }

    private protected Task<PreparedKey> PrepareAsync() =>
        Hsm.AdmittedAsync(admission => Hsm.PrepareAsync(admission, P256.Generator, Later, Aad));

    private protected async Task<byte[]> AdoptAsync(byte[] sealedKey)
    {
        var adopted = await TryAdoptAsync(sealedKey);
        Assert.Equal(AdoptOutcome.Adopted, adopted.Outcome);
        return adopted.SealedRecord!;
    }

    private protected Task<AdoptedKey> TryAdoptAsync(byte[] sealedKey) =>
        Hsm.AdmittedAsync(admission => Hsm.AdoptAsync(admission, sealedKey, Now, Aad, Share, Aad));

    private protected Task<Evaluation> EvaluateAsync(byte[] record) =>
        Hsm.AdmittedAsync(admission => Hsm.EvaluateAsync(admission, record, Aad, P256.Generator));

    private Task<byte[]> ResealAsync(byte[] blob, byte[] aad) => Hsm.AdmittedAsync(admission => Hsm.ResealAsync(admission, blob, aad));
}
