using System.Collections.Immutable;
using Custodian.Vault.Transport;

namespace Custodian.Vault.Accounts;

/// <summary>An ask that this device has answered or declined.</summary>
/// <param name="Ask">The ask, encrypted as it came.</param>
/// <param name="Place">Its index among all asks.</param>
/// <param name="IsDeclined">Whether the user declined it.</param>
/// <param name="Time">The time of the reply, in Unix ms.</param>
internal sealed record SettledAsk(string Ask, int Place, bool IsDeclined, long Time);

/// <summary>
/// What a device knows of the user's replies to requests and asks. It has a line of its own in the device's storage. A stored state may
/// lack that line.
/// </summary>
internal sealed record ReplyLog
{
    private const string Type = "vault-device-replies+jwe";

    /// <summary>As long as a vault keeps an ask.</summary>
    private static readonly TimeSpan AskLife = TimeSpan.FromDays(90);

    /// <summary>The user's encrypted copies of answers, by the hashes of their grants. Each is checked when it is opened.</summary>
    internal ImmutableDictionary<ObjectHash, string> Answers { get; init; } = ImmutableDictionary<ObjectHash, string>.Empty;

    /// <summary>Whether the stored state had grants but no such line, so that their answers must be read again.</summary>
    internal bool LacksAnswers { get; init; }

    /// <summary>
    /// The newest asks that this device has settled. The vault removes them, and the device goes on listing them: people and scripts name
    /// an ask by its place in the list, and answer one after the other.
    /// </summary>
    internal ImmutableArray<SettledAsk> Asks { get; init; } = [];

    /// <summary>Adds answers, and keeps only those of the account's grants. An answer that the device has already stays.</summary>
    internal ReplyLog With(IReadOnlyDictionary<ObjectHash, string> answers, IReadOnlyDictionary<ObjectHash, GivenGrant> given) =>
        this with
        {
            Answers = Answers
                .Concat(answers.Where(answer => answer.Value.Length is > 0 and <= DeviceState.MaxObjectSize))
                .Where(answer => given.ContainsKey(answer.Key))
                .DistinctBy(answer => answer.Key)
                .ToImmutableDictionary(),
        };

    /// <summary>The asks that the vault has, with the settled ones back in their places.</summary>
    internal List<string> ListAsks(OpenAnswer received, long nowMs)
    {
        List<string> all = [.. received.Asks.Select(ask => ask.Ask)];
        foreach (SettledAsk settled in Recent(nowMs).ExceptBy([.. all], settled => settled.Ask).OrderBy(settled => settled.Place))
        {
            all.Insert(Math.Min(settled.Place, all.Count), settled.Ask);
        }

        return all;
    }

    /// <summary>Null if this device has neither answered nor declined the ask.</summary>
    internal SettledAsk? FindSettled(string ask) => Asks.FirstOrDefault(settled => settled.Ask == ask);

    /// <summary>Remembers a reply to an ask.</summary>
    internal ReplyLog Settle(string ask, bool isDeclined, OpenAnswer received, long nowMs)
    {
        List<string> all = ListAsks(received, nowMs);
        IEnumerable<SettledAsk> kept = Recent(nowMs)
            .Where(settled => settled.Ask != ask)
            .Append(new SettledAsk(ask, Place: 0, isDeclined, nowMs))
            .TakeLast(Dismissal.MaxAsks);
        return this with
        {
            Asks = [.. kept.Select(settled => settled with { Place = all.TakeWhile(other => other != settled.Ask).Count() })],
        };
    }

    /// <summary>Encrypts the line for the device's own storage.</summary>
    internal string Seal(byte[] key) =>
        Jwe.Seal(
            Type,
            JsonText.Write(json =>
            {
                json.WriteNumber("v", 1);
                json.WriteFlag("lacks_answers", LacksAnswers);
                json.WriteList("answers", Answers, answer =>
                {
                    json.WriteHash("grant", answer.Key);
                    json.WriteString("answer", answer.Value);
                });
                json.WriteList("asks", Asks, settled =>
                {
                    json.WriteString("ask", settled.Ask);
                    json.WriteNumber("place", settled.Place);
                    json.WriteFlag("declined", settled.IsDeclined);
                    json.WriteNumber("time", settled.Time);
                });
            }),
            key
        );

    /// <summary>Null if the line is not from <see cref="Seal"/> with this key.</summary>
    internal static ReplyLog? Open(string line, byte[] key)
    {
        try
        {
            return JsonFields.Read(Jwe.Open(Type, line, key), "replies", Read);
        }
        catch (VaultFormatException)
        {
            return null;
        }
    }

    private static ReplyLog Read(JsonFields fields)
    {
        fields.Version();
        return new ReplyLog
        {
            LacksAnswers = fields.Flag("lacks_answers"),
            Answers = fields.List("answers", DeviceState.Most, ReadAnswer).ToImmutableDictionary(),
            Asks = fields.List("asks", Dismissal.MaxAsks, ReadAsk),
        };
    }

    private static KeyValuePair<ObjectHash, string> ReadAnswer(JsonFields fields) =>
        new(fields.Hash("grant"), fields.Text("answer", DeviceState.MaxObjectSize));

    private static SettledAsk ReadAsk(JsonFields fields) =>
        new(
            fields.Text("ask", DeviceState.MaxObjectSize),
            (int)fields.Number("place", 0, int.MaxValue),
            fields.Flag("declined"),
            fields.Time("time")
        );

    private IEnumerable<SettledAsk> Recent(long nowMs) => Asks.Where(settled => nowMs - settled.Time < AskLife.TotalMilliseconds);
}
