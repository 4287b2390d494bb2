namespace Custodian.Cli.Commands.Vault.Items;

/// <summary>
/// The file or standard input that <c>custody vault put</c> stores. At its end, it objects if the data is not what was meant.
/// </summary>
internal sealed class PutInput : IAsyncDisposable
{
    private readonly Stream _source;
    private readonly FileWatch? _watch;
    private readonly string _name;
    private readonly Caller _caller;

    private PutInput(Stream source, FileWatch? watch, string name, Caller caller)
    {
        (_source, _watch, _name, _caller) = (source, watch, name, caller);
        Content = new CheckedStream(source, Check);
    }

    /// <summary>The data. The last read can throw a <see cref="CommandFailedException"/>.</summary>
    internal Stream Content { get; }

    /// <summary>Standard input, which may be redirected to a file.</summary>
    internal static PutInput OfStandardInput(CommandEnvironment environment, Caller caller)
    {
        string? path = environment.Redirected.FirstOrDefault(file => file.Use == CommandEnvironment.InputName).Path;
        return new PutInput(environment.Input, FileWatch.TryBegin(path), CommandEnvironment.InputName, caller);
    }

    /// <exception cref="CommandFailedException">It cannot be opened.</exception>
    internal static PutInput OfFile(string path, Caller caller)
    {
        try
        {
            return new PutInput(UserFile.Open(path), FileWatch.TryBegin(path), path, caller);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw CommandFailedException.Unreadable(path, error);
        }
    }

    public async ValueTask DisposeAsync()
    {
        _watch?.Dispose();
        await _source.DisposeAsync();
    }

    private void Check(long length)
    {
        if (_watch?.HasChanged == true)
        {
            _caller.Object(Objections.FileChanged.About(_name));
        }
        else if (length == 0)
        {
            _caller.Object(Objections.EmptyInput.About(_name));
        }
    }
}
