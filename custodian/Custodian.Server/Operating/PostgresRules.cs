using System.Globalization;
using System.Text.RegularExpressions;
using Custodian.Server.Data;
using static Custodian.Server.Operating.DatabaseFitness;

namespace Custodian.Server.Operating;

/// <summary>Judges whether a PostgreSQL keeps what replicas have answered, through a crash and through a failover.</summary>
internal static partial class PostgresRules
{
    private const string Pooler = "the server's own setting did not hold; connect directly, or through a pooler in session mode";
    private const string Standbys = "synchronous standbys";
    private const string PatroniSettings = "synchronous_mode, synchronous_mode_strict and failsafe_mode";
    private const string Managers = "A cluster manager may promote any standby, unless its own synchronous mode is on";
    private const string ForPatroni = $"set {PatroniSettings} in Patroni, and leave synchronous_standby_names to it";

    /// <param name="loss">What the program loses with its last commits; a clause.</param>
    internal static IEnumerable<DatabaseFinding> Judge(PostgresFacts facts, PostgresSettings settings, string loss) =>
        [
            JudgeSync(facts, settings, loss),
            JudgePages(facts),
            JudgeCommit(facts, loss),
            JudgeAsynchronous(facts, settings, loss) ?? JudgePatroni(facts, loss) ?? JudgeStandbys(facts, loss),
            JudgeTimeouts(facts),
        ];

    /// <summary>
    /// Finds the ways to forget commits that the operator has not accepted. An unfit one keeps the server from starting. The other only
    /// draws a warning, because Patroni's quorum mode looks the same and is safe.
    /// </summary>
    internal static IEnumerable<DatabaseFinding> FindLosses(PostgresFacts facts, PostgresSettings settings, string loss) =>
        new[] { JudgeSync(facts, settings, loss), JudgeAsynchronous(facts, settings, loss) }
            .Where(finding => finding?.Fitness == Unfit)
            .Append(settings.AcceptsLossAtFailover ? null : JudgePatroni(facts, loss))
            .OfType<DatabaseFinding>();

    /// <summary>Returns null if each commit waits for a standby.</summary>
    private static DatabaseFinding? JudgeAsynchronous(PostgresFacts facts, PostgresSettings settings, string loss)
    {
        (int wanted, string[] names) = Parse(facts.StandbyNames);
        bool waitsForStandby = names.Length > 0 && names.Count(StreamingBackup().IsMatch) < wanted;
        if (waitsForStandby)
        {
            return null;
        }

        // A standby that is down is not connected, and is the furthest behind. Only its slot or the list of hosts tells of it.
        bool hasStandby = !facts.Standbys.Concat(facts.IdleSlots).All(StreamingBackup().IsMatch) || settings.Hosts.Distinct().Count() > 1;
        if (!hasStandby)
        {
            string meaning =
                $"the loss of the disk forgets all since the last backup, so that {loss}; ignore this if your provider replicates the disk";
            return new(Standbys, "there is no standby", Weaker, meaning);
        }

        string advice = facts.HasPatroni
            ? ForPatroni
            : "turn on the synchronous mode of your cluster manager; without a manager, set synchronous_standby_names, such as 'ANY 1 (a, b)'";
        DatabaseFinding found = new(
            Standbys,
            "replication is asynchronous",
            Unfit,
            $"a failover forgets the last commits, so that {loss}; {advice}"
        );
        return Waive(found, settings.AcceptsLossAtFailover, PostgresSettings.AcceptLossAtFailover);
    }

    /// <summary>Returns null unless Patroni seems to choose among standbys that the operator has named by hand.</summary>
    private static DatabaseFinding? JudgePatroni(PostgresFacts facts, string loss)
    {
        // Patroni names exactly the standbys that a commit waits for, without ANY or FIRST, except in its quorum mode.
        (int wanted, int connected) = CountStandbys(facts);
        string meaning = $"a failover can forget the last commits, so that {loss}; unless its synchronous_mode is 'quorum', {ForPatroni}";
        bool isByHand = connected > wanted || (connected == wanted && Method().IsMatch(facts.StandbyNames));
        return facts.HasPatroni && isByHand
            ? new(Standbys, $"Patroni may promote a standby that '{facts.StandbyNames}' did not wait for", Weaker, meaning)
            : null;
    }

    private static DatabaseFinding JudgeSync(PostgresFacts facts, PostgresSettings settings, string loss)
    {
        string meaning = $"a power failure can destroy the database, or forget commits, so that {loss}; set fsync on in PostgreSQL";
        return facts.HasFsync
            ? new("fsync", "on", Good)
            : Waive(new("fsync", "fsync is off", Unfit, meaning), settings.AcceptsLossAtCrash, PostgresSettings.AcceptLossAtCrash);
    }

    private static DatabaseFinding Waive(DatabaseFinding unfit, bool isAccepted, string setting) =>
        isAccepted
            ? unfit with
            {
                Fitness = Weaker,
                Meaning = $"{unfit.Meaning}; {setting} accepts this loss",
            }
            : unfit with
            {
                Meaning = $"{unfit.Meaning}; only if you accept this loss, set {setting} to true",
            };

