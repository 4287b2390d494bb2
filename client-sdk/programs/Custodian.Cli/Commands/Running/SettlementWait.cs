namespace Custodian.Cli.Commands.Running;

/// <summary>
/// Waits for the confirmations that follow a recovery. They erase the count of other people's attempts, so every recovery goes through here
/// and warns of them.
/// </summary>
internal static class SettlementWait
{
    /// <summary>The usual wait when nothing else depends on the confirmations.</summary>
    internal static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    /// <summary>Waits for a limited time, and warns of attempts from other devices.</summary>
    /// <returns>The report; null if it has not come in time, or the person did not want to wait.</returns>
    internal static async Task<SettlementReport?> AwaitAndWarnAsync(
        KeyCommandContext call,
        RecoverResult recovered,
        CancellationToken cancellation
    )
    {
        using IDisposable wait = Begin(call);
        SettlementReport? settlement = await AwaitAsync(recovered.Settlement, call.Environment, cancellation);
        ForeignAttempts.Warn(call.Reporter, settlement?.ForeignAttempts ?? recovered.ForeignAttempts, recovered.Record.Threshold);
        return settlement;
    }

    /// <summary>Waits for all confirmations, because a change needs them, and warns of attempts from other devices.</summary>
    /// <param name="advice">The advice about attempts from other devices.</param>
    /// <exception cref="OperationCanceledException">Cancelled, after the warning.</exception>
    internal static async Task AwaitAllAndWarnAsync(
        KeyCommandContext call,
        RecoverResult recovered,
        string advice,
        CancellationToken cancellation
    )
    {
        using IDisposable wait = Begin(call);
        IReadOnlyDictionary<NodeId, int> foreign = recovered.ForeignAttempts;
        try
        {
            foreign = (await recovered.Settlement.WaitAsync(cancellation)).ForeignAttempts;
        }
        finally
        {
            ForeignAttempts.Warn(call.Reporter, foreign, recovered.Record.Threshold, advice);
        }
    }

    /// <summary>The recovery has ended, so the progress lines hear of no more answers.</summary>
    private static IDisposable Begin(KeyCommandContext call)
    {
        call.Progress.Pause();
        return call.Reporter.Wait("slow custodians");
    }

    /// <summary>The report; null if it has not come in time, or the person did not want to wait.</summary>
    internal static async Task<SettlementReport?> AwaitAsync(
        Task<SettlementReport> settlement,
        CommandEnvironment environment,
        CancellationToken cancellation
    )
    {
        try
        {
            return await settlement.WaitAsync(environment.Timeouts.For(Patience), environment.Time, cancellation);
        }
        catch (Exception ended) when (ended is TimeoutException or OperationCanceledException)
        {
            return null;
        }
    }
}
