using Custodian.Client;
using Custodian.Client.Tests.Readme;

namespace Custodian.Vault.Tests.Business;

/// <summary>The examples of docs/apps/business.md are these lines.</summary>
public sealed class BusinessPageTests : BusinessTests
{
    [Theory]
    [InlineData("client")]
    [InlineData("ask")]
    [InlineData("follow")]
    [InlineData("release")]
    [InlineData("read")]
    public void Example_OfThePage_IsTheCodeThatCompiles(string name) =>
        Assert.Contains(
            $"```csharp\n{Excerpt.Of("tests/suites/Custodian.Vault.Tests/Business/BusinessPageTests.cs", name)}\n```",
            Repository.Read("docs/apps/business.md"),
            StringComparison.Ordinal
        );

    [Fact]
    public async Task Examples_InTheirOrder_ReadAnItemAndItsReceipt()
    {
        using Customer anna = await CustomerAsync("anna");
        using var stopping = new CancellationTokenSource(Patience.Limit);
        (BusinessClient bank, Database database) = (Bank, new Database(stopping));

        // ask: begin
        string reference = RandomNumberGenerator.GetHexString(32);
        VaultConsent terms = new("to open an account", "Example Bank, 1 High Street", "We check who you are.");
        RequestedItem[] items = [new("name"), new("passport"), new("email", IsOptional: true)];
        BusinessRequest request = new(reference, items, terms, ReadFor: TimeSpan.FromDays(30));
        BusinessLink link = await bank.MakeRequestAsync(request with { ReturnAddress = new("https://bank.example/apply") });
        // ask: end
        string code = (await anna.AnswerAsync(link.Link, "Anna", "a scan", null)).Code;
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => FollowAsync(bank, database, stopping.Token));

        // release: begin
        ReleasedAnswer? answer = await bank.ReleaseAsync(database.AnswersTo(reference), reference, code);
        // release: end
        Assert.NotNull(answer);

        // read: begin
        ReleasedItem passport = answer.Items.Single(item => item.Kind == "passport");
        using var content = new MemoryStream();
        await bank.ReadAsync(passport, content, maxSize: 20_000_000);
        string receipt = (await bank.GetReceiptAsync(passport)).ToJson();
        // read: end

        Assert.Equal("a scan"u8.ToArray(), content.ToArray());
        Assert.Equal("passport", VaultReceipt.Verify(receipt, Vault.OptionsFor("bank").LogKeys!).Question?.Kind);
    }

    /// <summary>Needs the files and the login server of an operator, so it is only compiled.</summary>
    internal static void Connect(byte[] root, string clientSecret)
    {
        // client: begin
        var vault = VaultPlace.Load("vault.json");
        using ClientCredentialsTokens tokens = new("https://login.example", "bank", clientSecret);
        VaultOptions options = vault.ToOptions(cancellation => tokens.GetAsync(vault.Login, cancellation));
        BusinessSite site = new("bank.example") { App = new("https://app.example/") };
        options = options with { LogKeys = CustodianLogKeys.Load("vault-keys.json"), PublishHybridKey = true };
        using BusinessClient bank = new(root, options, site);
        // client: end
    }

    private static async Task FollowAsync(BusinessClient bank, Database database, CancellationToken stopping)
    {
        // follow: begin
        await foreach (BusinessNews news in bank.FollowAsync(database.Cursor, LogFailure, stopping))
        {
            database.Store(news.Events, news.Cursor);
        }
        // follow: end
    }

    private static void LogFailure(Exception failure) => Assert.Fail(failure.Message);

    /// <summary>Stops the events after the first page.</summary>
    private sealed class Database(CancellationTokenSource stopping)
    {
        private readonly List<BusinessEvent> _events = [];

        internal string? Cursor { get; private set; }

        internal void Store(IEnumerable<BusinessEvent> events, string cursor)
        {
            _events.AddRange(events);
            Cursor = cursor;
            stopping.Cancel();
        }

        internal IEnumerable<SealedAnswer> AnswersTo(string reference) =>
            _events.OfType<AnswerArrived>().Where(arrived => arrived.Reference == reference).Select(arrived => arrived.Answer);
    }
}
