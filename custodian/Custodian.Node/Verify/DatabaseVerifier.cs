using Custodian.Server.Log;

namespace Custodian.Node.Verify;

/// <summary>
/// Checks a whole database, and names everything that others than the node changed. Changes nothing; a copy stays marked as a copy.
/// </summary>
/// <remarks>Can run beside a serving node. Accounts and the log are read in pages, and each page shows one moment, so checkpoints do not
/// wait for long. SQLite's own check and the search for stray rows read whole tables at once. Meanwhile calls that destroy a record wait
/// for the truncation of the log. Data that the node writes during the check is never a finding.</remarks>
internal sealed class DatabaseVerifier(DatabaseOptions options, NodeSecrets secrets, VerificationProgress progress)
{
    private readonly VerificationReport _report = new();

    /// <summary>Runs all checks that need no HSM.</summary>
    /// <exception cref="StorageException">The database cannot be opened at all.</exception>
    internal VerificationReport Run(CancellationToken cancellationToken)
    {
        using Sql sql = options.OpenReader();
        Guarded("file", () => new FileCheck(sql, _report).Run(progress));
        TreeCheck? tree = null;
        Guarded("audit", () => tree = ReadTree(sql));
        var log = new LogCheck(sql, secrets, tree, _report);
        Guarded("audit", () => log.Run(progress, cancellationToken));
        Guarded("account", () => new AccountCheck(sql, secrets, log.AccountKeys, _report).Run(progress, cancellationToken));
        Guarded("slot", () => new OrphanRowCheck(sql, _report).Run());
        return _report;
    }

    private TreeCheck ReadTree(Sql sql) =>
        new AuditTable(secrets).BeginCheck(sql, (where, what) => _report.Add(new Finding("audit", null, where, what, FindingAdvice.Audit)));

    /// <summary>
    /// A damaged page ends only the check that meets it. A failure of PostgreSQL ends all checks, unless changed tables explain it: a
    /// failover must not look like damage.
    /// </summary>
    private void Guarded(string part, Action check)
    {
        try
        {
            check();
        }
        catch (StorageException failure) when (failure.Driver is { } driver && !options.IsShared)
        {
            AddUnchecked(part, $"SQLite stopped the check here with result {driver.Code}", FindingAdvice.File);
        }
        catch (StorageException failure) when (failure.Driver is { } driver && _report.Findings.Any(found => found.Part == "schema"))
        {
            AddUnchecked(part, $"PostgreSQL stopped the check here: {driver.Message}", FindingAdvice.Schema);
        }
        catch (InvalidCastException)
        {
            AddUnchecked(part, "a column holds a value of another type", FindingAdvice.File);
        }
    }

    private void AddUnchecked(string part, string why, string advice) =>
        _report.Add(new Finding(part, null, null, $"{why}; the rest of this part is not checked", advice));
}

/// <summary>Reports the progress every two seconds.</summary>
internal sealed class VerificationProgress(Action<string> say, TimeProvider time)
{
    private static readonly TimeSpan Pace = TimeSpan.FromSeconds(2);

    private long _last = time.GetTimestamp();

    internal void Report(string what) => say(what);

    internal void Count(string what, long done, long all)
    {
        if (time.GetElapsedTime(_last) >= Pace)
        {
            _last = time.GetTimestamp();
            say($"{done} of {all} {what}");
        }
    }
}
