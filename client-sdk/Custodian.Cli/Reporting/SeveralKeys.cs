namespace Custodian.Cli.Reporting;

/// <summary>The secret opens several keys. Nobody but the person knows which one is in use.</summary>
internal static class SeveralKeys
{
    /// <summary>How to keep one of them, once they are written.</summary>
    internal const string Ending =
        "find out which key you use, and keep the other files until then; "
        + "custody change-secret --key FILE keeps that key and removes the others";

    /// <summary>How to get all of them.</summary>
    internal const string Writing = "custody recover FILE writes them all, and says how to keep one";

    /// <summary>The former key has a secret of its own.</summary>
    internal const string Former = "a change was interrupted: your custodians still keep your former key, too, under its former secret";

    /// <summary>The newer key has a secret of its own.</summary>
    internal const string Newer =
        "this is a former secret: your custodians also keep a newer version of your key under a newer secret, and it may be another key";

    /// <summary>Another key is in a form that only a later version reads.</summary>
    internal const string Unreadable = "your secret also opens a key that this version of custody cannot read, perhaps a newer one";

    /// <summary>How to read it.</summary>
    internal const string UnreadableEnding = "update custody before you change anything, and run custody recover again";

    /// <summary>Says in words what happened.</summary>
    internal static string Cause(int count) => $"your secret opens {count} different keys, because a change of the key was cut off";

    /// <summary>Refuses a change that would remove a key that may be in use.</summary>
    /// <param name="recovered">The result of the recovery before the change.</param>
    /// <param name="named">The key that the person named; null for none.</param>
    internal static void Refuse(RecoverResult recovered, SecretBytes? named)
    {
        bool isOneOfThem =
            named is not null && recovered.OtherKeys.Select(k => k.PrivateKey).Prepend(recovered.PrivateKey).Any(named.FixedTimeEquals);
        if (named is null && recovered.HasUnreadableRecord)
        {
            throw Refusal(
                "unreadable_record",
                Unreadable,
                $"{UnreadableEnding}; if an update does not help, custody change-secret --key FILE keeps the key in FILE and removes the other",
                recovered.Nodes
            );
        }

        if (!isOneOfThem && !recovered.OtherKeys.IsEmpty)
        {
            throw Refusal(1 + recovered.OtherKeys.Length, recovered.Nodes);
        }
    }

    /// <summary>A change that does not name one of the keys would remove all but the newest, or all.</summary>
    internal static CommandFailedException Refusal(int count, IReadOnlyDictionary<NodeId, NodeOutcome> nodes) =>
        Refusal("several_keys", Cause(count), Writing, nodes);

    /// <summary>A change that names no key must not remove a record that has another secret.</summary>
    internal static CommandFailedException LeftoverRefusal(SeveralKeysException refused) =>
        refused.Leftovers.Any(l => l.IsNewer)
            ? Refusal("newer_key", Newer, $"use the newer secret; or {Ending}", refused.Nodes)
            : Refusal("former_record", Former, Ending, refused.Nodes);

    private static CommandFailedException Refusal(string code, string cause, string hint, IReadOnlyDictionary<NodeId, NodeOutcome> nodes) =>
        new(ExitCode.Conflict, code, $"nothing was changed: {cause}", hint) { Nodes = NodeReport.Lines(nodes) };
}
