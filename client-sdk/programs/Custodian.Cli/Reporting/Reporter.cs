namespace Custodian.Cli.Reporting;

/// <summary>
/// How a command speaks. To a person: steps and warnings on standard error, the result on standard output. To a script (<c>--json</c>):
/// one JSON object on standard output, whatever happens, and nothing else.
/// </summary>
internal sealed class Reporter(CommandEnvironment environment, bool json, bool quiet)
{
    private readonly Lock _writing = new();
    private readonly JsonArray _warnings = [];
    private readonly HashSet<string> _awaited = [];

    /// <summary>Whether the result is JSON.</summary>
    internal bool Json => json;

    /// <summary>Whether a person reads along.</summary>
    internal bool IsForPerson => !json && !quiet;

    /// <summary>The exit status of the command, unless it fails.</summary>
    internal int ExitStatus { get; set; } = ExitCode.Done;

    /// <summary>One line that only shows that the command is at work. It would be noise in a log, so only a terminal gets it.</summary>
    internal void Progress(string line)
    {
        if (!environment.AreMessagesRedirected)
        {
            Step(line);
        }
    }

    /// <summary>One line beside the result: what the command has done, or what to do next.</summary>
    internal void Step(string line)
    {
        if (IsForPerson)
        {
            WriteMessage(line);
        }
    }

    /// <summary>Begins a wait. If it is long, says once what the command waits for. Dispose the result when the wait is over.</summary>
    /// <param name="what">What it waits for, such as "the vault". A command that waits for it several times names it once.</param>
    internal IDisposable Wait(string what) =>
        environment.Time.CreateTimer(_ => SayWaiting(what), null, ProgressLines.Silence, Timeout.InfiniteTimeSpan);

    /// <summary>A line without which nobody could go on, such as where to log in: said with <c>--json</c> and <c>--quiet</c> too.</summary>
    internal void Request(string line) => WriteMessage(line);

    /// <summary>Something a person should know although the command goes on; said with <c>--quiet</c> too.</summary>
    internal void Warn(string message, string? hint = null)
    {
        lock (_writing)
        {
            _warnings.Add((JsonNode)(hint is null ? message : $"{message}; {hint}"));
        }

        if (!json)
        {
            WriteMessage($"custody: warning: {message}");
            WriteHint(hint);
        }
    }

    /// <summary>Warns of a part of the command's work that is not done. The command goes on, but does not end with 0.</summary>
    internal void LeaveUndone(string message, string? hint = null)
    {
        ExitStatus = ExitCode.Partial;
        Warn(message, hint);
    }

    /// <summary>Warns of a new file whose folder could not be synced.</summary>
    /// <param name="unsynced">The warning, or null if the folder was synced.</param>
    internal void WarnIfUnsynced(string? unsynced)
    {
        if (unsynced is not null)
        {
            Warn(unsynced);
        }
    }

    /// <summary>The result: <paramref name="members"/> as JSON, or <paramref name="text"/> for a person.</summary>
    internal void Result(JsonObject members, string text)
    {
        if (json)
        {
            WriteJson(members);
        }
        else if (text.Length > 0)
        {
            WriteOutput(Wording.Printable(text));
        }
    }

    /// <summary>The failure that the command ends with.</summary>
    internal void Fail(CommandFailedException failure)
    {
        if (json && TryWriteJson(Describe(failure)))
        {
            return;
        }

        WriteMessage($"custody: {failure.Message}");
        foreach (NodeLine node in failure.Nodes.Where(n => n.Condition != "answered"))
        {
            WriteMessage($"  {node.Node}: {node.Explanation}");
        }

        WriteHint(failure.Hint);
    }

    /// <summary>Nodes as a JSON object: name, condition, why.</summary>
    internal static JsonObject ToJson(IEnumerable<NodeLine> nodes)
    {
        JsonObject members = [];
        foreach (NodeLine node in nodes)
        {
            members[node.Node] = new JsonObject { ["condition"] = node.Condition, ["explanation"] = node.Explanation };
        }

        return members;
    }

    private void SayWaiting(string what)
    {
        lock (_writing)
        {
            if (_awaited.Add(what))
            {
                Progress($"still waiting for {what}; this can take half a minute");
            }
        }
    }

    private static JsonObject Describe(CommandFailedException failure)
    {
        JsonObject members = new() { ["error"] = failure.Code, ["message"] = failure.Message };
        if (failure.Hint is not null)
        {
            members["hint"] = failure.Hint;
        }

        foreach ((string name, JsonNode? value) in failure.Details)
        {
            members[name] = value;
        }

        members["nodes"] = ToJson(failure.Nodes);
        return members;
    }

    private void WriteJson(JsonObject members)
    {
        lock (_writing)
        {
            if (_warnings.Count > 0)
            {
                members["warnings"] = _warnings.DeepClone();
            }
        }

        WriteOutput(members.ToJsonString() + "\n");
    }

    /// <summary>False if standard output takes nothing: then a person is told.</summary>
    private bool TryWriteJson(JsonObject members)
    {
        try
        {
            WriteJson(members);
            return true;
        }
        catch (CommandFailedException)
        {
            return false;
        }
    }

    private void WriteOutput(string text)
    {
        try
        {
            environment.Output.Write(Encoding.UTF8.GetBytes(text));
            environment.Output.Flush();
        }
        catch (IOException error)
        {
            throw new CommandFailedException(
                ExitCode.Failed,
                "failed",
                $"the result cannot be written to standard output: {Wording.OfFile(error)}",
                "the command has done its work; custody status shows what your custodians keep"
            );
        }
    }

    private void WriteHint(string? hint)
    {
        if (hint is not null)
        {
            WriteMessage($"hint: {hint}");
        }
    }

    private void WriteMessage(string line)
    {
        lock (_writing)
        {
            environment.Messages.WriteLine(Wording.Printable(line));
        }
    }
}
