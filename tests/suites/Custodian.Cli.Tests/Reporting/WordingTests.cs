using System.Text.Json;

namespace Custodian.Cli.Tests.Reporting;

public sealed class WordingTests
{
    [Theory]
    [InlineData("Option '--set' is required.", "option '--set' is required")]
    [InlineData("JSON is not valid.", "JSON is not valid")]
    [InlineData("Two\r\n lines.", "two lines")]
    [InlineData("and so on ...", "and so on ...")]
    [InlineData("X", "X")]
    [InlineData("", "")]
    public void Of_Sentence_IsLowerCaseWithoutFullStop(string sentence, string expected) => Assert.Equal(expected, Wording.Of(sentence));

    /// <summary>The system's own message names internal files that the person does not know.</summary>
    [Fact]
    public void OfFile_FailureOfTheSystem_NamesNoOtherFile() =>
        Assert.Equal(
            ["there is no such folder", "no space left on device", "it is not complete JSON: see line 2"],
            new Exception[]
            {
                new DirectoryNotFoundException("Could not find a part of the path '/a/.key.1234.part'."),
                new IOException("No space left on device : '/a/.key.1234.part'"),
                new JsonException(null, null, lineNumber: 1, null),
            }.Select(Wording.OfFile)
        );

    [Fact]
    public void Printable_ControlCharacters_AreReplaced() =>
        Assert.Equal("a\uFFFD[31mb\nc größer\n\tx\uFFFDy", Wording.Printable("a\u001b[31mb\nc größer\r\n\tx\u202Ey"));

    [Theory]
    [InlineData(0, "0 attempts")]
    [InlineData(1, "1 attempt")]
    [InlineData(9, "9 attempts")]
    public void Count_Number_AgreesWithTheNoun(int number, string expected) => Assert.Equal(expected, Wording.Count(number, "attempt"));

    [Theory]
    [InlineData(30, "in 30 s (at 14:05:30)")]
    [InlineData(5400, "in 1 h 30 min (at 15:35)")]
    [InlineData(86400, "in 1 day (at 2026-12-20 14:05)")]
    public void When_Wait_NamesTheLocalTime(int seconds, string expected)
    {
        DateTime local = new(2026, 12, 19, 14, 5, 0, DateTimeKind.Local);

        Assert.Equal(expected, Wording.When(TimeSpan.FromSeconds(seconds), new DateTimeOffset(local).ToUniversalTime()));
        Assert.Equal($"in {Wording.Duration(TimeSpan.FromSeconds(seconds))}", Wording.When(TimeSpan.FromSeconds(seconds), now: null));
    }

    [Theory]
    [InlineData(0, "0 s")]
    [InlineData(0.2, "1 s")]
    [InlineData(59.9, "1 min")]
    [InlineData(90, "1 min 30 s")]
    [InlineData(3600, "1 h")]
    [InlineData(5400, "1 h 30 min")]
    [InlineData(86400, "1 day")]
    [InlineData(180000, "2 days 2 h")]
    [InlineData(-5, "0 s")]
    public void Duration_Seconds_RoundsUpToTwoUnits(double seconds, string expected) =>
        Assert.Equal(expected, Wording.Duration(TimeSpan.FromSeconds(seconds)));
}
