using Custodian.Protocol.Wire;
using Custodian.Server.Calls;
using Custodian.Server.Data;
using Custodian.Server.Limits;
using Custodian.Server.Log;

namespace Custodian.Server.Notices;

/// <summary>
/// The part of the calls about notices that node and vault share (notices.md, "Addresses"). One transaction writes the addresses and
/// their notices. After a crash, the same call succeeds if it is repeated.
/// </summary>
/// <param name="time">The clock of the store's other times.</param>
internal sealed class AddressCalls(ServerStore store, OwnLog log, CallRates rates, TimeProvider time)
{
    internal Task<NoticeState> GetAsync(NoticeAccount account, CallScope scope) =>
        store.Database.ReadAsync(sql => StateOf(account, Read(sql, account, NowMs())), scope.Waiting);

    /// <param name="hasSomething">Reads whether the login has a record or a vault at this server.</param>
    /// <exception cref="RefusedException">A rule refuses the call. Nothing was written.</exception>
    /// <inheritdoc cref="GetAsync"/>
    internal Task<NoticeState> SetAsync(NoticeAccount account, AddressRequest request, Func<Sql, bool> hasSomething, CallScope scope) =>
        store.NoticeWays.Mail
            ? store.Database.WriteAsync(sql => Set(sql, account, request, hasSomething(sql), scope), WriteTurn.IfRoom, scope.Waiting)
            : GetAsync(account, scope);

    /// <exception cref="RefusedException">A rule refuses the call. Nothing was written.</exception>
    /// <inheritdoc cref="GetAsync"/>
    internal Task<NoticeState> SendTestMailAsync(NoticeAccount account, CallScope scope) =>
        store.Database.WriteAsync(sql => SendTestMail(sql, account, scope), WriteTurn.IfRoom, scope.Waiting);

    private Written<NoticeState> SendTestMail(Sql sql, NoticeAccount account, CallScope scope)
    {
        long nowMs = NowMs();
        List<StoredAddress> stored = Read(sql, account, nowMs);
        List<LastTestMail> present = [.. stored.Where(each => !each.IsRemoved).Select(each => AddressTable.ReadLastTest(sql, each.Id))];
        List<long> tested = TestMailRule.Decide(present, nowMs);
        if (tested.Count == 0)
        {
            return new(StateOf(account, stored), WriteEffect.None);
        }

        if (rates.ByUnsignedWrites(CallRates.KeyOf(scope.Caller)) is { } refused)
        {
            throw new RefusedException(refused);
        }

        NoticeWriter notices = NoticeWriter.For(sql, store, () => account, nowMs)!;
        tested.ForEach(address => notices.TellAddress(address, NoticeKind.AddressesTested));
        return new(StateOf(account, stored));
    }

    private Written<NoticeState> Set(Sql sql, NoticeAccount account, AddressRequest request, bool hasSomething, CallScope scope)
    {
        long nowMs = NowMs();
        List<StoredAddress> stored = Read(sql, account, nowMs);
        List<StoredAddress> next = AddressRule.Decide(stored, request, hasSomething, nowMs);
        if (next.SequenceEqual(stored))
        {
            return new(StateOf(account, stored), WriteEffect.None);
        }

        log.RequireWhole();
        Refusal? delay = next.Where(address => address.Id == 0)
            .Select(added => AddressRule.Delay(AddressTable.ReadAdded(sql, store, account.Row, added.Address, nowMs), nowMs))
            .MaxBy(refusal => refusal?.RetryAfter);
        if ((delay ?? rates.ByUnsignedWrites(CallRates.KeyOf(scope.Caller))) is { } refused)
        {
            throw new RefusedException(refused);
        }

        next = next.ConvertAll(address => stored.Contains(address) ? address : Write(sql, account, address, nowMs));
        Tell(NoticeWriter.For(sql, store, () => account, nowMs)!, stored, next);
        return new(StateOf(account, next));
    }

    private StoredAddress Write(Sql sql, NoticeAccount account, StoredAddress address, long nowMs)
    {
        if (address.Id == 0)
        {
            return address with { Id = AddressTable.Add(sql, store, account, address, nowMs) };
        }

        AddressTable.Update(sql, address);
        return address;
    }

    /// <summary>Tells nobody if only the end of an address has changed.</summary>
    private static void Tell(NoticeWriter notices, List<StoredAddress> before, List<StoredAddress> after)
    {
        HashSet<long> wasPresent = [.. before.Where(address => !address.IsRemoved).Select(address => address.Id)];
        if (wasPresent.SetEquals(after.Where(address => !address.IsRemoved).Select(address => address.Id)))
        {
            return;
        }

        foreach (StoredAddress address in after)
        {
            bool isRemovedNow = address.IsRemoved && wasPresent.Contains(address.Id);
            notices.TellAddress(address.Id, isRemovedNow ? NoticeKind.AddressesRemoved : NoticeKind.AddressesChanged);
        }

        notices.TellApp(NoticeKind.AddressesChanged);
    }

    private List<StoredAddress> Read(Sql sql, NoticeAccount account, long nowMs) =>
        store.NoticeWays.Mail ? AddressTable.Read(sql, store, account.Row, nowMs) : [];

    private NoticeState StateOf(NoticeAccount account, List<StoredAddress> addresses) =>
        new()
        {
            Mail = store.NoticeWays.Mail,
            Webhook = store.NoticeWays.Webhooks.Contains(account.Place),
            Addresses =
            {
                addresses.Select(each => new NoticeState.Types.Address
                {
                    Address_ = each.Address,
                    Language = each.Language,
                    Removed = each.IsRemoved,
                    EndsUnixMs = each.EndsMs,
                }),
            },
        };

    private long NowMs() => time.GetUtcNow().ToUnixTimeMilliseconds();
}
