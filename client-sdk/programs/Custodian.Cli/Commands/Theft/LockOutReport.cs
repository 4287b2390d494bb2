using Custodian.Vault;

namespace Custodian.Cli.Commands.Theft;

/// <summary>Tells the person where a thief's login has ended, and where it still works.</summary>
internal sealed class LockOutReport(KeyCommandContext call)
{
    /// <summary>The latest result of locking the thief out; null until the servers were asked to end the logins.</summary>
    internal LockOut? Safe { get; private set; }

    /// <summary>Lists for <c>--json</c> whether each server has ended the older logins.</summary>
    internal static JsonObject ToJson(LockOut safe) =>
        new()
        {
            ["vault"] = safe.Vault is { } vault ? NodeReport.Name(vault) : null,
            ["nodes"] = new JsonObject(
                safe.Nodes.OrderBy(node => node.Key)
                    .Select(node => KeyValuePair.Create(node.Key.Value, (JsonNode?)NodeReport.Name(node.Value)))
            ),
        };

    /// <summary>Names the servers that had the given result, as a phrase for a message; empty if there are none.</summary>
    internal static string Servers(LockOut safe, LoginsEnded result)
    {
        NodeId[] nodes = [.. safe.Nodes.Where(node => node.Value == result).Select(node => node.Key)];
        string[] parts =
        [
            safe.Vault == result ? "your vault" : "",
            nodes.Length == safe.Nodes.Count ? "all custodians" : NodeReport.Join(nodes),
        ];
        return string.Join(" and ", parts.Where(part => part.Length > 0));
    }

    /// <summary>
    /// Prints the result of locking the thief out. A second call prints only that the sharing has ended, and does not repeat the logins.
    /// </summary>
    internal void Tell(LockOut safe)
    {
        call.Progress.Pause();
        if (Safe is null)
        {
            TellOfLogins(safe);
        }

        if (safe is { Vault: not null, IsSharingEnded: true })
        {
            call.Reporter.Step("nobody can read what you shared any more");
        }

        Safe = safe;
    }

    private void TellOfLogins(LockOut safe)
    {
        if (Servers(safe, LoginsEnded.Ended) is { Length: > 0 } ended)
        {
            call.Reporter.Step($"your older logins have ended at {ended}");
        }

        if (Servers(safe, LoginsEnded.Failed) is { Length: > 0 } failed)
        {
            call.Reporter.LeaveUndone($"a thief's login may still work at {failed}: the call to end it failed there");
        }
    }
}
