using Custodian.Vault;
using Custodian.Vault.Tests.Business;

namespace Custodian.Benchmarks;

/// <summary>
/// Measures one process of a business at a real vault on the same machine. The business has the default reading key, RSA with 3072 bits.
/// A second one has a hybrid key. Each answer has three items.
/// </summary>
internal static class BusinessBenchmark
{
    private const int Customers = 20;
    private const int AnswersEach = 10;
    private const int Rounds = 5;
    private const int Visitors = 8;

    // 50 answers a second.
    private const double MostMsForEach = 20;

    private static readonly VaultConsent Terms = new("to open an account", "Example Bank, 1 High Street", "We check who you are.");

    internal static IEnumerable<Row> Run() => RunAsync().GetAwaiter().GetResult();

    private static async Task<IEnumerable<Row>> RunAsync()
    {
        const string Each = "ms for each";
        string all = $"{Customers * AnswersEach} answers with three items";
        var arrival = new Statement(
            "business: an answer arrives",
            "ms",
            "from the customer's agreement to the waiting business",
            AtMost: 1000
        );
        var taking = new Statement("business: take answers", Each, $"{all}: news, checks and release", MostMsForEach);
        var reading = new Statement("business: read answers", Each, $"{all}: all items, {Visitors} answers at once");
        var hybrid = new Comparison("business: take hybrid answers", Each, "a hybrid key", "RSA with 3072 bits", Reach: 1.2);
        await using Realm realm = await Realm.StartAsync(1);
        await using WitnessedVault vault = await WitnessedVault.CreateAsync(realm, nodesKeys: null);
        await vault.StartAsync(environment: null, [.. Unlimited.Settings, "limits:account_writes_per_minute=0"]);
        VaultOptions options = vault.OptionsFor("bank") with { ReadingKeyBits = 3072, PublishHybridKeyIfNew = false };
        using var bank = new BusinessClient(RandomNumberGenerator.GetBytes(32), options, new BusinessSite("bank.example"));
        Dictionary<string, string> codes = await AnswerAsync(vault, bank, arrival);
        VaultOptions publishing = vault.OptionsFor("shop") with { ReadingKeyBits = 3072 };
        using var shop = new BusinessClient(RandomNumberGenerator.GetBytes(32), publishing, new BusinessSite("shop.example"));
        Dictionary<string, string> hybridCodes = await AnswerAsync(vault, shop, arrival: null);
        for (int round = -1; round < Rounds; round++)
        {
            List<ReleasedAnswer> answers = [];
            double taken = await Clock.TimeAsync(async () => answers = await TakeAsync(bank, codes));
            double read = await Clock.TimeAsync(() => ReadAsync(bank, answers));
            double takenHybrid = await Clock.TimeAsync(async () => answers = await TakeAsync(shop, hybridCodes));
            hybrid.Miss = answers[0].Items[0].IsHybrid ? null : "the answers are not hybrid";
            if (round >= 0)
            {
                hybrid.Add(takenHybrid / 1000 / hybridCodes.Count, taken / 1000 / codes.Count);
                taking.Add(taken / 1000 / codes.Count);
                reading.Add(read / 1000 / codes.Count);
            }
        }

        return [arrival, taking, hybrid, reading];
    }

    /// <summary>The customers answer one after another, while the business waits.</summary>
    /// <returns>The code of each reference.</returns>
    private static async Task<Dictionary<string, string>> AnswerAsync(WitnessedVault vault, BusinessClient bank, Statement? arrival)
    {
        Dictionary<string, string> codes = [];
        string cursor = (await bank.ReadNewsAsync(cursor: null)).Cursor;
        for (int i = 0; i < Customers; i++)
        {
            using Customer customer = await Customer.BeginAsync(
                vault.OptionsFor($"customer {Guid.NewGuid()}"),
                await bank.GetContactFileAsync()
            );
            VaultItem[] items = [await customer.PutAsync("Anna"), await customer.PutAsync("1990-04-17"), await customer.PutAsync("a scan")];
            for (int again = 0; again < AnswersEach; again++)
            {
                BusinessRequest request = new(
                    $"{codes.Count}",
                    [new("name"), new("birthdate"), new("passport")],
                    Terms,
                    TimeSpan.FromDays(1)
                );
                Task<BusinessNews> waiting = bank.ReadNewsAsync(cursor, TimeSpan.FromSeconds(30));
                OpenedRequest opened = await customer.App.OpenRequestAsync((await bank.MakeRequestAsync(request)).Link);
                long agreed = Stopwatch.GetTimestamp();
                Task<GivenAnswer> given = customer.App.AnswerRequestAsync(opened, items);
                BusinessNews news = await waiting;
                arrival?.Add(Stopwatch.GetElapsedTime(agreed).TotalMilliseconds);
                (cursor, codes[((AnswerArrived)news.Events.Single()).Reference]) = (news.Cursor, (await given).Code);
            }
        }

        return codes;
    }

    private static async Task<List<ReleasedAnswer>> TakeAsync(BusinessClient bank, Dictionary<string, string> codes)
    {
        List<ReleasedAnswer> answers = [];
        for (BusinessNews? news = null; news is not { HasMore: false }; )
        {
            news = await bank.ReadNewsAsync(news?.Cursor);

            // As in a web server, each visitor brings the code on a thread of the pool.
            ReleasedAnswer?[] released = await Task.WhenAll(
                news.Events.Cast<AnswerArrived>()
                    .Select(one => Task.Run(() => bank.ReleaseAsync([one.Answer], one.Reference, codes[one.Reference])))
            );
            answers.AddRange(released.OfType<ReleasedAnswer>());
        }

        return answers.Count == codes.Count ? answers : throw new InvalidOperationException("an answer was not released");
    }

    private static Task ReadAsync(BusinessClient bank, List<ReleasedAnswer> answers) =>
        Parallel.ForEachAsync(answers, new ParallelOptions { MaxDegreeOfParallelism = Visitors }, async (answer, cancellation) =>
        {
            foreach (ReleasedItem item in answer.Items)
            {
                await bank.ReadAsync(item, Stream.Null, maxSize: 100, cancellation);
            }
        });
}
