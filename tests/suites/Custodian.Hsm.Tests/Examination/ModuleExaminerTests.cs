using Net.Pkcs11Interop.LowLevelAPI80;
using static Net.Pkcs11Interop.Common.CKA;
using static Net.Pkcs11Interop.Common.CKM;
using static Net.Pkcs11Interop.Common.CKO;
using static Net.Pkcs11Interop.Common.CKR;

namespace Custodian.Hsm.Tests.Examination;

/// <summary>
/// Tests the report on a module and token that an operator reads, and that a node refuses a module that the report calls unfit.
/// </summary>
public sealed class ModuleExaminerTests : IDisposable
{
    private readonly SoftHsmToken token = new();

    public void Dispose() => token.Dispose();

    [Fact]
    public async Task Examine_FreshToken_IsGoodThroughoutAndLeavesNothing()
    {
        using var module = new InterceptedModule();

        var found = await ExamineAsync();

        Assert.All(found.Parts, part =>
            Assert.True(part is { Fitness: Fitness.Good, Meaning: "" } || part.Needed == "the node's keys", part.ToString())
        );
        Assert.Equal(
            ("none", "for a new node, 'custodian init' makes them; a node that has served needs its token's clone"),
            (found.Parts[^1].Found, found.Parts[^1].Meaning)
        );
        Assert.True(found.Speed is { OnePerSecond: > 0, Sessions: 2, AllPerSecond: > 0 });
        Assert.Equal(0, module.OpenSessions);
        using var connection = TokenConnection.Open(token.Options());
        Assert.Empty(connection.Anchor.Find(new AttributeTemplate()));
    }

    [Fact]
    public async Task Examine_TokenOfANode_SaysThatItsKeysPassTheirCanary()
    {
        await token.CreateKeysAsync();

        var found = await ExamineAsync();

        Assert.All(found.Parts, part => Assert.Equal(Fitness.Good, part.Fitness));
        Assert.Contains(found.Parts, part => part.Found == "custodian/seal/1, custodian/wrap/1, custodian/audit/1");
        Assert.Equal("they pass their test", found.Parts[^1].Found);
    }

    [Theory]
    [MemberData(nameof(Lacks.All), MemberType = typeof(Lacks))]
    public async Task Module_LacksAnAbility_IsRefusedByNameByDoctorInitAndServe(string at, uint code, string ability)
    {
        using var module = new InterceptedModule();
        void Lack() => module.FailEvery(called => called == Enum.Parse<Function>(at) ? new ModuleFault(code) : null);
        Lack();
        var found = await ExamineAsync();
        var init = await Assert.ThrowsAsync<HsmException>(token.CreateKeysAsync);
        module.Heal();
        Assert.Empty(await TokenKeys.FindAsync(token.Options(), CancellationToken.None));
        await token.CreateKeysAsync();
        Lack();
        var serve = await Assert.ThrowsAsync<HsmException>(() => LocalHsm.OpenAsync(token.Options(), CancellationToken.None));

        Lacks.AssertNamed(ability, code, found);
        Assert.All([init, serve], refused => Assert.Equal(HsmErrorClass.Fatal, refused.Class));
        Assert.All([init, serve], refused => Assert.Contains($"The module does not {ability}", refused.Message, StringComparison.Ordinal));
        Assert.Equal(0, module.OpenSessions);
    }

