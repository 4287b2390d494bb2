using System.Globalization;

namespace Custodian.Node.Tests.Core;

/// <summary>The rules of sheets.md section 5. Times are hours after the sheet was stored.</summary>
public sealed class SheetRuleTests
{
    private const long Start = 1_790_000_000_000;
    private const long Hour = 3_600_000;

    private static readonly EvaluateCall Call = new(default, AttemptId.Draw(), new byte[32]);

    private ClientSheet _sheet = null!;
    private Account _account = Account.Empty;

    /// <summary>The node looks at each of these hours. Each result is the warning that it stores then.</summary>
    [Theory]
    [InlineData(168, "83 84 143 144 200", "- Halfway - Last -", 168)]
    [InlineData(168, "100 150", "Halfway Last", 174)]
    [InlineData(168, "144 145", "Last -", 168)]
    [InlineData(168, "5000", "Last", 5024)]
    [InlineData(48, "23 24", "- Last", 48)]
    [InlineData(30, "5 6 15", "- Last -", 30)]
    [InlineData(24, "0 12 24", "- - -", 24)]
    [InlineData(20, "9 10 14 15", "- Halfway - Last", 20)]
    public void Claim_WhileTheNodeLooksAtTheseHours_IsWarnedOf_AndOpensADayAfterTheLastWarningAtTheEarliest(
        int wait,
        string looks,
        string warnings,
        int opens
    )
    {
        Store(waitHours: wait);
        Claim(0);

        IEnumerable<string> stored = looks
            .Split(' ')
            .Select(hour => Apply(SheetRule.Warn(_account, At(int.Parse(hour, CultureInfo.InvariantCulture)))))
            .Select(result => result == "SheetWarned" ? $"{Stored.Claim!.Warning}" : result);

        Assert.Equal(warnings, string.Join(' ', stored));
        Assert.Null(SheetWait.NextWarningMs(_account.Active!));
        Assert.Equal(new SheetPhase(SheetState.Waiting, At(0), At(opens)), PhaseAt(At(opens) - 1));
        Assert.Equal(new SheetPhase(SheetState.Open, At(0), At(opens + 720)), PhaseAt(At(opens)));
    }

    [Fact]
    public void Sheet_AtANodeThatWasDown_DoesNotOpenInSilence()
    {
        Store();
        Claim(0);

        Assert.Equal("DELAYED 86400s", ByToken(5000));
        Assert.Equal("SheetWarned", Apply(SheetRule.Warn(_account, At(5000))));
        Assert.Equal("DELAYED 3600s", ByToken(5023));
        Assert.Equal("SheetEvaluatedByToken", ByToken(5024));
    }

    [Fact]
    public void Sheet_OpenForThirtyDays_IsIdle_AndAClaimWaitsAgain()
    {
        Store(waitHours: 24);
        Assert.Equal("WRONG_STATE", ByToken(0));
        Assert.Equal(["SheetClaimed", "-", "-"], [Claim(0), Claim(23), Claim(743)]);

        Assert.Equal(["SheetEvaluatedByToken", "WRONG_STATE"], [ByToken(743), ByToken(744)]);
        Assert.Equal(["SheetClaimed", "DELAYED 86400s"], [Claim(744), ByToken(744)]);
    }

    [Fact]
    public void Stop_EndsAnOpenClaimAndRefusesFurtherOnes_UntilAResumeThatWorksOnceADay()
    {
        Store(waitHours: 24);
        Claim(0);

        Assert.Equal(["-", "SheetStopped", "-", "WRONG_STATE", "WRONG_STATE"], [Resume(30), Stop(30), Stop(30), ByToken(30), Claim(30)]);
        Assert.Equal(["SheetResumed", "-", "WRONG_STATE"], [Resume(31), Resume(31), ByToken(31)]);
        Assert.Equal(["SheetStopped", "DELAYED 3600s", "SheetResumed"], [Stop(32), Resume(54), Resume(55)]);
    }

