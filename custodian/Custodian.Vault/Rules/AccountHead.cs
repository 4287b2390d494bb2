using System.Text;

namespace Custodian.Vault.Service.Rules;

/// <summary>The end of an account's chain of Changes.</summary>
/// <param name="Id">The key of its row; 0 if it has none yet.</param>
/// <param name="Row">The name of its row.</param>
/// <param name="Counter">The counter of the last Change; 0 before the first.</param>
/// <param name="Newest">The hash of the last Change; null before the first.</param>
/// <param name="Keys">The public keys as a JWS; empty if the account has none, because it is new or was deleted.</param>
/// <param name="KeysChange">The counter of the Change that brought them.</param>
/// <param name="ResetMs">When the account is set aside, in Unix ms; 0 if nobody asked for a reset.</param>
internal sealed record AccountHead(long Id, byte[] Row, long Counter, ObjectHash? Newest, byte[] Keys, long KeysChange, long ResetMs)
{
    /// <summary>How long an account stays before a reset sets it aside. Its owner can cancel the reset until then.</summary>
    internal static readonly TimeSpan ResetTime = TimeSpan.FromDays(30);

    /// <summary>How long an account that was set aside is kept.</summary>
    internal static readonly TimeSpan AsideTime = TimeSpan.FromDays(365);

    /// <summary>Whether another account has begun in its place. Then only its own key can bring it back.</summary>
    internal bool IsReplaced { get; init; }

    /// <summary>
    /// The key under which to read its rows in other tables; 0 if it has no keys. Then it was deleted, and nobody may read the rows that
    /// are left.
    /// </summary>
    internal long LiveId => Keys.Length == 0 ? 0 : Id;

    /// <summary>The key that signs its Changes; null if the next Change brings it.</summary>
    internal PublicJwk? Signing => Keys.Length == 0 ? null : AccountKeys.Verify(Encoding.UTF8.GetString(Keys)).Signing;

    internal static AccountHead Empty(byte[] row) => new(Id: 0, row, Counter: 0, Newest: null, Keys: [], KeysChange: 0, ResetMs: 0);

    /// <summary>Whether a reset has set it aside.</summary>
    internal bool IsAside(long nowMs) => ResetMs != 0 && nowMs >= ResetMs;

    /// <summary>Whether a new account may begin in its place.</summary>
    internal bool MakesWay(long nowMs) => IsAside(nowMs) && !IsReplaced;

    /// <summary>
    /// The head after a suspension. That time does not count for a reset, because the owner could not undo it meanwhile.
    /// </summary>
    internal AccountHead Resumed(long suspendedMs, long nowMs) =>
        ResetMs == 0 ? this : this with { ResetMs = ResetMs + Math.Max(0, nowMs - suspendedMs) };

    /// <summary>
    /// The head after the operator's erasure. The chain goes one step on, as by the owner's deletion. So no Change for the
    /// erased account follows it, not even one that the vault has accepted and not yet written.
    /// </summary>
    /// <param name="step">Stands for the hash of that step. No Change has it.</param>
    internal AccountHead Destroyed(ObjectHash step) => this with { Counter = Counter + 1, Newest = step, Keys = [], ResetMs = 0 };
}
