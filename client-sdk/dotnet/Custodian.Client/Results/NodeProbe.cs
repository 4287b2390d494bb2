namespace Custodian.Client;

/// <summary>A node's answer to somebody without a token: see <see cref="CustodianSet.ProbeAsync"/>.</summary>
/// <param name="Node">The node's name in the set.</param>
/// <param name="Outcome">
/// <see cref="NodeCondition.Answered"/> if the node passed every check; otherwise the reason why it did not.
/// </param>
public sealed record NodeProbe(NodeId Node, NodeOutcome Outcome)
{
    /// <summary>Whether it takes calls now. Also false if an earlier check failed.</summary>
    public bool IsReady { get; init; }

    /// <summary>SHA-256 of the public key of the certificate that it showed, in base64, as a set has it; null if it showed none.</summary>
    public string? Pin { get; init; }

    /// <summary>When that certificate ends.</summary>
    public DateTimeOffset? CertificateEnds { get; init; }
}
