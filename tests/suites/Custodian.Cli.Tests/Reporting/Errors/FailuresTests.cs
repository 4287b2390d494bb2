using System.Collections.Immutable;
using Custodian.Cli.Reporting.Errors;
using Custodian.Cli.Reporting.Warnings;

namespace Custodian.Cli.Tests.Reporting.Errors;

public sealed class FailuresTests
{
    private static readonly NodeId One = NodeId.Parse("node-1.eu");
    private static readonly NodeId Two = NodeId.Parse("node-2.us");
    private static readonly NodeId Three = NodeId.Parse("node-3.ap");

    private static readonly NodeOutcome Unreachable = new(NodeCondition.Unreachable, "could not be reached: connection refused");
    private static readonly NodeOutcome TokenRejected = NodeOutcome.Refused(
        new NodeRefusal(RefusalReason.TokenRejected, null, null, null, null)
    );

    public static TheoryData<Exception, int, string> Kinds =>
        new()
        {
            { new WrongSecretException(9, TimeSpan.Zero, true, Nodes()), ExitCode.WrongSecret, "wrong_secret" },
            { new LockedException(TimeSpan.FromSeconds(30), null, 5, Nodes()), ExitCode.Locked, "locked" },
            { new LockedException(null, null, 0, Nodes()), ExitCode.Locked, "locked" },
            { new TooFewNodesException(3, 2, Nodes((One, Unreachable))), ExitCode.TooFewNodes, "too_few_nodes" },
            { new TokenRejectedException("why", Nodes((One, TokenRejected))), ExitCode.TokenRefused, "token_refused" },
            { new RecordNotFoundException([], Nodes()), ExitCode.NoRecord, "no_record" },
            { new RecordNotFoundException([Two], Nodes()), ExitCode.NoRecord, "no_record" },
            { new AlreadyEnrolledException(default, 1, false, Nodes()), ExitCode.Conflict, "already_enrolled" },
            { new AlreadyEnrolledException(default, 1, true, Nodes()), ExitCode.Conflict, "enrolment_unfinished" },
            { new AlreadyEnrolledException(default, 1, true, Nodes(), isInDoubt: true), ExitCode.Conflict, "enrolment_unfinished" },
            { new OwnerKeyRejectedException(Nodes()), ExitCode.Conflict, "owner_key_refused" },
            { new EnrollmentRefusedException(3, 2, TimeSpan.FromSeconds(60), Nodes()), ExitCode.Conflict, "enrolment_in_progress" },
            {
                new EnrollmentRefusedException(3, 2, null, Nodes((One, Unreachable))).OfReplacedRecord(),
                ExitCode.Conflict,
                "secret_replaced"
            },
            {
                new EnrollmentRefusedException(3, 2, null, Nodes((One, Unreachable), (Two, TokenRejected))),
                ExitCode.TooFewNodes,
                "too_few_nodes"
            },
            {
                new EnrollmentRefusedException(3, 2, null, Nodes((One, TokenRejected), (Two, NodeOutcome.Answered))),
                ExitCode.TokenRefused,
                "token_refused"
            },
            { new UnsupportedSecretException(SecretProblem.Empty), ExitCode.Usage, "unsupported_secret" },
            { new KeyTooLargeException(1), ExitCode.Usage, "key_too_large" },
            { new CustodianSetException([new SetMistake("threshold", "too low")]), ExitCode.Usage, "set" },
            { new DamagedRecordException(Nodes()), ExitCode.Failed, "damaged_record" },
            { new OperationCanceledException(), ExitCode.Interrupted, "interrupted" },
            { new InvalidOperationException("Something else."), ExitCode.Failed, "failed" },
        };

    /// <summary>Somebody with neither the secret nor the owner key can only make a fresh start.</summary>
    [Fact]
    public void NoOwnerKeyHere_Hint_NamesEveryWayOut() =>
        Assert.Matches("--owner-key FILE.*custody recover.*custody start-over FILE", Failures.NoOwnerKeyHere().Hint);

    [Theory]
    [MemberData(nameof(Kinds))]
    public void Of_Exception_HasItsExitCodeAndName(Exception error, int exitCode, string code)
    {
        CommandFailedException failure = Failures.Of(error);

        Assert.Equal((exitCode, code), (failure.ExitCode, failure.Code));
        Assert.All(new[] { failure.Message, failure.Hint ?? "none" }, AssertForm);
    }

    [Fact]
    public void OfWrongSecret_SecretWithABlank_SaysSoFirst()
    {
        var wrong = new WrongSecretException(9, TimeSpan.Zero, true, Nodes());

        CommandFailedException failure = AttemptFailures.OfWrongSecret(
            wrong,
            ["what you gave has a blank at the end: try it without"],
            now: null
        );

        Assert.Equal("what you gave has a blank at the end: try it without", failure.Hint);
    }

