using System.Collections.Immutable;
using System.Text.Encodings.Web;
using System.Text.Json;
using Custodian.Client;
using Custodian.Client.Accounts;
using Custodian.Client.Retirement;

namespace Custodian.Model.Tests.Exhaustive;

/// <summary>
/// Keeps <see cref="BrowserRules"/> in step with the TypeScript. Both must give exactly the results that one file lists, for accounts that
/// one or two interrupted changes leave at 2 of 3 nodes. The README.md beside the file describes it.
/// </summary>
public sealed class BrowserDecisionTests
{
    private const string Vectors = "docs/spec/vectors/browser-v1.json";

    /// <summary>Each account costs the TypeScript test some signatures. So the file has a sample of the rarer kinds.</summary>
    private const int Sample = 20;

    private const int All = 3;

    /// <summary>A partial change at three nodes needs all of them. So this number only tests the parameter.</summary>
    private const int Fewer = 2;

    private static readonly JsonSerializerOptions s_format = new()
    {
        WriteIndented = true,
        NewLine = "\n",
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    private readonly World _world = new(3, 2);
    private readonly ClientModel _client;

    public BrowserDecisionTests() => _client = new ClientModel(_world, new ClientRules { Browsers = "A" });

    [Fact]
    public void BrowserRules_AccountsThatChangesLeave_DecideAsTheSharedFileSays()
    {
        (int[] enrolled, ModelRecord? first) = StateSearch.Begin(_world, new Promises(_world, _client), Operation.Change);
        int?[][] once = Ends(enrolled, new DeviceOperation("A", Operation.Change, first));
        int?[] both = once.First(end => Shown(end).All(node => node == "O:SUPERSEDED P:ACTIVE<O"));
        ModelRecord newer = _world.RecordOf(_client.SeenInBrowser(both).Chosen()!.Header.RecordId);
        int?[][] twice = Ends([.. both.OfType<int>()], new DeviceOperation("A", Operation.Choose, newer) { NewSecret = "z" });
        int?[][] answered =
        [
            .. once,
            .. Some([.. twice.Where(end => Shown(end).Any(node => node!.Contains('Q', StringComparison.Ordinal)))]),
        ];
        int?[][] withSilent = Some([.. answered.Select((end, i) => end.Select((a, node) => node == i % end.Length ? null : a).ToArray())]);

        string made = JsonSerializer.Serialize(answered.Concat(withSilent).Select(Scenario), s_format) + "\n";

        if (made != Repository.Read(Vectors).ReplaceLineEndings("\n"))
        {
            string path = Path.Combine(AppContext.BaseDirectory, Path.GetFileName(Vectors));
            File.WriteAllText(path, made);
            Assert.Fail(
                $"The model's results are in {path}. If they are meant, copy that file to {Vectors}, and run the TypeScript tests."
            );
        }
    }

    private static int?[][] Some(int?[][] ends) => [.. Enumerable.Range(0, Sample).Select(i => ends[i * ends.Length / Sample])];

    private static string Name(Header record) => $"{(char)('O' + (int)record.Generation - 1)}";

    private static string Names(IEnumerable<HeldRecord> records) => string.Concat(records.Select(r => Name(r.Header)));

    private static string Calls(IEnumerable<DestructiveCall> calls) =>
        string.Join(' ', calls.Select(c => $"{Name(c.Record)}{c.Node.Value[^1]}").Order(StringComparer.Ordinal));

    private static CustodianSet WithLastNodeRetired(CustodianSet set) =>
        CustodianSet.Create(set.Id, set.Threshold, set.Nodes.Select((node, i) => node with { Retired = i == All - 1 }));

    /// <summary>Every state in which the operation can end, in a fixed order.</summary>
    private int?[][] Ends(int[] start, DeviceOperation operation)
    {
        SortedDictionary<string, int?[]> ends = new(StringComparer.Ordinal);
        _ = new Explorer(_world, _client).Run(start, [operation], (accounts, _) =>
        {
            int?[] end = [.. accounts.OrderBy(Words, StringComparer.Ordinal).Select(a => (int?)a)];
            ends[string.Join(',', Shown(end))] = end;
            return null;
        });
        return [.. ends.Values];
    }

    private string?[] Shown(int?[] accounts) => [.. accounts.Select(a => a is { } account ? Words(account) : null)];

    private string Words(int account) =>
        string.Join(
            ' ',
            from record in _world.At(account).Records
            let signer = record.Replacement is { } old ? $"<{Name(_world.RecordOf(old.Replaced).Header)}" : ""
            orderby record.Header.Generation
            select $"{Name(record.Header)}:{record.State.ToString().ToUpperInvariant()}{signer}"
        );

    private object Scenario(int?[] accounts)
    {
        BrowserView view = _client.SeenInBrowser(accounts);
        return new
        {
            shown = Shown(accounts),
            tries = Names(view.ToTry),
            lacks_answers = BrowserRules.LacksAnswers(view, All),
            decisions = view.Records.SelectMany(present => Decisions(view, present)),
        };
    }

    private static IEnumerable<string> Decisions(BrowserView view, HeldRecord present)
    {
        BrowserView retired = new(WithLastNodeRetired(view.Set), view.Nodes);
        ImmutableArray<NodeId> active = [.. view.Nodes.Select(n => n.Node)];
        Header[] others = [.. view.Beside(present.Header).Select(r => r.Header)];
        foreach (Header? other in others.Prepend(null))
        {
            bool IsOther(Header record) => other?.IsSameAs(record) == true;
            bool IsOwned(Header record) => IsOther(record) || present.Header.IsSameAs(record);
            string[] results =
            [
                Names(BrowserRules.Obstacles(view, present.Header, IsOther, allowPartial: false)),
                Calls(BrowserRules.AfterRecovery(view, present.Header, IsOther, active)),
                Calls(BrowserRules.OnRequest(view, present.Header, IsOther, active, All)),
                Calls(BrowserRules.AfterChange(view, other, active, IsOwned, All)),
                Names(BrowserRules.OutOfReach(view, IsOwned)),
                Calls(BrowserRules.ForDeletion(view, IsOwned)),
                Names(BrowserRules.Obstacles(view, present.Header, IsOther, allowPartial: true)),
                Calls(BrowserRules.OnRequest(view, present.Header, IsOther, [.. active.Skip(1)], Fewer)),
                Calls(BrowserRules.AfterChange(view, other, [.. active.Skip(1)], IsOwned, Fewer)),
                Calls(BrowserRules.AfterChange(retired, other, [.. retired.Takers], IsOwned, Fewer)),
            ];
            yield return $"{Name(present.Header)}{(other is null ? "" : Name(other))}: {string.Join('|', results)}";
        }
    }
}
