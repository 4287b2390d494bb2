namespace Custodian.Hsm.Pkcs11.Examination;

/// <summary>The node's own keys in a token: whether they are there, meet the policy and work.</summary>
internal static class OwnKeys
{
    private const string Needed = "the node's keys";

    /// <summary>Returns one part that tells which keys are there, and others about their state.</summary>
    public static IEnumerable<ExaminedPart> Examine(TokenConnection connection, EvaluationMode mode, bool wraps)
    {
        var present = KeyFinder.Present(connection.Anchor);
        if (present.Count == 0)
        {
            yield return new(
                Needed,
                "none",
                Fitness.Good,
                "for a new node, 'custodian init' makes them; a node that has served needs its token's clone"
            );
            yield break;
        }
        var missing = TokenKeys.Lacking(present, mode);
        yield return missing.Count == 0
            ? new(Needed, string.Join(", ", present), Fitness.Good, "")
            : new(
                Needed,
                $"{string.Join(", ", present)}, without {string.Join(", ", missing)}",
                Fitness.Unfit,
                "bring the missing ones back from the HSM's backup"
            );
        if (missing.Count == 0 && (wraps || mode == EvaluationMode.Memory))
        {
            foreach (var part in ExaminePolicy(connection, mode))
            {
                yield return part;
            }
        }
    }

    private static List<ExaminedPart> ExaminePolicy(TokenConnection connection, EvaluationMode mode)
    {
        const string Policy = "unchanged keys that work";
        try
        {
            var keys = KeyFinder.Find(connection, mode, authorised: null);
            SelfTest.Prove(connection, keys);
            return
            [
                new(Policy, "they pass their test", Fitness.Good, ""),
                .. keys.Inventory.Unused.Select(key => new ExaminedPart(
                    "no other key of their labels",
                    $"{key.Label}: {key.Why}",
                    Fitness.Weaker,
                    "the node does not use this key, and cannot open data that was sealed with it"
                )),
            ];
        }
        catch (HsmException e)
        {
            return [new(Policy, e.Message.TrimEnd('.'), Fitness.Unfit, "serve refuses them")];
        }
    }
}
