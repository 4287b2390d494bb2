using Custodian.Hsm.Isolation.Supervision;
using Custodian.Hsm.Operations;
using Custodian.Hsm.Tests.Isolation;

namespace Custodian.Hsm.Tests.Faults;

/// <summary>Tests which error classes make the supervisor replace the process that holds the module, and what a caller sees then.</summary>
[Trait("Stage", "hsm-rest")]
public sealed class IsolatedErrorClassTests : HostTests
{
    private static readonly (Function At, string Name)[] EveryCall =
    [
        (Function.GenerateKeyPair, "Prepare"),
        (Function.WrapKey, "Prepare"),
        (Function.GenerateRandom, "Seal"),
        (Function.Encrypt, "Seal"),
        (Function.Decrypt, "Adopt"),
        (Function.Decrypt, "Open"),
        (Function.UnwrapKey, "Evaluate"),
        (Function.DeriveKey, "Evaluate"),
        (Function.GetAttributeValue, "Evaluate"),
        (Function.DestroyObject, "Evaluate"),
        (Function.Sign, "Sign"),
    ];

    private readonly HangDeadline deadline;

    public IsolatedErrorClassTests() => deadline = new HangDeadline(events);

    /// <summary>Calls that hang. Each needs two processes, so only the long run tries all of them.</summary>
    public static TheoryData<string, string> Calls
    {
        get
        {
            var draws = new Draws("calls that never return");
            var calls = Effort.IsLong ? EveryCall : [draws.Pick(EveryCall[..6]), draws.Pick(EveryCall[6..])];
            var data = new TheoryData<string, string>();
            Array.ForEach(calls, call => data.Add(call.At.ToString(), call.Name));
            return data;
        }
    }

    /// <summary>
    /// The process is replaced because of the class of these values. <see cref="BindingTests"/> checks each value's class.
    /// </summary>
    public static TheoryData<uint> CodesOfALostDevice => [.. Effort.Some<uint>(0x2, 0x30, 0x31, 0x32, 0xE0, 0xE1, 0x190, 0x80000001)];

    /// <summary>One persistent failure for each function; in the long run, all of them.</summary>
    public static TheoryData<string, uint> FailuresForGood
    {
        get
        {
            var data = new TheoryData<string, uint>();
            Array.ForEach([.. Effort.Some<uint>(0x30, 0x5)], code => data.Add(nameof(Function.UnwrapKey), code));
            Array.ForEach([.. Effort.Some<uint>(0x30, 0x82, 0xB3, 0x101)], code => data.Add(nameof(Function.DeriveKey), code));
            return data;
        }
    }

    [Theory]
    [MemberData(nameof(CodesOfALostDevice))]
    public async Task Operation_DeviceIsGone_IsFatalAndTheProcessReplaced(uint code)
    {
        await using var hsm = await OpenAsync();
        var record = await KnownRecord.MakeAsync(hsm);
        var broken = await events.NextAsync<HostStarted>();

        Order(new ModuleOrder(null, code));
        var failure = await record.TryEvaluateAsync(hsm);

        Assert.Equal((HsmErrorClass.Fatal, (ulong)code), (failure!.Class, failure.ReturnValue));
        await ReplacedAsync(hsm, record, broken, HostEndCause.CanaryFailed);
    }

    /// <summary>The seal key works all the time. A canary that tried only the seal key would keep a process that cannot evaluate.</summary>
    [Theory]
    [MemberData(nameof(FailuresForGood))]
    public async Task Evaluate_OneFunctionFailsForGood_FailsAndTheProcessIsReplaced(string at, uint code)
    {
        await using var hsm = await OpenAsync();
        var record = await KnownRecord.MakeAsync(hsm);
        var broken = await events.NextAsync<HostStarted>();

        Order(new ModuleOrder(Enum.Parse<Function>(at), code));
        Assert.NotNull(await record.TryEvaluateAsync(hsm));

        await ReplacedAsync(hsm, record, broken, HostEndCause.CanaryFailed);
    }

    [Fact]
    public async Task Evaluate_EveryCodeOnce_IsCuredOrFailsAsItsClassSaysAndTheProcessStays()
    {
        await using var hsm = await OpenAsync();
        var record = await KnownRecord.MakeAsync(hsm);
        foreach (var code in ErrorCodes.All)
        {
            Order(new ModuleOrder(Function.UnwrapKey, code, Times: 1));
            var failure = await record.TryEvaluateAsync(hsm);

            Assert.True(failure?.Class == Expected(code), $"{ErrorCodes.Describe(code)}: {failure?.ToString() ?? "done"}");
            if (failure is not null && failure.Class is not (HsmErrorClass.Data or HsmErrorClass.Pin))
            {
                // The canary is already running. Without this wait it would meet the next injected fault.
                Assert.Equal(failure.Class, (await events.NextAsync<HostPassedCanary>()).Suspicion.Class);
            }
            await record.EvaluateAsync(hsm);
            await hsm.ProbeAsync(CancellationToken.None);
        }
        Assert.Empty(events.Of<HostFailed>());
        Assert.Single(events.Of<HostStarted>());
    }

