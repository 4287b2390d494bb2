namespace Custodian.Cli.Reporting.Warnings;

/// <summary>Warns of attempts that this device did not make.</summary>
internal static class ForeignAttempts
{
    /// <summary>
    /// The steps to take if a stranger made the attempts. The login comes first, because a thief who has it can go on guessing.
    /// </summary>
    internal const string Advice =
        "if that was you, all is well. If not: (1) change your login password, and sign out everywhere; (2) log in again with custody login; "
        + "(3) run custody change-secret; (4) if your secret was easy to guess, somebody may have your key. Then replace it with "
        + "custody stolen";

    /// <summary>The same while the person is changing the secret.</summary>
    internal const string AdviceBeforeNewSecret =
        "after this change, the secret that somebody tried to guess no longer works. If that was not you, also change your login password, and "
        + "sign out everywhere; if the old secret was easy to guess, somebody may have your key. Then replace it with custody stolen";

    /// <summary>Warns if there were any.</summary>
    internal static void Warn(Reporter reporter, IReadOnlyDictionary<NodeId, int> atNodes, int threshold, string advice = Advice)
    {
        if (atNodes.Count > 0)
        {
            reporter.Warn(Text(atNodes, threshold), advice);
        }
    }

    /// <summary>Each node's count, for scripts.</summary>
    internal static JsonObject ToJson(IReadOnlyDictionary<NodeId, int> atNodes) =>
        new(atNodes.OrderBy(n => n.Key).Select(n => KeyValuePair.Create<string, JsonNode?>(n.Key.Value, n.Value)));

    /// <summary>
    /// A guess needs threshold nodes. So this reports the threshold-th highest count, which fewer lying nodes cannot raise. If fewer nodes
    /// report attempts, it names them: such attempts tested no guess, unless silent nodes were asked, too.
    /// </summary>
    internal static string Text(IReadOnlyDictionary<NodeId, int> atNodes, int threshold)
    {
        if (atNodes.Count >= threshold)
        {
            int tries = atNodes.Values.OrderDescending().ElementAt(threshold - 1);
            return $"{Wording.Count(tries, "attempt")} came from another device: somebody used your login and tried to open your key";
        }

        string counts = string.Join(", ", atNodes.OrderBy(n => n.Key).Select(n => $"{n.Key} counts {n.Value}"));
        return $"another device tried a secret at these custodians: {counts}. That is too few to learn whether it was right, unless "
            + "custodians that do not answer now were asked, too";
    }
}
