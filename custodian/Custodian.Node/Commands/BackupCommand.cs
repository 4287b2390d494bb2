using Custodian.Node.Backup;
using Custodian.Node.Keys;
using Custodian.Server.Operating;

namespace Custodian.Node.Commands;

/// <summary><c>custodian backup</c>: writes a consistent copy of the database.</summary>
internal static class BackupCommand
{
    internal static Command Build()
    {
        var common = new CommonOptions();
        var to = new Option<string>("--to")
        {
            Description = "the file to write; it must not exist. With --keep, a folder",
            Required = true,
        };
        Option<int?> keep = BackupSeries.KeepOption();
        return common.Build(
            "backup",
            """
            Writes a consistent copy of the database. The node may be serving or stopped. The copy opens only with the same HSM keys.
            A restored node has forgotten the attempts made since the backup, so restore only a database that is lost.
            If a 'custodian keys' or 'custodian restore' is running, it waits for its end.
            PostgreSQL is backed up with its own tools instead.
            Exit status 5, with --keep: the backup has findings.
            """,
            [to, keep],
            (parsed, configuration, cancellation) =>
                RunAsync(
                    configuration,
                    Path.GetFullPath(parsed.GetValue(to)!),
                    parsed.GetValue(keep),
                    parsed.GetValue(common.Json),
                    cancellation
                ),
            sectionsWithFiles: []
        );
    }

    private static async Task<int> RunAsync(
        NodeConfiguration configuration,
        string to,
        int? keep,
        bool json,
        CancellationToken cancellation
    )
    {
        SharedRestore.RefuseBackup(configuration);
        configuration.RequireDatabase();
        if (keep is null && Path.Exists(to))
        {
            throw new OperatorException($"{to} is there already; name a new file");
        }

        await using KeyLock keyLock = await KeyLock.ShareAsync(configuration, cancellation);
        if (keep is { } count)
        {
            to = await ScheduledBackup.AddAsync(configuration, to, count, cancellation);
        }
        else
        {
            DatabaseBackup.Write(configuration.Database, to, TimeProvider.System);
        }

        long bytes = new FileInfo(to).Length;
        Terminal.Print(json, new { File = to, Bytes = bytes }, text => text.WriteLine($"{to}  {bytes} bytes"));
        return ExitCode.Done;
    }
}
