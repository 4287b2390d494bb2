using Custodian.Server.Data;
using Custodian.Server.Log;
using Custodian.Server.Tokens;

namespace Custodian.Server.Revocation;

/// <summary>Reads the ended logins before the server listens. A replica then follows those that other replicas write.</summary>
internal sealed class EndedLoginWatch(ServerStore store, EndedLogins ended, ILogger<EndedLoginWatch> logger) : BackgroundLoop(logger)
{
    internal static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);

    private long _lastId;

    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        await ReadNewAsync(cancellationToken);
        if (store.Database.Options.IsShared)
        {
            await base.StartAsync(cancellationToken);
        }
    }

    protected override async Task TurnAsync(CancellationToken stop)
    {
        await Task.Delay(Interval, TimeProvider.System, stop);
        try
        {
            await ReadNewAsync(stop);
        }
        catch (StorageException)
        {
            // The calls and the readiness report a database that fails. The next turn goes on behind the same row.
        }
    }

    private async Task ReadNewAsync(CancellationToken cancellation)
    {
        List<EndedLogin> page;
        do
        {
            page = await store.Database.ReadAsync(sql => EndedLoginTable.ReadBehind(sql, _lastId), cancellation);
            foreach (EndedLogin row in page)
            {
                if (row.IsAuthentication)
                {
                    ended.AddAuthentication(row.Person, row.Time);
                }
                else
                {
                    ended.Add(row.Person, row.Time);
                }

                _lastId = row.Id;
            }
        } while (page.Count == EndedLoginTable.PageSize);
    }
}