    [Fact]
    public void Evaluate_ByTheLogin_NeedsTheClaimKeysSignatureForThisNodeAndRequest_AndOpensForNobodyElse()
    {
        Store(SheetKind.Drawer);
        byte[] blinded = new byte[32];
        byte[] good = _sheet.EvaluateSignature(Call.Attempt, blinded);
        byte[][] wrong =
        [
            [],
            _sheet.EvaluateSignature(AttemptId.Draw(), blinded),
            _sheet.EvaluateSignature(Call.Attempt, SHA256.HashData(blinded)),
            _sheet.EvaluateSignature(Call.Attempt, blinded, NodeId.Parse("node-b.example")),
            _sheet.Record.Sign(_sheet.Record.Owner, SignaturePurpose.Evaluate, SignatureBody.Evaluate(Call.Attempt, blinded)),
        ];

        Assert.All(wrong, signature => Assert.Equal("BAD_SIGNATURE", ByLogin(signature)));
        Assert.Equal(["SheetEvaluatedByLogin", "WRONG_STATE"], [ByLogin(good), ByToken(1)]);
        Assert.Equal(new SheetEvaluations(0, At(1)), Stored.Evaluated);
        Assert.Equal(["SheetStopped", "WRONG_STATE"], [Stop(1), ByLogin(good)]);
    }

    [Fact]
    public void Evaluate_OfAnOpenSheetForSomebodyElse_IsRefusedToTheLogin_AlsoByTheOrdinaryRule()
    {
        Store(waitHours: 0.5);
        Claim(0);
        Apply(SheetRule.Warn(_account, At(0.75)));

        Assert.Equal("SheetEvaluatedByToken", ByToken(1));
        Assert.Equal("WRONG_STATE", ByLogin(_sheet.EvaluateSignature(Call.Attempt, new byte[32])));
        Assert.Equal("WRONG_STATE", Apply(EvaluateRule.Decide(_account, Call with { Record = _sheet.Id }, new AttemptPolicy(), At(1))));
    }

    [Fact]
    public void Restore_EndsTheClaim_KeepsAStop_AndLeavesASheetWithoutAttempts()
    {
        Store(waitHours: 24);
        Claim(0);

        Assert.Equal(["Restored", "WRONG_STATE"], [Apply(RestoreRule.Decide(_account)), ByToken(30)]);
        Claim(30);
        Assert.All(Enumerable.Range(0, 150), _ => Assert.Equal("SheetEvaluatedByToken", ByToken(54)));
        Assert.Equal(100u, _account.Active!.AttemptsRemaining);
        Stop(55);
        Apply(RestoreRule.Decide(_account));
        Assert.True(Stored.IsStopped);
    }

    [Fact]
    public void Times_InTheFuture_CountAsNowAndAreStoredSo()
    {
        Store(waitHours: 24);
        Stop(1000);
        Resume(1000);
        Claim(1000);

        Decision<EvaluateGrant> early = SheetEvaluateRule.ByToken(_account, Call with { Record = _sheet.Id }, At(10));

        Assert.Equal("DELAYED 86400s", Apply(early));
        Assert.Equal((AuditKind.SheetClaimed, true), (early.Change!.Event.Kind, early.Change.IsCorrection));
        Assert.Equal((new SheetClaim(At(10), ClaimWarning.Last, At(10)), At(10)), (Stored.Claim, Stored.ResumedMs));
        Assert.Equal("SheetEvaluatedByToken", ByToken(34));
    }

    [Fact]
    public void Deposit_IsActiveAtOnce_NothingReplacesIt_AndItsClaimKeyIsTakenOnce()
    {
        Store();
        var other = new ClientSheet(generation: 2);

        Assert.Equal((RecordState.Active, _sheet.Name.Main.Id), (_account.Records[0].State, Stored.Owner));
        Assert.Equal(["-", "WRONG_STATE"], [Apply(_sheet.Store(_account, Start)), Apply(other.Store(_account, Start))]);
        Apply(DeleteRule.DecideForOperator(_account));
        Assert.Equal("RECORD_CONFLICT", Apply(new ClientSheet(generation: 2, claimKey: _sheet.ClaimKey).Store(_account, Start)));
        Assert.Equal(["RECORD_DESTROYED", "RECORD_DESTROYED", "RECORD_DESTROYED"], [Claim(0), Stop(0), ByToken(0)]);
        Assert.Equal("Deposited", Apply(other.Store(_account, Start)));
    }

