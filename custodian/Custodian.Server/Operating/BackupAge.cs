using System.CommandLine;
using Custodian.Server.Data;
using Custodian.Server.Host;

namespace Custodian.Server.Operating;

/// <summary>The age of a server's last backup, as <c>status</c> and <c>doctor</c> report it.</summary>
/// <param name="Warning">Null unless backups are overdue.</param>
/// <param name="Fails">Whether the command must fail, because backups are overdue and the operator has set a limit.</param>
internal sealed record BackupAge(DateTime? Last, string Text, string? Warning, bool Fails)
{
    /// <summary>The alert CustodianBackupOld fires after the same time.</summary>
    internal const int UsualDays = 2;

    /// <summary>Returns null on PostgreSQL, whose own tools make the backups.</summary>
    /// <param name="createdMs">When the database was made. Until the first backup, the age counts from then.</param>
    internal static BackupAge? Of(ServerSettings server, long createdMs)
    {
        if (server.Database.IsShared)
        {
            return null;
        }

        DateTimeOffset? last = DataHistory.LastBackup(server.DatabaseFile);
        bool hasLimit = server.BackupMaxAgeDays > 0;
        int days = hasLimit ? server.BackupMaxAgeDays : UsualDays;
        bool isOverdue = !IsWithin(last ?? UnixTime.FromMs(createdMs), days);
        string text = last is { } made ? Describe(made) : $"none yet: run '{server.ProgramName} backup'";
        string warning = $"backups are overdue: none succeeded within {Quantity.Of(days, "day")}; see docs/operators/runbook.md#old-backup";
        return new BackupAge(last?.UtcDateTime, text, isOverdue ? warning : null, isOverdue && hasLimit);
    }

    /// <summary>For <c>doctor</c>. Returns nothing before <c>init</c>, and on PostgreSQL.</summary>
    internal static DatabaseFinding[] Examine(ServerSettings server, Func<Sql, long> readCreatedMs)
    {
        try
        {
            BackupAge? age = server.Database.IsShared ? null : Of(server, server.Database.Read(readCreatedMs));
            DatabaseFitness ifOverdue = age is { Fails: true } ? DatabaseFitness.Unfit : DatabaseFitness.Weaker;
            DatabaseFitness fitness = age?.Warning is null ? DatabaseFitness.Good : ifOverdue;
            return age is null ? [] : [new("a recent backup", age.Text, fitness, age.Warning)];
        }
        catch (StorageException)
        {
            // There is no database yet, or another finding says what is wrong with it.
            return [];
        }
    }

    internal static Option<int?> LimitOption() =>
        new("--max-age-days")
        {
            Description = "exit with status 5 if the backup is older",
            CustomParser = given => WholeNumber.Parse<int>(given),
        };

    /// <summary>For <c>verify</c>: prints a backup's age, and throws an <see cref="OperatorException"/> if it is over the limit.</summary>
    /// <param name="copiedMs">The time in the backup's database, which copying does not change; 0 if it has none.</param>
    internal static void CheckCopy(long copiedMs, int? maxDays)
    {
        if (copiedMs != 0)
        {
            Terminal.Note($"this backup was made at {Describe(UnixTime.FromMs(copiedMs))}");
        }

        if (maxDays is { } days && !IsWithin(UnixTime.FromMs(copiedMs), days))
        {
            string problem = copiedMs == 0 ? "this file does not say when it was made" : "this backup is older than --max-age-days allows";
            throw new OperatorException($"{problem}; check that backups are still made, and still copied", ExitCode.Findings);
        }
    }

    /// <summary>A time far in the future is not recent: a clock that was once ahead must not hide later failures.</summary>
    private static bool IsWithin(DateTimeOffset made, int days) => Math.Abs((TimeProvider.System.GetUtcNow() - made).TotalDays) <= days;

    private static string Describe(DateTimeOffset made)
    {
        TimeSpan age = TimeProvider.System.GetUtcNow() - made;
        string span = age.Days < 2 ? Quantity.Of((long)age.TotalHours, "hour") : Quantity.Of(age.Days, "day");
        return $"{made:u}, {(age < TimeSpan.Zero ? "which is in the future" : $"{span} ago")}";
    }
}
