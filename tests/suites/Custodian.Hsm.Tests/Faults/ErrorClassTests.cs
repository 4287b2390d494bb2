using static Net.Pkcs11Interop.Common.CKR;

namespace Custodian.Hsm.Tests.Faults;

/// <summary>
/// Injects every return value at every call that an operation makes. If the failure can be recovered, the operation succeeds; if not, it
/// reports the right error class. Afterwards no session is left open, and the next operation works.
/// </summary>
public sealed class ErrorClassTests(SoftHsmWithKeys token) : FaultTests(token)
{
    // These calls only clean up after an operation. Their failure does not change its result.
    private static readonly Function[] CleanupCalls = [Function.DestroyObject, Function.CloseSession];

    private static readonly Function[] OnlyInTheHsm = [Function.WrapKey, Function.UnwrapKey, Function.DeriveKey, Function.GenerateKeyPair];

    public static TheoryData<string> Names => [.. KnownOperation.Names];

    public static TheoryData<string, EvaluationMode> NamesInBothModes
    {
        get
        {
            var data = new TheoryData<string, EvaluationMode>();
            foreach (var mode in EvaluationModes.All)
            {
                Array.ForEach(KnownOperation.Names, name => data.Add(name, mode));
            }
            return data;
        }
    }

    [Theory]
    [Trait("Stage", "hsm-rest")]
    [MemberData(nameof(NamesInBothModes))]
    public async Task Operation_AnyCallFailsInAnyWay_IsCuredOrFailsAsItsClassSays(string name, EvaluationMode mode)
    {
        if (mode == EvaluationMode.Memory)
        {
            await Hsm.DisposeAsync();
            await OpenAsync(mode);
        }
        var operation = operations[name];
        var calls = await CallsWithoutASessionAsync(operation);
        Assert.Contains(Function.OpenSession, calls);
        Assert.True(mode == EvaluationMode.Hsm || !calls.Intersect(OnlyInTheHsm).Any());
        var draws = new Draws($"return values at the calls of {name}");

        // C_CloseSession is left out: if it fails, the session stays open, and the count of open sessions would be wrong.
        foreach (var call in Enumerable.Range(0, calls.Count).Where(call => calls[call] != Function.CloseSession))
        {
            foreach (var fault in FaultsAt(calls[call], draws))
            {
                await FailsAsItsClassSaysAsync(operation, calls, call, fault);
            }
        }
    }

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Operation_DeviceRemovedOrTokenNotPresent_IsFatalAtOnceAndAgainUntilItIsBack(string name)
    {
        foreach (var code in new[] { ErrorCodes.DeviceRemoved, ErrorCodes.TokenNotPresent })
        {
            module.FailEvery(function => function == Function.CloseSession ? null : new ModuleFault(code));
            for (var time = 0; time < 2; time++)
            {
                module.TakeTrace();
                var failure = await FailureAsync(operations[name]);
                Assert.Equal((HsmErrorClass.Fatal, (ulong)code), (failure!.Class, failure.ReturnValue));
                Assert.Equal($"C_{Assert.Single(module.TakeTrace(), function => !CleanupCalls.Contains(function))}", failure.Function);
            }
            module.Heal();
            await operations[name].Run(Hsm);
        }
    }

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Operation_ReturnValueLongerThan32Bits_IsFatalAndTheNextOneIsDone(string name)
    {
        module.FailEvery(function => new ModuleFault(ulong.MaxValue - 1, IsAfterwards: function == Function.CloseSession));

        Assert.Equal(HsmErrorClass.Fatal, (await FailureAsync(operations[name]))!.Class);
        module.Heal();
        await operations[name].Run(Hsm);
    }

    [Fact]
    public async Task Operation_NoFurtherSession_IsTriedOnceMoreAndThenTransientWhileTheOneThereIsServes()
    {
        foreach (var operation in operations.Values)
        {
            await LoseSessionAsync(operation);
            module.FailEvery(function => function == Function.OpenSession ? new ModuleFault(ErrorCodes.SessionCount) : null);
            var tries = module.Calls(Function.OpenSession);

            var failure = await FailureAsync(operation);

            Assert.Equal((HsmErrorClass.Session, true), (failure!.Class, failure.IsTransient));
            Assert.Equal(tries + 2, module.Calls(Function.OpenSession));
            module.Heal();
            await operation.Run(Hsm);
        }
    }

    /// <summary>The canary uses a session of the pool. If it needed one more, every bad blob would look like a lost HSM.</summary>
    [Fact]
    public async Task Open_BadBlobWhileTheTokenHasNoSessionToSpare_IsBadData()
    {
        await operations["Open"].Run(Hsm);
        module.FailEvery(function =>
            function == Function.OpenSession && module.OpenSessions > 1 ? new ModuleFault(ErrorCodes.SessionCount) : null
        );
        module.Fail(Function.Decrypt, (ulong)CKR_GENERAL_ERROR);

        Assert.Equal(HsmErrorClass.Data, (await FailureAsync(operations["Open"]))!.Class);
        await operations["Open"].Run(Hsm);
    }