    [Theory]
    [MemberData(nameof(Calls))]
    public async Task Operation_CallNeverReturns_FailsAtTheDeadlineAndTheNextProcessServes(string at, string name)
    {
        await using var hsm = await OpenAsync(deadline.Clock);
        var record = await KnownRecord.MakeAsync(hsm);
        var operation = (await KnownOperation.AllAsync(hsm))[name];
        var broken = await events.NextAsync<HostStarted>();

        Order(new ModuleOrder(Enum.Parse<Function>(at), null, Times: 1));
        var hung = operation.Run(hsm);
        await HangsAsync();
        await deadline.PassAsync(() => record.EvaluateAsync(hsm));
        var failure = await Assert.ThrowsAsync<HsmException>(() => hung);

        Assert.Equal((HsmErrorClass.Fatal, "hsm-host"), (failure.Class, failure.Function));
        await ReplacedAsync(hsm, record, broken, HostEndCause.Hung);
        await operation.Run(hsm);
    }

    /// <summary>One session hangs. The other one keeps serving until the process is killed.</summary>
    [Fact]
    public async Task Evaluate_NeighboursCallNeverReturns_IsRightUntilTheDeadline()
    {
        await using var hsm = await OpenAsync(deadline.Clock);
        var record = await KnownRecord.MakeAsync(hsm);
        var broken = await events.NextAsync<HostStarted>();

        Order(new ModuleOrder(Function.UnwrapKey, null, Times: 1));
        Task<HsmException?>[] two = [record.TryEvaluateAsync(hsm), record.TryEvaluateAsync(hsm)];

        // Either call may be the first to reach C_UnwrapKey and hang there.
        var done = await Task.WhenAny(two);
        var hung = two.Single(call => call != done);
        Assert.Null(await done);
        await deadline.PassAsync(() => record.EvaluateAsync(hsm));

        Assert.Equal(HsmErrorClass.Fatal, (await hung)!.Class);
        await ReplacedAsync(hsm, record, broken, HostEndCause.Hung);
    }

    [Fact]
    public async Task Start_LoginNeverReturns_IsGivenUpAtTheDeadlineAndThePinTriedByTheNextAlone()
    {
        Order(new ModuleOrder(Function.Login, null));
        var starting = OpenAsync(deadline.Clock);
        await HangsAsync();
        await deadline.Clock.WaitsAsync(wait => wait == Patience.Limit);

        deadline.Clock.Advance(Patience.Limit - TimeSpan.FromTicks(1));
        Assert.Single(deadline.Clock.Waits, TimeSpan.FromTicks(1));
        deadline.Clock.Advance(TimeSpan.FromTicks(1));
        var failure = await Assert.ThrowsAsync<HsmException>(() => starting);

        Assert.Equal(HsmErrorClass.Fatal, failure.Class);
        Assert.Contains("not ready within", failure.Message, StringComparison.Ordinal);
        await using var hsm = await OpenAsync();
        await (await KnownRecord.MakeAsync(hsm)).EvaluateAsync(hsm);
    }

    /// <summary>These logins count with those of later processes, so that all together are few.</summary>
    [Fact]
    public async Task Evaluate_LoginLostAndRefusedWithoutAReason_IsReported()
    {
        await using var hsm = await OpenAsync();
        var record = await KnownRecord.MakeAsync(hsm);
        var host = await events.NextAsync<HostStarted>();

        Order(new ModuleOrder(Function.Login, 0x5, LosesLogin: true));
        Assert.NotNull(await record.TryEvaluateAsync(hsm));

        var login = await events.NextAsync<HostLoginFailed>();
        Assert.Equal((host.ProcessId, 0x5UL), (login.ProcessId, login.Failure.ReturnValue));
        await ReplacedAsync(hsm, record, host, HostEndCause.CanaryFailed);
    }

