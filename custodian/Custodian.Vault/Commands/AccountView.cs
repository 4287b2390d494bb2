using System.Globalization;
using Custodian.Server.Notices;
using Custodian.Server.Restore;

namespace Custodian.Vault.Service.Commands;

/// <summary>An account as <c>custodian-vault account show</c> prints it: only times and counts.</summary>
/// <param name="Suspended">Since when; null if it is not suspended.</param>
/// <param name="Reset">Null if nobody has asked for one.</param>
/// <param name="ReplacedAccounts">The person's former accounts that a reset has set aside. The other numbers leave them out.</param>
/// <param name="Addresses">All that the vault stores, also the removed ones that still get mail.</param>
/// <param name="Asks">Those that the person has sent, and that still wait.</param>
internal sealed record AccountView(
    AccountLifeStage State,
    string? Suspended,
    ResetView? Reset,
    long ReplacedAccounts,
    long UsedBytes,
    long QuotaBytes,
    long Attributes,
    long QuotaAttributes,
    long Versions,
    long Uploads,
    long GrantsGiven,
    long GrantsReceived,
    long Passkeys,
    long OwnerSlots,
    long Passes,
    long Addresses,
    long Asks,
    long AskBytes,
    long QuotaAskBytes
)
{
    internal static AccountView Read(Sql sql, byte[] row, Quotas quotas, (long Count, long Bytes) asks, bool isNamed, long nowMs)
    {
        AccountHead head = AccountTable.Find(sql, row);
        long suspendedMs = SuspensionColumn.Read(sql, row);
        AccountHead resumed = suspendedMs == 0 ? head : head.Resumed(suspendedMs, nowMs);
        (long bytes, long items, long versions, long grants) = AccountUsage.Read(sql, head);
        ILookup<SlotKind, string> slots = SlotTable.Read(sql, head.LiveId);
        return new AccountView(
            head.Id == 0 ? AccountLifeStage.None
                : head.LiveId == 0 ? AccountLifeStage.Deleted
                : resumed.IsAside(nowMs) ? AccountLifeStage.SetAside
                : AccountLifeStage.Active,
            suspendedMs == 0 ? null : Restoration.FormatTime(suspendedMs),
            head.ResetMs == 0 ? null : ResetView.Of(resumed.ResetMs),
            AccountTable.ReadOfPerson(sql, row).Count(other => other.IsReplaced && other.LiveId != 0),
            bytes,
            quotas.AccountBytes,
            items,
            quotas.Attributes,
            versions,
            sql.Number("SELECT count(*) FROM uploads WHERE row = ?1", row),
            grants,
            sql.Number($"SELECT count(*) FROM grants WHERE reader = ?1 AND withdrawn_counter = 0 AND {GrantTable.IsKept}", row),
            slots[SlotKind.Passkey].Count(),
            slots[SlotKind.OwnerKey].Count(),
            slots[SlotKind.Pass].Count(),
            AddressTable.Count(sql, row),
            asks.Count,
            asks.Bytes,
            quotas.AskBytesOf(isNamed)
        );
    }

    internal void WriteTo(TextWriter text)
    {
        string state = State == AccountLifeStage.SetAside ? "set aside by a reset" : State.ToString().ToLowerInvariant();
        Line("account", Suspended is null ? state : $"SUSPENDED since {Suspended}; otherwise {state}");
        Line("reset", Reset?.Describe(State, isStopped: Suspended is not null) ?? "none");
        Line("former", $"{Quantity.Of(ReplacedAccounts, "account")} that a reset has replaced");
        Line("quota", $"{Mebibytes(UsedBytes)} of {Mebibytes(QuotaBytes)} MiB, {Attributes} of {QuotaAttributes} attributes");
        Line("contents", $"{Quantity.Of(Versions, "version")}, {Quantity.Of(Uploads, "upload")} that no change has used");
        Line("grants", $"{GrantsGiven} given and {GrantsReceived} received, without withdrawn ones");
        Line("slots", $"{Quantity.Of(Passkeys, "passkey")}, {Quantity.Of(OwnerSlots, "owner slot")}");
        Line("passes", $"{Passes} of recovery sheets");
        Line("addresses", $"{Addresses} for notices");
        Line("asks", $"{Asks} sent and waiting, {Mebibytes(AskBytes)} of {Mebibytes(QuotaAskBytes)} MiB");

        void Line(string name, string value) => text.WriteLine($"{name, -11}{value}");
    }

    private static string Mebibytes(long bytes) => (bytes / (double)(1 << 20)).ToString("0.#", CultureInfo.InvariantCulture);
}

/// <summary>What has become of a person's newest account, whether or not it is suspended.</summary>
internal enum AccountLifeStage
{
    Active,
    SetAside,
    Deleted,
    None,
}

/// <summary>The times of a reset. For a suspended account, they are those that it would have if it were resumed now.</summary>
internal sealed record ResetView(string SetAside, string Deleted)
{
    internal static ResetView Of(long resetMs) =>
        new(Restoration.FormatTime(resetMs), Restoration.FormatTime(resetMs + (long)AccountHead.AsideTime.TotalMilliseconds));

    internal string Describe(AccountLifeStage state, bool isStopped) =>
        (isStopped ? "its clock is stopped; if you resume now, " : "")
        + (state == AccountLifeStage.SetAside ? $"the account is deleted at {Deleted}" : $"the account is set aside at {SetAside}");
}