    [Fact]
    public void Times_OfAWarningOrAResumeAloneInTheFuture_AreStoredAsNow()
    {
        Store();
        Claim(0);
        Apply(SheetRule.Warn(_account, At(150)));
        Assert.Equal(["SheetWarned", "-"], [Apply(ClockRule.Decide(_account, At(149))), Apply(ClockRule.Decide(_account, At(149)))]);
        Stop(150);
        Resume(150);

        Assert.Equal(["SheetResumed", "-"], [Apply(ClockRule.Decide(_account, At(149))), Apply(ClockRule.Decide(_account, At(149)))]);
    }

    [Fact]
    public void Claim_BeforeTheLastWarning_ShowsTheWholeWait()
    {
        Store();
        Claim(0);

        Assert.Equal("DELAYED 601200s", ByToken(1));
    }

    [Fact]
    public void Evaluate_OfASheet_LogsThePointThatItKeepsNoChargeOf()
    {
        Store(waitHours: 24);
        Claim(0);

        Change change = SheetEvaluateRule.ByToken(_account, Call with { Record = _sheet.Id }, At(24)).Change!;

        Assert.Equal(Call.BlindedDigest, change.Blinded);
    }

    [Fact]
    public void Verify_DepositOfASheet_NeedsTheNodesShortestWaitAndTheClaimKeysSignature()
    {
        Store(waitHours: 24);
        TimeSpan day = TimeSpan.FromDays(1);

        Assert.Null(Verify(_sheet.ClaimSignature(), day));
        Assert.Null(Verify(_sheet.ClaimSignature(), day / 2));
        Assert.Equal(new FieldFault("header.sheet.wait_s", "at least 172800"), Verify(_sheet.ClaimSignature(), 2 * day)?.Fault);
        Assert.Equal(RefusalReason.BadSignature, Verify(_sheet.ClaimSignature(key: _sheet.Record.Owner), day)?.Reason);
        Assert.Equal(RefusalReason.BadSignature, Verify(_sheet.ClaimSignature(purpose: SignaturePurpose.Deposit), day)?.Reason);

        Refusal? Verify(byte[] signature, TimeSpan shortestWait)
        {
            Deposit deposit = _sheet.Record.Deposit() with { Sheet = new SheetDeposit(signature, _sheet.Name.Main.Id, shortestWait) };
            return DepositRule.Verify(deposit, _sheet.Name.Id, ClientRecord.Node);
        }
    }

    private StoredSheet Stored => _account.Active!.Sheet!;

    private static long At(double hours) => Start + (long)(hours * Hour);

    private void Store(SheetKind kind = SheetKind.Trusted, double waitHours = 168)
    {
        _sheet = new ClientSheet(kind, TimeSpan.FromHours(waitHours));
        Apply(_sheet.Store(_account, Start));
    }

    private SheetPhase PhaseAt(long ms) => SheetWait.PhaseOf(_account.Active!, ms);

    private string Claim(int hour) => Apply(SheetRule.Claim(_account, _sheet.Id, At(hour)));

    private string Stop(int hour) => Apply(SheetRule.Stop(_account, _sheet.Id, At(hour)));

    private string Resume(int hour) => Apply(SheetRule.Resume(_account, _sheet.Id, At(hour)));

    private string ByToken(int hour) => Apply(SheetEvaluateRule.ByToken(_account, Call with { Record = _sheet.Id }, At(hour)));

    private string ByLogin(byte[] signature) =>
        Apply(
            SheetEvaluateRule.ByLogin(
                _account,
                Call with
                {
                    Record = _sheet.Id,
                },
                new ClaimProof(new byte[32], signature),
                ClientRecord.Node,
                At(1)
            )
        );

    /// <summary>Takes the change. Returns the refusal, else the event, or "-" for none.</summary>
    private string Apply<T>(Decision<T> decision)
        where T : class
    {
        _account = decision.Change?.Next ?? _account;
        return decision.Refusal is { } refusal ? RuleTable.TextOf(refusal) : decision.Change?.Event.Kind.ToString() ?? "-";
    }
}
