using System.Text.Json;

namespace Custodian.Cli.Tests.Files;

/// <summary>Tests secrets from files as editors save them, and the messages if such a secret is wrong.</summary>
public sealed class SecretFileTests : CustodyTests
{
    private const string Typed = "four words make sense";

    [Theory]
    [Trait("Stage", "client")]
    [InlineData("\uFEFFfour words make sense\r\n")]
    [InlineData("four words make sense\r\n\r\n")]
    public async Task Enroll_FileOfAnEditor_IsEnrolledAsTyped(string file)
    {
        Assert.Equal(ExitCode.Done, (await RunEnrollAsync(file)).Status);

        Assert.Equal(ExitCode.Done, (await RunAsync(Typed, "check")).Status);
        Assert.Equal(ExitCode.Done, (await RunAsync(file, "check")).Status);
        Assert.All(Set.Nodes, node => Assert.Equal(2, node.Script.Count("Evaluate")));
    }

    [Theory]
    [InlineData("four\u200B words make sense\n", "the secret has a zero width space (U+200B), which cannot be seen or typed")]
    [InlineData("four words make sense \n", "a blank at the end is easily forgotten")]
    public async Task Enroll_WeakSecretFromStandardInput_IsRefusedUnlessItIsAllowed(string file, string message)
    {
        var refused = await RunEnrollAsync(file, "--allow-weak-secret=false");

        Assert.Equal(
            (ExitCode.Usage, $"nothing was changed: the new secret is weak: {message}"),
            (refused.Status, refused.Result.GetProperty("message").GetString())
        );
        Assert.Equal(ExitCode.Done, (await RunEnrollAsync(file)).Status);
        Assert.Equal(ExitCode.Done, (await RunAsync(file, "check")).Status);
    }

    [Theory]
    [InlineData(
        "four\u200B words make sense\n",
        "what you gave has a zero width space (U+200B), which cannot be seen: type the secret by hand; "
    )]
    [InlineData("four words make sense \n", "what you gave has a blank at the end: try it without; ")]
    [InlineData("it’s four words\n", "the secret has an apostrophe, and phones often type ’ where keyboards type ': try the other; ")]
    public async Task Check_WrongSecretWithSomethingOverlooked_SaysSo(string file, string remark)
    {
        await EnrolAsync(Typed);

        (int status, JsonElement result) = await RunAsync(file, "check");

        Assert.Equal(ExitCode.WrongSecret, status);
        Assert.StartsWith(remark, result.GetProperty("hint").GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Check_MarkedFileIsWrongAndNobodyCanBeAsked_IsTriedWithTheMarkAndWarns()
    {
        await EnrolAsync(Typed);

        (int status, JsonElement result) = await RunAsync("\uFEFFanother one", "check");

        Assert.Equal((ExitCode.WrongSecret, 8), (status, result.GetProperty("attempts_left").GetInt32()));
        Assert.Contains("byte-order mark", result.GetProperty("warnings")[0].GetString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("yes\n", 8)]
    [InlineData("\n", 9)]
    public async Task Check_MarkedFileIsWrongAtATerminal_AsksBeforeItCostsAnotherAttempt(string answer, int attemptsLeft)
    {
        using PseudoTerminal terminal = new();
        await EnrolAsync(Typed);
        Custody.TerminalPath = terminal.Path;

        var checking = RunAsync("\uFEFFanother one", "check");
        string question = await terminal.SeeAsync("to try it: ");
        terminal.Type(answer);

        Assert.StartsWith("wrong secret: 9 attempts left\r\n", question, StringComparison.Ordinal);
        Assert.Equal(attemptsLeft, (await checking).Result.GetProperty("attempts_left").GetInt32());
    }

    private Task<(int Status, JsonElement Result)> RunEnrollAsync(string secret, params string[] arguments) =>
        RunAsync(secret, "enroll", ["--key", Folder["key.pem"], .. arguments]);
}
