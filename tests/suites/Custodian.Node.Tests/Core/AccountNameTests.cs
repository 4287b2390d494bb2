namespace Custodian.Node.Tests.Core;

public sealed class AccountNameTests
{
    [Theory]
    [InlineData("acme", false)]
    [InlineData("acme.again-2", false)]
    [InlineData("acme.sheet-3", true)]
    public void Family_OfAnyAccountOfALogin_IsTheMainOneThenItsFreshStartsAndSheets(string set, bool isOfSheet)
    {
        AccountName name = new(SetId.Parse(set), "issuer", "subject");
        int[] numbers = [.. Enumerable.Range(1, 9)];
        string[] family = ["acme", .. numbers.Select(n => $"acme.again-{n}"), .. numbers.Select(n => $"acme.sheet-{n}")];

        Assert.Equal(isOfSheet, name.IsOfSheet);
        Assert.Equal(family.Select(s => AccountId.Derive(SetId.Parse(s), "issuer", "subject")), name.Family);
    }
}
