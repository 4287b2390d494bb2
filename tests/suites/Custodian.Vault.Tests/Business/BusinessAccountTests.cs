using Custodian.Vault.Tests.Client;
using Microsoft.Extensions.DependencyInjection;

namespace Custodian.Vault.Tests.Business;

/// <summary>The account of a business, and its several processes.</summary>
public sealed class BusinessAccountTests : BusinessTests
{
    [Fact]
    public async Task FirstCall_OfSeveralProcessesAtOnce_MakesOneAccount()
    {
        using BusinessClient second = NewProcess();
        using BusinessClient third = NewProcess();

        string[] files = await Task.WhenAll(new[] { Bank, Bank, second, third }.Select(process => process.GetContactFileAsync()));

        Assert.Single(files.Distinct());
    }

    [Fact]
    public async Task Business_WithACustomer_ListsNoGrantsAndKeepsNoContact()
    {
        using Customer anna = await CustomerAsync("anna");
        GivenAnswer given = await anna.AnswerAsync(await LinkAsync("session"), "Anna", "1990-04-17");
        int listed = 0;
        Vault.Script.Open = honest => honest.Select(message => (listed += message.Grant is null ? 0 : 1, message).message);

        using BusinessClient next = NewProcess();
        ReleasedAnswer answer = (await next.ReleaseAsync(await AnswersAsync(next), "session", given.Code))!;

        Assert.Equal(("Anna", 0), (await ReadAsync(next, answer.Items[0]), listed));
        using VaultClient account = await OpenAccountAsync();
        Assert.Equal((0, 2), (account.Contacts.Count, listed));
    }

    [Fact]
    public async Task Answer_ForAReadingKeyThatAnotherProcessBrought_IsTakenAndReleased()
    {
        using BusinessClient second = NewProcess();
        string link = (await second.MakeRequestAsync(RequestFor("session"))).Link;
        using Customer anna = await CustomerAsync("anna");
        using VaultClient account = await OpenAccountAsync();
        await account.ChangeReadingKeyAsync(0);

        GivenAnswer given = await anna.AnswerAsync(link, "Anna", "1990-04-17");

        Assert.NotNull(await second.ReleaseAsync(await AnswersAsync(Bank), "session", given.Code));
    }

    /// <summary>The thief of the former key could have signed any request. But a withdrawal must arrive in any case.</summary>
    [Fact]
    public async Task Keys_ReplacedAfterATheft_AreUsedWithinAMinuteAndEndFormerRequestsButNoWithdrawal()
    {
        var clock = new Service.ShiftedClock();
        using BusinessClient running = NewProcess(Vault.OptionsFor("bank") with { TimeProvider = clock });
        string before = await running.GetContactFileAsync();
        using Customer anna = await CustomerAsync("anna");
        GivenAnswer given = await anna.AnswerAsync(await LinkAsync("session"), "Anna", "1990-04-17");
        using VaultClient account = await OpenAccountAsync();
        await account.ReplaceKeysAsync();
        await anna.App.WithdrawAsync(given.Shares[0].Id);

        clock.Advance(TimeSpan.FromMinutes(1));

        Assert.NotEqual(before, await running.GetContactFileAsync());
        BusinessNews news = await running.ReadNewsAsync(cursor: null);
        Assert.Equal(GrantChange.Withdrawn, Assert.IsType<GrantChanged>(Assert.Single(news.Events)).Change);
        Assert.Equal(2, news.Skipped.Count);
    }

    [Fact]
    public async Task MakeRequest_WrongField_NamesIt()
    {
        BusinessRequest good = RequestFor("session");
        (BusinessRequest Request, string Named)[] wrong =
        [
            (good with { Reference = new string('r', 129) }, "reference"),
            (good with { Items = [] }, "items"),
            (good with { Terms = good.Terms with { Text = new string('w', 9000) } }, "8192 bytes"),
            (good with { ReadFor = TimeSpan.Zero }, "read_for"),
            (good with { ValidFor = TimeSpan.Zero }, "ValidFor"),
            (good with { ReturnAddress = new Uri("https://bank.example.evil.example/") }, "return"),
        ];

        foreach ((BusinessRequest request, string named) in wrong)
        {
            var refused = await Assert.ThrowsAnyAsync<ArgumentException>(() => Bank.MakeRequestAsync(request));
            Assert.Contains(named, refused.Message, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task AddBusinessClient_Resolved_IsOneClientAndItsRootIsZeroed()
    {
        byte[] root = People.RootOf("bank");
        IServiceCollection services = new ServiceCollection().AddBusinessClient(Site, _ => root, _ => Vault.OptionsFor("bank"));
        await using ServiceProvider provider = services.BuildServiceProvider();

        var client = provider.GetRequiredService<BusinessClient>();

        Assert.Same(client, provider.GetRequiredService<BusinessClient>());
        Assert.Equal(new byte[32], root);
        Assert.Equal(await Bank.GetContactFileAsync(), await client.GetContactFileAsync());
        Assert.Throws<InvalidOperationException>(() => services.AddBusinessClient(Site, _ => root, _ => Vault.OptionsFor("shop")));
    }

    private Task<VaultClient> OpenAccountAsync() => VaultClient.OpenAsync(People.RootOf("bank"), Vault.OptionsFor("bank"));
}
