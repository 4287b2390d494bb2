namespace Custodian.Node.Tests.Core;

/// <summary>Writes the decision of a rule in the notation of the tables.</summary>
internal static class RuleTable
{
    /// <summary>The answer in the table's notation: a state, or the reason of a refusal with the time to wait.</summary>
    internal static string AnswerOf(Decision<StateAnswer> decision) =>
        decision.Refusal is { } refusal ? TextOf(refusal) : $"{decision.Answer!.State}".ToUpperInvariant();

    internal static string TextOf(Refusal refusal) =>
        refusal.RetryAfter is { } wait
            ? FormattableString.Invariant($"{refusal.Reason.WireName()} {wait.TotalSeconds:0.###}s")
            : refusal.Reason.WireName();

    /// <summary>A decision in the notation of the tables: the answer, the account afterwards, and the audit entry.</summary>
    internal static (string Answer, string After, string Audited) Outcome(
        this AccountSketch sketch,
        Account before,
        Decision<StateAnswer> decision
    ) => (AnswerOf(decision), sketch.After(before, decision), Audited(decision));

    /// <summary>The account after the decision. If the decision changes nothing, that is the account before it.</summary>
    internal static string After<T>(this AccountSketch sketch, Account before, Decision<T> decision)
        where T : class => sketch.Write(decision.Change?.Next ?? before);

    /// <summary>The kind of the audit entry, or "none". A decision writes an entry if and only if it changes something.</summary>
    internal static string Audited<T>(Decision<T> decision)
        where T : class => decision.Change is { } change ? $"{change.Event.Kind}" : "none";
}