    [Fact]
    public async Task Examine_MechanismDoneButNotListed_IsGoodAndSaysSo()
    {
        using var module = new InterceptedModule { Amend = Unlist };

        var found = await ExamineAsync();

        Assert.True(found.CanServe);
        Assert.Contains("not in its list", Part(found, "seal and open with AES-GCM").Found, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(0x10000, Fitness.Weaker, "a wrong PIN was tried")]
    [InlineData(0x20000, Fitness.Unfit, "one try is left")]
    [InlineData(0x40000, Fitness.Unfit, "locked")]
    [InlineData(0x80000, Fitness.Weaker, "must be changed")]
    public async Task Examine_PinFlag_IsReadBeforeAnyPinIsTried(uint flag, Fitness fitness, string expected)
    {
        using var module = new InterceptedModule { Amend = (function, info, _) => InterceptedModule.AddFlag(function, info, flag) };

        var found = await ExamineAsync();

        var part = Part(found, "a user PIN with tries left");
        Assert.Equal(fitness, part.Fitness);
        Assert.Contains(expected, part.Found, StringComparison.Ordinal);
        Assert.Equal(fitness == Fitness.Unfit ? 0 : 1, module.Calls(Function.Login));
    }

    [Theory]
    [InlineData(0x20000, "one try of its PIN left")]
    [InlineData(0x40000, "locked")]
    public async Task Open_LastTryOfThePinOrLocked_IsRefusedAndNoPinIsTried(uint flag, string expected)
    {
        await token.CreateKeysAsync();
        using var module = new InterceptedModule { Amend = (function, info, _) => InterceptedModule.AddFlag(function, info, flag) };

        var refused = await Assert.ThrowsAsync<HsmException>(() => LocalHsm.OpenAsync(token.Options(), CancellationToken.None));

        // The class is not Pin, because a Pin failure is final. This failure is over once somebody has logged in.
        Assert.Equal(HsmErrorClass.Fatal, refused.Class);
        Assert.Contains(expected, refused.Message, StringComparison.Ordinal);
        Assert.Equal(0, module.Calls(Function.Login));
    }

    [Fact]
    public async Task Examine_WrongPin_IsTriedOnceAndTheNextExaminationSeesThatItWas()
    {
        using var module = new InterceptedModule();
        using var wrong = new HsmPin("wrong-pin-9876"u8);

        var found = await token.ExamineAsync(pin: wrong);

        Assert.Equal(1, module.Calls(Function.Login));
        Assert.Equal(("a PIN that the token takes", Fitness.Unfit), (found.Parts[^1].Needed, found.Parts[^1].Fitness));
        Assert.DoesNotContain("pin-9876", string.Join(' ', found.Parts), StringComparison.Ordinal);
        Assert.Contains("a wrong PIN was tried", Part(await ExamineAsync(), "a user PIN with tries left").Found, StringComparison.Ordinal);
        Assert.Equal("no wrong PIN since the last login", Part(await ExamineAsync(), "a user PIN with tries left").Found);
    }

    [Fact]
    public async Task Sessions_FewerThanTheNodeWants_AreRefusedWithHowManyToSet()
    {
        await token.CreateKeysAsync();
        using var module = new InterceptedModule { Amend = (function, info, _) => LimitSessions(function, info, 4) };

        var found = await token.ExamineAsync(sessions: 4);
        var refused = await Assert.ThrowsAsync<HsmException>(() => LocalHsm.OpenAsync(token.Options(sessions: 4), CancellationToken.None));
        await using var fits = await LocalHsm.OpenAsync(token.Options(sessions: 3), CancellationToken.None);

        Assert.Equal(
            ("at most 4", Fitness.Unfit, "set hsm:sessions to at most 3, or raise the token's limit"),
            Part(found, "5 sessions at once") is var part ? (part.Found, part.Fitness, part.Meaning) : default
        );
        Assert.Contains("set hsm:sessions to at most 3", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Examine_TokenRunsOutOfSessions_SaysHowManyThereWere()
    {
        using var module = new InterceptedModule();
        module.FailEvery(called => called == Function.OpenSession && module.OpenSessions >= 4 ? new ModuleFault(0xB1) : null);

        var part = Part(await token.ExamineAsync(sessions: 6), "7 sessions at once");

        Assert.Equal(Fitness.Unfit, part.Fitness);
        Assert.StartsWith("4, and then C_OpenSession failed: CKR_SESSION_COUNT (0xB1)", part.Found, StringComparison.Ordinal);
        Assert.Equal(0, module.OpenSessions);
    }

    [Theory]
    [InlineData(nameof(Function.SetAttributeValue), "keys whose uses stay (CKA_MODIFIABLE off)")]
    public async Task Examine_ModuleThatIgnoresARestraint_IsWeakerAndSaysWhatFollows(string at, string needed)
    {
        using var module = new InterceptedModule();
        module.FailEvery(called => called == Enum.Parse<Function>(at) ? new ModuleFault((ulong)CKR_OK) : null);

        var found = await ExamineAsync();

        Assert.True(found.CanServe);
        Assert.Equal((Fitness.Weaker, "accepted, but not enforced"), (Part(found, needed).Fitness, Part(found, needed).Found));
        Assert.StartsWith("whoever holds the PIN", Part(found, needed).Meaning, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Examine_ReturnValueLongerThan32Bits_IsUnfitAndSaysSo()
    {
        using var module = new InterceptedModule();
        module.FailEvery(called => called == Function.SetAttributeValue ? new ModuleFault(ulong.MaxValue - 1) : null);

        var found = await ExamineAsync();

        Assert.False(found.CanServe);
        Assert.Equal("The module returned a value that PKCS#11 does not define", found.Parts[^1].Found);
    }

    [Fact]
    public async Task Examine_ModuleWithoutCopies_IsWeaker()
    {
        using var module = new InterceptedModule();
        module.FailEvery(called => called == Function.CopyObject ? new ModuleFault(0x54) : null);

        Assert.Equal(Fitness.Weaker, Part(await ExamineAsync(), "session copies of the seal key").Fitness);
    }

    [Fact]
    public async Task Examine_KeyIsMissing_IsUnfitAndNamesIt()
    {
        await token.CreateKeysAsync();
        using (var connection = TokenConnection.Open(token.Options()))
        using (var session = connection.OpenSession(readWrite: true))
        {
            session.Destroy(Assert.Single(session.Find(TokenKeyTemplates.Search("custodian/wrap/1", CKO_SECRET_KEY))));
        }

        var part = Part(await ExamineAsync(), "the node's keys");

        Assert.Equal(Fitness.Unfit, part.Fitness);
        Assert.EndsWith("without custodian/wrap/1", part.Found, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Examine_KeyWithAnotherUse_IsUnfitAndNamesTheUse()
    {
        using (var connection = TokenConnection.Open(token.Options()))
        using (var session = connection.OpenSession(readWrite: true))
        {
            session.GenerateAesKey(TokenKeyTemplates.Seal(OptionalProtections.None));
            Assert.Equal(
                CKR_OK,
                PinHolder.Set(session, session.GenerateAesKey(TokenKeyTemplates.Wrap(OptionalProtections.None)), CKA_DECRYPT, true)
            );
            session.GenerateKeyPair(
                TokenKeyTemplates.AuditPublic(OptionalProtections.None),
                TokenKeyTemplates.AuditPrivate(OptionalProtections.None)
            );
        }

        var found = await ExamineAsync();

        Assert.False(found.CanServe);
        Assert.Contains("custodian/wrap/1 has CKA_DECRYPT on", found.Parts[^1].Found, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Examine_NoSuchTokenOrModule_IsUnfitAndNothingElseIsSaid()
    {
        var noToken = await TokenKeys.ExamineAsync(
            new Pkcs11HsmOptions
            {
                ModulePath = SoftHsmDirectory.ModulePath,
                TokenLabel = "nobody",
                Pin = token.Pin,
            },
            CancellationToken.None
        );
        var noModule = await TokenKeys.ExamineAsync(
            new Pkcs11HsmOptions
            {
                ModulePath = "/nonexistent/module.so",
                TokenLabel = "nobody",
                Pin = token.Pin,
            },
            CancellationToken.None
        );

        Assert.All([noToken, noModule], found => Assert.Equal(Fitness.Unfit, Assert.Single(found.Parts).Fitness));
        Assert.Contains("/nonexistent/module.so", noModule.Parts[0].Found, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Examine_TokenInUseInThisProcess_Throws()
    {
        await token.CreateKeysAsync();
        await using var hsm = await LocalHsm.OpenAsync(token.Options(), CancellationToken.None);

        await Assert.ThrowsAsync<InvalidOperationException>(ExamineAsync);
    }

    private static ExaminedPart Part(ModuleExamination found, string needed) => Assert.Single(found.Parts, part => part.Needed == needed);

    private static void LimitSessions(Function function, ulong info, ulong most)
    {
        if (function == Function.GetTokenInfo)
        {
            InterceptedModule.FieldOfToken(info, nameof(CK_TOKEN_INFO.MaxSessionCount)) = most;
        }
    }

    private static unsafe void Unlist(Function function, ulong list, ulong count)
    {
        if (function == Function.GetMechanismList && list != 0)
        {
            new Span<ulong>((void*)list, (int)*(ulong*)count).Replace((ulong)CKM_AES_GCM, (ulong)CKM_AES_CBC);
        }
    }

    private Task<ModuleExamination> ExamineAsync() => token.ExamineAsync();
}
