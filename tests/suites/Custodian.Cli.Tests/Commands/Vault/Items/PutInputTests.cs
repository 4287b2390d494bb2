using Custodian.Cli.Commands.Vault.Items;
using Custodian.Cli.Files;
using Custodian.Cli.Guarding;

namespace Custodian.Cli.Tests.Commands.Vault.Items;

/// <summary>Another program may still be writing the data that a person stores, or may have failed.</summary>
public sealed class PutInputTests : IDisposable
{
    private const string Page = "the first page";

    private readonly TemporaryFolder _folder = new();
    private readonly PseudoTerminal _terminal = new();
    private readonly Console _console = new();

    public void Dispose()
    {
        _folder.Dispose();
        _terminal.Dispose();
        _console.Dispose();
    }

    /// <summary>The file's time may stay the same: some disks keep it only to two seconds.</summary>
    [Theory]
    [InlineData("the first", 0)]
    [InlineData(Page + " and the second", 0)]
    [InlineData("the other page", 1)]
    public async Task Read_FileChangesMeanwhile_FailsAtItsEnd(string content, int minutesLater)
    {
        string scan = _folder.Write("scan.pdf", Page);
        await using var input = PutInput.OfFile(scan, CallerOf(Person));
        await input.Content.ReadExactlyAsync(new byte[4]);

        Change(scan, content, minutesLater);

        CommandFailedException failure = await Assert.ThrowsAsync<CommandFailedException>(() => input.Content.CopyToAsync(Stream.Null));
        Assert.Equal((ExitCode.Conflict, "file_changed"), (failure.ExitCode, failure.Code));
    }

    [Fact]
    public async Task Read_StandardInputIsAFileThatChanges_StopsAScriptToo()
    {
        string scan = _folder.Write("scan.pdf", Page);
        CommandEnvironment script = _console.CommandEnvironment(Page, redirected: new NamedFile(CommandEnvironment.InputName, scan));
        await using var input = PutInput.OfStandardInput(script, CallerOf(script));

        Change(scan, "cut", minutesLater: 0);
        CommandFailedException failure = await Assert.ThrowsAsync<CommandFailedException>(() => input.Content.CopyToAsync(Stream.Null));
        Assert.Contains("standard input changed while it was read", failure.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("scan.pdf")]
    [InlineData("link.pdf")]
    public async Task Read_FileStaysTheSame_GivesItsBytes(string name)
    {
        string scan = _folder.Write("scan.pdf", Page);
        Change(scan, Page, minutesLater: -60);
        File.CreateSymbolicLink(_folder["link.pdf"], scan);
        await using var input = PutInput.OfFile(_folder[name], CallerOf(Person));
        using var copy = new MemoryStream();

        await input.Content.CopyToAsync(copy);

        Assert.Equal(Page, Encoding.UTF8.GetString(copy.ToArray()));
    }

    private CommandEnvironment Person => _console.CommandEnvironment(terminal: _terminal.Path);

    private static Caller CallerOf(CommandEnvironment environment) =>
        new(
            new System.CommandLine.Command("put") { Caller.AllowOption() }.Parse([]),
            environment,
            new Reporter(environment, json: false, quiet: false)
        );

    private static void Change(string file, string content, int minutesLater)
    {
        DateTime written = File.GetLastWriteTimeUtc(file);
        using (FileStream writer = new(file, FileMode.Truncate, FileAccess.Write, FileShare.ReadWrite))
        {
            writer.Write(Encoding.UTF8.GetBytes(content));
        }

        File.SetLastWriteTimeUtc(file, written.AddMinutes(minutesLater));
    }
}
