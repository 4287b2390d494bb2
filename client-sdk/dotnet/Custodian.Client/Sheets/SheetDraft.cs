using System.Diagnostics.CodeAnalysis;
using Custodian.Client.Operations;
using Custodian.Client.Sheets;

namespace Custodian.Client;

/// <summary>
/// A recovery sheet that is being made. Print its <see cref="Code"/>, ask for the code's last group from the paper, and call
/// <see cref="FinishAsync"/>. No node has the sheet before that. Dispose the draft before its client. Thread-safe.
/// </summary>
public sealed class SheetDraft : IAsyncDisposable
{
    [SuppressMessage(
        "Usage",
        "CA2213:Disposable fields should be disposed",
        Justification = "it has no wait handle, and late calls still pass it"
    )]
    private readonly SemaphoreSlim _turn = new(1);
    private readonly ClientCore _core;
    private readonly SheetMaking _making;
    private bool _isGivenUp;
    private bool _isDisposed;

    internal SheetDraft(ClientCore core, SheetMaking making) => (_core, _making) = (core, making);

    /// <summary>The code to print. Disposing the draft zeroes it.</summary>
    public SheetCode Code => _making.Code;

    /// <inheritdoc cref="SheetSummary.Number"/>
    public int Number => Code.Number;

    /// <inheritdoc cref="SheetStanding.Kind"/>
    public SheetKind Kind => _making.Options.Kind;

    /// <inheritdoc cref="SheetStanding.Wait"/>
    public TimeSpan Wait => _making.Options.ChosenWait;

    /// <summary>The label, as the sheet will keep it; null if it has none. Print it on the page.</summary>
    public string? SheetLabel => _making.Options.ChosenLabel;

    /// <inheritdoc cref="SheetSummary.Record"/>
    public RecordId Record => _making.Record;

    /// <inheritdoc cref="SheetSummary.Set"/>
    internal SetId Set => _making.Plan.SetId;

    /// <summary>The public half of its pass.</summary>
    internal ReadOnlyMemory<byte> PassPublicKey => _making.Plan.Sheet!.PassPublicKey;

    /// <inheritdoc cref="OpenedSheet.Issuer"/>
    internal string Issuer => _making.Owner.Issuer;

    /// <inheritdoc cref="OpenedSheet.Subject"/>
    internal string Subject => _making.Owner.Subject;

    /// <summary>Stores the sheet at every node. If that fails, call it again: the printed page stays the same.</summary>
    /// <param name="lastGroup">The code's last four characters, as the person has typed them from the paper.</param>
    /// <param name="cancellation">Cancels. Some nodes may have stored the sheet.</param>
    /// <returns>The sheet, as it was stored.</returns>
    /// <exception cref="MistypedSheetCodeException">That is not the last group. Nothing was sent.</exception>
    /// <exception cref="TooFewNodesException">A node has not stored it.</exception>
    /// <exception cref="TokenRejectedException">A node does not take the login.</exception>
    /// <exception cref="SheetRefusedException">Another sheet has got the number.</exception>
    /// <exception cref="InvalidOperationException">The draft was given up.</exception>
    public Task<SheetSummary> FinishAsync(ReadOnlySpan<char> lastGroup, CancellationToken cancellation = default)
    {
        _core.ThrowIfDisposed();
        return Code.HasLastGroup(lastGroup)
            ? InTurnAsync(
                () => _isGivenUp ? throw new InvalidOperationException("the sheet was given up") : _making.StoreAsync(cancellation),
                cancellation
            )
            : Task.FromException<SheetSummary>(new MistypedSheetCodeException(SheetCodeFault.LastGroup));
    }

    /// <summary>Deletes what the nodes have stored, also of a finished sheet. The printed page is void. It can be repeated.</summary>
    /// <param name="cancellation">Cancels; what was deleted stays deleted.</param>
    public Task<SheetChange> GiveUpAsync(CancellationToken cancellation = default) =>
        InTurnAsync(
            () =>
            {
                _isGivenUp = true;
                return _making.DeleteAsync(cancellation);
            },
            cancellation
        );

    /// <summary>Gives the sheet up unless it is finished, and zeroes the code and the key.</summary>
    public async ValueTask DisposeAsync()
    {
        await _turn.WaitAsync().ConfigureAwait(false);
        try
        {
            if (!_isDisposed && !_isGivenUp && !_making.IsStored)
            {
                await _making.DeleteAsync(_core.Closing).ConfigureAwait(false);
            }
        }
        finally
        {
            _isDisposed = true;
            _making.Dispose();
            _turn.Release();
        }
    }

    private async Task<T> InTurnAsync<T>(Func<Task<T>> work, CancellationToken cancellation)
    {
        await _turn.WaitAsync(cancellation).ConfigureAwait(false);
        try
        {
            ObjectDisposedException.ThrowIf(_isDisposed, this);
            return await _core.Track(work()).ConfigureAwait(false);
        }
        finally
        {
            _turn.Release();
        }
    }
}
