using Custodian.Vault.Protocol.Wire;

namespace Custodian.Vault.Tests.Business;

/// <summary>The events of a business.</summary>
public sealed class BusinessEventTests : BusinessTests
{
    [Fact]
    public async Task Follow_AnswerWithdrawalAndDeletion_BringsEachOnceAndWithTheSameIdsLater()
    {
        using Customer anna = await CustomerAsync("anna");
        await using IAsyncEnumerator<BusinessNews> pages = Bank.FollowAsync(cursor: null, failure => Assert.Fail(failure.Message))
            .GetAsyncEnumerator();

        Task<BusinessEvent[]> waiting = NextAsync(pages);
        GivenAnswer given = await anna.AnswerAsync(await LinkAsync("session"), "Anna", "1990-04-17");
        var arrived = Assert.IsType<AnswerArrived>(Assert.Single(await waiting));
        ReleasedAnswer answer = (await Bank.ReleaseAsync([arrived.Answer], arrived.Reference, given.Code))!;
        await anna.App.WithdrawAsync(given.Shares.Single(share => share.Question!.Kind == "birthdate").Id);
        var withdrawn = Assert.IsType<GrantChanged>(Assert.Single(await NextAsync(pages)));
        await anna.App.DeleteAccountAsync();
        GrantChanged[] deleted = [.. (await NextAsync(pages)).Cast<GrantChanged>()];

        Assert.Equal((answer.Items[1].Grant, GrantChange.Withdrawn), (withdrawn.Grant, withdrawn.Change));
        Assert.Equal(
            answer.Items.Select(item => (item.Grant, GrantChange.AccountDeleted)).Order(),
            deleted.Select(e => (e.Grant, e.Change)).Order()
        );
        Assert.Equal(VaultFailure.GrantEnded, (await Assert.ThrowsAsync<VaultException>(() => ReadAsync(Bank, answer.Items[0]))).Failure);
        BusinessEvent[] all = [arrived, withdrawn, .. deleted];
        Assert.Equal(all, (await Bank.ReadNewsAsync(cursor: null)).Events);
        Assert.Equal(4, all.DistinctBy(told => told.Id).Count());
        Assert.Empty((await Bank.ReadNewsAsync(pages.Current.Cursor)).Events);
    }

    [Fact]
    public async Task Withdrawal_ByTheChangeAfterATheft_Arrives()
    {
        using Customer anna = await CustomerAsync("anna");
        await anna.AnswerAsync(await LinkAsync("session"), "Anna", "1990-04-17");
        string cursor = (await Bank.ReadNewsAsync(cursor: null)).Cursor;

        await anna.App.ReplaceKeysAsync();

        BusinessNews news = await Bank.ReadNewsAsync(cursor);
        Assert.Equal([GrantChange.Withdrawn, GrantChange.Withdrawn], news.Events.Cast<GrantChanged>().Select(changed => changed.Change));
    }

    [Fact]
    public async Task Withdrawal_NotUnderTheAnswersKey_CountsOnlyWithNewKeysOfTheAccount()
    {
        using Customer anna = await CustomerAsync("anna");
        GivenAnswer given = await anna.AnswerAsync(await LinkAsync("session"), "Anna", "1990-04-17");
        string cursor = (await Bank.ReadNewsAsync(cursor: null)).Cursor;
        await anna.App.WithdrawAsync(given.Shares[0].Id);
        using var other = PrivateJwk.GeneratePoint();
        using var calls = new Transport.VaultCalls(Vault.OptionsFor("anna"));
        PublicJwk own = AccountKeys.Verify((await calls.GetKeysAsync(await calls.AccountAsync(default), default)).Keys).Signing;
        (string ours, string another) = (given.Shares[0].SignedGrant, given.Shares[1].SignedGrant);

        Assert.Equal((0, 1), await CountAsync(ours, newSigning: null));
        Assert.Equal((1, 0), await CountAsync(ours, own));
        Assert.Equal((1, 0), await CountAsync(ours, other.Public));
        Assert.Equal((0, 1), await CountAsync(another, other.Public));

        // The vault tells a withdrawal that the other key has signed.
        async Task<(int Taken, int Skipped)> CountAsync(string grant, PublicJwk? newSigning)
        {
            var lie = new ReceivedGrant
            {
                Withdrawal = new Withdrawal(Vault.Memory.Id, ObjectHash.Of(grant), Time: 1).Sign(other),
                NewSigning = newSigning is null ? "" : Encoding.UTF8.GetString(JsonText.Write(newSigning.Write)),
            };
            Vault.Script.Received = honest =>
            {
                List<ReceivedResponse> messages = [.. honest.Select(message => message.Clone())];
                messages.ForEach(message => message.Event?.Grant.MergeFrom(lie));
                return messages;
            };
            BusinessNews news = await Bank.ReadNewsAsync(cursor);
            return (news.Events.Count, news.Skipped.Count);
        }
    }

    [Fact]
    public async Task ReadNews_OrdinaryGrantOfAStranger_IsSkippedAndCounted()
    {
        using Customer anna = await CustomerAsync("anna");
        VaultItem item = await Client.People.PutAsync(anna.App, "Advert", "buy this");
        VaultContact bank = await anna.App.AddContactAsync("Bank", await Bank.GetContactFileAsync());
        VaultShare share = await anna.App.ShareAsync(item.Id, bank, Client.People.Words, Client.People.Tomorrow);

        BusinessNews news = await Bank.ReadNewsAsync(cursor: null);

        Assert.Empty(news.Events);
        Assert.Equal(ObjectHash.Of(share.SignedGrant).ToString(), Assert.Single(news.Skipped).Grant);
    }

    [Fact]
    public async Task Follow_SomebodyHasTheBusinessReset_WarnsAndGoesOn()
    {
        await Bank.GetContactFileAsync();
        await VaultClient.ResetAsync(Vault.OptionsFor("bank"));
        using BusinessClient next = NewProcess();
        using Customer anna = await CustomerAsync("anna");
        await anna.AnswerAsync(await LinkAsync("session"), "Anna", "1990-04-17");
        List<Exception> warnings = [];

        Assert.Single((await next.FollowAsync(cursor: null, warnings.Add).FirstAsync()).Events);

        Assert.Contains("undo-reset", Assert.Single(warnings).Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("no cursor!")]
    [InlineData("AAAA")]
    public async Task Follow_DamagedCursor_EndsAndNamesIt(string cursor)
    {
        await using IAsyncEnumerator<BusinessNews> pages = Bank.FollowAsync(cursor, failure => Assert.Fail(failure.Message))
            .GetAsyncEnumerator();

        Assert.Contains("cursor", (await Assert.ThrowsAnyAsync<Exception>(() => NextAsync(pages))).Message, StringComparison.Ordinal);
    }

    /// <summary>The events of the next page that has any.</summary>
    internal static async Task<BusinessEvent[]> NextAsync(IAsyncEnumerator<BusinessNews> pages)
    {
        while (await pages.MoveNextAsync().AsTask().WaitAsync(Patience.Limit) && pages.Current.Events.Count == 0) { }

        return [.. pages.Current.Events];
    }
}
