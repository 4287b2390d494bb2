using Custodian.Core.Log;
using Custodian.Server.Log;

namespace Custodian.Model.Tests.Witnesses;

/// <summary>The events that may happen, besides new log entries, restarts and messages.</summary>
/// <param name="Peers">How many other nodes witness the log.</param>
internal sealed record WitnessScenario(int Peers)
{
    /// <summary>Whether an older database may be put back while the node is stopped.</summary>
    internal bool PutsBack { get; init; }

    /// <summary>Whether the machine may be reverted while the node runs, with its memory.</summary>
    internal bool Reverts { get; init; }

    /// <summary>Whether the first peer may lie. It can only show checkpoints that it has seen.</summary>
    internal bool HasLiar { get; init; }

    /// <summary>Whether the first peer may lose its checkpoint, as after a restored backup.</summary>
    internal bool LosesPeer { get; init; }

    internal int Majority => (Peers / 2) + 1;

    internal int AnswersNeeded => Peers - Majority + 1;
}

/// <summary>
/// One node's log and the peers that witness it. A log is a string with one character for each entry. A digit begins the epoch of that
/// number. Letters are other entries; after each restored database, the next letter of the alphabet is used.
/// </summary>
/// <param name="Log">The committed log.</param>
/// <param name="Awaits">Whether the database awaits its operator.</param>
/// <param name="Answered">The peers that have answered since the start, as bits.</param>
/// <param name="Lost">The lost epoch of <see cref="PeerCheckState"/>.</param>
/// <param name="Signed">The newest log that this process has signed; empty if there is none.</param>
/// <param name="Held">The log that each peer holds; empty if it holds none.</param>
internal sealed record WitnessWorld(string Log, bool Awaits, int Answered, long Lost, string Signed, string Held)
{
    private const char Between = '|';

    private static readonly NodeId[] Names = [.. Enumerable.Range(0, 8).Select(i => NodeId.Parse($"peer-{i}"))];

    private static readonly Dictionary<string, Checkpoint> Checkpoints = [];

    /// <summary>The decision about the second log, by a peer that holds the first one.</summary>
    private static readonly Dictionary<(string Held, string Signed), WitnessDecision> Decisions = [];

    /// <summary>An older state of database and process, to be put back; null if none was kept.</summary>
    internal WitnessWorld? Kept { get; init; }

    /// <summary>How often an older state was put back.</summary>
    internal int Branch { get; init; }

    /// <summary>The clock: the newest epoch that any log has begun.</summary>
    internal int Clock { get; init; }

    /// <summary>
    /// The newest log that a majority holds and whose loss no operator has accepted. The node's rules cannot see this value.
    /// </summary>
    internal string Safe { get; init; } = "";

    /// <summary>Whether a witness saw two logs of one length and origin.</summary>
    internal bool IsForked { get; init; }

    internal static WitnessWorld Start(WitnessScenario scenario) => new("0", false, 0, -1, "", new string(Between, scenario.Peers - 1));

    internal string[] Peers => Held.Split(Between);

    internal PeerCheckState Standing(WitnessScenario scenario) =>
        new(scenario.AnswersNeeded, [.. Names.Where((_, i) => (Answered & (1 << i)) != 0)], Lost);

    internal bool Evaluates(WitnessScenario scenario) => Standing(scenario).IsChecked && !Awaits;

    internal bool MaySign(WitnessScenario scenario) => !Awaits && Standing(scenario).MaySign(Epoch);

    internal IEnumerable<WitnessWorld> Next(WitnessScenario scenario)
    {
        if (Log.Count(char.IsLetter) < (scenario.Peers > Effort.Times(1, 2) ? 2 : 3))
        {
            yield return this with
            {
                Log = Log + (char)('a' + Branch),
            };
        }

        yield return Restarted();
        if (MaySign(scenario) && Signed != Log)
        {
            yield return this with
            {
                Signed = Log,
            };
        }

        if (Awaits)
        {
            yield return Accept();
        }

        for (int peer = 0; peer < scenario.Peers; peer++)
        {
            yield return Meet(scenario, peer);
        }

        if ((scenario.PutsBack || scenario.Reverts) && Kept is null && Branch == 0)
        {
            // The knowledge of the other nodes is not put back with it.
            yield return this with
            {
                Kept = this with { Held = "", Safe = "", Clock = 0 },
            };
        }

        if (Kept is { } kept)
        {
            WitnessWorld older = this with { Log = kept.Log, Awaits = kept.Awaits, Branch = Branch + 1, Kept = null };
            yield return scenario.Reverts
                ? older with
                {
                    Answered = kept.Answered,
                    Lost = kept.Lost,
                    Signed = kept.Signed,
                }
                : older.Restarted();
        }

        if (scenario.HasLiar)
        {
            // The peer says that it holds nothing, or shows an older checkpoint.
            yield return Hear(scenario, 0, "");
            yield return Hear(scenario, 0, Peers[0].Length > 1 ? Peers[0][..^1] : Peers[0]);
        }

        if (scenario.LosesPeer)
        {
            yield return Holding(scenario, 0, "");
        }
    }

