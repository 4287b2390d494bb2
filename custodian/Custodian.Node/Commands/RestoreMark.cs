using Custodian.Server.Operating;

namespace Custodian.Node.Commands;

/// <summary><c>custodian restore --mark</c>: treats the database in place as a restored copy.</summary>
internal static class RestoreMark
{
    /// <remarks>After a crash behind the mark, the next opening of the database begins the epoch and limits the records.</remarks>
    internal static async Task<int> RunAsync(NodeConfiguration configuration, bool json, CancellationToken cancellation)
    {
        configuration.RequireDatabase();
        DatabaseOptions database = configuration.Database;
        await using StoppedServiceLock hold = await StoppedServiceLock.TakeAsync(database, cancellation);
        DatabaseOptions marked = database with { AdmitsMark = database.IsShared };
        using HsmPin pin = configuration.Hsm.ReadPin();
        await using LocalHsm hsm = await LocalHsm.OpenAsync(configuration.Hsm.Options(pin, NodeMode.Claimed(marked)), cancellation);

        // The mark cannot be undone, so the database must be this node's.
        (await NodeRuntime.OpenSecretsAsync(configuration, marked, hsm)).Dispose();
        using (Sql sql = database.OpenWriter())
        {
            NodeSchema.RequireUsable(sql);
            sql.InTransaction(() =>
            {
                SharedRestore.Revive(database, sql);
                NodeRestore.WriteMark(sql, copiedMs: 0);
            });
        }

        await using NodeStore store = await NodeRuntime.OpenStoreAsync(database, hsm);
        SharedRestore.PrintMarked(configuration, (await store.Restore.ReadAsync(cancellation))!, json);
        return ExitCode.Done;
    }
}
