namespace Custodian.Platform.Tests;

public sealed class MisspellingTests
{
    private static readonly string[] Names = ["recover", "status", "check", "--set", "--secret-stdin", "--json", "change-secret"];

    [Theory]
    [InlineData("recver", "recover")]
    [InlineData("recoverr", "recover")]
    [InlineData("reocver", "recover")]
    [InlineData("Recover", "recover")]
    [InlineData("stats", "status")]
    [InlineData("--ste", "--set")]
    [InlineData("-set", "--set")]
    [InlineData("--secret_stdin", "--secret-stdin")]
    [InlineData("changesecret", "change-secret")]
    public void Explain_OneOrTwoMistakes_AsksForTheName(string typed, string name) =>
        Assert.Equal($"'{typed}' is not known, did you mean '{name}'?", Misspelling.Explain([$"unrecognized '{typed}'"], [typed], Names));

    [Theory]
    [InlineData("bogus")]
    [InlineData("x")]
    [InlineData("")]
    [InlineData("tokens/node.jwt")]
    public void Explain_NothingIsNear_SaysWhatTheParserSays(string typed) =>
        Assert.Equal("unrecognized; required", Misspelling.Explain(["unrecognized", "required"], [typed], Names));

    [Fact]
    public void Explain_MistakesThatFollowFromIt_AsksOnlyForTheNames() =>
        Assert.Equal(
            "'--ste' is not known, did you mean '--set'? '--jsno' is not known, did you mean '--json'?",
            Misspelling.Explain(
                ["unrecognized '--ste'", "unrecognized 'sets'", "unrecognized '--jsno'", "option '--set' is required"],
                ["--ste", "sets", "--jsno"],
                Names
            )
        );
}
