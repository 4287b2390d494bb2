namespace Custodian.Vault.Transport;

/// <summary>A Change that is ready to be sent.</summary>
/// <param name="Jws">The Change.</param>
/// <param name="Objects">The objects that it names, except contents.</param>
internal sealed record SignedChange(string Jws, IReadOnlyList<string> Objects)
{
    /// <summary>The new list of confirmed contacts, which the Change does not name; empty if the stored one stays.</summary>
    internal string Confirmations { get; init; } = "";

    /// <summary>The owner's encrypted copies of answers, by the hashes of their grants. The Change does not name them.</summary>
    internal IReadOnlyDictionary<ObjectHash, string> Answers { get; init; } = new Dictionary<ObjectHash, string>();

    /// <summary>
    /// Whether it cannot be made while grants are paused. A new grant would be paused too, and a second root would end all paused grants.
    /// </summary>
    internal bool WaitsForPause { get; init; }

    /// <summary>
    /// Whether paused grants must stay paused. It is set even if the device knows of no pause, because the vault may have been restored
    /// since the device last looked.
    /// </summary>
    internal bool KeepsPause { get; init; }
}
