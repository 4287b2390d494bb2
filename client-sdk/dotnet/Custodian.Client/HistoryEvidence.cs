using System.Diagnostics.CodeAnalysis;
using System.Text.Json;
using Custodian.Client.History;
using Custodian.Protocol.Log;

namespace Custodian.Client;

/// <summary>
/// The nodes' answers about one user's history, exactly as they came. With the nodes' <see cref="CustodianLogKeys"/>, anybody can check
/// them without a connection. Immutable.
/// </summary>
public sealed class HistoryEvidence
{
    private const int Version = 1;

    /// <summary>How many entries of each node are remembered. The very newest may be too new to be compared.</summary>
    private const int MostRemembered = 10;

    /// <summary>In a file, only signatures tell who wrote something.</summary>
    private static readonly NodeOutcome s_unproven = new(
        NodeCondition.Untrusted,
        "not proven: the file of keys has none of this node, so anybody may have written its part"
    );

    private readonly ImmutableArray<AccountLog> _logs;

    internal HistoryEvidence(SetId set, ImmutableArray<AccountLog> logs) => (Set, _logs) = (set, logs);

    /// <summary>The set of custodians.</summary>
    public SetId Set { get; }

    /// <summary>
    /// The account that the nodes answered for; null if none answered. Compare it with <see cref="AccountId.Derive"/> to learn whether this
    /// is the history of a certain user. That covers <see cref="Set"/>, too.
    /// </summary>
    public AccountId? Account => _logs.IsEmpty ? null : _logs[0].Account;

    /// <summary>Reads what <see cref="ToJson"/> wrote.</summary>
    /// <exception cref="FormatException">The text is something else; the message names the field.</exception>
    public static HistoryEvidence Parse([StringSyntax(StringSyntaxAttribute.Json)] string json)
    {
        ArgumentNullException.ThrowIfNull(json);
        try
        {
            using var document = JsonDocument.Parse(json);
            return EvidenceFile.Read(document.RootElement, Version);
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            throw new FormatException($"the file should be the JSON of a saved history: {error.Message}", error);
        }
    }

    /// <summary>The evidence as JSON.</summary>
    public string ToJson() => EvidenceFile.Write(Set, _logs, Version).ToJsonString(new JsonSerializerOptions { WriteIndented = true });

    /// <summary>
    /// The nodes whose logs lack events that they showed in an earlier answer. Such a node was restored from a backup or set up again, or
    /// it hides events. Events of the last minute are not compared.
    /// </summary>
    /// <param name="earlier">An earlier answer about the same account. The result of <see cref="Remember"/> is enough.</param>
    public ImmutableArray<NodeId> FindChanged(HistoryEvidence earlier)
    {
        ArgumentNullException.ThrowIfNull(earlier);
        DateTimeOffset now = TimeProvider.System.GetUtcNow();
        return
        [
            .. from log in _logs
            join before in earlier._logs on (log.Node, log.Account) equals (before.Node, before.Account)
            where !LostEventCheck.IsContinued(log, before, now)
            select log.Node,
        ];
    }

    /// <summary>The newest entries of each node: a few KB to keep for <see cref="FindChanged"/>.</summary>
    /// <param name="earlier">The evidence that was kept before; null for none. If a node has no sound answer now, its earlier entries are
    /// kept.</param>
    public HistoryEvidence Remember(HistoryEvidence? earlier)
    {
        ImmutableArray<AccountLog> newest =
        [
            .. _logs
                .Where(log => log.TryRead([], out _, out _))
                .Select(log => log with { Entries = [.. log.Entries.Take(MostRemembered)] }),
        ];
        return new HistoryEvidence(Set, [.. newest, .. earlier?._logs.ExceptBy(newest.Select(log => log.Node), log => log.Node) ?? []]);
    }

    /// <summary>
    /// Checks everything and says what it tells. Needs no connection. If a node has no keys, it is <see cref="NodeCondition.Untrusted"/>,
    /// and its events are left out.
    /// </summary>
    /// <param name="keys">The keys of the nodes, from a source that both sides trust.</param>
    public AccountHistory Read(CustodianLogKeys keys)
    {
        ArgumentNullException.ThrowIfNull(keys);

        // The keys say how many nodes there are: whoever made the evidence may have left some out.
        int witnesses = keys.Nodes.Count(node => keys.Of(node).Any(key => key.Type == NoteKeyType.Cosignature));
        var peers = new PeerCosignatureCheck(keys, witnesses, TimeProvider.System.GetUtcNow());
        return Read(keys, peers, ImmutableDictionary<NodeId, NodeOutcome>.Empty, needsKeys: true);
    }

    /// <summary>The same, also for answers that came directly from the nodes.</summary>
    /// <param name="keys">The keys that are known.</param>
    /// <param name="peers">The nodes' signatures under one another's logs.</param>
    /// <param name="outcomes">The outcomes of nodes that gave no answer.</param>
    /// <param name="needsKeys">Whether only signatures tell who wrote this. Otherwise a connection to each node did.</param>
    /// <param name="isOwn">Whether this device made the attempt with this H(blinded); null if there is no device to ask.</param>
    internal AccountHistory Read(
        CustodianLogKeys keys,
        PeerCosignatureCheck peers,
        ImmutableDictionary<NodeId, NodeOutcome> outcomes,
        bool needsKeys,
        Func<ReadOnlyMemory<byte>, bool>? isOwn = null
    )
    {
        List<(NodeId Node, ImmutableArray<AuditEntry> Entries)> read = [];
        foreach (AccountLog log in _logs)
        {
            if (needsKeys && keys.Of(log.Node).IsEmpty)
            {
                outcomes = outcomes.SetItem(log.Node, s_unproven);
                continue;
            }

            bool isInOrder = log.TryRead(keys.Of(log.Node), out ImmutableArray<AuditEntry>? entries, out string? fault);
            outcomes = outcomes.SetItem(log.Node, isInOrder ? NodeOutcome.Answered : NodeOutcome.Faulty(fault!));
            if (entries is { } known)
            {
                read.Add((log.Node, known));
            }
        }

        ImmutableArray<NodeId> signedBy = [.. read.Where(log => !keys.Of(log.Node).IsEmpty).Select(log => log.Node)];
        return new AccountHistory
        {
            Events = EventMerge.Merge(read, isOwn),
            Nodes = outcomes,
            SignedBy = signedBy,
            Complete =
            [
                .. read.Where(log => signedBy.Contains(log.Node) && AccountLog.IsChained(log.Entries) && !AccountLog.IsCutOff(log.Entries))
                    .Select(log => log.Node),
            ],
            Witnessed = peers.Witnessed(_logs.Where(log => signedBy.Contains(log.Node))),
            CutOff = [.. read.Where(log => AccountLog.IsCutOff(log.Entries)).Select(log => log.Node)],
            Evidence = this,
        };
    }
}
