namespace Custodian.Cli.Commands.Recovery;

/// <summary>Writes the further keys that a secret opens.</summary>
internal static class OtherKeys
{
    /// <summary>Writes the other keys into files beside the first, such as <c>key.pem.2</c>, and says what happened.</summary>
    /// <param name="path">The first key's file; null for standard output, which takes one key only.</param>
    /// <param name="recovered">The result of the recovery.</param>
    /// <returns>The other keys and their files.</returns>
    internal static JsonArray Write(KeyCommandContext call, string? path, RecoverResult recovered)
    {
        JsonArray written = [];
        foreach (RecoveredKey key in recovered.OtherKeys)
        {
            JsonObject members = RecordReport.ToJson(key.Record);
            members["out"] = path is null ? null : Write(call, path, key);
            members["label"] = key.Label;
            written.Add((JsonNode)members);
        }

        if (written.Count > 0)
        {
            string files = string.Join(", ", written.Select(k => (string?)k!["out"]).OfType<string>());
            string where = files.Length == 0 ? "only the newest is written" : $"the newest is in {path}, the others in {files}";
            Action<string, string> warn = files.Length == 0 ? call.Reporter.LeaveUndone : call.Reporter.Warn;
            warn($"{SeveralKeys.Cause(1 + written.Count)}: {where}", files.Length == 0 ? SeveralKeys.Writing : SeveralKeys.Ending);
        }

        return written;
    }

    private static string? Write(KeyCommandContext call, string path, RecoveredKey key)
    {
        try
        {
            (string file, string? unsynced) = NumberedKeyFile.Write(path, key.PrivateKey);
            call.Reporter.WarnIfUnsynced(unsynced);
            return file;
        }
        catch (CommandFailedException failure)
        {
            call.Reporter.LeaveUndone(
                $"an older key is not written: {failure.Message}",
                "the custodians keep it; run custody recover again"
            );
            return null;
        }
    }
}
