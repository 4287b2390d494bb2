using System.Collections.Immutable;

namespace Custodian.Model.Tests.Exhaustive;

/// <summary>
/// Checks "When a client may destroy a record" of protocol.md section 14. A change is interrupted in every possible way. From each state
/// that this leaves, further operations run one after the other, with every secret and every fault. Unless the user gives a key up, each
/// key that could be recovered before an operation can be recovered after it.
/// </summary>
public sealed class LeftoverStateTests(ITestOutputHelper output)
{
    private const string KeyIsLost = "a key that nobody gave up is gone";

    public static TheoryData<int, int, string> Interrupted
    {
        get
        {
            TheoryData<int, int, string> cases = [];
            Operation[] changes = [Operation.Change, Operation.NewKey, Operation.NewKeyAndSecret, Operation.NewKeyBesideFormer];
            (int Nodes, int Threshold)[] sizes = Effort.IsLong ? [(2, 2), (3, 2), (3, 3), (4, 3), (5, 3)] : [(3, 2)];
            foreach (((int n, int t), Operation change) in sizes.SelectMany(_ => changes, (size, change) => (size, change)))
            {
                cases.Add(n, t, change.ToString());
            }

            return cases;
        }
    }

    [Theory]
    [Trait("Stage", "model-rest")]
    [MemberData(nameof(Interrupted))]
    public void AfterAnInterruptedChange_RecoveriesAndChangesThatNameNoKey_LoseNoKey(int n, int t, string change)
    {
        Assert.Null(FindLoss(output, n, t, new ClientRules(), Enum.Parse<Operation>(change)));
        if (t + 1 < n)
        {
            Assert.Null(FindLoss(output, n, t, new ClientRules { IsPartial = true }, Enum.Parse<Operation>(change)));
        }
    }

    [Fact]
    public void AfterAnInterruptedChange_RecoveryRetiresWhateverIsOlder_IsCaught() =>
        Assert.StartsWith(
            KeyIsLost,
            FindLoss(output, 2, 2, new ClientRules { RetiresOtherKeys = true }, Operation.NewKeyAndSecret),
            StringComparison.Ordinal
        );

    /// <summary>Both records have one secret, and lost answers hide the other key from the recovery.</summary>
    [Fact]
    public void AfterAnInterruptedChange_ChangeGivesUpWhatDidNotOpen_IsCaught() =>
        Assert.StartsWith(
            KeyIsLost,
            FindLoss(output, 2, 2, new ClientRules { GivesUpUnopened = true }, Operation.NewKey),
            StringComparison.Ordinal
        );

    /// <summary>The user runs the interrupted command again. Only its new secret can show that the leftover holds the same key.</summary>
    [Fact]
    public void AfterAnInterruptedChangeOfTheSecret_SameChangeAgain_LeavesOneRecordUnlessTheOldOneIsGoneSomewhere()
    {
        Walk walk = new(3, 2, new ClientRules());
        foreach (int[] start in walk.Interrupt(Operation.Change).Where(s => s.All(a => walk.World.At(a).Find(walk.First.Id) is not null)))
        {
            (int[] end, Stage stage) = walk.Promises.RunWithoutFaults(start, new DeviceOperation("A", Operation.Change, walk.First));

            Assert.Equal(Step.Succeeded, stage.Step);
            Assert.All(end, account => Assert.Equal(stage.Mine!.Id, Assert.Single(walk.World.At(account).Records).Id));
        }
    }

    /// <summary>The first loss, with the steps that lead to it; null if there is none.</summary>
    internal static string? FindLoss(ITestOutputHelper output, int n, int t, ClientRules rules, Operation change)
    {
        Walk walk = new(n, t, rules);
        Queue<int[]> waiting = new(walk.Interrupt(change));
        HashSet<string> seen = [.. waiting.Select(Name)];
        while (waiting.TryDequeue(out int[]? start))
        {
            foreach (DeviceOperation next in walk.Recoverable(start).DistinctBy(r => r.Secret).SelectMany(OperationsWith))
            {
                List<int[]> ends = [];
                if (walk.Run(start, next, ends) is { } loss)
                {
                    return loss;
                }

                // Any number of recoveries may follow. A further change adds a record, so the walk would never end.
                foreach (int[] end in ends.Where(e => next.Operation == Operation.Recover && seen.Add(Name(e))))
                {
                    waiting.Enqueue(end);
                }
            }
        }

        output.WriteLine($"n={n} t={t} {change}: {seen.Count} starting states");
        return null;
    }

    /// <summary>A recovery, and a change to the first secret (a renewal, or back), to that of the interrupted change, and to a third.</summary>
    private static IEnumerable<DeviceOperation> OperationsWith(ModelRecord secret) =>
        "oaz"
            .Select(letter => new DeviceOperation("A", Operation.Change, secret) { NewSecret = $"{letter}" })
            .Prepend(new DeviceOperation("A", Operation.Recover, secret));

    private static string Name(int[] accounts) => string.Join(',', accounts.Order());

    /// <summary>A set of nodes that keep one record at first.</summary>
    private sealed class Walk
    {
        private readonly ClientModel _client;
        private readonly ClientModel _interrupted;
        private readonly int[] _enrolled;

        internal Walk(int n, int t, ClientRules rules)
        {
            World = new World(n, t);
            _client = new ClientModel(World, rules);
            _interrupted = new ClientModel(World, rules with { Browsers = "" });
            Promises = new Promises(World, _client);
            (_enrolled, ModelRecord? first) = StateSearch.Begin(World, Promises, Operation.Change);
            First = first!;
        }

        internal World World { get; }

        internal Promises Promises { get; }

        internal ModelRecord First { get; }

        /// <summary>Every state in which this change can end.</summary>
        internal List<int[]> Interrupt(Operation change)
        {
            List<int[]> ends = [];
            _ = new Explorer(World, _interrupted).Run(_enrolled, [new DeviceOperation("A", change, First)], (accounts, _) =>
            {
                ends.Add(accounts);
                return null;
            });
            return [.. ends.DistinctBy(Name)];
        }

        internal ImmutableArray<ModelRecord> Recoverable(int[] accounts) => Promises.Recoverable([.. accounts.Select(a => (int?)a)]);

        /// <summary>Explores an operation, and collects its end states. Returns the first loss of a key, or null.</summary>
        internal string? Run(int[] start, DeviceOperation operation, List<int[]> ends)
        {
            string[] keys = [.. Recoverable(start).Select(r => r.Key)];
            Exploration found = new Explorer(World, _client).Run(start, [operation], (accounts, _) =>
            {
                ends.Add(accounts);
                return keys.Except(Recoverable(accounts).Select(r => r.Key)).Any() ? KeyIsLost : null;
            });
            return found.Broken is { } loss ? $"{loss}\n  from {string.Join(' ', start.Select(World.Name))}" : null;
        }
    }
}
