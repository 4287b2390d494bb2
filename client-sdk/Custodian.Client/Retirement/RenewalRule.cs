using Custodian.Client.Accounts;
using WireState = Custodian.Protocol.Wire.RecordState;

namespace Custodian.Client.Retirement;

internal enum RenewalTime
{
    Never,

    /// <summary>It is due, and cannot be made now.</summary>
    Later,

    /// <summary>It would destroy a record that gone nodes could complete.</summary>
    OnRequest,
    Now,
}

/// <summary>When a record is renewed, and the nodes that are the reason.</summary>
internal sealed record Renewal(RenewalTime When, ImmutableArray<NodeId> Nodes);

/// <summary>When a record needs a renewal, and whether a client makes it unasked (protocol.md section 14, "Renew"). Pure.</summary>
internal static class RenewalRule
{
    /// <summary>A liar must not cause a renewal, and its mails, at each unlock.</summary>
    private static readonly TimeSpan s_ageForOneWord = TimeSpan.FromDays(30);

    internal static Renewal Decide(CustodianSet set, Situation now, DateTimeOffset time)
    {
        (AccountView view, Header present) = (now.View, now.Present);
        HashSet<NodeId> leftOrJoined = [.. present.Participants.Select(p => p.Node)];
        leftOrJoined.SymmetricExceptWith(set.Participants.Select(n => n.Id));
        ILookup<bool, HeldRecord> bySameKey = now.Others.ToLookup(r => now.IsKnownAs(TryResult.SameKey, r.Header));
        (IEnumerable<HeldRecord> twins, IEnumerable<HeldRecord> others) = (bySameKey[true], bySameKey[false]);
        HashSet<NodeId> words =
        [
            .. view.Lacking(set, present),
            .. view.ExhaustedAt(present),
            .. twins.SelectMany(r => r.Reports).Select(s => s.Node),
        ];
        ImmutableArray<NodeId> nodes = [.. leftOrJoined.Union(words).Order()];

        // The device that made the record may have had a wrong clock.
        bool isOld = Math.Abs((double)time.ToUnixTimeMilliseconds() - present.CreatedUnixMs) > s_ageForOneWord.TotalMilliseconds;
        if (leftOrJoined.Count == 0 && words.Count < (isOld ? 1 : 2))
        {
            return new(RenewalTime.Never, []);
        }

        // Without every present node, the new record could have fewer shares than the present one.
        if (ChangeRule.Hindrance(set, view, set.Participants.Length) is not null)
        {
            return new(RenewalTime.Later, nodes);
        }

        if (others.Any(view.CouldBeHeld))
        {
            return new(RenewalTime.Later, nodes);
        }

        // The remains of an interrupted renewal are PENDING. They must not stop the next one.
        bool mayComeBack = others.Any(r => view.CouldBeHeldWithGone(r) && r.Reports.Any(s => s.State != WireState.Pending));
        return new(mayComeBack ? RenewalTime.OnRequest : RenewalTime.Now, nodes);
    }
}
