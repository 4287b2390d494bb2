using Custodian.Server.Data;
using Custodian.Server.Health;

namespace Custodian.Server.Restore;

/// <summary>
/// If the server's database is a restored copy, this class keeps the server unready until an operator has accepted the loss of newer
/// changes. Another process writes the acceptance into the database, so the server needs no restart. A running server can also find that
/// its database was restored: when peers show newer checkpoints of its log, or when another replica has flagged the database as restored.
/// </summary>
internal sealed partial class AcceptanceWatch(RestoreSequence restore, Readiness readiness, ILogger<AcceptanceWatch> logger)
    : BackgroundLoop(logger)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private bool _isKeptUnready;

    /// <summary>Checks for an unaccepted restore before the server listens, so that such a server never reports itself ready.</summary>
    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        UpdateReadiness(await restore.ReadAsync(cancellationToken));
        await base.StartAsync(cancellationToken);
    }

    protected override async Task TurnAsync(CancellationToken stop)
    {
        await Task.Delay(Interval, TimeProvider.System, stop);
        if (!_isKeptUnready && !restore.AwaitsAcceptance && !restore.IsShared)
        {
            return;
        }

        try
        {
            UpdateReadiness(await restore.ReadAsync(stop));
        }
        catch (StorageException)
        {
            // The database cannot be read, so the readiness stays as it is until the next poll. The server's calls already report the
            // database's failure.
        }
    }

    private void UpdateReadiness(Restoration? restoration)
    {
        if (!_isKeptUnready && restoration is { AwaitsAcceptance: true })
        {
            // The readiness message is public, so it has no details. Only the log and the command 'status' tell the operator the time of
            // the loss, and what to do.
            readiness.Fails(ReadinessPart.Restoration, "the database is a copy that lacks changes, which is not accepted yet");
            LogAwaited(Logger, restoration.Advice);
            _isKeptUnready = true;
        }
        else if (_isKeptUnready && restoration is { AwaitsAcceptance: false } && !restore.AwaitsAcceptance)
        {
            LogAccepted(Logger, restoration.Words, restoration.Texts.Server, restoration.Texts.Calls);
            readiness.Holds(ReadinessPart.Restoration);
            _isKeptUnready = false;
        }
    }

    [LoggerMessage(5, LogLevel.Warning, "{Advice}")]
    private static partial void LogAwaited(ILogger logger, string advice);

    [LoggerMessage(6, LogLevel.Information, "the operator accepted that {Loss}; the {Server} answers {Calls} again")]
    private static partial void LogAccepted(ILogger logger, string loss, string server, string calls);
}
