using System.Security.Cryptography;
using Custodian.Server.Data;
using Custodian.Server.Host;

namespace Custodian.Server.Operating;

/// <summary>What the operator has asked of a move.</summary>
/// <param name="Shared">The options of the PostgreSQL side. Their path is the SQLite side.</param>
/// <param name="WithFindings">Whether a copy with findings may serve.</param>
/// <param name="Say">Gets a line before each step.</param>
internal sealed record MoveRequest(DatabaseOptions Shared, bool IsToPostgres, bool WithFindings, Action<string> Say)
{
    internal DatabaseOptions Source => IsToPostgres ? File : Shared;

    internal DatabaseOptions Target => IsToPostgres ? Shared : File;

    private DatabaseOptions File => Shared with { Postgres = null };
}

/// <summary>
/// Moves a stopped service from one database to the other. Each program adds what it keeps besides its tables, and its checks.
/// </summary>
/// <remarks>
/// The target has a <see cref="MoveMark"/> from its first moment, and keeps it until the source has one. So at most one of them can serve
/// after a crash at any step. The source's data is never changed or removed.
/// </remarks>
/// <param name="log">The table of the program's log.</param>
internal abstract class MoveFlow(MoveRequest order, string log)
{
    protected MoveRequest Order => order;

    /// <summary>The target while it has its mark.</summary>
    protected DatabaseOptions Copy => order.Target with { AdmitsMark = true };

    /// <summary>What the operator must do after the move, one step a line.</summary>
    internal abstract IEnumerable<string> Advice { get; }

    /// <returns>How many rows were moved; null if the service was in the target already.</returns>
    /// <exception cref="OperatorException">The move is refused, or the copy has findings.</exception>
    /// <exception cref="StorageException">A database failed.</exception>
    /// <exception cref="IOException">A file or a bucket failed.</exception>
    internal virtual async Task<long?> RunAsync(CancellationToken cancellation)
    {
        await using StoppedServiceLock hold = await StoppedServiceLock.TakeAsync(order.Source, cancellation);
        (MoveSide source, MoveSide target) = (Inspect(order.Source), Inspect(order.Target));
        MoveStart start = MoveRule.Decide(source, target);
        if (start == MoveStart.Done)
        {
            source.Mark!.End(order.Source);
            return null;
        }

        if (target.Mark is { IsSource: true })
        {
            RequireFormerLog();
        }

        if (start == MoveStart.FromBeginning)
        {
            // A crash after this leaves the same as one before the source was disabled.
            order.Say($"the last move was broken off; enabling {source.Name} again");
            Enable(order.Source, source.Mark!);
        }

        await using var opened = new DisposalStack();
        await PrepareAsync(opened, cancellation);
        RequireNewestSchema();
        var filling = new MoveMark(RandomNumberGenerator.GetHexString(32, lowercase: true), IsSource: false, source.Owner!, source.Name);
        MakeTarget(target.Mark, filling);
        long rows = await FillAsync(filling, cancellation);
        await CheckAsync(cancellation);

        // From here on the command is not interrupted. A crash between these two leaves no side that serves, and all data on both.
        cancellation.ThrowIfCancellationRequested();
        order.Say($"disabling {source.Name}");
        MoveMark moved = filling with { IsSource = true, Other = target.Name };
        Disable(moved, hold);
        order.Say($"enabling {target.Name}");
        Enable(order.Target, filling);
        moved.End(order.Source);
        return rows;
    }

    /// <summary>The name of the service that a database belongs to, and when that was made.</summary>
    protected abstract (string Name, long CreatedMs) ReadOwner(Sql sql);

    /// <summary>Checks that the settings fit the source, and upgrades an SQLite source. Nothing of the target is changed yet.</summary>
    /// <param name="opened">Takes what must stay open until the move ends.</param>
    protected abstract Task PrepareAsync(DisposalStack opened, CancellationToken cancellation);

    /// <summary>Copies what the program keeps besides its tables.</summary>
    protected virtual Task CopyRestAsync(CancellationToken cancellation) => Task.CompletedTask;

    /// <summary>Runs the program's <c>verify</c> on <see cref="Copy"/>, and prints its findings. Returns whether there are none.</summary>
    protected abstract Task<bool> VerifyAsync(CancellationToken cancellation);

    private static void Enable(DatabaseOptions database, MoveMark mark)
    {
        using Sql sql = database.OpenWriter();
        sql.InTransaction(() => mark.Remove(sql));
    }

