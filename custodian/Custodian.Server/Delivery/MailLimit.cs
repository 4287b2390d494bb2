using System.Buffers.Binary;
using System.Collections.Immutable;
using System.Security.Cryptography;
using Custodian.Server.Limits;
using Custodian.Server.Notices;

namespace Custodian.Server.Delivery;

/// <summary>
/// Limits the mails to each address of an account, so that one login cannot use up the operator's quota (notices.md, "The limit on mails").
/// </summary>
/// <remarks>
/// The last mail before a pause includes every event that waits. So the limit loses no event, and delays none by more than one pause. The
/// counts are kept only in memory, because no user can restart a server.
/// </remarks>
/// <param name="burst">How many warnings, and how many other mails, an address gets without a pause.</param>
internal sealed class MailLimit(int burst, TimeProvider time)
{
    private const int PauseSeconds = 12 * 60 * 60;
    private const int RememberedAddresses = 65_536;

    private readonly Buckets _sent = new(new Rate(Times: 1, burst, PauseSeconds), RememberedAddresses, time);

    /// <summary>How long the row's mail must wait; null if it may go now.</summary>
    internal TimeSpan? WaitOf(MailRow row) => KeyOf(row) is { } key ? _sent.WaitOf(key) : null;

    /// <summary>How many recent mails count against the limit of the row's mail.</summary>
    internal int RecentOf(MailRow row) => KeyOf(row) is { } key ? _sent.TakenOf(key) : 0;

    /// <summary>The kinds whose waiting events the row's mail includes.</summary>
    internal ImmutableArray<NoticeKind> KindsAlong(MailRow row)
    {
        bool isLastBeforePause = KeyOf(row) is not null && RecentOf(row) >= burst - 1;
        if (isLastBeforePause)
        {
            return row.IsOf(MergeRule.Warnings) ? MergeRule.Warnings : MergeRule.Others;
        }

        return row.IsOf(MergeRule.Merged) ? MergeRule.Merged : [];
    }

    internal void CountSent(MailRow row)
    {
        if (KeyOf(row) is { } key)
        {
            _sent.Charge(key, 1);
        }
    }

    /// <summary>Null for a row that causes no mail, or one without this limit.</summary>
    private static UInt128? KeyOf(MailRow row)
    {
        bool isWarning = row.IsOf(MergeRule.Warnings);
        if (row.To is not { } to || !(isWarning || row.IsOf(MergeRule.Others)))
        {
            return null;
        }

        // The account belongs to the key, because another account's address can later get the same id.
        LengthPrefixed name = new LengthPrefixed().Lp(to.Account).U64(unchecked((ulong)to.Id)).U8(isWarning ? (byte)1 : (byte)0);
        return BinaryPrimitives.ReadUInt128BigEndian(SHA256.HashData(name.Span));
    }
}
