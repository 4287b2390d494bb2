using Custodian.Vault;

namespace Custodian.Cli.Commands.Running;

/// <summary>
/// Asks the custodians for the person's recovery sheets, beside a command's own work. Its failure never fails the command.
/// </summary>
internal sealed class BackgroundSheetQuery : IAsyncDisposable
{
    private readonly KeyCommandContext _call;
    private readonly CancellationTokenSource _stop;
    private bool? _mustAct;

    internal BackgroundSheetQuery(KeyCommandContext call, CancellationToken cancellation)
    {
        (_call, _stop) = (call, CancellationTokenSource.CreateLinkedTokenSource(cancellation));
        Answer = AskAsync(call, _stop.Token);
    }

    /// <summary>The sheets; null if the custodians cannot be asked.</summary>
    internal Task<SheetOverview?> Answer { get; }

    /// <summary>The same, if they have answered by now.</summary>
    internal SheetOverview? SoFar => Answer.IsCompletedSuccessfully ? Answer.Result : null;

    /// <summary>Asks, and waits for the answer; null if the custodians cannot be asked.</summary>
    /// <param name="key">With it, each sheet says whether it holds this key.</param>
    internal static async Task<SheetOverview?> AskAsync(KeyCommandContext call, CancellationToken cancellation, SecretBytes? key = null)
    {
        try
        {
            return await new UserServers { Custodians = call.Client }.SheetsAsync(key, cancellation);
        }
        catch (CustodyException)
        {
            return null;
        }
    }

    /// <summary>Warns of claims, once, if the custodians have answered by now.</summary>
    /// <returns>Whether the person must act.</returns>
    internal bool Tell() => SoFar is { } sheets && (_mustAct ??= SheetWarnings.OfClaims(_call.Reporter, sheets));

    /// <summary>Warns of claims if that is still to do, also after a failure, and waits for nobody.</summary>
    public async ValueTask DisposeAsync()
    {
        Tell();
        await _stop.CancelAsync();
        await ((Task)Answer).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stop.Dispose();
    }
}