    private const string Forgotten = "custody change-secret --forgotten --key private.pem";

    [Theory]
    [InlineData(7)]
    [InlineData(0)]
    public void OfWrongSecret_OwnerKeyIsHere_NamesTheWayWithoutTheSecret(int attemptsLeft)
    {
        WrongSecretException wrong = new(attemptsLeft, null, true, Nodes());

        string hint = AttemptFailures.OfWrongSecret(wrong, [], now: null, Forgotten).Hint!;

        Assert.EndsWith(Forgotten, hint, StringComparison.Ordinal);
        Assert.DoesNotContain("--owner-key", hint, StringComparison.Ordinal);
    }

    [Fact]
    public void OfLocked_OwnerKeyIsHere_NamesTheWayWithoutTheSecret()
    {
        var wait = TimeSpan.FromMinutes(8);

        string hint = AttemptFailures.OfLocked(new LockedException(wait, null, 4, Nodes()), Forgotten).Hint!;

        Assert.EndsWith(Forgotten, hint, StringComparison.Ordinal);
        Assert.DoesNotContain("--owner-key", hint, StringComparison.Ordinal);
    }

    [Fact]
    public void Of_Locked_SaysHowLongUntilWhenAndWhatCanBeDoneNow()
    {
        DateTimeOffset now = new(2026, 12, 19, 14, 5, 0, TimeZoneInfo.Local.GetUtcOffset(new DateTime(2026, 12, 19, 14, 5, 0)));
        var wait = TimeSpan.FromMinutes(8);

        CommandFailedException failure = Failures.Of(new LockedException(wait, now + wait, 4, Nodes()));

        Assert.Equal("locked after wrong secrets: the next attempt can be made in 8 min (at 14:13:00), 4 attempts left", failure.Message);
        Assert.Contains("can set a new secret now: custody change-secret --owner-key FILE", failure.Hint, StringComparison.Ordinal);
    }

