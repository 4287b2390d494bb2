using ExampleBank;

namespace Custodian.Vault.Tests.Business;

/// <summary>Which answers the sample bank accepts. Each character of a content stands for one byte.</summary>
public sealed class AnswerCheckTests
{
    [Theory]
    [InlineData("name", "Zo\u00C3\u00AB")]
    [InlineData("name", "\u00FF\u00FEA\0l\0")]
    [InlineData("address", "1 Mill Lane\r\nLeeds\n")]
    [InlineData("birthdate", "2027-01-08\n")]
    [InlineData("birthdate", "17.04.1990")]
    [InlineData("birthdate", "17 April 1990")]
    [InlineData("passport", "\u00FF\u00D8\u00FF")]
    [InlineData("passport", "\u0089PNG")]
    [InlineData("passport", "RIFF1234WEBPVP8 ")]
    [InlineData("passport", "%PDF-1.7")]
    public void FindProblem_ReadableAnswer_FindsNone(string kind, string content) => Assert.Null(FindProblem(kind, content));

    [Theory]
    [InlineData("name", "", "no text")]
    [InlineData("name", " \n-", "no text")]
    [InlineData("name", "GIF89a\u0080\u00FF", "no text")]
    [InlineData("address", "%PDF-1.7", "no text")]
    [InlineData("birthdate", "\u0089PNG", "no date")]
    [InlineData("birthdate", "1990-02-30", "no date")]
    [InlineData("birthdate", "04/05/1990", "no date")]
    [InlineData("birthdate", "2027-01-09", "in the future")]
    [InlineData("birthdate", "0990-04-17", "too long ago")]
    [InlineData("passport", "", "no JPEG")]
    [InlineData("passport", "RIFF1234WAVE", "no JPEG")]
    [InlineData("passport", "<svg>", "no JPEG")]
    public void FindProblem_UnreadableOrInvalidAnswer_SaysWhy(string kind, string content, string reason) =>
        Assert.Contains(reason, FindProblem(kind, content), StringComparison.Ordinal);

    private static string? FindProblem(string kind, string content) =>
        AnswerCheck.FindProblem(kind, Encoding.Latin1.GetBytes(content), today: new DateOnly(2027, 1, 8));
}