    /// <summary>Sorts interchangeable peers, so that one state stands for all of their orders.</summary>
    internal WitnessWorld Ordered(WitnessScenario scenario)
    {
        int special = scenario.HasLiar || scenario.LosesPeer ? 1 : 0;
        (string Held, int Bit)[] peers = [.. Peers.Select((held, i) => (held, (Answered >> i) & 1))];
        Array.Sort(
            peers,
            special,
            peers.Length - special,
            Comparer<(string Held, int Bit)>.Create(
                (one, other) => string.CompareOrdinal(one.Held, other.Held) is not 0 and var order ? order : one.Bit.CompareTo(other.Bit)
            )
        );
        return this with
        {
            Held = string.Join(Between, peers.Select(peer => peer.Held)),
            Answered = peers.Select((peer, i) => peer.Bit << i).Sum(),
        };
    }

    /// <summary>Exchanges a message with an honest peer, as WitnessLoop does.</summary>
    internal WitnessWorld Meet(WitnessScenario scenario, int peer)
    {
        string held = Peers[peer];
        if (!Standing(scenario).IsChecked)
        {
            return Hear(scenario, peer, held);
        }

        if (Signed.Length == 0)
        {
            return this;
        }

        WitnessDecision decision = Decide(held, Signed);
        return decision.Answer == WitnessAnswer.Cosign
            ? Holding(scenario, peer, Signed)
            : (this with { IsForked = IsForked || decision.IsFork }).Hear(scenario, peer, held);
    }

    /// <summary>The operator accepts the loss of the missing entries. This begins an epoch.</summary>
    internal WitnessWorld Accept() => Continue(above: 0) with { Awaits = false, Safe = "" };

    private WitnessWorld Restarted() => this with { Answered = 0, Lost = -1, Signed = "" };

    private WitnessWorld Hear(WitnessScenario scenario, int peer, string shown)
    {
        Checkpoint? checkpoint = shown.Length == 0 ? null : Of(shown);
        long epoch = EpochOf(Log);
        PeerCheckState standing = Standing(scenario).Hear(Names[peer], checkpoint, epoch, Log.StartsWith(shown, StringComparison.Ordinal));
        WitnessWorld heard = this with { Answered = Answered | (1 << peer), Lost = standing.LostEpoch };
        return standing.MustMark(epoch, Awaits) ? heard.Continue(standing.LostEpoch) with { Awaits = true } : heard;
    }

    private WitnessWorld Continue(long above)
    {
        int epoch = Math.Max(Clock, (int)Math.Max(above, EpochOf(Log))) + 1;
        return this with { Log = Log + epoch, Clock = epoch };
    }

    private WitnessWorld Holding(WitnessScenario scenario, int peer, string log)
    {
        string[] peers = Peers;
        peers[peer] = log;
        bool isSafe = log.Length > 0 && peers.Count(held => held == log) >= scenario.Majority;
        return this with { Held = string.Join(Between, peers), Safe = isSafe ? log : Safe };
    }

    /// <summary>The epoch of the committed log.</summary>
    internal int Epoch => EpochOf(Log);

    private static int EpochOf(string log) => log.Last(char.IsDigit) - '0';

    /// <summary>Asks a peer's rule once for each pair of logs, because many states have the same.</summary>
    private static WitnessDecision Decide(string held, string signed)
    {
        if (!Decisions.TryGetValue((held, signed), out WitnessDecision? decision))
        {
            Checkpoint? known = held.Length == 0 ? null : Of(held);
            bool isSameEpoch = held.Length > 0 && EpochOf(held) == EpochOf(signed);
            long old = isSameEpoch && held.Length <= signed.Length ? held.Length : 0;
            IReadOnlyList<byte[]> proof =
                old == 0 ? [] : LogTree.ProveConsistency(old, signed.Length, (level, i) => Subtree(signed, level, i));
            decision = WitnessRule.Decide(known, Of(signed), old, proof, nowMs: 1000);
            Decisions.Add((held, signed), decision);
        }

        return decision;
    }

    private static Checkpoint Of(string log)
    {
        if (!Checkpoints.TryGetValue(log, out Checkpoint? checkpoint))
        {
            byte[] root = LogTree.Root(log.Length, (level, i) => Subtree(log, level, i));
            checkpoint = new Checkpoint(new LogOrigin(Names[^1], EpochOf(log)).ToString(), log.Length, root);
            Checkpoints.Add(log, checkpoint);
        }

        return checkpoint;
    }

    private static byte[] Subtree(string log, int level, long index) =>
        level == 0
            ? LogTree.Leaf(Encoding.ASCII.GetBytes([log[(int)index]]))
            : LogTree.Node(Subtree(log, level - 1, 2 * index), Subtree(log, level - 1, (2 * index) + 1));
}
