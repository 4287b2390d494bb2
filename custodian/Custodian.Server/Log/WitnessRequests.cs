namespace Custodian.Server.Log;

/// <summary>A witness's answer over HTTP.</summary>
internal sealed record WitnessReply(int Status, string Text, string Type = "text/plain; charset=utf-8");

/// <summary>The names of the requests to a witness, for both sides.</summary>
internal static class WitnessRequests
{
    /// <summary>The prefix of a witness's addresses (C2SP tlog-witness).</summary>
    internal const string Prefix = "/witness/";

    internal const string Add = "add-checkpoint";

    internal const string Newest = "newest";

    /// <summary>
    /// The text of a witness's answer 404 if it holds no checkpoint of the server. A proxy, or a node that is no witness, answers 404 with
    /// another text.
    /// </summary>
    internal const string HoldsNothing = "this witness holds no checkpoint of the node\n";
}
