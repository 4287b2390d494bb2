namespace Custodian.Cryptography.Tests;

/// <summary>Tests the names of fresh starts and of sheets (protocol.md section 3).</summary>
public sealed class FreshStartNamesTests
{
    private static readonly SetId[] Served = [SetId.Parse("acme"), SetId.Parse("birch.prod")];

    [Theory]
    [InlineData("acme", true)]
    [InlineData("acme.again-1", true)]
    [InlineData("birch.prod.again-9", true)]
    [InlineData("acme.again-0", false)]
    [InlineData("acme.again-10", false)]
    [InlineData("acme.again-1.again-1", false)]
    [InlineData("acme-again-1", false)]
    [InlineData("cedar.again-1", false)]
    [InlineData("again-1", false)]
    [InlineData("acme.sheet-1", true)]
    [InlineData("acme.again-1.sheet-1", false)]
    public void IsServedWith_ConfiguredSets_TakesTheirFreshStartsAndNoMore(string name, bool served) =>
        Assert.Equal(served, SetId.Parse(name).IsServedWith(Served));

    [Fact]
    public void FreshStart_OfASet_IsReadBack()
    {
        SetId? freshStart = Served[0].FreshStart(3);

        Assert.Equal("acme.again-3", freshStart?.Value);
        Assert.Equal(Served[0], freshStart?.FreshStartOf);
        Assert.Null(freshStart!.Value.FreshStart(1));
    }

    [Fact]
    public void FreshStart_OfALongName_IsThereUpTo55Characters()
    {
        Assert.NotNull(SetId.Parse(new string('a', 55)).FreshStart(9));
        Assert.Null(SetId.Parse(new string('a', 56)).FreshStart(1));
    }

    [Fact]
    public void Sheet_OfASet_IsReadBack_AndTakesNoFurtherSuffix()
    {
        SetId sheet = Served[0].Sheet(3)!.Value;

        Assert.Equal(("acme.sheet-3", Served[0], 3), (sheet.Value, sheet.SheetOf, sheet.SheetNumber));
        Assert.Equal(0, Served[0].SheetNumber);
        Assert.Null(sheet.Sheet(1));
    }
}
