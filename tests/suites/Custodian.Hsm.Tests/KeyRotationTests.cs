namespace Custodian.Hsm.Tests;

/// <summary>Tests the versions of a node's keys: making the next one, and retiring former ones.</summary>
public sealed class KeyRotationTests : IDisposable
{
    private readonly SoftHsmToken token = new();

    public void Dispose() => token.Dispose();

    /// <summary>
    /// Nobody can tell the two keys apart. After a rotation both still open their blobs, and new blobs use the new version.
    /// </summary>
    [Fact]
    public async Task Rotate_BesideTwoKeysOfOneIdentity_MakesAVersionThatIsUsed()
    {
        await token.CreateKeysAsync();
        token.Edit(session =>
            session.GenerateAesKey(TokenKeyTemplates.Seal(OptionalProtections.All, 1, Convert.FromHexString(token.Made![0].Identity)))
        );
        await Assert.ThrowsAsync<HsmException>(() => LocalHsm.OpenAsync(token.Options(), CancellationToken.None));

        var made = await TokenKeys.RotateAsync(token.Options(), KeyPurpose.Seal, 0, CancellationToken.None);

        await using var hsm = await LocalHsm.OpenAsync(token.With(made.Key), CancellationToken.None);
        Assert.Equal(made.Key, hsm.Keys.Used(KeyPurpose.Seal));
    }

    [Fact]
    public async Task Rotate_TokenWithoutKeys_IsRefusedAndMakesNone()
    {
        await Assert.ThrowsAsync<HsmException>(() => TokenKeys.RotateAsync(token.Options(), KeyPurpose.Seal, 0, CancellationToken.None));

        Assert.Empty(await TokenKeys.FindAsync(token.Options(), CancellationToken.None));
    }

    [Fact]
    public async Task Retire_OlderVersion_IsGoneAndTheNewestIsRefused()
    {
        await token.CreateKeysAsync();
        var first = token.Made![0];
        await Assert.ThrowsAsync<ArgumentException>(() => TokenKeys.RetireAsync(token.Options(), first, CancellationToken.None));
        var made = await TokenKeys.RotateAsync(token.Options(), KeyPurpose.Seal, 0, CancellationToken.None);
        await Assert.ThrowsAsync<ArgumentException>(() => TokenKeys.RetireAsync(token.Options(), first, CancellationToken.None));
        var options = token.With(made.Key);
        await Assert.ThrowsAsync<ArgumentException>(() =>
            TokenKeys.RetireAsync(options, first with { Identity = "00" }, CancellationToken.None)
        );

        await TokenKeys.RetireAsync(options, first, CancellationToken.None);

        foreach (var key in (TokenKey[])[first, made.Key, made.Key with { Version = 3 }])
        {
            await Assert.ThrowsAsync<ArgumentException>(() => TokenKeys.RetireAsync(options, key, CancellationToken.None));
        }
        var present = await TokenKeys.FindAsync(token.Options(), CancellationToken.None);
        Assert.Equal(["custodian/seal/2", "custodian/wrap/1", "custodian/audit/1"], present);
        Assert.Empty(TokenKeys.Lacking(present, EvaluationMode.Hsm));
    }

    [Fact]
    public async Task Retire_AuditVersion_OpensAnywayAndItsNumberIsNeverMadeAgain()
    {
        await token.CreateKeysAsync();
        var made = await TokenKeys.RotateAsync(token.Options(), KeyPurpose.Audit, 0, CancellationToken.None);

        await TokenKeys.RetireAsync(token.With(made.Key), token.Made![2], CancellationToken.None);

        // A database from before the rotation knows only the retired key. With it, the HSM opens but makes nothing new.
        await using (var hsm = await LocalHsm.OpenAsync(token.OpenOnly(), CancellationToken.None))
        {
            Assert.Equal([2U], hsm.Keys.Of(KeyPurpose.Audit));
            var refused = await Assert.ThrowsAsync<HsmException>(async () => await hsm.RefreshKeysAsync(token.Made));
            Assert.Contains("custodian/audit/1", refused.Message, StringComparison.Ordinal);
            Assert.Equal(made.Key, (await hsm.RefreshKeysAsync([.. token.Made!, made.Key])).Used(KeyPurpose.Audit));
        }
        Assert.Equal(
            "custodian/audit/3",
            (await TokenKeys.RotateAsync(token.Options(), KeyPurpose.Audit, 0, CancellationToken.None)).Label
        );
    }

    /// <summary>A database from before later rotations does not know their numbers. The token still has one of these versions.</summary>
    [Fact]
    public async Task Rotate_ByWhoDoesNotKnowALaterVersion_GoesAboveIt()
    {
        await token.CreateKeysAsync();
        var second = await TokenKeys.RotateAsync(token.Options(), KeyPurpose.Seal, 0, CancellationToken.None);
        var third = await TokenKeys.RotateAsync(token.With(second.Key), KeyPurpose.Seal, 0, CancellationToken.None);
        await TokenKeys.RetireAsync(token.With(second.Key, third.Key), second.Key, CancellationToken.None);

        Assert.Equal("custodian/seal/4", (await TokenKeys.RotateAsync(token.Options(), KeyPurpose.Seal, 0, CancellationToken.None)).Label);
    }
}
