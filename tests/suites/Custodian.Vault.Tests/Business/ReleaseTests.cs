using System.Text.Json;

namespace Custodian.Vault.Tests.Business;

/// <summary>Which web session gets which answer.</summary>
public sealed class ReleaseTests : BusinessTests
{
    [Fact]
    public async Task Release_ReferenceAndCode_GivesItemsThatAreReadAfterARestartOfTheBusiness()
    {
        using Customer anna = await CustomerAsync("anna");
        GivenAnswer given = await anna.AnswerAsync(await LinkAsync("session"), "Anna", "1990-04-17");
        string typed = $" {given.Code[..8].ToLowerInvariant()}-{given.Code[8..]}\r\n";

        string stored = JsonSerializer.Serialize(await Bank.ReleaseAsync(await AnswersAsync(Bank), "session", typed));

        using BusinessClient later = NewProcess();
        ReleasedAnswer answer = JsonSerializer.Deserialize<ReleasedAnswer>(stored)!;
        Assert.Equal(("anna", Client.People.Words, false), (answer.Customer.Subject, answer.Terms, answer.IsKeyHeldByPlatform));
        Assert.Equal([(0, "name"), (1, "birthdate")], answer.Items.Select(item => (item.Index, item.Kind)));
        Assert.Equal(["Anna", "1990-04-17"], await Task.WhenAll(answer.Items.Select(item => ReadAsync(later, item))));
        Assert.DoesNotContain(given.Code, stored, StringComparison.Ordinal);
    }

    /// <summary>Mallory begins at the bank, and sends his link to Anna. He also answers it himself, to have a code that fits his reference.</summary>
    [Fact]
    public async Task Release_ForwardedLink_GivesTheVictimsItemsToNobody()
    {
        using Customer anna = await CustomerAsync("anna");
        using Customer mallory = await CustomerAsync("mallory");
        string link = await LinkAsync("mallory's session");
        GivenAnswer hers = await anna.AnswerAsync(link, "Anna", "1990-04-17");
        GivenAnswer his = await mallory.AnswerAsync(link, "Mallory", "1980-01-01");
        SealedAnswer[] answers = await AnswersAsync(Bank);

        foreach (string? guess in new[] { null, "", "AAAAAAAAAAAAAAAA", hers.Code[..15] })
        {
            Assert.Null(await Bank.ReleaseAsync(answers, "mallory's session", guess));
        }

        Assert.Null(await Bank.ReleaseAsync(answers, "anna's own session", hers.Code));
        ReleasedAnswer released = (await Bank.ReleaseAsync(answers, "mallory's session", his.Code))!;
        Assert.Equal(his.Shares.Select(share => share.SignedGrant).Order(), released.Items.Select(item => item.SignedGrant).Order());
        Assert.All(answers, answer => Assert.DoesNotContain(hers.Code, answer.Text, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Release_OnePersonAnsweredTwice_GivesTheGrantsOfOneAnswerAlone()
    {
        using Customer anna = await CustomerAsync("anna");
        string link = await LinkAsync("session");
        await anna.AnswerAsync(link, "Ana", "1909-04-17");
        GivenAnswer second = await anna.AnswerAsync(link, "Anna", "1990-04-17");

        ReleasedAnswer answer = (await Bank.ReleaseAsync(await AnswersAsync(Bank), "session", second.Code))!;

        Assert.Equal(["Anna", "1990-04-17"], await Task.WhenAll(answer.Items.Select(item => ReadAsync(Bank, item))));
    }

    [Fact]
    public async Task ReleaseForKnownCustomer_WithoutCode_StillNeedsTheReference()
    {
        using Customer anna = await CustomerAsync("anna");
        await anna.AnswerAsync(await LinkAsync("letter 7"), "Anna", "1990-04-17");
        SealedAnswer answer = Assert.Single(await AnswersAsync(Bank));

        Assert.Null(await Bank.ReleaseForKnownCustomerAsync(answer, "letter 8"));
        Assert.Equal("anna", (await Bank.ReleaseForKnownCustomerAsync(answer, "letter 7"))?.Customer.Subject);
    }

    [Fact]
    public async Task Release_StoredAnswerThatMixesTwoPeopleOrIsCut_IsNotReleased()
    {
        using Customer anna = await CustomerAsync("anna");
        using Customer mallory = await CustomerAsync("mallory");
        string link = await LinkAsync("session");
        await anna.AnswerAsync(link, "Anna", "1990-04-17");
        GivenAnswer his = await mallory.AnswerAsync(link, "Mallory", "1980-01-01");
        SealedAnswer[] answers = await AnswersAsync(Bank);

        var mixed = SealedAnswer.Of([answers[1].ReadGrants()[0], answers[0].ReadGrants()[1]]);

        Assert.Null(await Bank.ReleaseAsync([mixed], "session", his.Code));
        await Assert.ThrowsAnyAsync<FormatException>(() => Bank.ReleaseAsync([new(answers[1].Text[..^9])], "session", his.Code));
    }

    [Fact]
    public async Task Read_LongerThanTheBusinessTakes_IsRefused()
    {
        using Customer anna = await CustomerAsync("anna");
        GivenAnswer given = await anna.AnswerAsync(await LinkAsync("session"), "Anna", "1990-04-17");
        ReleasedItem name = (await Bank.ReleaseAsync(await AnswersAsync(Bank), "session", given.Code))!.Items[0];

        Assert.Equal("Anna", await ReadAsync(Bank, name, maxSize: 4));
        Assert.Equal(VaultFailure.TooLarge, (await Assert.ThrowsAsync<VaultException>(() => ReadAsync(Bank, name, maxSize: 3))).Failure);
    }
}
