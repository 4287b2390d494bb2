using System.Text.Json;

namespace Custodian.Node.Store;

/// <summary>The users whom the operator has throttled, by their names in the log, each with the end in Unix ms.</summary>
internal static class ThrottleList
{
    internal const int NameLength = 16;

    internal static readonly TimeSpan Longest = TimeSpan.FromDays(7);

    private const string Place = "note/throttled";

    /// <summary>A user's name in the log. It is a keyed hash, so it reveals no login, and differs from node to node.</summary>
    internal static string NameOf(NodeStore store, Caller caller) => Convert.ToHexStringLower(store.NameOf(caller), 0, NameLength / 2);

    /// <summary>The throttles that have not ended. One that ends in more than a week was set under a wrong clock, and does not count.</summary>
    internal static Dictionary<string, long> Read(Sql sql, NodeStore store)
    {
        if (new SealedNotes(sql, store).Read(Place) is not { } note)
        {
            return [];
        }

        long nowMs = store.NowMs();
        long latestMs = nowMs + (long)(Longest + TimeSpan.FromHours(1)).TotalMilliseconds;
        return JsonSerializer
            .Deserialize<Dictionary<string, long>>(note)!
            .Where(one => one.Value > nowMs && one.Value <= latestMs)
            .ToDictionary();
    }

    /// <summary>Sets the end of a user's throttle, and forgets those that have ended. Returns whether the user was throttled.</summary>
    internal static bool Write(Sql sql, NodeStore store, string name, long untilMs)
    {
        Dictionary<string, long> all = Read(sql, store);
        bool wasThrottled = all.Remove(name);
        if (untilMs > store.NowMs())
        {
            all[name] = untilMs;
        }

        new SealedNotes(sql, store).Write(Place, all.Count > 0 ? JsonSerializer.SerializeToUtf8Bytes(all) : null);
        return wasThrottled;
    }
}
