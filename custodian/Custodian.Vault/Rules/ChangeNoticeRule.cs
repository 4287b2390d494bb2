using System.Text;
using Custodian.Server.Notices;

namespace Custodian.Vault.Service.Rules;

/// <summary>Which Changes a vault tells of (docs/spec/notices.md, "Events").</summary>
internal static class ChangeNoticeRule
{
    /// <param name="before">The account that the Change was accepted for.</param>
    /// <returns>Null for an ordinary Change, and for one that begins a vault where there is none.</returns>
    internal static NoticeKind? Decide(AcceptedChange accepted, AccountHead before, long nowMs) =>
        before.Keys.Length == 0 ? null
        : accepted.Change.DeleteAccount ? NoticeKind.VaultDeleted
        : before.IsReplaced || before.IsAside(nowMs) || accepted.Change.ForgetKeyrings || HasOtherKeys(accepted, before)
            ? NoticeKind.VaultKeysChanged
        : null;

    private static bool HasOtherKeys(AcceptedChange accepted, AccountHead before) =>
        accepted.Keys is { } keys
        && !Thumbprints(keys).SequenceEqual(Thumbprints(AccountKeys.Verify(Encoding.UTF8.GetString(before.Keys))));

    private static IEnumerable<ObjectHash> Thumbprints(AccountKeys keys) =>
        keys.Reading.Prepend(keys.Signing).Select(key => key.Thumbprint);
}
