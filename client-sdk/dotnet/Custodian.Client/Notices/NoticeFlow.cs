using Custodian.Client.Transport;
using Custodian.Protocol.Wire;

namespace Custodian.Client.Notices;

/// <summary>Reads and changes the addresses at one server, which is a node or a vault. It knows no other server's addresses.</summary>
internal static class NoticeFlow
{
    private const int MostAddresses = 4;

    internal static async Task<ServerNotices> ReadAsync(NoticeServer server) =>
        Read(server.Named, await server.Get().ConfigureAwait(false));

    internal static async Task<ServerNotices> SendTestMailAsync(NoticeServer server)
    {
        ServerNotices before = await ReadAsync(server).ConfigureAwait(false);
        return before.Present.Any() ? Read(before, await server.SendTestMail().ConfigureAwait(false)) : before;
    }

    internal static async Task<ServerNotices> ChangeAsync(NoticeServer server, AddressChange change)
    {
        ServerNotices before = await ReadAsync(server).ConfigureAwait(false);
        if (!before.SendsMail)
        {
            return before;
        }

        if (change.ApplyTo(before.Present) is not { } next)
        {
            return before with { Problem = NoticeProblem.TwoAddresses, Outcome = NodeOutcome.NotAsked("takes no more than two addresses") };
        }

        if (Has(before, next))
        {
            return before;
        }

        ServerNotices after = Read(before, await server.Set(next.Select(address => address.Value), change.Language).ConfigureAwait(false));

        // The operator may have turned mail off between the two calls.
        return after.Problem != NoticeProblem.None || !after.SendsMail || Has(after, next)
            ? after
            : Fail(before, NodeOutcome.Faulty("it keeps other addresses than it was given"));
    }

    private static bool Has(ServerNotices server, NoticeAddress[] present) => server.Present.ToHashSet().SetEquals(present);

    private static ServerNotices Read(ServerNotices known, Reply<NoticeState> reply) =>
        !reply.IsAnswer ? Fail(known, reply.Outcome)
        : !IsWellFormed(reply.Value) ? Fail(known, NodeOutcome.Faulty("its list of addresses is malformed"))
        : known with
        {
            SendsMail = reply.Value.Mail,
            HasWebhook = reply.Value.Webhook,
            Addresses = [.. reply.Value.Addresses.Select(Kept)],
        };

    /// <summary>Apps show these texts, so a server must not get anything but addresses into them.</summary>
    private static bool IsWellFormed(NoticeState state) =>
        state.Addresses.Count <= (state.Mail ? MostAddresses : 0)
        && state.Addresses.Count(row => !row.Removed) <= AddressForm.MostPresent
        && state.Addresses.DistinctBy(row => row.Address_).Count() == state.Addresses.Count
        && state.Addresses.All(row => AddressForm.IsValid(row.Address_) && AddressForm.IsLanguage(row.Language));

    private static KeptAddress Kept(NoticeState.Types.Address row) =>
        new(NoticeAddress.Parse(row.Address_), row.Language, row.Removed, row.EndsUnixMs == 0 ? null : UnixTime.FromMs(row.EndsUnixMs));

    private static ServerNotices Fail(ServerNotices known, NodeOutcome outcome) =>
        known with
        {
            Outcome = outcome,
            Problem = outcome switch
            {
                { Refusal.Reason: RefusalReason.QuotaExceeded } => NoticeProblem.FourAddresses,
                { Refusal.Reason: RefusalReason.Delayed } => NoticeProblem.Delayed,
                { Condition: NodeCondition.Refused or NodeCondition.NoToken } => NoticeProblem.Refused,
                { Condition: NodeCondition.Faulty } => NoticeProblem.Faulty,
                _ => NoticeProblem.Unreachable,
            },
        };
}
