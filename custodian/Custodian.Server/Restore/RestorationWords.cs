namespace Custodian.Server.Restore;

/// <summary>The parts of the messages that tell an operator which changes a restored database has lost.</summary>
/// <param name="Forgotten">The kind of data that is lost, such as "attempts made".</param>
/// <param name="Consequence">The consequence of the loss; a clause.</param>
/// <param name="Limit">The restriction that protects each account until its user is next active; a clause.</param>
/// <param name="Server">The server: "node" or "vault".</param>
/// <param name="Calls">The calls that the server refuses until the operator has accepted the loss.</param>
/// <param name="Command">The command that takes <c>--accept</c>.</param>
internal sealed record RestorationWords(string Forgotten, string Consequence, string Limit, string Server, string Calls, string Command);
