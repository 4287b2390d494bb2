using Custodian.Client;

namespace Custodian.Vault;

/// <summary>Tells which keys open a login's accounts at the vault. Get it from <see cref="UserServers.KeyringsAsync"/>.</summary>
public sealed class VaultKeyrings
{
    internal VaultKeyrings(ShownKeyrings shown) => Shown = shown;

    /// <summary>Whether the vault shows an account of this login that no reset has set aside.</summary>
    public bool HasAccount => Shown is { Present.Length: > 0, IsSetAside: false };

    /// <summary>When a reset sets the login's newest account aside, or has done so; null if nobody has asked for one.</summary>
    public DateTimeOffset? ResetTime => Shown.ResetTime;

    internal ShownKeyrings Shown { get; }

    /// <summary>Whether a key opens the login's newest account.</summary>
    public bool OpensWith(SecretBytes key) => Shown.PresentFit(key) == KeyMatch.Opened;
}