    [Fact]
    public void Of_WrongSecretThatIsNotCertain_DoesNotBlameTheUserAlone() =>
        Assert.StartsWith(
            "wrong secret, or a custodian answered falsely",
            Failures.Of(new WrongSecretException(3, null, false, Nodes())).Message,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Of_NoAttemptLeft_PointsToTheOwnerKey(bool wrong)
    {
        Exception error = wrong ? new WrongSecretException(0, null, true, Nodes()) : new LockedException(null, null, 0, Nodes());

        Assert.Contains("custody change-secret --owner-key", Failures.Of(error).Hint, StringComparison.Ordinal);
    }

    /// <summary>
    /// Somebody whose record is locked may still have the key, and try <c>custody enroll</c>. So the hint must name ways that need no
    /// secret.
    /// </summary>
    [Fact]
    public void Of_AlreadyEnrolled_NamesTheWaysThatNeedNoSecret()
    {
        string hint = Failures.Of(new AlreadyEnrolledException(default, 1, false, Nodes())).Hint!;

        Assert.Contains("custody change-secret --owner-key FILE --key FILE", hint, StringComparison.Ordinal);
        Assert.Contains("If you have no such file, run custody start-over", hint, StringComparison.Ordinal);
    }

    /// <summary>A thief of the login may have enrolled a guess. The user's secret, typed there, would show whether it is right.</summary>
    [Fact]
    public void Of_AlreadyEnrolledByAThief_WarnsBeforeTheUserTypesASecret() =>
        Assert.StartsWith(
            "if you never enrolled one, do not type your secret",
            Failures.Of(new AlreadyEnrolledException(default, 1, false, Nodes())).Hint,
            StringComparison.Ordinal
        );

    [Fact]
    public void Of_Untrusted_WarnsOfSomeoneInBetween()
    {
        var nodes = Nodes((One, new NodeOutcome(NodeCondition.Untrusted, "its certificate is not the one pinned")));

        Assert.Contains("somebody may stand between", Failures.Of(new TooFewNodesException(3, 2, nodes)).Hint, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(RefusalReason.StorageUnavailable)]
    [InlineData(RefusalReason.HsmUnavailable)]
    public void Of_NodeIsOutOfOrder_WarnsThatEachTryCostsAnAttempt(RefusalReason reason)
    {
        var nodes = Nodes((One, NodeOutcome.Refused(new NodeRefusal(reason, null, null, null, null))), (Two, NodeOutcome.Answered));

        Assert.Contains(
            "uses up an attempt",
            Failures.Of(new TooFewNodesException(2, 1, nodes, costAttempt: true)).Hint,
            StringComparison.Ordinal
        );
        Assert.Contains("out of order", Failures.Of(new TooFewNodesException(2, 1, nodes)).Hint, StringComparison.Ordinal);
    }

    [Fact]
    public void Fail_ForAPerson_NamesTheNodesThatFailedAndTheHint()
    {
        using Console console = new();

        new Reporter(console.CommandEnvironment(), json: false, quiet: true).Fail(
            Failures.Of(new TooFewNodesException(3, 2, Nodes((Two, NodeOutcome.Answered), (One, Unreachable))))
        );

        Assert.Equal(
            """
            custody: 3 custodians are needed and 2 did what was asked
              node-1.eu: could not be reached: connection refused
            hint: check your connection, and try again in a few minutes; the key is still kept

            """,
            console.Messages
        );
        Assert.Equal("", console.Output);
    }

    [Fact]
    public void Fail_ForAScript_IsOneJsonObjectAndNothingElse()
    {
        using Console console = new();
        Reporter reporter = new(console.CommandEnvironment(), json: true, quiet: false);

        reporter.Step("working");
        reporter.Warn("careful", "do something");
        reporter.Fail(Failures.Of(new WrongSecretException(7, TimeSpan.FromSeconds(1.5), true, Nodes((One, NodeOutcome.Answered)))));

        const string Failure = """
            {"error":"wrong_secret","message":"wrong secret: 7 attempts left","hint":"check the keyboard layout and capitals; the next attempt can be made in 2 s",
            "attempts_left":7,"retry_after_seconds":2,"certain":true,
            "nodes":{"node-1.eu":{"condition":"answered","explanation":"answered"}},"warnings":["careful; do something"]}
            """;
        Assert.Equal(Failure.Replace(",\n", ",", StringComparison.Ordinal) + "\n", console.Output);
        Assert.Equal("", console.Messages);
    }

    [Fact]
    public void ForeignAttempts_ThresholdNodesCount_IsTheThresholdThHighest() =>
        Assert.Equal(
            "4 attempts came from another device: somebody used your login and tried to open your key",
            ForeignAttempts.Text(Counts((One, 99), (Two, 4), (Three, 5)), threshold: 3)
        );

    [Fact]
    public void ForeignAttempts_TooFewNodesCount_AreNamed() =>
        Assert.Equal(
            "another device tried a secret at these custodians: node-1.eu counts 9, node-3.ap counts 1. "
                + "That is too few to learn whether it was right, unless custodians that do not answer now were asked, too",
            ForeignAttempts.Text(Counts((Three, 1), (One, 9)), threshold: 3)
        );

    [Fact]
    public void Name_Condition_IsSnakeCase() => Assert.Equal("timed_out", NodeReport.Name(NodeCondition.TimedOut));

    [Fact]
    public void Lines_NodeWithADelay_SaysHowLongInPlainWords()
    {
        var refusal = new NodeRefusal(RefusalReason.Delayed, null, null, TimeSpan.FromSeconds(1696), "a1b2");

        NodeLine line = Assert.Single(NodeReport.Lines(Nodes((One, NodeOutcome.Refused(refusal)))));

        Assert.Equal(new NodeLine("node-1.eu", "refused", "takes no secret for 28 min 16 s"), line);
    }

    [Fact]
    public void Text_EveryStage_IsASentenceOfItsOwn()
    {
        string[] lines = [.. Enum.GetValues<CustodyStage>().Select(s => ProgressLines.Text(s, 5))];

        Assert.Equal(lines.Length, lines.Distinct().Count());
        Assert.All(lines, AssertForm);
    }

    [Theory]
    [InlineData(CustodyStage.Describing, 1, "asking 1 custodian what it holds")]
    [InlineData(CustodyStage.Describing, 2, "asking 2 custodians what they hold")]
    [InlineData(CustodyStage.Depositing, 1, "giving 1 custodian a part")]
    [InlineData(CustodyStage.Depositing, 2, "giving 2 custodians a part each")]
    public void Text_OneCustodianOrMore_AgreesInNumber(CustodyStage stage, int nodes, string text) =>
        Assert.Equal(text, ProgressLines.Text(stage, nodes));

    private static void AssertForm(string text)
    {
        Assert.False(char.IsUpper(text[0]), text);
        Assert.False(text.EndsWith('.'), text);
    }

    private static ImmutableDictionary<NodeId, int> Counts(params (NodeId Node, int Count)[] counts) =>
        counts.ToImmutableDictionary(c => c.Node, c => c.Count);

    private static ImmutableDictionary<NodeId, NodeOutcome> Nodes(params (NodeId Node, NodeOutcome Outcome)[] nodes) =>
        nodes.ToImmutableDictionary(n => n.Node, n => n.Outcome);
}
