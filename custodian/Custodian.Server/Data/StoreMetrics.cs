using System.Diagnostics.Metrics;

namespace Custodian.Server.Data;

/// <summary>A store's metrics. No tag names an account or a record.</summary>
internal sealed class StoreMetrics
{
    private readonly Meter _meter;
    private readonly Counter<long> _commits;
    private readonly Counter<long> _decisions;
    private readonly Counter<long> _erasures;

    private long _commitCount;
    private long _tamperedCount;
    private long _unknownCount;

    internal StoreMetrics(Meter meter)
    {
        _meter = meter;
        _commits = meter.CreateCounter<long>(
            "custodian.store.commits",
            "{commit}",
            "Transactions committed; each is one fsync of the log."
        );
        _decisions = meter.CreateCounter<long>("custodian.store.decisions", "{call}", "Calls decided, whether or not they wrote anything.");
        meter.CreateObservableCounter(
            "custodian.store.tampered",
            () => TamperedCount,
            "{account}",
            "Accounts refused because a row was edited, and does not authenticate."
        );
        _erasures = meter.CreateCounter<long>(
            "custodian.store.erasures",
            "{checkpoint}",
            "Erasures of destroyed keys. Each truncates the write-ahead log."
        );
    }

    /// <summary>Transactions committed since the store was opened.</summary>
    internal long CommitCount => Interlocked.Read(ref _commitCount);

    /// <summary>How many calls were refused because their account was tampered with, since the store was opened.</summary>
    internal long TamperedCount => Interlocked.Read(ref _tamperedCount);

    internal void Decided(int calls, int commits)
    {
        Interlocked.Add(ref _commitCount, commits);
        _decisions.Add(calls);
        _commits.Add(commits);
    }

    /// <summary>Only a server with a shared database goes on after such a commit, and can count it.</summary>
    internal void CountUnknownCommits() =>
        _meter.CreateObservableCounter(
            "custodian.store.unknown_commits",
            () => Interlocked.Read(ref _unknownCount),
            "{commit}",
            "Commits to PostgreSQL whose outcome is unknown; their callers were told to send again."
        );

    internal void UnknownCommit() => Interlocked.Increment(ref _unknownCount);

    internal void Tampered() => Interlocked.Increment(ref _tamperedCount);

    internal void Erased() => _erasures.Add(1);
}
