using static Net.Pkcs11Interop.Common.CKA;

namespace Custodian.Hsm.Tests;

/// <summary>Tests how an open HSM learns of keys that came later, those of other programs included.</summary>
public sealed class KeyRefreshTests : IDisposable
{
    private readonly SoftHsmToken token = new();

    public void Dispose() => token.Dispose();

    /// <summary>
    /// If an authorised key does not work, the HSM must still open: the operator's commands need it to authorise another key.
    /// </summary>
    [Theory]
    [InlineData(KeyPurpose.Seal)]
    [InlineData(KeyPurpose.Wrap)]
    public async Task Refresh_AuthorisedKeyThatDoesNotWork_IsNamedAndTheNextVersionIsTaken(KeyPurpose purpose)
    {
        await token.CreateKeysAsync();
        TokenKey idle;
        using (var connection = TokenConnection.Open(token.Options()))
        using (var session = connection.OpenSession(readWrite: true))
        {
            idle = PlantedKeys.MakeIdle(session, purpose, 2);
            var refused = Assert.Throws<HsmException>(() =>
                SelfTest.ProveMade(connection, KeyFinder.Find(connection, EvaluationMode.Hsm, authorised: null), idle)
            );
            Assert.Contains("does not", refused.Message, StringComparison.Ordinal);
        }

        await using (var hsm = await LocalHsm.OpenAsync(token.OpenOnly(), CancellationToken.None))
        {
            await hsm.ProbeAsync(CancellationToken.None);
            await hsm.RefreshKeysAsync(token.Made);
            var failure = await Assert.ThrowsAsync<HsmException>(async () => await hsm.RefreshKeysAsync([.. token.Made!, idle]));
            Assert.True(failure.IsOfBadKeys);
            Assert.Contains($"The key {TokenKeys.LabelOf(idle)} does not work", failure.Message, StringComparison.Ordinal);
            Assert.Equal(1U, (await hsm.RefreshKeysAsync()).Newest(purpose));
            Assert.NotEmpty(await hsm.SealAsync(new byte[1], new byte[1]));
        }

        var next = await TokenKeys.RotateAsync(token.With(idle), purpose, 0, CancellationToken.None);
        await using var opened = await LocalHsm.OpenAsync(token.With(idle, next.Key), CancellationToken.None);
        Assert.Equal(3U, opened.Keys.Newest(purpose));
    }

    /// <summary>A partition that several programs share can have thousands of keys, and the node looks every few seconds.</summary>
    [Fact]
    public async Task Refresh_TokenHasManyKeysOfOtherPrograms_DoesNotReadThemAgain()
    {
        const int Others = 100;
        await token.CreateKeysAsync();
        using var module = new InterceptedModule();
        await using var hsm = await LocalHsm.OpenAsync(token.Options(), CancellationToken.None);
        using (var session = TokenVersions.OpenSoftHsm())
        {
            for (var i = 0; i < Others; i++)
            {
                using var template = PlantedKeys.Known($"another program's {i}");
                session.Create(template);
            }
        }
        await hsm.RefreshKeysAsync();
        var reads = module.Calls(Function.GetAttributeValue);

        await hsm.RefreshKeysAsync();

        Assert.InRange(module.Calls(Function.GetAttributeValue) - reads, 1, Others - 1);
        var made = TokenVersions.MakeInSoftHsm(KeyPurpose.Seal, 2);
        Assert.Equal(2U, (await hsm.RefreshKeysAsync([.. token.Made!, made])).Newest(KeyPurpose.Seal));
    }

    /// <summary>The node has read the key's former label. Only the new one tells that somebody else has the PIN.</summary>
    [Fact]
    public async Task Refresh_KeyOfAnotherProgramGetsTheNodesLabel_IsToldWithinMinutes()
    {
        const int ChecksInFiveMinutes = 60;
        await token.CreateKeysAsync();
        await using var hsm = await LocalHsm.OpenAsync(token.Options(), CancellationToken.None);
        using var session = TokenVersions.OpenSoftHsm();
        using var template = PlantedKeys.Known("another program's");
        var planted = session.Create(template);
        Assert.Empty((await hsm.RefreshKeysAsync()).Unused);

        using var label = new AttributeTemplate().Add(CKA_LABEL, "custodian/seal/2");
        Assert.True(session.TrySet(planted, label));
        for (var i = 0; i < ChecksInFiveMinutes; i++)
        {
            await hsm.RefreshKeysAsync();
        }

        Assert.Equal("custodian/seal/2", Assert.Single(hsm.Keys.Unused).Label);
    }
}