    private static DatabaseFinding JudgePages(PostgresFacts facts) =>
        facts.HasFullPageWrites
            ? new("full_page_writes", "on", Good)
            : new(
                "full_page_writes",
                "off",
                Weaker,
                "a power failure can damage the database, unless the file system never tears a page; set it on"
            );

    private static DatabaseFinding JudgeCommit(PostgresFacts facts, string loss)
    {
        const string Needed = "synchronous_commit";
        return facts.OwnCommit is not ("on" or "remote_apply")
                ? new(Needed, facts.OwnCommit, Unfit, $"a crash or a failover forgets commits, so that {loss}; {Pooler}")
            : facts.OwnCommit == facts.UsualCommit ? new(Needed, facts.OwnCommit, Good)
            : new(Needed, facts.OwnCommit, Good, $"the server sets this for itself; other programs of its role have '{facts.UsualCommit}'");
    }

    private static DatabaseFinding JudgeStandbys(PostgresFacts facts, string loss)
    {
        (int wanted, int connected) = CountStandbys(facts);
        bool hasSpare = facts.Standbys.Count(standby => !StreamingBackup().IsMatch(standby)) > connected;
        (DatabaseFitness fitness, string meaning) =
            connected < wanted ? (Unfit, "no write is answered; start the standbys, and check their application_name")
            : connected > wanted
                ? (Good, $"at a failover, promote the one that has received the most log; with another one, {loss}. {Managers}")
            : !hasSpare ? (Weaker, "if one of them fails, no write is answered; add another standby")
            : facts.HasPatroni ? (Good, $"if one of them fails, Patroni names another; check that it has {PatroniSettings}")
            : (Weaker, "if one of them fails, no write is answered until you or your cluster manager name another connected standby");
        return new(Standbys, $"{connected} connected for '{facts.StandbyNames}'", fitness, meaning);
    }

    private static (int Wanted, int Connected) CountStandbys(PostgresFacts facts)
    {
        (int wanted, string[] names) = Parse(facts.StandbyNames);
        return (
            wanted,
            facts
                .Standbys.Where(standby => !StreamingBackup().IsMatch(standby))
                .Count(standby => names.Any(name => name == "*" || name.Equals(standby, StringComparison.OrdinalIgnoreCase)))
        );
    }

    private static DatabaseFinding JudgeTimeouts(PostgresFacts facts)
    {
        const string Needed = "time-outs of the role";
        return facts switch
        {
            { IdleWriteMs: 0 } => new(Needed, "an idle write never ends", Unfit, $"a replica that hangs blocks all others; {Pooler}"),
            { TransactionMs: > 0 } => new(
                Needed,
                $"transaction_timeout is {facts.TransactionMs} ms",
                Weaker,
                "it ends commits that wait for a standby, and long commands such as 'verify'; set it to 0 for this role"
            ),
            { IdleSessionMs: > 0 } => new(
                Needed,
                $"idle_session_timeout is {facts.IdleSessionMs} ms",
                Weaker,
                "it ends idle connections, and a replica checks its log with its witnesses after each new one; set it to 0 for this role"
            ),
            _ => new(Needed, $"an idle write ends after {facts.IdleWriteMs} ms", Good),
        };
    }

    /// <summary>Reads <c>ANY 1 (a, b)</c>, <c>FIRST 1 (a, b)</c>, <c>1 (a, b)</c> or <c>a, b</c>: how many standbys a commit waits for, and which.</summary>
    private static (int Wanted, string[] Names) Parse(string setting)
    {
        Match counted = Counted().Match(setting);
        string list = counted.Success ? counted.Groups[2].Value : setting;
        return (
            counted.Success ? int.Parse(counted.Groups[1].Value, CultureInfo.InvariantCulture) : 1,
            [.. Name().Matches(list).Select(name => name.Groups["name"].Value.Replace("\"\"", "\"", StringComparison.Ordinal))]
        );
    }

    [GeneratedRegex(@"\A\s*(?:(?:ANY|FIRST)\s+)?([0-9]{1,9})\s*\((.*)\)\s*\z", RegexOptions.IgnoreCase | RegexOptions.Singleline)]
    private static partial Regex Counted();

    /// <summary>The default names of backup programs. A role without special rights sees nothing else that tells them from standbys.</summary>
    [GeneratedRegex(@"\A(pg_basebackup|pg_receivewal|barman)", RegexOptions.IgnoreCase)]
    private static partial Regex StreamingBackup();

    [GeneratedRegex(@"\A\s*(ANY|FIRST)\s", RegexOptions.IgnoreCase)]
    private static partial Regex Method();

    [GeneratedRegex(
        """
            "(?<name>(?:[^"]|"")*)"|(?<name>[^\s,"]+)
            """
    )]
    private static partial Regex Name();
}
