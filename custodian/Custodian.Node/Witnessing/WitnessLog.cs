namespace Custodian.Node.Witnessing;

/// <summary>The log lines about other servers' logs.</summary>
internal static partial class WitnessLog
{
    [LoggerMessage(
        71,
        LogLevel.Error,
        "{Peer} forked its audit log or was restored: it signed two different logs of the same length; 'custodian log forks' prints both"
    )]
    internal static partial void Forked(ILogger logger, NodeId peer);

    [LoggerMessage(
        72,
        LogLevel.Warning,
        "{Peer} has shown a longer audit log for {Minutes} minutes without a proof that it continues the one before; ask its operator why"
    )]
    internal static partial void Unproven(ILogger logger, NodeId peer, int minutes);

    [LoggerMessage(73, LogLevel.Information, "{Peer} continues its audit log in a new epoch, as after a restored backup")]
    internal static partial void NewEpoch(ILogger logger, NodeId peer);
}
