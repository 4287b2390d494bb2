namespace Custodian.Client.Operations;

/// <summary>
/// How many attempts this client made at each record and node since the last Confirm there, to tell them from attempts that someone else
/// made (protocol.md section 14). A resend is not another attempt. Thread-safe.
/// </summary>
internal sealed class AttemptLedger
{
    private readonly Lock _counting = new();
    private readonly Dictionary<(RecordId Record, NodeId Node), Own> _made = [];
    private readonly HashSet<Reading> _open = [];

    /// <summary>Counts an attempt that is about to be sent.</summary>
    internal void Add(RecordId record, NodeId node) => Change(record, node, own => own with { UnderWay = own.UnderWay + 1 });

    /// <summary>Counts an attempt whose call got no answer: the node may have charged it.</summary>
    internal void Keep(RecordId record, NodeId node) => Change(record, node, own => new Own(own.UnderWay - 1, own.Ended + 1));

    /// <summary>
    /// Ends an attempt, with the outcome of its call. If the node certainly did not charge it, it no longer counts. Otherwise it would hide
    /// an attempt of somebody else.
    /// </summary>
    /// <param name="record">The record.</param>
    /// <param name="node">The node.</param>
    /// <param name="outcome">The outcome of the call's last send.</param>
    /// <param name="mayHaveActed">Whether the answer to some send was lost, so that the node may have charged it.</param>
    /// <returns>Whether the attempt still counts.</returns>
    internal bool Settle(RecordId record, NodeId node, NodeOutcome outcome, bool mayHaveActed)
    {
        if (ShowsNoSendCharged(outcome) || (ShowsLastSendUncharged(outcome) && !mayHaveActed))
        {
            Change(record, node, own => own with { UnderWay = own.UnderWay - 1 });
            return false;
        }

        Keep(record, node);
        return true;
    }

    /// <summary>How many attempts a Confirm certainly erases if it is sent now.</summary>
    internal int Ended(RecordId record, NodeId node)
    {
        lock (_counting)
        {
            return _made.GetValueOrDefault((record, node)).Ended;
        }
    }

    /// <summary>
    /// After a Confirm: forgets the attempts that had <see cref="Ended"/> before it was sent. The node may charge later ones after the
    /// Confirm, so they still count.
    /// </summary>
    internal void Clear(RecordId record, NodeId node, int ended) =>
        Change(record, node, own => own with { Ended = Math.Max(0, own.Ended - ended) });

    /// <summary>Begins to watch what a node may count, before it is asked.</summary>
    internal Reading Watch(NodeId node)
    {
        var reading = new Reading(this, node);
        lock (_counting)
        {
            _open.Add(reading);
        }

        return reading;
    }

    /// <summary>max_attempts - remaining - own, at least 0.</summary>
    internal static int Foreign(Header header, int remaining, int own) => Math.Max(0, header.MaxAttempts - remaining - own);

    private void Change(RecordId record, NodeId node, Func<Own, Own> change)
    {
        lock (_counting)
        {
            Own before = _made.GetValueOrDefault((record, node));
            Own after = change(before);
            if (after == default)
            {
                _made.Remove((record, node));
            }
            else
            {
                _made[(record, node)] = after;
            }

            foreach (Reading reading in _open.Where(r => r.Node == node))
            {
                reading.Saw(record, Math.Max(before.Count, after.Count));
            }
        }
    }

    /// <summary>
    /// Whether the refusal shows that no send was charged: for a charged attempt, the node repeats its answer (section 11).
    /// </summary>
    private static bool ShowsNoSendCharged(NodeOutcome outcome) =>
        outcome.Refusal?.Reason
            is RefusalReason.RecordNotFound
                or RefusalReason.RecordDestroyed
                or RefusalReason.WrongState
                or RefusalReason.Delayed
                or RefusalReason.AttemptsExhausted;

    /// <summary>
    /// Whether the last send was not charged (section 11). The node refuses for these reasons before it looks for the attempt, or takes the
    /// charge back because its HSM failed. It may have charged an earlier send.
    /// </summary>
    private static bool ShowsLastSendUncharged(NodeOutcome outcome) =>
        outcome.Condition is NodeCondition.NoToken or NodeCondition.Untrusted
        || outcome.Refusal?.Reason
            is RefusalReason.InvalidRequest
                or RefusalReason.TokenRejected
                or RefusalReason.ScopeMissing
                or RefusalReason.Overloaded
                or RefusalReason.HsmUnavailable;

    /// <summary>
    /// A node's count may date from any moment between request and response. So the highest number of own attempts in that time is the most
    /// that it can include.
    /// </summary>
    internal sealed class Reading(AttemptLedger ledger, NodeId node) : IDisposable
    {
        private readonly Dictionary<RecordId, int> _most = [];

        internal NodeId Node => node;

        /// <summary>The most that the node can have counted since this began.</summary>
        internal int Most(RecordId record)
        {
            lock (ledger._counting)
            {
                return Math.Max(_most.GetValueOrDefault(record), ledger._made.GetValueOrDefault((record, node)).Count);
            }
        }

        public void Dispose()
        {
            lock (ledger._counting)
            {
                ledger._open.Remove(this);
            }
        }

        /// <summary>Under the ledger's lock.</summary>
        internal void Saw(RecordId record, int count) => _most[record] = Math.Max(_most.GetValueOrDefault(record), count);
    }

    /// <summary>Attempts of this client.</summary>
    /// <param name="UnderWay">Those whose calls still run.</param>
    /// <param name="Ended">Those whose calls have ended since the last Confirm.</param>
    private readonly record struct Own(int UnderWay, int Ended)
    {
        internal int Count => UnderWay + Ended;
    }
}
