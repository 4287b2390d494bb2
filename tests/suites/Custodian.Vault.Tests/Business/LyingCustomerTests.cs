using System.Text.Json.Nodes;
using Custodian.Vault.Protocol.Wire;
using Google.Protobuf;

namespace Custodian.Vault.Tests.Business;

/// <summary>
/// A customer's client answers both questions, and lies in one field of the second grant. It signs, hashes and encrypts everything else to
/// fit, so only the check of that field can find the lie.
/// </summary>
public sealed class LyingCustomerTests : BusinessTests
{
    /// <summary>The customer chooses these, or they are checked when the item is read.</summary>
    private static readonly string[] Free =
    [
        "answer.random",
        "consent.time",
        "grant.id",
        "grant.reader.key",
        "grant.attribute",
        "grant.version",
        "grant.manifest",
    ];

    private readonly Draws _draws = new("lying customer");

    [Fact]
    [Trait("Stage", "vault")]
    public async Task ReadNews_ALieInEachField_IsSkippedAndCountedAndTheNextAnswerArrives()
    {
        using Forger forger = await ForgerAsync();
        List<(string Name, ReceivedGrant[] Grants)> lies = [];
        foreach (string field in forger.Fields())
        {
            lies.Add(($"{field} missing", forger.Answer(field, _ => null)));
            lies.Add(($"{field} of another type", forger.Answer(field, _ => _draws.Pick<JsonNode>([true, -1, 1.5, new JsonObject(), ""]))));
            if (!Free.Contains(field))
            {
                lies.Add(($"{field} changed", forger.Answer(field, Change)));
            }
        }

        BusinessNews news = await ReadAsync([.. lies.Select(lie => lie.Grants), forger.Answer()]);

        HashSet<string> skipped = [.. news.Skipped.Select(grant => grant.Grant)];
        Assert.Empty(
            lies.Where(lie => !lie.Grants.All(told => skipped.Contains(ObjectHash.Of(told.Grant).ToString()))).Select(lie => lie.Name)
        );
        Assert.Equal(2 * lies.Count, news.Skipped.Count);
        Assert.True(lies.Count > 130, $"{lies.Count} lies");
        AssertGoesOn(news);
    }

    [Fact]
    public async Task ReadNews_DamagedBytesInGrantOrConsent_AreSkippedAndTheNextAnswerArrives()
    {
        using Forger forger = await ForgerAsync();
        ReceivedGrant[] good = forger.Answer();
        string consent = good[1].Consent.ToStringUtf8();
        ReceivedGrant[] damaged =
        [
            .. Mutants.OfText(good[1].Grant, 40, "grant").Select(text => Changed(told => told.Grant = text)),
            .. Mutants
                .OfText(consent[..400], 40, "consent")
                .Select(text => Changed(told => told.Consent = ByteString.CopyFromUtf8(text + consent[400..]))),
            new ReceivedGrant(),
        ];

        AssertGoesOn(await ReadAsync([.. damaged.Where(told => !told.Equals(good[1])).Select(told => new[] { good[0], told }), good]));

        ReceivedGrant Changed(Action<ReceivedGrant> change)
        {
            ReceivedGrant told = good[1].Clone();
            change(told);
            return told;
        }
    }

    [Fact]
    public async Task ReadNews_AnswerThatIsLateHalfSplitOrHasAnItemTwice_IsSkipped()
    {
        using Forger forger = await ForgerAsync();
        ReceivedGrant[] late = forger.Answer();
        Array.ForEach(late, told => told.GrantedMs = forger.Request.Request.Expires);
        ReceivedGrant[] split = forger.Answer();

        BusinessNews news = await ReadAsync([late, [split[0]], [split[1]], [.. forger.Answer(), forger.Answer()[1]], forger.Answer()]);

        Assert.Equal(7, news.Skipped.Count);
        AssertGoesOn(news);
    }

    private static void AssertGoesOn(BusinessNews news)
    {
        Assert.Equal("session", Assert.IsType<AnswerArrived>(Assert.Single(news.Events)).Reference);
        Assert.DoesNotContain(news.Skipped, grant => grant.Reason.StartsWith("unexpected", StringComparison.Ordinal));
    }

    /// <summary>Another value of the same form.</summary>
    private JsonNode Change(JsonNode value)
    {
        if (value.GetValueKind() == System.Text.Json.JsonValueKind.Number)
        {
            return (long)value + _draws.Pick([-1, 1]);
        }

        char[] text = ((string)value!).ToCharArray();
        int at = _draws.Next(text.Length - 1);
        text[at] = text[at] == 'B' ? 'C' : 'B';
        return new string(text);
    }

    private async Task<Forger> ForgerAsync()
    {
        SignedRequest request = RequestLink.Find(await LinkAsync("session"));
        using var calls = new Transport.VaultCalls(Vault.OptionsFor("mallory"));
        return new Forger(request, AccountKeys.Verify((await calls.GetKeysAsync(request.Request.Asker, default)).Keys).Reading[0]);
    }

    /// <summary>The vault tells each list as the grants of one Change.</summary>
    private Task<BusinessNews> ReadAsync(ReceivedGrant[][] changes)
    {
        Vault.Script.Received = honest =>
        {
            ReceivedResponse[] empty = [.. honest];
            return [empty[0], .. changes.SelectMany(grants => grants.Select(Granted).Append(empty[^1]))];
        };
        return Bank.ReadNewsAsync(cursor: null);

        static ReceivedResponse Granted(ReceivedGrant told) =>
            new()
            {
                Event = new GrantEvent { Kind = GrantEventKind.Granted, Grant = told },
            };
    }
}
