using System.Collections.Concurrent;

namespace Custodian.Client.Tests;

/// <summary>
/// Many tests begin with the same steps, such as an enrolment. These steps run once, at honest nodes of their own. Each test gets a copy of
/// the records and of the lists of calls that they leave.
/// </summary>
internal static class StartingPoint
{
    private static readonly ConcurrentDictionary<string, Lazy<Task<Outcome>>> Known = [];

    /// <summary>Brings nodes that do not know the user yet to the state after some steps. Their scripts play no part in it.</summary>
    /// <param name="set">The nodes.</param>
    /// <param name="name">Names the steps with all their arguments.</param>
    /// <param name="steps">Runs the steps. Returns the bytes that each test gets.</param>
    internal static async Task<byte[]> ReachAsync(ScriptedSet set, string name, Func<ScriptedSet, Task<byte[]>> steps)
    {
        string key = $"{set.Threshold} of {set.Nodes.Count}, {set.Subject}: {name}";
        Outcome outcome = await Known.GetOrAdd(key, _ => new Lazy<Task<Outcome>>(() => RunAsync(set, steps))).Value;
        foreach ((ScriptedNode node, (Account account, string[] calls)) in set.Nodes.Zip(outcome.Nodes))
        {
            Assert.True(node.Store.Read(set.Account) is { Records: [], Tombstones: [] }, $"{node.Id} knows the user already");
            node.Store.Change(set.Account, _ => account);
            Array.ForEach(calls, node.Script.Calls.Enqueue);
        }

        return [.. outcome.Result];
    }

    private static async Task<Outcome> RunAsync(ScriptedSet like, Func<ScriptedSet, Task<byte[]>> steps)
    {
        await using ScriptedSet own = await ScriptedSet.StartAsync(like.Nodes.Count, like.Threshold);
        own.Subject = like.Subject;
        byte[] result = await steps(own);
        return new Outcome(result, [.. own.Nodes.Select((node, i) => (own.At(i), node.Script.Calls.ToArray()))]);
    }

    private sealed record Outcome(byte[] Result, (Account Account, string[] Calls)[] Nodes);
}