    private MoveSide Inspect(DatabaseOptions database)
    {
        if (!database.Exists())
        {
            return new MoveSide(database.Name, Owner: null, Mark: null);
        }

        using Sql sql = database.OpenReader();
        if (MoveMark.Read(sql) is { } mark)
        {
            return new MoveSide(database.Name, mark.Owner, mark);
        }

        (string name, long createdMs) = ReadOwner(sql);
        return new MoveSide(database.Name, FormattableString.Invariant($"{name} {createdMs}"), Mark: null);
    }

    /// <summary>The source may come from a backup that is older than the former data in the target.</summary>
    private void RequireFormerLog()
    {
        List<(long Id, byte[] Entry)> last = order.Target.Read(sql =>
            sql.ReadAll($"SELECT id, entry FROM {log} ORDER BY id DESC LIMIT 1", found => (found.Number(0), found.Blob(1)))
        );
        if (
            last is [var (id, entry)]
            && !order.Source.Read(sql => sql.Finds($"SELECT 1 FROM {log} WHERE id = ?1 AND entry = ?2", id, entry))
        )
        {
            string restore = order.IsToPostgres ? "--mark" : "--from";
            throw new OperatorException(
                $"nothing was changed: the former data in {order.Target.Name} has changes that {order.Source.Name} lacks; to serve that "
                    + $"data, use 'restore {restore}'; to give it up, remove it yourself, and move again"
            );
        }
    }

    private void RequireNewestSchema()
    {
        if (order.Source.Read(sql => sql.SchemaVersion) is var found && found < order.Source.Schema.Newest)
        {
            throw new OperatorException($"{order.Source.Name} has the older schema {found}; run 'migrate' first; nothing was changed");
        }
    }

    /// <param name="former">The mark of the target that is there; null if there is none.</param>
    private void MakeTarget(MoveMark? former, MoveMark filling)
    {
        if (former is not null)
        {
            order.Say($"removing the {(former.IsSource ? "former data" : "unfinished copy")} in {order.Target.Name}");
            order.Target.Remove(former.Require);
        }

        order.Say($"making {order.Target.Name}");
        order.Target.Create(sql =>
        {
            order.Target.Schema.Upgrade(sql);
            filling.Write(sql);
        });
    }

    private async Task<long> FillAsync(MoveMark filling, CancellationToken cancellation)
    {
        try
        {
            CopyTables(filling, cancellation);
            if (KeptClaims.Read(order.Source) is { } claims)
            {
                KeptClaims.Write(Copy, claims);
            }

            await CopyRestAsync(cancellation);
            return CompareTables(cancellation);
        }
        catch (InvalidCastException damaged)
        {
            throw StorageException.ForCaller(damaged, order.Source.Name);
        }
    }

    private void CopyTables(MoveMark filling, CancellationToken cancellation)
    {
        using Sql from = order.Source.OpenReader();
        using Sql to = order.Target.OpenWriter();
        foreach (TableShape table in order.Source.ListTables())
        {
            order.Say($"copying the table {table.Name}");
            new TableCopy(table, from, to).Copy(() =>
            {
                cancellation.ThrowIfCancellationRequested();
                filling.Require(to);
            });
        }
    }

    private long CompareTables(CancellationToken cancellation)
    {
        order.Say("comparing all rows");
        using Sql from = order.Source.OpenReader();
        using Sql to = order.Target.OpenReader();
        return order.Source.ListTables().Sum(table => new TableCopy(table, from, to).Compare(cancellation) ?? throw Differs(table.Name));
    }

    private async Task CheckAsync(CancellationToken cancellation)
    {
        order.Say("verifying the copy");
        if (!await VerifyAsync(cancellation) && !order.WithFindings)
        {
            throw new OperatorException(
                $"the copy has findings, so the service stays in {order.Source.Name}; if 'verify' finds the same there, mend that, or add "
                    + "--with-findings",
                ExitCode.Findings
            );
        }
    }

    /// <summary>Not every file system keeps locks. So this looks under the writers' lock whether the source's log has grown.</summary>
    private void Disable(MoveMark moved, StoppedServiceLock hold)
    {
        string newest = $"SELECT coalesce(max(id), 0) FROM {log}";
        long copied = order.Target.Read(sql => sql.Number(newest));
        using Sql sql = order.Source.OpenWriter();
        sql.InTransaction(() =>
        {
            hold.Require();
            order.Source.Schema.RefuseNewer(sql);
            if (sql.Number(newest) != copied)
            {
                throw Differs(log);
            }

            moved.Write(sql);
        });
    }

    private OperatorException Differs(string table) =>
        new(
            $"the table {table} differs from its copy, so the service stays in {order.Source.Name}; stop all that writes to the two "
                + "databases, and move again"
        );
}
