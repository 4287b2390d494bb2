using System.Collections.Concurrent;
using FsCheck;
using FsCheck.Fluent;
using Microsoft.FSharp.Collections;
using Microsoft.FSharp.Core;
using Xunit.Sdk;

namespace Custodian.Model.Tests.Store;

/// <summary>
/// Runs random scripts against a node's store and rules, and compares the results with a plain reference of protocol.md section 11.
/// </summary>
public sealed class StoreModelTests(ITestOutputHelper output)
{
    private const int MostRows = 40;
    private const int MostBatches = 30;

    /// <summary>The fixed script and the long run must produce all of these results, or they would prove too little.</summary>
    private static readonly string[] s_common =
    [
        "Deposit P",
        "Deposit BAD_SIGNATURE",
        "Deposit STALE_GENERATION",
        "Deposit PENDING_EXISTS",
        "Activate A",
        "Activate WRONG_STATE",
        "Evaluate",
        "Evaluate ATTEMPTS_EXHAUSTED",
        "Confirm A",
        "Confirm ATTEMPT_UNKNOWN",
        "Delete D",
        "Crash",
        "CrashIn",
        "Restart",
        "Backup",
        "Restore",
        "Clock",
    ];

    /// <summary>Only the long run must produce these.</summary>
    private static readonly string[] s_rare =
    [
        "Evaluate DELAYED",
        "Retire D",
        "Deposit RECORD_CONFLICT",
        "Deposit RECORD_DESTROYED",
        "Deposit WRONG_STATE",
        "Evaluate ATTEMPT_REUSED",
        "Evaluate RECORD_DESTROYED",
        "Confirm S",
        "Retire WRONG_STATE",
        "Retire BAD_SIGNATURE",
        "Delete WRONG_STATE",
        "Delete BAD_SIGNATURE",
    ];

    [Fact]
    [Trait("Stage", "model-rest")]
    public void AnyScript_StoreAndReference_AgreeOnAnswersAccountsAndAuditLog()
    {
        ConcurrentDictionary<string, int> answers = [];
        IEnumerable<string> missing = s_common.Concat(s_rare).Where(answer => !answers.ContainsKey(answer));

        // When its time is over, the long run goes on until it has seen every result.
        IEnumerable<int> further = Enumerable.Range(MostBatches, MostBatches).TakeWhile(_ => Effort.IsLong && missing.Any());
        foreach (int batch in Effort.Rounds(1, MostBatches).Concat(further))
        {
            Findings findings = Check(
                Effort.Times(4, 100),
                Flaw.None,
                answer => answers.AddOrUpdate(answer, 1, (_, before) => before + 1),
                Effort.Seed,
                batch
            );
            Assert.True(
                findings.Difference is null,
                $"seed {Effort.Seed}, batch {batch}, script {findings.Tests}:\n{findings.Script}\n{findings.Difference}"
            );
        }

        output.WriteLine($"seed {Effort.Seed}: {answers.Values.Sum()} steps");
        output.WriteLine(string.Join("; ", answers.OrderBy(a => a.Key, StringComparer.Ordinal).Select(a => $"{a.Key} {a.Value}")));
        if (Effort.IsLong)
        {
            Assert.Empty(missing);
        }
    }

    /// <summary>A few random scripts may miss a common result. This script has each of them.</summary>
    [Fact]
    public void FixedScript_StoreAndReference_AgreeOnEveryCommonResult()
    {
        HashSet<string> answers = [];

        Assert.Null(StoreRun.FirstDifference(Scripts.Fixed, new PlainNode(), answer => answers.Add(answer)));

        Assert.Empty(s_common.Except(answers));
    }

    [Theory]
    [InlineData(Flaw.OneAttemptTooMany)]
    [InlineData(Flaw.ResendIsNotCounted)]
    [InlineData(Flaw.PendingIsNotHeld)]
    [InlineData(Flaw.RestoreGivesAttemptsBack)]
    [InlineData(Flaw.TimesInTheFutureStay)]
    public void FixedScript_ReferenceWithAFlaw_IsCaught(Flaw flaw) =>
        Assert.NotNull(StoreRun.FirstDifference(Scripts.Fixed, new PlainNode(flaw), _ => { }));

    [Fact]
    [Trait("Stage", "model-rest")]
    public void AnyScript_ReferenceThatAllowsAnAttemptTooMany_IsCaughtByAFewSteps() => AssertCaught(Flaw.OneAttemptTooMany, 12);

    [Theory]
    [Trait("Stage", "model-rest")]
    [InlineData(Flaw.ResendIsNotCounted, 4)]
    [InlineData(Flaw.PendingIsNotHeld, 3)]
    [InlineData(Flaw.RestoreGivesAttemptsBack, 4)]
    [InlineData(Flaw.TimesInTheFutureStay, 4)]
    public void AnyScript_ReferenceWithAnotherFlaw_IsCaughtByAFewSteps(Flaw flaw, int atMost) => AssertCaught(flaw, atMost);

    /// <summary>Shrinking does not find the shortest script from every start, so the length is checked with a fixed seed.</summary>
    private void AssertCaught(Flaw flaw, int atMost)
    {
        Assert.True(Check(500, flaw, _ => { }, Effort.Seed).Difference is not null, $"seed {Effort.Seed} has missed the flaw");
        Findings findings = Check(500, flaw, _ => { }, seed: 1);
        output.WriteLine($"script {findings.Tests}:\n{findings.Script}\n{findings.Difference}");
        Assert.NotNull(findings.Difference);
        Assert.InRange(findings.Script!.Steps.Length, 1, atMost);
    }

    private static Findings Check(int scripts, Flaw flaw, Action<string> answered, int seed, int batch = 0)
    {
        Findings findings = new();
        Config config = Config
            .Quick.WithMaxTest(scripts)
            .WithStartSize(MostRows / 4)
            .WithEndSize(MostRows)
            .WithReplay(FSharpOption<Replay>.Some(new Replay(new Rnd((ulong)seed + ((ulong)batch << 32), 1UL), FSharpOption<int>.None)))
            .WithRunner(findings);
        FsCheck.Check.One(
            config,
            Prop.ForAll(Scripts.Arbitrary, script => findings.Note(script, StoreRun.FirstDifference(script, new PlainNode(flaw), answered)))
        );
        return findings;
    }

    /// <summary>Keeps the smallest script that failed.</summary>
    private sealed class Findings : IRunner
    {
        internal Script? Script { get; private set; }

        internal string? Difference { get; private set; }

        internal int Tests { get; private set; }

        internal bool Note(Script script, string? difference)
        {
            if (difference is not null)
            {
                (Script, Difference) = (script, difference);
            }

            return difference is null;
        }

        public void OnStartFixture(Type t) { }

        public void OnArguments(int ntest, FSharpList<object> args, FSharpFunc<int, FSharpFunc<FSharpList<object>, string>> every) =>
            Tests = ntest;

        public void OnShrink(FSharpList<object> args, FSharpFunc<FSharpList<object>, string> everyShrink) { }

        public void OnFinished(string name, FsCheck.TestResult result)
        {
            if (Difference is null && !result.IsPassed)
            {
                throw new XunitException($"seed {Effort.Seed}: {result}");
            }
        }
    }
}
