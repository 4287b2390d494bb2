using System.Security.Cryptography;
using Custodian.Cli.Secrets;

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

    /// <summary>The line that a person has typed, which is zeroed at the end; null for other data.</summary>
    private byte[]? Typed { get; init; }

    /// <summary>Asks twice at the terminal for a line, without showing it. The line's end is no part of the data.</summary>
    /// <exception cref="CommandFailedException">It is empty, or the two lines differ.</exception>
    internal static async Task<PutInput> AskAsync(string question, Caller caller, CancellationToken cancellation)
    {
        SecretInput terminal = new(caller.Environment, fromStandardInput: false) { AllowsWeak = true };
        using SecretText line = await terminal.AskNewAsync(question, cancellation);
        byte[] typed = GC.AllocateArray<byte>(Encoding.UTF8.GetByteCount(line.Span), pinned: true);
        Encoding.UTF8.GetBytes(line.Span, typed);
        return new PutInput(new MemoryStream(typed), watch: null, CommandEnvironment.InputName, caller) { Typed = typed };
    }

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
        CryptographicOperations.ZeroMemory(Typed);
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
