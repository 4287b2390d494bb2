using Custodian.Cli.Commands.Sheets;

namespace Custodian.Cli.Tests.Commands.Sheets;

/// <summary>Tests the ways on which the code of a sheet reaches <c>custody</c>.</summary>
public sealed class SheetCodeInputTests
{
    private const string Code = "3K7Q-M2XW-9T4H-BZ8R-C6NV-D5FY-JGVX";

    [Theory]
    [InlineData("utf-8")]
    [InlineData("utf-16")]
    [InlineData("utf-16BE")]
    public void Decode_FileWithAByteOrderMarkInAnyLayout_IsTheCode(string name)
    {
        var encoding = Encoding.GetEncoding(name);
        string[] texts =
        [
            Code,
            $"\r\n {Code.ToLowerInvariant().Replace("-", "\r\n", StringComparison.Ordinal)}\r\n\r\n",
            Code.Replace("-", "\u00A0\u2013", StringComparison.Ordinal),
            $"https://vault.acme.example/#sheet={Code}\n",
        ];

        foreach (string text in texts)
        {
            using SheetCode code = CodeInput.Decode([.. encoding.Preamble, .. encoding.GetBytes(text)]);
            Assert.Equal(Code, code.ToGroups());
        }
    }

    [Theory]
    [InlineData("latin1")]
    [InlineData("utf-16le")]
    [InlineData("utf-32be")]
    public void Decode_FileInAnotherEncoding_NamesTheCause(string encoding)
    {
        byte[] file = Encoding.GetEncoding(encoding).GetBytes(encoding == "latin1" ? Code.Replace('-', '\u00A0') : Code);

        Assert.Contains("UTF-8", Assert.Throws<CommandFailedException>(() => CodeInput.Decode(file)).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Decode_RandomBytes_AreRefused()
    {
        foreach (int length in Enumerable.Range(0, 200))
        {
            byte[] file = Draws.Bytes($"code file {length}", length);
            Assert.Throws<CommandFailedException>(() => CodeInput.Decode(file));
        }
    }

    [Theory]
    [InlineData("claim", Code)]
    [InlineData("check", "--code-file", Code)]
    [InlineData("check", "--from", $"https://vault.acme.example/#sheet={Code}")]
    [InlineData("check", "3K7Q", "M2XW", "9T4H", "BZ8R", "C6NV", "D5FY", "JGVX")]
    public async Task Run_CodeOnTheCommandLine_IsRefusedAndNotRepeated(params string[] words)
    {
        using Console console = new();

        Assert.Equal(ExitCode.Usage, await console.RunAsync(["sheet", .. words]));

        Assert.Contains("does not belong on the command line", console.Messages, StringComparison.Ordinal);
        Assert.DoesNotContain(Code[5..9], console.Output + console.Messages, StringComparison.Ordinal);
    }
}