    /// <summary>Three new processes could not log in. This one may have logged in before somebody changed the PIN.</summary>
    [Theory]
    [InlineData(nameof(Function.UnwrapKey), 0x30, false)]
    [InlineData(nameof(Function.Login), 0x5, true)]
    public async Task Canary_PassesAfterFailedLogins_EndsTheirPauseOnlyIfTheProcessLoggedInAgain(string at, uint code, bool losesLogin)
    {
        var isolation = TestHosts.Isolation(TestHosts.Ordered(token), events.See);
        var assignment = new HostAssignment(token.Options(sessions: 2), token.Pin, isolation);
        var child = await HostChild.StartAsync(assignment, CancellationToken.None);
        for (var i = 0; i < UnexplainedLogins.Most; i++)
        {
            assignment.Unexplained.Note(new HsmException(HsmErrorClass.Fatal, 0x5, "C_Login", "no"));
        }

        Order(new ModuleOrder(Enum.Parse<Function>(at), code, Times: 1, losesLogin));
        await Assert.ThrowsAsync<HsmException>(() => child.TrySendAsync(new ProbeOperation())!);
        await events.NextAsync<HostPassedCanary>();

        Assert.Equal(losesLogin, assignment.Unexplained.Pause == TimeSpan.Zero);
        await child.RetireAsync();
    }

    /// <summary>A new process would send the same PIN again. Each restart would use up one of the token's PIN tries.</summary>
    [Fact]
    public async Task Evaluate_PinRefusedWhenTheLoginWasLost_NoProcessIsStartedAgain()
    {
        await using var hsm = await OpenAsync(recycleAfter: 3);
        var record = await KnownRecord.MakeAsync(hsm);
        var host = await events.NextAsync<HostStarted>();

        Order(new ModuleOrder(Function.Login, 0xA0, Times: 1, LosesLogin: true));
        HsmException?[] failures = [await record.TryEvaluateAsync(hsm), await record.TryEvaluateAsync(hsm)];

        // The process is due for recycling after the third key, but no successor can start, so it stays. When it ends, nothing replaces it.
        var refused = await events.NextAsync<HostNotStarted>();
        await Assert.ThrowsAsync<HsmException>(async () => await hsm.ProbeAsync(CancellationToken.None));
        Assert.True(HostSignals.Exists(host.ProcessId));
        HostSignals.Send(host.ProcessId, HostSignals.Kill);
        await events.NextAsync<HostFailed>();
        var after = await Assert.ThrowsAsync<HsmException>(async () => await hsm.AdmitAsync(CancellationToken.None));

        Assert.All([.. failures, refused.Failure, after], failure =>
            Assert.Equal((HsmErrorClass.Pin, "C_Login"), (failure!.Class, failure.Function))
        );
        Assert.Equal((0xA0UL, null), (refused.Failure.ReturnValue, refused.NextTry));
        Assert.Single(events.Of<HostStarted>());
        Assert.Single(events.Of<HostNotStarted>());
    }

    private static HsmErrorClass? Expected(ulong code) =>
        ErrorCodes.ClassOfBlob(code) switch
        {
            HsmErrorClass.Session or HsmErrorClass.Login or HsmErrorClass.Handle => null,
            HsmErrorClass.Ambiguous => HsmErrorClass.Data,
            var itself => itself,
        };

    private async Task ReplacedAsync(IsolatedHsm hsm, KnownRecord record, HostStarted broken, HostEndCause cause)
    {
        var failed = await events.NextAsync<HostFailed>();
        await events.NextAsync<HostStarted>();
        await record.EvaluateAsync(hsm);
        await hsm.ProbeAsync(CancellationToken.None);
        Assert.Equal((broken.ProcessId, cause), (failed.ProcessId, failed.Cause));
        Assert.Single(events.Of<HostFailed>());
        Assert.False(HostSignals.Exists(broken.ProcessId));
    }

    private void Order(ModuleOrder order) => order.Give(TestHosts.OrdersOf(token));

    private Task HangsAsync() => Eventually.HoldsAsync(() => File.Exists(TestHosts.OrdersOf(token) + ModuleOrder.Hangs));

    /// <summary>Opens an HSM whose process takes the test's orders.</summary>
    /// <param name="hangs">The clock if a call hangs in the test. Without it, the deadline is long, because a machine may be slow.</param>
    /// <param name="recycleAfter">How many keys a process uses before it is replaced.</param>
    private Task<IsolatedHsm> OpenAsync(TestClock? hangs = null, long recycleAfter = 0) =>
        IsolatedHsm.OpenAsync(
            token.Options(sessions: 2, timeProvider: hangs),
            TestHosts.Isolation(TestHosts.Ordered(token), events.See, recycleAfter, hangs is null ? null : HangDeadline.Length),
            CancellationToken.None
        );
}
