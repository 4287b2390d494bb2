using Custodian.Client.Access;
using Custodian.Client.Operations;
using Custodian.Client.Sheets;

namespace Custodian.Client;

/// <summary>
/// The client of somebody who has a recovery sheet (sheets.md). It needs no login, and keeps nothing: the holder can come back on any
/// device with the same code. Thread-safe.
/// </summary>
/// <example>
/// <code>
/// using SheetCode code = SheetCode.Parse(typed);
/// await using SheetHolder holder = new(custodians, code);
/// SheetStanding claimed = await holder.ClaimAsync();
/// // ... and after claimed.Opens:
/// using OpenedSheet opened = await holder.OpenAsync();
/// </code>
/// </example>
public sealed class SheetHolder : IAsyncDisposable, IDisposable
{
    private readonly ClientCore _core;
    private readonly SheetKeys _keys;

    /// <summary>Builds a client. Nothing is connected before the first call.</summary>
    /// <param name="custodians">The set.</param>
    /// <param name="code">The code. The caller may dispose it at once.</param>
    /// <param name="options">
    /// Null for the defaults. <see cref="CustodianClientOptions.Token"/> is optional: with the owner's login, a sheet for the drawer opens
    /// at once. No node gets the login of anybody else. If the function throws, the holder goes on without a login.
    /// </param>
    /// <exception cref="ArgumentException">An option is out of range.</exception>
    /// <exception cref="NotSupportedException">The set's name has more than 55 characters.</exception>
    public SheetHolder(CustodianSet custodians, SheetCode code, CustodianClientOptions? options = null)
        : this(custodians, code, options, account: null) { }

    internal SheetHolder(CustodianSet custodians, SheetCode code, CustodianClientOptions? options, AccountLink? account)
    {
        ArgumentNullException.ThrowIfNull(custodians);
        ArgumentNullException.ThrowIfNull(code);
        SetId name = custodians.OwnId.Sheet(code.Number) ?? throw custodians.HasNoSheets();
        _core = new ClientCore(
            custodians.Named(name),
            (options ?? new CustodianClientOptions()).WithTokenOr((_, _) => throw new NoTokenException("the holder has no login"))
        )
        {
            Account = account,
        };
        _keys = new SheetKeys(code, custodians.OwnId);
    }

    /// <summary>Asks the nodes about the sheet. It starts no wait and tells nobody, so the holder can test a sheet with it.</summary>
    /// <param name="cancellation">Cancels.</param>
    /// <exception cref="UnknownSheetException">The nodes know no sheet with this code.</exception>
    /// <exception cref="SheetDeletedException">The sheet was deleted.</exception>
    /// <exception cref="TooFewNodesException">Too few nodes answered.</exception>
    /// <exception cref="WrongClockException">This device's clock is wrong.</exception>
    public Task<SheetStanding> CheckAsync(CancellationToken cancellation = default) => _core.Track(NewFlow().CheckAsync(cancellation));

    /// <summary>
    /// Starts the wait at each node where it does not run. Each of them tells the owner, so call this only when the person asks for it. It
    /// can be repeated, and never makes a wait longer.
    /// </summary>
    /// <param name="cancellation">Cancels. The wait may run at some nodes.</param>
    /// <returns>The sheet, which is waiting or open.</returns>
    /// <exception cref="SheetStoppedException">The owner has stopped the sheet.</exception>
    /// <inheritdoc cref="CheckAsync" path="/exception"/>
    public Task<SheetStanding> ClaimAsync(CancellationToken cancellation = default) => _core.Track(NewFlow().ClaimAsync(cancellation));

    /// <summary>Gets the key, if <see cref="SheetStanding.CanOpen"/> is true. The nodes tell the owner. It never starts a wait.</summary>
    /// <param name="cancellation">Cancels.</param>
    /// <returns>The key, for the caller to dispose.</returns>
    /// <exception cref="SheetNotClaimedException">Nobody has claimed the sheet, or it has closed again.</exception>
    /// <exception cref="SheetWaitingException">The wait is not over.</exception>
    /// <exception cref="TokenRejectedException">The sheet is for this login's drawer, and the nodes do not take the login.</exception>
    /// <exception cref="DamagedRecordException">The sheet was made wrongly, or by a later version.</exception>
    /// <inheritdoc cref="ClaimAsync" path="/exception"/>
    public Task<OpenedSheet> OpenAsync(CancellationToken cancellation = default) => _core.Track(NewFlow().OpenAsync(cancellation));

    /// <summary>Waits for the calls that still run. Then closes the connections, and zeroes the keys of the code.</summary>
    public async ValueTask DisposeAsync()
    {
        await _core.DisposeAsync().ConfigureAwait(false);
        _keys.Dispose();
    }

    /// <summary>Closes the connections at once, and zeroes the keys of the code. Calls that still run fail.</summary>
    public void Dispose()
    {
        _core.Dispose();
        _keys.Dispose();
    }

    private HolderFlow NewFlow() => new(new Operation(_core, new GuardedProgress(null, _core.Log)), _keys);
}
