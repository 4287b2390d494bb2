namespace Custodian.Hsm.Tests.Tpm;

/// <summary>A stored record, and the result that its key gave when it was made.</summary>
internal sealed record TpmRecord(byte[] Blob, byte[] Evaluated)
{
    internal static byte[] Aad { get; } = "a record"u8.ToArray();

    internal static async Task<TpmRecord> MakeAsync(IHsm hsm)
    {
        var prepared = await hsm.AdmittedAsync(place => hsm.PrepareAsync(place, P256.Generator, long.MaxValue, Aad));
        var adopted = await hsm.AdmittedAsync(place => hsm.AdoptAsync(place, prepared.SealedKey, 0, Aad, new byte[32], Aad));
        return new(adopted.SealedRecord!, prepared.Evaluated);
    }

    internal async Task AssertEvaluatesAsync(IHsm hsm) => Assert.Equal(Evaluated, (await EvaluateAsync(hsm, P256.Generator)).Evaluated);

    internal Task<Evaluation> EvaluateAsync(IHsm hsm, byte[] point) =>
        hsm.AdmittedAsync(place => hsm.EvaluateAsync(place, Blob, Aad, point));
}