    [Theory]
    [InlineData("Evaluate", nameof(Function.Decrypt))]
    [InlineData("Evaluate", nameof(Function.UnwrapKey))]
    [InlineData("Adopt", nameof(Function.Decrypt))]
    [InlineData("Adopt", nameof(Function.UnwrapKey))]
    [InlineData("Open", nameof(Function.Decrypt))]
    public async Task Operation_UnexplainedFailureThatTheCanaryHasToo_IsFatalAndNoRefusal(string name, string at)
    {
        var function = Enum.Parse<Function>(at);
        foreach (var code in ErrorCodes.ByClass[HsmErrorClass.Ambiguous])
        {
            module.FailEvery(called => called == function ? new ModuleFault(code) : null);
            Assert.Equal(HsmErrorClass.Fatal, (await FailureAsync(operations[name]))!.Class);
            module.Heal();
            await operations[name].Run(Hsm);
        }
    }

    /// <summary>Without this, a session that is lost just after a blob failed would look like a lost HSM.</summary>
    [Theory]
    [InlineData("Evaluate", nameof(Function.UnwrapKey))]
    [InlineData("Open", nameof(Function.Decrypt))]
    public async Task Operation_CanaryMeetsWhatHasACure_IsCuredAndTriedOnceMore(string name, string at)
    {
        var function = Enum.Parse<Function>(at);
        foreach (
            var code in ErrorCodes
                .ByClass.Where(c => c.Key is HsmErrorClass.Session or HsmErrorClass.Login or HsmErrorClass.Handle)
                .SelectMany(c => c.Value)
        )
        {
            var before = module.Calls(function);
            module.Fail(function, (ulong)CKR_GENERAL_ERROR, code);
            await operations[name].Run(Hsm);

            // The function is called by the operation, by the canary, and by the second try of the operation.
            Assert.InRange(module.Calls(function) - before, 3, int.MaxValue);
        }
    }

    /// <summary>Faults instead of the call and after it. Outside the long run, each return value comes in one of these two ways.</summary>
    private static IEnumerable<ModuleFault> FaultsAt(Function function, Draws draws)
    {
        bool[] ways = function is Function.OpenSession or Function.CloseSession ? [false] : [false, true];
        return ErrorCodes
            .Sample(draws)
            .SelectMany(code => (Effort.IsLong ? ways : [draws.Pick(ways)]).Select(isAfterwards => new ModuleFault(code, isAfterwards)));
    }

    private static HsmErrorClass ClassAt(KnownOperation operation, Function function, ulong code) =>
        operation.Blobs.Contains(function) ? ErrorCodes.ClassOfBlob(code) : ErrorCodes.ClassOf(code);

    private static HsmErrorClass? Expected(KnownOperation operation, Function function, ulong code) =>
        ClassAt(operation, function, code) switch
        {
            _ when CleanupCalls.Contains(function) => null,
            HsmErrorClass.Session or HsmErrorClass.Login or HsmErrorClass.Handle => null,
            HsmErrorClass.Data or HsmErrorClass.Ambiguous => operation.Blobs.Contains(function) ? HsmErrorClass.Data : HsmErrorClass.Fatal,
            var itself => itself,
        };

    private async Task FailsAsItsClassSaysAsync(KnownOperation operation, IReadOnlyList<Function> calls, int call, ModuleFault fault)
    {
        var what =
            $"seed {Effort.Seed}: {operation.Name}, {calls[call]} (call {call + 1}), {ErrorCodes.Describe(fault.ReturnValue)}, "
            + (fault.IsAfterwards ? "afterwards" : "instead");
        await LoseSessionAsync(operation);
        module.TakeTrace();
        module.FailCall(call + 1, fault);
        var failure = await FailureAsync(operation);
        var trace = module.TakeTrace();
        module.Heal();

        var expected = Expected(operation, calls[call], fault.ReturnValue);
        Assert.True(failure?.Class == expected, $"{what}: {failure?.ToString() ?? "done"}");
        Assert.True(expected is null or HsmErrorClass.Data || failure!.ReturnValue == fault.ReturnValue, what);
        AssertCure(trace, calls, call, ClassAt(operation, calls[call], fault.ReturnValue), CleanupCalls.Contains(calls[call]), what);
        Assert.True(module.OpenSessions <= 2, $"{what}: {module.OpenSessions} sessions are open");
        await operation.Run(Hsm);
    }

    // Checks the calls after the fault. If the failure can be recovered, the whole operation runs again. If its class is ambiguous, the
    // canary runs. Otherwise only cleanup follows. Keys are searched again only if their handles may be lost.
    private static void AssertCure(
        IReadOnlyList<Function> trace,
        IReadOnlyList<Function> calls,
        int call,
        HsmErrorClass errorClass,
        bool isCleanup,
        string what
    )
    {
        var after = trace.Skip(call + 1).Where(function => !CleanupCalls.Contains(function)).ToList();
        var found = Searches(after);
        var (isCured, finds) = (isCleanup, errorClass) switch
        {
            (true, _) => (true, Searches(calls.Skip(call + 1))),
            (_, HsmErrorClass.Session) => (true, Searches(calls)),
            (_, HsmErrorClass.Login or HsmErrorClass.Handle) => (true, 3 + Searches(calls)),
            (_, HsmErrorClass.Ambiguous) => (true, 0),
            _ => (false, 0),
        };
        Assert.True(isCured || after.Count == 0, $"{what}: {string.Join(' ', after)}");
        Assert.True(found == finds, $"{what}: keys were found {found} times");
        Assert.DoesNotContain(Function.Login, after);

        static int Searches(IEnumerable<Function> calls) => calls.Count(function => function == Function.FindObjectsInit);
    }

    private async Task<IReadOnlyList<Function>> CallsWithoutASessionAsync(KnownOperation operation)
    {
        await LoseSessionAsync(operation);
        module.TakeTrace();
        await operation.Run(Hsm);
        return module.TakeTrace();
    }
}
