using Custodian.Hsm.Tests.Isolation;
using static Net.Pkcs11Interop.Common.CKR;

namespace Custodian.Hsm.Tests;

/// <summary>Tests which failures are recovered, how often an operation is repeated, and which failures are final.</summary>
public sealed class RecoveryTests : IClassFixture<SoftHsmWithKeys>, IAsyncLifetime
{
    private const ulong SessionHandleInvalid = 0xB3;

    private readonly SoftHsmWithKeys token;
    private readonly InterceptedModule module;
    private LocalHsm? opened;
    private KnownRecord? record;

    public RecoveryTests(SoftHsmWithKeys token)
    {
        this.token = token;
        module = new InterceptedModule();
    }

    private LocalHsm Hsm => opened!;

    public async ValueTask InitializeAsync()
    {
        opened = await LocalHsm.OpenAsync(token.Options(sessions: 1), CancellationToken.None);
        record = await KnownRecord.MakeAsync(Hsm);
    }

    public async ValueTask DisposeAsync()
    {
        await Hsm.DisposeAsync();
        module.Dispose();
    }

    [Fact]
    public async Task Evaluate_AfterAllSessionsWereClosed_LogsInAgainAndAnswers()
    {
        var logins = module.Calls(Function.Login);
        ModuleCalls.CloseAllSessions(SoftHsmToken.Label);

        await EvaluateAsync();
        Assert.Equal(logins + 1, module.Calls(Function.Login));
    }

    /// <summary>Somebody else used up the other tries, or changed the PIN. The last try is left to a person.</summary>
    [Fact]
    public async Task Evaluate_AfterLogoutWithOneTryOfThePinLeft_IsRefusedAndNoPinIsTried()
    {
        ModuleCalls.Logout(SoftHsmToken.Label);
        var logins = module.Calls(Function.Login);
        module.Amend = (function, description, _) => InterceptedModule.AddFlag(function, description, 0x20000);

        var refused = await Assert.ThrowsAsync<HsmException>(EvaluateAsync);

        Assert.Equal(HsmErrorClass.Fatal, refused.Class);
        Assert.Equal(logins, module.Calls(Function.Login));
        module.Amend = null;
        await EvaluateAsync();
    }

    [Fact]
    public async Task Evaluate_CurableFailureTwice_IsTransient()
    {
        var calls = module.Calls(Function.UnwrapKey);
        module.Fail(Function.UnwrapKey, SessionHandleInvalid, SessionHandleInvalid);

        var failure = await Assert.ThrowsAsync<HsmException>(EvaluateAsync);

        Assert.Equal(HsmErrorClass.Session, failure.Class);
        Assert.True(failure.IsTransient);
        Assert.Equal(calls + 2, module.Calls(Function.UnwrapKey));
        await EvaluateAsync();
    }

    /// <summary>Some HSMs report a wrong PIN in this way, and lock the token after a few.</summary>
    [Theory]
    [InlineData(0x5)]
    [InlineData(0x80000001)]
    public async Task Evaluate_LoginFailsAgainAndAgainWithoutAReason_SendsThePinThreeTimes(ulong code)
    {
        ModuleCalls.Logout(SoftHsmToken.Label);
        var logins = module.Calls(Function.Login);
        module.FailEvery(function => function == Function.Login ? new ModuleFault(code) : null);

        List<HsmErrorClass> classes = [];
        for (var i = 0; i < 5; i++)
        {
            classes.Add((await Assert.ThrowsAsync<HsmException>(EvaluateAsync)).Class);
        }

        // An HSM that is away answers in the same way, so this is no refused PIN.
        Assert.All(classes, found => Assert.Equal(HsmErrorClass.Fatal, found));
        Assert.Equal(logins + 3, module.Calls(Function.Login));
    }

    [Fact]
    public async Task Evaluate_ObjectNotDestroyed_AnswersAndReplacesTheSession()
    {
        var sessions = module.Calls(Function.OpenSession);
        module.Fail(Function.DestroyObject, (ulong)CKR_GENERAL_ERROR);

        await EvaluateAsync();
        await EvaluateAsync();
        Assert.Equal(sessions + 1, module.Calls(Function.OpenSession));
    }

    [Theory]
    [InlineData(0x5)]
    [InlineData(0x30)]
    [InlineData(0xB3)]
    public async Task Evaluate_SearchBrokenOffWhileTheKeysAreFoundAgain_AnswersTheNextTime(uint returnValue)
    {
        ModuleCalls.Logout(SoftHsmToken.Label);
        var logins = module.Calls(Function.Login);
        module.Fail(Function.FindObjects, returnValue);

        await Assert.ThrowsAsync<HsmException>(EvaluateAsync);

        // The search is still active in the old anchor session. If that session were used again, the module would answer OPERATION_ACTIVE.
        // The login must survive.
        await EvaluateAsync();
        Assert.Equal(logins + 1, module.Calls(Function.Login));
    }

    [Fact]
    public async Task Open_ModuleRefusesTheSessionCopy_UsesTheTokensOwnKey()
    {
        await Hsm.DisposeAsync();
        module.Fail(Function.CopyObject, 0x54);
        opened = await LocalHsm.OpenAsync(token.Options(sessions: 1), CancellationToken.None);

        await EvaluateAsync();
    }

    [Fact]
    public async Task Evaluate_ManyAtOnce_NoSessionHasTwoOwners()
    {
        await Hsm.DisposeAsync();
        opened = await LocalHsm.OpenAsync(token.Options(sessions: 4), CancellationToken.None);
        var owners = new Dictionary<ulong, int>();
        var shared = 0;
        module.Observe = (function, session) =>
        {
            if (function == Function.UnwrapKey)
            {
                lock (owners)
                {
                    shared +=
                        owners.TryAdd(session, Environment.CurrentManagedThreadId) || owners[session] == Environment.CurrentManagedThreadId
                            ? 0
                            : 1;
                }
            }
        };

        await Task.WhenAll(Enumerable.Range(0, 64).Select(_ => EvaluateAsync()));

        Assert.Equal(0, shared);
        Assert.InRange(owners.Count, 1, 4);
    }

    [Fact]
    public async Task Dispose_WhileOperationsRun_FinishesThem()
    {
        var running = Enumerable.Range(0, 32).Select(_ => EvaluateAsync()).ToArray();

        await Hsm.DisposeAsync();

        await Task.WhenAll(running);
        await Assert.ThrowsAsync<ObjectDisposedException>(async () => await Hsm.ProbeAsync(CancellationToken.None));
        await Assert.ThrowsAsync<ObjectDisposedException>(async () => await Hsm.AdmitAsync(CancellationToken.None));
    }

    /// <summary>Evaluates a record. Fails the test if the answer is wrong.</summary>
    private Task EvaluateAsync() => record!.EvaluateAsync(Hsm);
}
