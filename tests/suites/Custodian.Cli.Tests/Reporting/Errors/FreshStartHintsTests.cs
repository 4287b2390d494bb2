namespace Custodian.Cli.Tests.Reporting.Errors;

/// <summary>
/// Tests what a person reads after a fresh start, on a device whose custodians have no login. So each command has tokens.
/// </summary>
public sealed class FreshStartHintsTests : IAsyncLifetime
{
    private const string Forgotten = "custody change-secret --forgotten --key";

    private readonly CustodyAtHome _home = new();
    private CustodyAtNodes _custody = null!;

    public async ValueTask InitializeAsync()
    {
        _custody = await CustodyAtNodes.StartAsync();
        string set = _custody.Folder["set.json"];
        await _home.RunAsync(["setup", set, "--fingerprint", CustodianSet.Fingerprint(CustodianSet.Load(set), null)]);
        await DoneAsync("first", "enroll", _custody.Folder["key.pem"]);
    }

    public async ValueTask DisposeAsync()
    {
        await _custody.DisposeAsync();
        _home.Dispose();
    }

    [Fact]
    public async Task StartOver_Again_CountsTheCopiesAndNamesTheWayWithoutAnother()
    {
        var second = await DoneAsync("second", "start-over", _custody.Folder["key.pem"]);
        var third = await DoneAsync("third", "start-over", _custody.Folder["key.pem"]);

        Assert.Contains("your custodians keep the first copy of the key as it is", second.Messages, StringComparison.Ordinal);
        Assert.Contains("your custodians keep 2 copies of the key as they are", third.Messages, StringComparison.Ordinal);
        Assert.Contains($"stop here, and run {Forgotten} FILE --tokens PATTERN\n", third.Messages, StringComparison.Ordinal);
        Assert.Contains("custody recover FILE --started-over 2 --tokens PATTERN\n", third.Output, StringComparison.Ordinal);
    }

    /// <summary>The owner keys are on the other device.</summary>
    [Fact]
    public async Task StartOver_OwnerKeyIsNotHere_DoesNotNameTheWayWithIt()
    {
        Directory.Delete(_home.Folder["state/custody/accounts"], recursive: true);

        var (_, messages) = await DoneAsync("second", "start-over", _custody.Folder["key.pem"]);

        Assert.DoesNotContain(Forgotten, messages, StringComparison.Ordinal);
    }

    /// <summary>The command of the hint must be about the key whose secret was wrong.</summary>
    [Theory]
    [Trait("Stage", "client")]
    [InlineData("private.pem --tokens PATTERN")]
    [InlineData("private.pem --started-over 0 --tokens PATTERN", "--started-over", "0")]
    public async Task Check_WrongSecret_NamesACommandForTheSameKey(string end, params string[] options)
    {
        await DoneAsync("second", "start-over", _custody.Folder["key.pem"]);

        var (status, _, messages) = await RunAsync("not it", ["check", .. options]);

        Assert.Equal(ExitCode.WrongSecret, status);
        Assert.Matches($"{Forgotten} {end}(;|\n)", messages);
    }

    [Fact]
    public async Task Status_AfterAFreshStart_NamesTheSetAsThePersonKnowsIt()
    {
        await DoneAsync("second", "start-over", _custody.Folder["key.pem"]);

        var (status, output, _) = await _home.RunAsync(["status", "--tokens-env", "TOKENS"], variables: ("TOKENS", _custody.Tokens()));

        Assert.Equal(ExitCode.Done, status);
        Assert.StartsWith($"a key is enrolled in {ScriptedSet.Id} (--started-over 1) since 20", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Delete_AfterAFreshStart_SaysThatTheFirstCopyMayRemain()
    {
        await DoneAsync("second", "start-over", _custody.Folder["key.pem"]);

        var (output, messages) = await DoneAsync("second", "delete", "--yes");

        Assert.Contains("this copy of the key cannot be recovered any more", output, StringComparison.Ordinal);
        Assert.Contains("custody delete --started-over 0", messages, StringComparison.Ordinal);
        await DoneAsync("first", "delete", "--yes", "--started-over", "0");
    }

    /// <summary>The person wants to keep another key, and tries to enrol it.</summary>
    [Fact]
    public async Task Enroll_Again_NamesTheCommandForAnotherKey()
    {
        var (status, _, messages) = await RunAsync("second", ["enroll", _custody.Folder["key.pem"]]);

        Assert.Equal(ExitCode.Conflict, status);
        Assert.Contains("custody change-secret --key FILE puts another key in its place", messages, StringComparison.Ordinal);
    }

    private async Task<(string Output, string Messages)> DoneAsync(string secret, params string[] arguments)
    {
        var (status, output, messages) = await RunAsync(secret, arguments);
        Assert.True(status == ExitCode.Done, messages);
        return (output, messages);
    }

    private Task<(int Status, string Output, string Messages)> RunAsync(string secret, string[] arguments) =>
        _home.RunAsync(
            [.. arguments, "--secret-stdin", "--tokens-env", "TOKENS"],
            input: $"{secret}\n",
            variables: ("TOKENS", _custody.Tokens())
        );
}
