using System.Text;
using Custodian.Vault.Protocol.Wire;

namespace Custodian.Vault.Service.Store;

/// <summary>Applies the grants and withdrawals of one Change, and tells their readers.</summary>
/// <param name="head">The owner's account after the Change.</param>
/// <param name="log">Appends an entry to the owner's chain, and returns its key.</param>
internal sealed class GrantWriter(
    Sql sql,
    AccountRows rows,
    GrantEventWriter events,
    AccountHead head,
    Func<LoggedEvent, long> log,
    long nowMs
)
{
    private PublicJwk? _signing;

    /// <exception cref="RefusedException">The vault has one of these grants already.</exception>
    internal void RequireNew(IEnumerable<GrantItem> items)
    {
        if (GrantTable.HasAny(sql, items.Select(item => item.Grant)))
        {
            throw RefusedException.Invalid("change.grant", "a new grant");
        }
    }

    /// <returns>How many bytes it has stored.</returns>
    internal long Add(GrantItem item, Grant grant, ReceivedChangeObjects brought)
    {
        byte[] reader = rows.Of(grant.Reader);
        var objects = new GrantObjects(
            brought.Resolve(item.Grant),
            brought.Resolve(item.Key),
            brought.Resolve(item.Consent),
            brought.Resolve(item.OwnConsent),
            Encoding.UTF8.GetBytes(brought.Answers.GetValueOrDefault(item.Grant, ""))
        );
        GrantTable.Insert(sql, head.Id, head.Counter, reader, grant, item.Grant, objects);
        long entry = Log(VaultEvent.Granted, item.Grant, grant, reader);
        events.Tell(reader, new NewGrantEvent(GrantEventKind.Granted, item.Grant, nowMs) { Entry = entry, Id = grant.Id });
        return objects.Bytes;
    }

    internal void Withdraw(IEnumerable<WithdrawItem> items, ReceivedChangeObjects brought)
    {
        foreach (WithdrawItem item in items.Announced(item => GrantTable.Expect(sql, item.Grant)))
        {
            Withdraw(item, brought);
        }
    }

    private void Withdraw(WithdrawItem item, ReceivedChangeObjects brought)
    {
        StoredGrant stored = GrantTable.Find(sql, item.Grant)!;
        GrantTable.Withdraw(sql, stored.Id, head.Counter, brought.Resolve(item.Withdrawal));
        var withdrawn = new NewGrantEvent(GrantEventKind.Withdrawn, item.Grant, nowMs)
        {
            Entry = Log(VaultEvent.Withdrawn, item.Withdrawal, stored.Read(), stored.Reader),
            NewSigning = head.KeysChange >= stored.Counter ? _signing ??= head.Signing : null,
        };
        events.Tell(stored.Reader, withdrawn);
    }

    /// <summary>Checks once for each reader how much they have got: the sum reads all their grants, withdrawn ones included.</summary>
    /// <exception cref="RefusedException">One has got too much.</exception>
    internal void CheckReaders(IEnumerable<Grant> added)
    {
        IEnumerable<byte[]> readers = added.Select(grant => grant.Reader).Distinct().Select(rows.Of);
        if (GrantTable.BytesFor(sql, head, readers).Any(bytes => bytes > Quotas.ReaderBytes))
        {
            throw new RefusedException(RefusalReason.QuotaExceeded);
        }
    }

    private long Log(VaultEvent kind, ObjectHash signed, Grant grant, byte[] reader) =>
        log(
            new LoggedEvent(kind, signed)
            {
                Attribute = grant.Attribute,
                Version = grant.Version,
                Other = reader,
            }
        );
}
