using Custodian.Hsm.Sealing;
using Custodian.Hsm.Tests.Isolation;
using Custodian.Hsm.Tests.Pins;

namespace Custodian.Hsm.Tests.Modes;

/// <summary>
/// Searches the host's memory for a record's key after an evaluation in memory: the key must be gone. The process is idle by then, so
/// nothing else has overwritten that memory. One test shows that somebody with the PIN can read the key from the record.
/// </summary>
public sealed class KeyInHostMemoryTests : IDisposable
{
    private static readonly byte[] Aad = [7];

    private readonly SoftHsmToken token = new();
    private readonly SeenEvents events = new();

    public void Dispose() => token.Dispose();

    [Fact]
    public async Task Host_AfterPrepareAdoptAndEvaluate_HasTheKeyNowhereInItsMemory()
    {
        await token.CreateKeysAsync(EvaluationMode.Memory);
        await using var hsm = await IsolatedHsm.OpenAsync(
            token.Options(sessions: 2, evaluation: EvaluationMode.Memory),
            TestHosts.Isolation(TestHosts.Sound(token), events.See),
            CancellationToken.None
        );
        var host = (await events.NextAsync<HostStarted>()).ProcessId;

        var prepared = await hsm.AdmittedAsync(a => hsm.PrepareAsync(a, P256.Generator, long.MaxValue, Aad));
        var key = KeyIn(BlobRole.PreparedKey, prepared.SealedKey);
        AssertNowhere(host, key);

        var record = (await hsm.AdmittedAsync(a => hsm.AdoptAsync(a, prepared.SealedKey, 0, Aad, new byte[32], Aad))).SealedRecord!;
        Assert.Equal(key, KeyIn(BlobRole.Record, record));
        AssertNowhere(host, key);

        await EvaluateAsync();
        AssertNowhere(host, key);

        await Task.WhenAll(Enumerable.Range(0, 64).Select(_ => EvaluateAsync()));
        AssertNowhere(host, key);

        // This process holds the key, so the search must find it here.
        Assert.NotEmpty(HostMemory.Holding(Environment.ProcessId, key));

        async Task EvaluateAsync()
        {
            var evaluation = await hsm.AdmittedAsync(a => hsm.EvaluateAsync(a, record, Aad, P256.Generator));
            Assert.Equal(prepared.Evaluated, evaluation.Evaluated);
        }
    }

    /// <summary>Commands such as <c>verify --hsm</c> evaluate records in their own process, not in a host.</summary>
    [Theory]
    [InlineData(EvaluationMode.Memory, false)]
    [InlineData(EvaluationMode.Hsm, true)]
    public async Task Open_InAnyProcess_ForbidsDumpsOfItWhereRecordsKeysComeToLieInIt(EvaluationMode mode, bool mayBeDumped)
    {
        await token.CreateKeysAsync(mode);
        OwnProcess.MayBeDumped = true;

        await using var hsm = await LocalHsm.OpenAsync(token.Options(evaluation: mode), CancellationToken.None);

        Assert.Equal(mayBeDumped, OwnProcess.MayBeDumped);
    }

    /// <summary>threat-model.md lists this residual risk: after the record is opened, the key works without the HSM.</summary>
    [Fact]
    public async Task ResidualRisk_PinHolderAtANodeInMemory_TakesTheKeyAndEvaluatesWithoutTheHsm()
    {
        await token.CreateKeysAsync(EvaluationMode.Memory);
        var point = P256.NewPoint();
        byte[] record,
            evaluated;
        await using (var hsm = await LocalHsm.OpenAsync(token.Options(evaluation: EvaluationMode.Memory), CancellationToken.None))
        {
            using var first = await hsm.AdmitAsync(CancellationToken.None);
            using var second = await hsm.AdmitAsync(CancellationToken.None);
            var prepared = await hsm.PrepareAsync(first!, point, long.MaxValue, Aad);
            (record, evaluated) = (
                (await hsm.AdoptAsync(second!, prepared.SealedKey, 0, Aad, new byte[32], Aad)).SealedRecord!,
                prepared.Evaluated
            );
        }

        using var taken = ECDiffieHellman.Create(
            new ECParameters { Curve = ECCurve.NamedCurves.nistP256, D = KeyIn(BlobRole.Record, record) }
        );

        using var asked = ECDiffieHellman.Create(
            new ECParameters
            {
                Curve = ECCurve.NamedCurves.nistP256,
                Q = new ECPoint { X = point[1..33], Y = point[33..] },
            }
        );
        Assert.Equal(evaluated, taken.DeriveRawSecretAgreement(asked.PublicKey));
    }

    // Searches for the key in both byte orders, because OpenSSL stores numbers in reverse. It searches for each half alone, because the
    // start of a freed block is overwritten. The module's path must be found: that proves that the search works.
    private static void AssertNowhere(int host, byte[] key)
    {
        byte[] reversed = [.. key.Reverse()];
        var known = System.Text.Encoding.ASCII.GetBytes(SoftHsmDirectory.ModulePath);
        var found = HostMemory.Holding(host, [key[..16], key[16..], reversed[..16], reversed[16..], known]);
        Assert.All(found.SkipLast(1), Assert.Empty);
        Assert.NotEmpty(found[^1]);
    }

    // Anybody with the PIN and the token can open what the seal key sealed. In this mode the key inside is not wrapped.
    private byte[] KeyIn(BlobRole role, byte[] blob)
    {
        using var connection = TokenConnection.Open(token.Options());
        var keys = KeyFinder.Find(connection, EvaluationMode.Memory, authorised: null);
        var opened = SealedBlob.Open(new TokenSession(connection.Anchor, keys), role, blob, Aad, new byte[blob.Length], out _);
        Assert.True(WrappedKeyContent.TryParse(EvaluationMode.Memory, role, opened, out var content));
        return content.Wrapped.ToArray();
    }
}
