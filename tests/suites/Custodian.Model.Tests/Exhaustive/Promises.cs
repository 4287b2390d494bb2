using System.Collections.Immutable;

namespace Custodian.Model.Tests.Exhaustive;

/// <summary>Checks the nodes' accounts against the promises of protocol.md section 14.</summary>
internal sealed class Promises(World world, ClientModel client)
{
    private const int Tries = 3;

    private readonly Dictionary<string, ImmutableArray<ModelRecord>> _recoverable = [];
    private readonly Dictionary<string, bool> _tolerant = [];
    private readonly Dictionary<string, string?> _next = [];

    /// <summary>Whether the next enrolment is also checked in cases where it may be impossible.</summary>
    internal bool AsksAll { get; init; }

    /// <summary>The records that their secrets would recover now, if no node fails.</summary>
    internal ImmutableArray<ModelRecord> Recoverable(IReadOnlyList<int?> accounts)
    {
        string key = string.Join(',', accounts);
        if (!_recoverable.TryGetValue(key, out ImmutableArray<ModelRecord> records))
        {
            _recoverable[key] = records = client.AttemptsOf(client.ViewOf(accounts));
        }

        return records;
    }

    /// <summary>Returns the first broken promise, or null.</summary>
    internal string? Broken(int[] accounts, Stage[] stages, ModelRecord? first)
    {
        ImmutableArray<ModelRecord> recoverable = Recoverable([.. accounts.Select(a => (int?)a)]);
        ModelRecord[] wanted = [.. stages.Select(s => s.Mine).Prepend(first).OfType<ModelRecord>()];
        bool deletes = stages.Any(s => s.Deletes);
        if (first is not null && !deletes && !wanted.Any(recoverable.Contains))
        {
            return "neither the old nor a new secret recovers";
        }

        if (first is not null && !deletes && !stages.Any(s => s.GivesUpKey) && !recoverable.Any(r => r.Key == first.Key))
        {
            return "a key that nobody gave up is gone";
        }

        foreach (Stage stage in stages.Where(s => s is { Step: Step.Succeeded, IsInEffect: true }))
        {
            bool isReplaced = stages.Any(s => s != stage && s.Mine is { } other && recoverable.Contains(other));
            bool isDeleted = stages.Any(s => s.Deletes && (s.Given == stage.Mine || s.Mine is not null));
            if (!recoverable.Contains(stage.Mine!) && !isReplaced && !isDeleted)
            {
                return $"{stage.Device} reported its record in effect, and its secret does not recover";
            }
        }

        // The user accepted the risk when a device deletes, or displaces a record that may be taking effect. There is one more such case:
        // somebody uses the record of a first enrolment before the enrolment is done. If it then fails, that person may activate a record
        // that the first device is removing.
        bool isDrastic =
            deletes || stages.Any(s => s.Operation == Operation.EnrolDisplacing) || (first is null && stages.Any(s => s.Given is not null));
        return isDrastic && !AsksAll ? null : NextEnrolment(accounts, recoverable);
    }

    /// <summary>
    /// For a single change: whichever n-t nodes are lost, one of the secrets still recovers. After a partial enrolment, only one node may
    /// be lost.
    /// </summary>
    internal string? BrokenWithNodesLost(int[] accounts, IReadOnlyCollection<ModelRecord> secrets, bool isPartial = false)
    {
        int lost = isPartial ? Math.Min(1, world.Nodes - world.Threshold) : world.Nodes - world.Threshold;
        string key = $"{lost}: {string.Join(',', accounts)} {string.Join(',', secrets)}";
        if (!_tolerant.TryGetValue(key, out bool isTolerant))
        {
            _tolerant[key] = isTolerant = Subsets(accounts, lost).All(left => Recoverable(left).Any(secrets.Contains));
        }

        return isTolerant ? null : $"with {lost} nodes lost, no secret recovers";
    }

    /// <summary>Runs an operation without faults, except that one node may be silent throughout, and some calls may be lost.</summary>
    internal (int[] Accounts, Stage Stage) RunWithoutFaults(
        int[] accounts,
        DeviceOperation deviceOperation,
        Action<int, Call>? called = null,
        int? silent = null,
        Func<int, Call, bool>? isLost = null
    )
    {
        int[] now = [.. accounts];
        (Stage stage, Memory[] at) = client.Begin(deviceOperation);
        while (!stage.IsEnded)
        {
            for (int i = 0; i < at.Length; i++)
            {
                while (!at[i].Todo.IsEmpty)
                {
                    called?.Invoke(i, at[i].Todo[0]);
                    bool fails = i == silent || isLost?.Invoke(i, at[i].Todo[0]) == true;
                    (now[i], Reply? reply) = fails ? (now[i], (Reply?)null) : world.Apply(now[i], at[i].Todo[0], late: true);
                    at[i] = client.Hear(stage, at[i], reply);
                }
            }

            (stage, at) = client.Advance(stage, at);
        }

        return (now, stage);
    }

    /// <summary>
    /// When faults have stopped, a user who knows the secrets can change one that recovers. If none recovers, the user can enrol.
    /// </summary>
    private string? NextEnrolment(int[] accounts, ImmutableArray<ModelRecord> recoverable)
    {
        string key = string.Join(',', accounts);
        if (!_next.TryGetValue(key, out string? broken))
        {
            broken = recoverable.IsEmpty
                ? Leads(accounts, null)
                    ? null
                    : "no secret recovers, and nobody can enrol"
                : recoverable.Any(r => Leads(accounts, r))
                    ? null
                    : "a secret recovers, and none that does can be changed";
            _next[key] = broken;
        }

        return broken;
    }

    private bool Leads(int[] accounts, ModelRecord? secret)
    {
        int[] now = accounts;
        for (int i = 0; i < Tries; i++)
        {
            Operation operation = secret is null ? Operation.EnrolDisplacing : Operation.Choose;
            (now, Stage stage) = RunWithoutFaults(now, new DeviceOperation($"N{i}", operation, secret));
            if (stage.Step == Step.Succeeded && BrokenWithNodesLost(now, [stage.Mine!]) is null)
            {
                return true;
            }
        }

        return false;
    }

    private static IEnumerable<int?[]> Subsets(int[] accounts, int lost)
    {
        for (int mask = 0; mask < 1 << accounts.Length; mask++)
        {
            if (System.Numerics.BitOperations.PopCount((uint)mask) == lost)
            {
                yield return [.. accounts.Select((a, i) => (mask & (1 << i)) == 0 ? a : (int?)null)];
            }
        }
    }
}
