namespace Custodian.Trial;

/// <summary>The options of the command line, after their check.</summary>
/// <param name="KeyFile">The developer's public key; null if the trial has a signing key of its own.</param>
/// <param name="FirstPort">0 for free ports.</param>
internal sealed record TrialSettings(string Folder, int Nodes, bool HasVault, string Issuer, string? KeyFile, int FirstPort)
{
    /// <summary>The smallest majority.</summary>
    internal int Threshold => (Nodes / 2) + 1;

    /// <summary>The control server has the place 0, the nodes follow, and the vault is last.</summary>
    internal int PlainPort(int place) => FirstPort == 0 ? 0 : FirstPort + place;

    /// <summary>These follow all plain ports.</summary>
    internal int TlsPort(int place) => PlainPort(Nodes + 1 + place);
}
