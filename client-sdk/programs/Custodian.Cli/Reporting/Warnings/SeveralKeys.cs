namespace Custodian.Cli.Reporting.Warnings;

/// <summary>The secret opens several keys. Nobody but the person knows which one is in use.</summary>
internal static class SeveralKeys
{
    /// <summary>How to keep one of them, once they are written.</summary>
    internal const string Ending =
        "find out which key you use, and keep the other files until then; "
        + "custody change-secret --key FILE keeps that key and removes the others";

    /// <summary>How to get all of them.</summary>
    internal const string Writing = "custody recover FILE writes them all, and says how to keep one";

    /// <summary>Another key is in a form that only a later version reads.</summary>
    internal const string Unreadable = "your secret also opens a key that this version of custody cannot read, perhaps a newer one";

    /// <summary>How to read it.</summary>
    internal const string UnreadableEnding = "update custody before you change anything, and run custody recover again";

    /// <summary>Says in words what happened.</summary>
    internal static string Cause(int count) => $"your secret opens {count} different keys, because a change of the key was cut off";

    /// <summary>Asks the SDK whether a change may lose a key, and explains a refusal.</summary>
    /// <param name="recovered">The result of the recovery before the change.</param>
    /// <param name="named">The key that the person named; null for none.</param>
    internal static void Refuse(RecoverResult recovered, SecretBytes? named)
    {
        try
        {
            recovered.ThrowIfChangeMayLoseKey(named);
        }
        catch (SeveralKeysException) when (named is null && recovered.HasUnreadableRecord)
        {
            throw Refusal(
                "unreadable_record",
                Unreadable,
                $"{UnreadableEnding}; if an update does not help, custody change-secret --key FILE keeps the key in FILE and removes the other",
                recovered.Nodes
            );
        }
        catch (SeveralKeysException) when (recovered is { OtherKeys.IsEmpty: true, NewerRecordError: { } whyUntried })
        {
            // This error also says when the newer record can be tried.
            throw whyUntried;
        }
    }

    /// <summary>A change that does not name one of the keys would remove all but the newest, or all.</summary>
    internal static CommandFailedException Refusal(int count, IReadOnlyDictionary<NodeId, NodeOutcome> nodes) =>
        Refusal("several_keys", Cause(count), Writing, nodes);

    private static CommandFailedException Refusal(string code, string cause, string hint, IReadOnlyDictionary<NodeId, NodeOutcome> nodes) =>
        new(ExitCode.Conflict, code, $"nothing was changed: {cause}", hint) { Nodes = NodeReport.Lines(nodes) };
}
