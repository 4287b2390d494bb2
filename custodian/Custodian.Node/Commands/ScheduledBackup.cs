using Custodian.Node.Backup;
using Custodian.Node.Verify;
using Custodian.Server.Operating;
using Microsoft.Extensions.Logging.Abstractions;

namespace Custodian.Node.Commands;

/// <summary><c>custodian backup --keep</c>: adds a verified backup to a <see cref="BackupSeries"/>.</summary>
internal static class ScheduledBackup
{
    /// <returns>The path of the new backup.</returns>
    /// <exception cref="OperatorException">The disk is too full, or the backup has findings.</exception>
    internal static async Task<string> AddAsync(NodeConfiguration configuration, string folder, int keep, CancellationToken cancellation)
    {
        long createdMs = NodeDatabase.ReadIdentity(configuration.Database).CreatedMs;
        var source = new BackupSource(configuration.Name, createdMs, configuration.Database, "audit", NodeDatabase.Options);
        using BackupSeries series = await BackupSeries.OpenAsync(folder, keep, source, cancellation);
        series.RequireSpace(configuration.DatabaseFile);

        // A former unchecked backup may be the newest copy of a failing disk. So it stays until its successor is complete.
        string staged = $"{series.Unchecked}.new";
        File.Delete(staged);
        DateTimeOffset started = DatabaseBackup.WriteUnrecorded(configuration.Database, staged, TimeProvider.System);
        File.Move(staged, series.Unchecked, overwrite: true);

        VerificationReport report = await VerifyAsync(configuration, configuration.Database with { Path = series.Unchecked }, cancellation);
        VerificationText.Write(report, Console.Error);
        if (!report.IsSound)
        {
            throw series.Rejection();
        }

        string path = series.Accept(started);
        DataHistory.NoteBackup(configuration.DatabaseFile, started);
        return path;
    }

    private static async Task<VerificationReport> VerifyAsync(
        NodeConfiguration configuration,
        DatabaseOptions copy,
        CancellationToken cancellation
    )
    {
        using HsmPin pin = configuration.Hsm.ReadPin();
        HsmOptions options = configuration.Hsm.Options(pin, NodeMode.Claimed(copy));

        // Otherwise a timer would use up one try of a wrong PIN each day.
        var logins = new RefusedPin(configuration, TimeProvider.System, NullLogger.Instance, serves: false);
        await using LocalHsm hsm = await logins.GuardAsync(pin, () => LocalHsm.OpenAsync(options, cancellation));
        return await VerifyCommand.CheckAsync(configuration, copy, hsm, cancellation);
    }
}
