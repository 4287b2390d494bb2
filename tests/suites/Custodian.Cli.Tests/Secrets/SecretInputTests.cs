using Custodian.Cli.Secrets;

namespace Custodian.Cli.Tests.Secrets;

public sealed class SecretInputTests : IDisposable
{
    private readonly PseudoTerminal _terminal = new();
    private readonly Console _console = new();

    private SecretInput Input => new(_console.CommandEnvironment(terminal: _terminal.Path), fromStandardInput: false);

    private SecretInput Lenient =>
        new(_console.CommandEnvironment(terminal: _terminal.Path), fromStandardInput: false) { AllowsWeak = true };

    public void Dispose()
    {
        _terminal.Dispose();
        _console.Dispose();
    }

    [Fact]
    public async Task AskAsync_Typed_IsNotShown()
    {
        Task<SecretText> asking = Input.AskAsync("secret", default);
        await _terminal.SeeAsync("secret: ");

        _terminal.Type("größer 🔑\n");

        using SecretText secret = await asking;
        Assert.Equal("größer 🔑", secret.Span.ToString());
        Assert.Equal("\r\n", await _terminal.SeeAsync("\n"));
    }

    [Fact]
    public async Task AskAsync_Backspace_EditsTheLine()
    {
        Task<SecretText> asking = Input.AskAsync("secret", default);
        await _terminal.SeeAsync("secret: ");

        _terminal.Type("wrong\x7f\x7f\x7f\x7f\x7fright\n");

        using SecretText secret = await asking;
        Assert.Equal("right", secret.Span.ToString());
    }

    [Fact]
    public async Task AskAsync_EndOfInput_EndsTheLineOnTheScreen()
    {
        Task<SecretText> asking = Input.AskAsync("secret", default);
        await _terminal.SeeAsync("secret: ");

        _terminal.Type("\x04");

        Assert.Equal("the secret is empty", (await Assert.ThrowsAsync<CommandFailedException>(() => asking)).Message);
        Assert.Equal("\r\n", await _terminal.SeeAsync("\n"));
    }

    [Fact]
    public async Task AskAsync_Afterwards_EchoIsOnAgain()
    {
        Task<SecretText> asking = Input.AskAsync("secret", default);
        await _terminal.SeeAsync("secret: ");
        _terminal.Type("x\n");
        (await asking).Dispose();
        await _terminal.SeeAsync("\n");

        _terminal.Type("visible\n");

        Assert.Equal("visible\r\n", await _terminal.SeeAsync("\n"));
    }

    [Fact]
    public async Task AskAsync_Cancelled_EchoIsOnAgain()
    {
        using CancellationTokenSource cancel = new();
        Task<SecretText> asking = Input.AskAsync("secret", cancel.Token);
        await _terminal.SeeAsync("secret: ");

        await cancel.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => asking);
        await _terminal.SeeAsync("\n");
        _terminal.Type("visible\n");
        Assert.Equal("visible\r\n", await _terminal.SeeAsync("\n"));
    }

    [Fact]
    public async Task AskNewAsync_TheSameTwice_IsTaken()
    {
        Task<SecretText> asking = Lenient.AskNewAsync("new secret", default);
        await TypeAtAsync("new secret: ", "one\n");
        await TypeAtAsync("once more: ", "one\n");

        using SecretText secret = await asking;
        Assert.Equal("one", secret.Span.ToString());
    }

    [Theory]
    [InlineData("one", "two")]
    [InlineData("one", "one ")]
    [InlineData("one", "")]
    public async Task AskNewAsync_TwoThatDiffer_IsAUsageFailure(string first, string second)
    {
        Task<SecretText> asking = Lenient.AskNewAsync("new secret", default);
        await TypeAtAsync("new secret: ", first + "\n");
        await TypeAtAsync("once more: ", second + "\n");

        Assert.Equal(ExitCode.Usage, (await Assert.ThrowsAsync<CommandFailedException>(() => asking)).ExitCode);
    }

    [Fact]
    public async Task AskNewAsync_WeakSecretTyped_IsRefusedBeforeItIsAskedAgain()
    {
        Task<SecretText> asking = Input.AskNewAsync("new secret", default);
        await TypeAtAsync("new secret: ", "four words make sense \n");

        var refused = await Assert.ThrowsAsync<UnsupportedSecretException>(() => asking);

        Assert.Equal("a blank at the end is easily forgotten", refused.Message);
    }

    [Fact]
    public async Task AskNewAsync_PersonTypesWeakSecrets_ChoosesThreeTimesAtMost()
    {
        SecretInput input = new(_console.CommandEnvironment(terminal: _terminal.Path), fromStandardInput: false, isForPerson: true);
        Task<SecretText> asking = input.AskNewAsync("new secret", default);
        string advice = await _terminal.SeeAsync("new secret: ");
        _terminal.Type("123456\n");
        await TypeAtAsync("choose another one\r\nnew secret: ", "password\n");
        await TypeAtAsync("choose another one\r\nnew secret: ", "four words make sense \n");

        await Assert.ThrowsAsync<UnsupportedSecretException>(() => asking);

        Assert.StartsWith("choose a secret for this key, not your login password", advice, StringComparison.Ordinal);
    }

    [Fact]
    public async Task AskOldAndNewAsync_WeakOldSecret_IsTakenAndRemarkedOn()
    {
        SecretInput input = Input;
        var asking = input.AskOldAndNewAsync("old secret", "new secret", default);
        await TypeAtAsync("old secret: ", "1234 \n");
        await TypeAtAsync("new secret: ", "four words make sense\n");
        await TypeAtAsync("once more: ", "four words make sense\n");

        (SecretText old, SecretText next) = await asking;
        Assert.Equal(("1234 ", "four words make sense"), (old.Span.ToString(), next.Span.ToString()));
        Assert.Equal("what you gave has a blank at the end: try it without", Assert.Single(input.Remarks));
        old.Dispose();
        next.Dispose();
    }

    [Fact]
    public async Task AskAsync_NoTerminal_SaysWhatToDoInstead()
    {
        SecretInput input = new(_console.CommandEnvironment(), fromStandardInput: false);

        var failure = await Assert.ThrowsAsync<CommandFailedException>(() => input.AskAsync("secret", default));

        Assert.Equal(ExitCode.Usage, failure.ExitCode);
        Assert.Contains("--secret-stdin", failure.Hint, StringComparison.Ordinal);
    }

    private async Task TypeAtAsync(string question, string text)
    {
        await _terminal.SeeAsync(question);
        _terminal.Type(text);
    }
}
