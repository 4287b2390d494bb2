namespace Custodian.Server.Restore;

/// <summary>The words in which an operator learns, and accepts, what a restored database has forgotten.</summary>
/// <param name="Forgotten">What is forgotten, such as "attempts made".</param>
/// <param name="Consequence">The consequence of the loss; a clause.</param>
/// <param name="Limit">How the server makes up for it until users have come back; a clause.</param>
/// <param name="Server">The server: "node" or "vault".</param>
/// <param name="Calls">The calls that it refuses until the operator has accepted the loss.</param>
/// <param name="Command">The command that takes <c>--accept</c>.</param>
internal sealed record RestorationWords(string Forgotten, string Consequence, string Limit, string Server, string Calls, string Command);
