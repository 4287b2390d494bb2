using System.Collections.Concurrent;

namespace Custodian.Vault.Service.Calls;

/// <summary>
/// Lets one call at a time write to an upload. When a connection breaks, the device may call again before the vault notices. So a newer
/// call ends the older one. Thread-safe.
/// </summary>
internal sealed class ActiveUploads
{
    private readonly ConcurrentDictionary<string, Turn> _turns = [];

    /// <summary>Ends the call that writes to the upload now, if there is one, and waits until it has ended.</summary>
    /// <param name="gone">Ends when the new caller has gone, or lost its place.</param>
    internal async Task<Turn> TakeOverAsync(string file, CancellationToken gone, CancellationToken waiting)
    {
        var turn = new Turn(this, file, gone);
        while (!_turns.TryAdd(file, turn))
        {
            if (_turns.TryGetValue(file, out Turn? older))
            {
                await older.EndAsync(waiting);
            }
        }

        return turn;
    }

    /// <summary>Whether a call writes to an upload now.</summary>
    internal bool Contains(string file) => _turns.ContainsKey(file);

    /// <summary>The right to write to an upload, until it is disposed.</summary>
    internal sealed class Turn(ActiveUploads uploads, string file, CancellationToken gone) : IDisposable
    {
        private readonly CancellationTokenSource _end = CancellationTokenSource.CreateLinkedTokenSource(gone);
        private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);

        /// <summary>Ends when the caller has gone or lost its place, or another call takes over.</summary>
        internal CancellationToken End => _end.Token;

        internal async Task EndAsync(CancellationToken waiting)
        {
            await _end.CancelAsync();
            await _ended.Task.WaitAsync(waiting);
        }

        public void Dispose()
        {
            uploads._turns.TryRemove(file, out _);
            _ended.SetResult();
        }
    }
}
