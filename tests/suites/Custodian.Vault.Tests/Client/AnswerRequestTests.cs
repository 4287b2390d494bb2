using Custodian.Vault.Protocol.Wire;

namespace Custodian.Vault.Tests.Client;

/// <summary>A person answers a business's request.</summary>
public sealed class AnswerRequestTests : RequestedUserTests
{
    private VaultItem?[] _items = null!;
    private string _link = null!;

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        _items =
        [
            await People.PutAsync(_anna, "Name", "Anna"),
            await People.PutAsync(_anna, "Date of birth", "1990-04-17"),
            await People.PutAsync(_anna, "Passport", "P123"),
            null,
        ];
        _link = await _bank.LinkAsync();
    }

    [Fact]
    public async Task AnswerRequest_OfAStranger_GrantsAllItemsAndAddsTheContactInOneChange()
    {
        ulong before = await CountChangesAsync();

        GivenAnswer answer = await AnswerAsync(_anna);

        Assert.Equal(before + 1, await CountChangesAsync());
        Assert.Equal("bank.example", Assert.Single(_anna.Contacts).Name);
        Assert.Equal($"https://bank.example/back#code={answer.Code}", answer.ReturnAddress!.AbsoluteUri);
        Assert.All(answer.Shares, share => Assert.Equal((People.Words, TimeSpan.FromDays(30)), (share.Consent, share.Until - share.From)));
        WholeAnswer arrived = Assert.Single(await _bank.TakeAnswersAsync());
        Assert.Equal(answer.Code, arrived.Code.Value);
        Assert.Equal(_items[..3].Select(item => item!.Id), arrived.Grants.Select(grant => grant.Grant.Attribute));
        Assert.DoesNotContain(answer.Code, answer.ToString(), StringComparison.Ordinal);
    }

    /// <summary>Whoever forwards a link knows all of the request. The code must not follow from it.</summary>
    [Fact]
    public async Task AnswerRequest_ASecondTimeOnAnotherDevice_NeedsConfirmationAndDrawsAnotherCode()
    {
        VaultClient laptop = await DeviceAsync();
        GivenAnswer first = await AnswerAsync(_anna);

        OpenedRequest again = await laptop.OpenRequestAsync(_link);

        Assert.Equal((RequestWarnings.AnsweredBefore, first.Code), (again.Warnings, Assert.Single(again.EarlierAnswers).Code));
        await AssertFailsAsync(VaultFailure.Unconfirmed, () => laptop.AnswerRequestAsync(again, _items));
        Assert.NotEqual(first.Code, (await laptop.AnswerRequestAsync(again, _items, RequestWarnings.AnsweredBefore)).Code);
        Assert.Equal(2, laptop.GivenAnswers.Count);
        Assert.Equal(
            RequestWarnings.None,
            (await laptop.OpenRequestAsync(await _bank.LinkAsync(r => r with { Reference = "18" }))).Warnings
        );
    }

    [Fact]
    public async Task AnswerRequest_ThatAnotherDeviceAnsweredMeanwhile_SharesNothingMore()
    {
        OpenedRequest request = await _anna.OpenRequestAsync(_link);
        await AnswerAsync(await DeviceAsync());

        await AssertFailsAsync(VaultFailure.Outdated, () => _anna.AnswerRequestAsync(request, _items));

        Assert.Equal(3, _anna.Shares.Count);
    }

    [Fact]
    public async Task AnswerRequest_WhoseReplyIsLost_HasItsCodeAtTheNextStart()
    {
        MemoryVaultStore store = new();
        VaultClient phone = await DeviceAsync(options => options with { Store = store });
        OpenedRequest request = await phone.OpenRequestAsync(_link);
        (_vault.Script.LostChanges, _vault.Script.OpensLeft) = (5, 0);
        Assert.True((await Assert.ThrowsAsync<VaultException>(() => phone.AnswerRequestAsync(request, _items))).MayHaveChanged);
        _vault.Script.OpensLeft = int.MaxValue;

        VaultClient restarted = await DeviceAsync(options => options with { Store = store });

        Assert.Equal(Assert.Single(await _bank.TakeAnswersAsync()).Code.Value, Assert.Single(restarted.GivenAnswers).Code);
    }

    [Theory]
    [InlineData(2)]
    [InlineData(1)]
    public async Task Shares_AfterARestartAndAfterAnEarlySdkKeptOnlyItsLine_NameTheirQuestions(int lines)
    {
        MemoryVaultStore store = new();
        await AnswerAsync(await DeviceAsync(options => options with { Store = store }));
        store.Save(string.Join('\n', store.Load()!.Split('\n')[..lines]));
        await DeviceAsync(options => options with { Store = store });
        _vault.Script.OpensLeft = 1;

        VaultClient restarted = await DeviceAsync(options => options with { Store = store });

        Assert.Equal(
            new AnsweredQuestion("bank.example", "application-17", 1, "birthdate"),
            restarted.Shares.Single(share => share.Attribute == _items[1]!.Id).Question
        );
    }

    [Fact]
    public async Task Shares_WhoseAnswersTheVaultExchanges_NameNoQuestion()
    {
        await AnswerAsync(_anna);
        _vault.Script.Open = honest =>
        {
            OpenResponse[] messages = [.. honest.Select(message => message.Clone())];
            OwnAnswer[] answers = [.. messages.SelectMany(message => message.Change?.Answers ?? [])];
            (answers[0].Answer, answers[1].Answer) = (answers[1].Answer, answers[0].Answer);
            return messages;
        };

        VaultClient laptop = await DeviceAsync();

        Assert.Equal((3, 2), (laptop.Shares.Count, laptop.Shares.Count(share => share.Question is null)));
    }

    [Fact]
    public async Task AnswerRequest_OfAKnownContact_KeepsItsNameUntilItsKeyChanges()
    {
        await _anna.AddContactAsync("My bank", _bank.Client.Invitation);
        await AnswerAsync(_anna);
        Assert.Equal("My bank", Assert.Single(_anna.Contacts).Name);
        await _bank.Client.ReplaceKeysAsync();

        await AssertNeedsConfirmationAsync(await _bank.LinkAsync(), RequestWarnings.OtherKey);

        Assert.Equal("bank.example", Assert.Single(_anna.Contacts).Name);
    }

    [Fact]
    public async Task AnswerRequest_OfADomainThatNamesAnotherAccountThanBefore_NeedsConfirmation()
    {
        await AnswerAsync(_anna);
        AskingSite next = await SiteOf("mallory");
        _bank.Serve = next.Serve;

        await AssertNeedsConfirmationAsync(await next.LinkAsync(), RequestWarnings.OtherKey);
    }

    [Fact]
    public async Task AnswerRequest_AfterATheft_NeedsConfirmationAndConfirmsOnlyThatContact()
    {
        GivenAnswer before = await AnswerAsync(_anna);
        VaultContact other = await _anna.AddContactAsync("Ben", (await SiteOf("thief")).Client.Invitation);
        await _anna.ReplaceKeysAsync();

        await AssertNeedsConfirmationAsync(await _bank.LinkAsync(r => r with { Reference = "18" }), RequestWarnings.UnconfirmedContact);

        VaultClient laptop = await DeviceAsync();
        Assert.Equal([other], laptop.UnconfirmedContacts);
        Assert.Contains(before.Code, laptop.GivenAnswers.Select(answer => answer.Code));
    }

    [Fact]
    public async Task AnswerRequest_AfterAChangeThatTheUserHasNotSeen_SharesNothing()
    {
        await _anna.AddContactAsync("My bank", _bank.Client.Invitation);
        OpenedRequest request = await _anna.OpenRequestAsync(_link);
        await (await DeviceAsync()).ReplaceKeysAsync();
        await AssertFailsAsync(VaultFailure.Outdated, () => _anna.AnswerRequestAsync(request, _items, RequestWarnings.UnconfirmedContact));

        request = await _anna.OpenRequestAsync(_link);
        await (await DeviceAsync()).RemoveAsync(_items[2]!.Id);
        await AssertFailsAsync(VaultFailure.NotFound, () => _anna.AnswerRequestAsync(request, _items, request.Warnings));

        _clock.Advance(TimeSpan.FromHours(2));
        await _anna.RefreshAsync();
        VaultItem?[] others = [_items[0], _items[0], _items[0], null];
        await AssertFailsAsync(VaultFailure.RequestRefused, () => _anna.AnswerRequestAsync(request, others, request.Warnings));
        Assert.Empty(_anna.Shares);
    }

    [Fact]
    public async Task AnswerRequest_WithoutARequiredItem_IsRefused()
    {
        OpenedRequest request = await _anna.OpenRequestAsync(_link);
        OpenedRequest optional = await _anna.OpenRequestAsync(
            await _bank.LinkAsync(r => r with { Items = [new("email", IsOptional: true)] })
        );

        await Assert.ThrowsAsync<ArgumentException>("items", () => _anna.AnswerRequestAsync(request, _items[..3]));
        await Assert.ThrowsAsync<ArgumentException>("items", () => _anna.AnswerRequestAsync(request, [null, .. _items[..3]]));
        await Assert.ThrowsAsync<ArgumentException>("items", () => _anna.AnswerRequestAsync(optional, [null]));
    }

    /// <summary>This list asks for no return code, so it shows an answer only under the name of a contact.</summary>
    [Fact]
    public async Task SharedWithMe_OfAReaderOfAnswers_ListsOnlyThoseOfContacts()
    {
        await AnswerAsync(_anna);
        await _bank.Client.RefreshAsync();
        Assert.Empty(await _bank.Client.SharedWithMeAsync());

        await _bank.Client.AddContactAsync("Anna", _anna.Invitation);
        VaultShare plain = await _anna.ShareAsync(_items[0]!.Id, _anna.Contacts[0], People.Words, People.Tomorrow);
        await _bank.Client.RefreshAsync();

        Assert.Null(plain.Question);
        Assert.Equivalent(_anna.Shares.Select(share => share.Id), (await _bank.Client.SharedWithMeAsync()).Select(item => item.Id));
    }

    private static async Task AssertFailsAsync(VaultFailure failure, Func<Task> call) =>
        Assert.Equal(failure, (await Assert.ThrowsAsync<VaultException>(call)).Failure);

    private async Task<GivenAnswer> AnswerAsync(VaultClient device) =>
        await device.AnswerRequestAsync(await device.OpenRequestAsync(_link), _items);

    private async Task AssertNeedsConfirmationAsync(string link, RequestWarnings warning)
    {
        OpenedRequest request = await _anna.OpenRequestAsync(link);
        Assert.Equal(warning, request.Warnings);
        await AssertFailsAsync(VaultFailure.Unconfirmed, () => _anna.AnswerRequestAsync(request, _items, RequestWarnings.AnsweredBefore));
        Assert.Single(_anna.GivenAnswers);
        await _anna.AnswerRequestAsync(request, _items, warning);
        Assert.Equal(RequestWarnings.AnsweredBefore, (await _anna.OpenRequestAsync(link)).Warnings);
    }

    private async Task<ulong> CountChangesAsync()
    {
        using Transport.VaultCalls calls = new(_vault.OptionsFor("anna"));
        return (await calls.OpenAsync(since: 0, default)).State.Counter;
    }
}
