namespace Custodian.Hsm.Tests.Faults;

/// <summary>An operation of an <see cref="IHsm"/> with a known result.</summary>
/// <param name="Run">Runs it. Fails the test if the result is wrong.</param>
/// <param name="Blobs">The functions in which it handles a blob from outside. If one of them fails, the blob may be at fault.</param>
internal sealed record KnownOperation(string Name, Func<IHsm, Task> Run, params Function[] Blobs)
{
    internal static readonly string[] Names = ["Prepare", "Adopt", "Evaluate", "Seal", "Open", "Sign", "Probe", "Reseal", "Refresh"];

    private static readonly byte[] Aad = [7];
    private static readonly byte[] Share = [.. Enumerable.Range(1, 32).Select(i => (byte)i)];

    /// <summary>All operations, with blobs made by this HSM.</summary>
    /// <param name="rotated">The keys to authorise after the blobs are made. If a newer seal key is among them, "Reseal" moves the record
    /// to that key.</param>
    internal static async Task<IReadOnlyDictionary<string, KnownOperation>> AllAsync(IHsm hsm, IReadOnlyList<TokenKey>? rotated = null)
    {
        var prepared = await hsm.AdmittedAsync(a => hsm.PrepareAsync(a, P256.Generator, long.MaxValue, Aad));
        var record = (await hsm.AdmittedAsync(a => hsm.AdoptAsync(a, prepared.SealedKey, 0, Aad, Share, Aad))).SealedRecord!;
        var secret = await hsm.SealAsync(Share, Aad);
        var seals = (await hsm.RefreshKeysAsync(rotated)).Of(KeyPurpose.Seal);
        KnownOperation[] all =
        [
            new("Prepare", PrepareAsync),
            new("Adopt", on => AdoptAsync(on, prepared.SealedKey), Function.Decrypt, Function.UnwrapKey),
            new("Evaluate", on => EvaluateAsync(on, record, prepared.Evaluated), Function.Decrypt, Function.UnwrapKey),
            new("Seal", async on => Assert.NotEmpty(await on.SealAsync(Share, Aad))),
            new("Open", async on => Assert.Equal(Share, await on.OpenAsync(secret, Aad)), Function.Decrypt),
            new("Sign", async on => Assert.Equal(64, (await on.SignAsync(Share)).Value.Length)),
            new("Probe", async on => await on.ProbeAsync(CancellationToken.None)),
            new("Reseal", on => ResealAsync(on, record, seals.Max()), Function.Decrypt),
            new("Refresh", async on => Assert.Equal(seals, (await on.RefreshKeysAsync()).Of(KeyPurpose.Seal))),
        ];
        return all.ToDictionary(operation => operation.Name);
    }

    private static async Task PrepareAsync(IHsm hsm)
    {
        var prepared = await hsm.AdmittedAsync(a => hsm.PrepareAsync(a, P256.Generator, long.MaxValue, Aad));
        Assert.NotEqual(new byte[32], prepared.Evaluated);
    }

    private static async Task AdoptAsync(IHsm hsm, byte[] sealedKey)
    {
        var adopted = await hsm.AdmittedAsync(a => hsm.AdoptAsync(a, sealedKey, 0, Aad, Share, Aad));

        // This throws, so that a rejected adoption looks like a blob that does not open.
        if (adopted.Outcome == AdoptOutcome.Rejected)
        {
            throw new HsmException(HsmErrorClass.Data, 0, "adopt", "Rejected.");
        }
        Assert.Equal(AdoptOutcome.Adopted, adopted.Outcome);
    }

    private static async Task EvaluateAsync(IHsm hsm, byte[] record, byte[] expected)
    {
        var evaluation = await hsm.AdmittedAsync(a => hsm.EvaluateAsync(a, record, Aad, P256.Generator));
        Assert.Equal(expected, evaluation.Evaluated);
        Assert.Equal(Share, evaluation.MaskedShare);
    }

    private static async Task ResealAsync(IHsm hsm, byte[] record, uint newest)
    {
        var next = await hsm.AdmittedAsync(a => hsm.ResealAsync(a, record, Aad));
        Assert.True(BlobVersions.TryRead(next, out var versions));
        Assert.Equal((newest, 1U), (versions.Seal, versions.Wrap ?? 1));
        Assert.Equal(record.Length, next.Length);
    }
}
