namespace Custodian.Protocol;

/// <summary>A node's answer over HTTPS to somebody without a token.</summary>
internal static class Probes
{
    /// <summary>Whether the node is ready: status 200, or 503 and the reason.</summary>
    internal const string ReadyPath = "/readyz";

    /// <summary>The header of that answer with the node's <c>node_id</c>.</summary>
    internal const string NodeIdHeader = "x-node-id";
}
