namespace Custodian.Cli.Tests.Reporting;

public sealed class ParagraphsTests
{
    [Fact]
    public void Wrap_ParagraphsAndTable_BreaksBetweenWordsAndBelowTheLastColumn()
    {
        const string text = """
            One paragraph in
            two lines.

            A table:
              10  long words here
               5  short
            """;

        Assert.Equal(
            """
            One paragraph
            in two lines.

            A table:
              10  long
                  words
                  here
               5  short
            """,
            Paragraphs.Wrap(text, 13)
        );
    }

    [Fact]
    public void Wrap_WordLongerThanTheWidth_StaysWhole() =>
        Assert.Equal("see\nhttps://acme.example", Paragraphs.Wrap("see https://acme.example", 10));
}
