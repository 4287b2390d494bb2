using System.Text;
using Custodian.Server.Data;

namespace Custodian.Server.Log;

/// <summary>Lets a server ask peers for its own newest checkpoint, and recognise it. Thread-safe.</summary>
internal sealed class OwnCheckpointProof(OwnLog log, ILogSigner signer)
{
    private volatile SignedText? _last;
    private volatile bool _fails;

    /// <summary>Whether the key did not sign the last time, though nothing else is wrong.</summary>
    internal bool Fails => _fails;

    /// <summary>Signs a checkpoint of size 0. It proves to a peer that this server asks, and reveals nothing about the log.</summary>
    /// <exception cref="LogSigningException">The key did not sign.</exception>
    /// <exception cref="StorageException">The log cannot be read.</exception>
    internal async Task<SignedNote> MakeAsync(CancellationToken cancellation)
    {
        long epoch = (await log.GrowAsync(cancellation)).Epoch;
        string text = new Checkpoint(new LogOrigin(signer.Server, epoch).ToString(), 0, LogTree.Root(0, (_, _) => [])).Text;
        try
        {
            SignedText signed = _last is { } last && last.Note.Text == text ? last : await signer.SignAsync(text, cancellation);
            (_last, _fails) = (signed, false);
            return signed.Note;
        }
        catch (LogSigningException failure)
        {
            _fails = failure.Problem is not null;
            throw;
        }
    }

    /// <summary>Reads a checkpoint that a peer shows. Null if this server did not sign it.</summary>
    /// <exception cref="StorageException">The list of keys cannot be read.</exception>
    internal async Task<Checkpoint?> ReadAsync(string shown, CancellationToken cancellation) =>
        SignedNote.TryParse(Encoding.UTF8.GetBytes(shown), out SignedNote? note)
        && Checkpoint.TryParse(note.Text, out Checkpoint? checkpoint)
        && LogOrigin.Parse(checkpoint.Origin)?.Node == signer.Server
        && await signer.HasSignedAsync(note, cancellation)
            ? checkpoint
            : null;
}
