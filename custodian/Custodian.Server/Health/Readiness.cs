using System.Collections.Immutable;

namespace Custodian.Server.Health;

/// <summary>A condition that a node must meet to serve. Each condition is reported on its own.</summary>
internal enum ReadinessPart
{
    /// <summary>The start is complete.</summary>
    Start,

    /// <summary>The HSM passes its test.</summary>
    Hsm,

    /// <summary>The database takes writes.</summary>
    Storage,

    /// <summary>No commit hangs.</summary>
    Commits,

    /// <summary>A shared database takes this replica's heartbeats.</summary>
    Presence,

    /// <summary>The database was not restored from a copy, or the operator has accepted the loss.</summary>
    Restoration,

    /// <summary>The audit log can be signed, and enough other nodes have said what they hold of it.</summary>
    Log,

    /// <summary>The node is not being stopped.</summary>
    Run,
}

/// <summary>Whether the node can serve at one moment.</summary>
/// <param name="Faults">The conditions that are not met, each with the reason for the operator. Empty means ready.</param>
/// <param name="Changed">Completes when the node has another state.</param>
internal sealed record ReadinessState(ImmutableSortedDictionary<ReadinessPart, string> Faults, Task Changed)
{
    /// <summary>Whether calls may be sent here.</summary>
    internal bool IsReady => Faults.IsEmpty;

    /// <summary>"ready", or the faults in one line.</summary>
    internal string Summary => IsReady ? "ready" : string.Join("; ", Faults.Values);
}

/// <summary>
/// Whether the node is ready for calls, as <c>grpc.health.v1.Health</c> and <c>/readyz</c> report it. The node is not ready until its start
/// is complete. Thread-safe.
/// </summary>
internal sealed class Readiness
{
    private readonly Lock _gate = new();
    private TaskCompletionSource _changed = NewSignal();
    private volatile ReadinessState _current;

    public Readiness()
    {
        var faults = ImmutableSortedDictionary<ReadinessPart, string>.Empty.Add(ReadinessPart.Start, "the node is starting");
        _current = new ReadinessState(faults, _changed.Task);
    }

    /// <summary>The state now.</summary>
    internal ReadinessState Current => _current;

    /// <summary>Notes that a condition is met.</summary>
    internal void Holds(ReadinessPart part) => Change(faults => faults.Remove(part));

    /// <summary>Notes that a condition is not met, and why.</summary>
    internal void Fails(ReadinessPart part, string why) => Change(faults => faults.SetItem(part, why));

    private void Change(Func<ImmutableSortedDictionary<ReadinessPart, string>, ImmutableSortedDictionary<ReadinessPart, string>> change)
    {
        TaskCompletionSource over;
        lock (_gate)
        {
            ImmutableSortedDictionary<ReadinessPart, string> faults = change(_current.Faults);
            if (ReferenceEquals(faults, _current.Faults))
            {
                return;
            }

            over = _changed;
            _changed = NewSignal();
            _current = new ReadinessState(faults, _changed.Task);
        }

        over.SetResult();
    }

    private static TaskCompletionSource NewSignal() => new(TaskCreationOptions.RunContinuationsAsynchronously);
}
