using Net.Pkcs11Interop.Common;
using static Net.Pkcs11Interop.Common.CKA;

namespace Custodian.Hsm.Tests.Isolation;

/// <summary>Tests failures that keep a process from becoming ready, at the first start and at later ones.</summary>
[Trait("Stage", "hsm-rest")]
public sealed class HostStartTests : HostTests
{
    [Fact]
    public async Task Open_WrongPin_SaysSo()
    {
        using var wrong = new HsmPin("wrong-pin-9876"u8);

        var failure = await Assert.ThrowsAsync<HsmException>(() => OpenAsync(TestHosts.Sound(token), wrong));

        Assert.Equal((HsmErrorClass.Pin, "C_Login", 0xA0UL), (failure.Class, failure.Function, failure.ReturnValue));
        Assert.Contains("CKR_PIN_INCORRECT (0xA0)", failure.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("/nonexistent/program", "does not start")]
    [InlineData("/bin/true", "process is gone")]
    [InlineData("/bin/cat", "process is gone")]
    [InlineData("/bin/sleep", "not ready within")]
    public async Task Open_ProgramThatIsNoHost_IsFatal(string program, string why)
    {
        var time = new TestClock();
        var sleeps = program == "/bin/sleep";
        var opening = OpenAsync(new HostProgram(program, sleeps ? ["3600"] : []), time: time);
        if (sleeps)
        {
            await PassAsync(time, Patience.Limit);
        }

        var failure = await Assert.ThrowsAsync<HsmException>(() => opening);

        Assert.Equal(HsmErrorClass.Fatal, failure.Class);
        Assert.Contains(why, failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Restart_PinChangedMeanwhile_IsTriedOnceAndNeverAgain()
    {
        var time = new TestClock();
        await using var hsm = await OpenAsync(TestHosts.Sound(token), time: time);
        var host = await events.NextAsync<HostStarted>();
        ChangePin();

        HostSignals.Send(host.ProcessId, HostSignals.Kill);
        var refused = await events.NextAsync<HostNotStarted>();
        for (var i = 0; i < 100; i++)
        {
            time.Advance(TimeSpan.FromMinutes(1));
            await Task.Yield();
        }

        Assert.Equal((HsmErrorClass.Pin, (TimeSpan?)null), (refused.Failure.Class, refused.NextTry));
        var failure = await Assert.ThrowsAsync<HsmException>(async () => await hsm.AdmitAsync(CancellationToken.None));
        Assert.Equal(HsmErrorClass.Pin, failure.Class);
        Assert.Single(events.Of<HostNotStarted>());
    }

    /// <summary>
    /// The PIN may be wrong, and each new process would send it again, until the token locks. Or the HSM is away, and must be used when it
    /// is back.
    /// </summary>
    [Fact]
    public async Task Restart_ThreeLoginsFailWithoutAReason_TriesAgainOnlyAfterALongPause()
    {
        var time = new TestClock();
        await using var hsm = await OpenAsync(TestHosts.Lockout(token), time: time);
        var host = await events.NextAsync<HostStarted>();

        HostSignals.Send(host.ProcessId, HostSignals.Kill);
        var last = await events.NextAsync<HostNotStarted>();
        for (var i = 1; i < 3; i++)
        {
            await PassAsync(time, last.NextTry!.Value);
            last = await events.NextAsync<HostNotStarted>();
        }
        await time.WaitsAsync(wait => wait > TimeSpan.FromMinutes(9));
        time.Advance(TimeSpan.FromMinutes(9));

        Assert.Equal((3, 3), (TestHosts.LoginsOf(token), events.Of<HostLoginFailed>().Count));
        Assert.Equal(TimeSpan.FromMinutes(10), last.NextTry);
        Assert.Contains("the HSM is away, or the PIN is wrong", last.Failure.Message, StringComparison.Ordinal);
        await Assert.ThrowsAsync<HsmException>(async () => await hsm.AdmitAsync(CancellationToken.None));
        Assert.Single(events.Of<HostStarted>());
        var back = events.NextAsync<HostStarted>();
        time.Advance(TimeSpan.FromMinutes(1));
        await back;
        await hsm.ProbeAsync(CancellationToken.None);
    }

    [Fact]
    public async Task Restart_OtherKeysUnderTheSameLabels_AreNotUsed()
    {
        await using var hsm = await OpenAsync(TestHosts.Sound(token));
        var host = await events.NextAsync<HostStarted>();
        await ReplaceKeysAsync();

        HostSignals.Send(host.ProcessId, HostSignals.Kill);
        var refused = await events.NextAsync<HostNotStarted>();

        Assert.Contains("other keys", refused.Failure.Message, StringComparison.Ordinal);
        Assert.NotNull(refused.NextTry);
        await Assert.ThrowsAsync<HsmException>(async () => await hsm.ProbeAsync(CancellationToken.None));
    }

    /// <summary>Waits until a timer is set to this time, and lets the time pass.</summary>
    private static async Task PassAsync(TestClock time, TimeSpan length)
    {
        await time.WaitsAsync(wait => wait == length);
        time.Advance(length);
    }

    private static void ChangePin()
    {
        using var module = Pkcs11Module.Acquire(SoftHsmDirectory.ModulePath);
        using var session = module.OpenSession(TokenChoice.Find(module, SoftHsmToken.Label), readWrite: true);
        session.Login(CKU.CKU_SO, "12345678"u8);
        session.InitializePin("another-pin-55"u8);
        session.Logout();
    }

    private async Task ReplaceKeysAsync()
    {
        using (var module = Pkcs11Module.Acquire(SoftHsmDirectory.ModulePath))
        {
            using var session = module.OpenSession(TokenChoice.Find(module, SoftHsmToken.Label), readWrite: true);
            session.Login(CKU.CKU_USER, token.Pin.Bytes);
            foreach (var label in TokenKeys.Labels)
            {
                using var search = new AttributeTemplate().Add(CKA_LABEL, label);
                session.Find(search).ForEach(session.Discard);
            }
            session.Logout();
        }
        await token.CreateKeysAsync();
    }

    private Task<IsolatedHsm> OpenAsync(HostProgram program, HsmPin? pin = null, TimeProvider? time = null) =>
        IsolatedHsm.OpenAsync(
            token.Options(sessions: 1, pin: pin, timeProvider: time),
            TestHosts.Isolation(program, events.See),
            CancellationToken.None
        );
}
