using System.Collections.Concurrent;
using Custodian.EndToEnd.Tests.Failover.Servers;

namespace Custodian.EndToEnd.Tests.Failover.Users;

/// <summary>All that a region has answered and shown. Compares that with what the region holds in the end.</summary>
internal sealed class Ledger(Region region) : IAsyncDisposable
{
    private readonly ConcurrentQueue<User> _users = [];
    private readonly ShownCheckpoints[] _checkpoints = [.. region.Servers.Select(server => new ShownCheckpoints(region, server))];

    internal NodeUser NewNodeUser(int maxAttempts = Limits.MaxAttempts) => Add(new NodeUser(region.Realm, region.Node, maxAttempts));

    internal VaultUser NewVaultUser() => Add(new VaultUser(region.Realm, region.Vault));

    /// <summary>Waits until replicas and witnesses show each log as far as it goes now.</summary>
    internal Task UntilWitnessedAsync() => Task.WhenAll(_checkpoints.Select(shown => shown.UntilWitnessedAsync()));

    /// <summary>Asserts that a repaired region has kept all its promises, and goes on without its operator.</summary>
    internal async Task AssertKeptAsync()
    {
        AssertNone(await FindOperatorsWorkAsync());
        AssertNone(await FindLossesAsync());
        await UntilWitnessedAsync();
        AssertNone(await FindForksAsync());
        if (region.HasVault)
        {
            await UntilRemovedAreDeletedAsync();
            AssertNone(await FindLostContentsAsync());
            await Task.WhenAll(_users.OfType<VaultUser>().Select(user => user.ReadAllAsync()));
        }

        AssertNone(await VerifyAsync());
        int attempts = _users.OfType<NodeUser>().Sum(user => user.AnsweredAttempts);
        int changes = _users.OfType<VaultUser>().Sum(user => user.ChangeCount);
        int checkpoints = _checkpoints.Sum(shown => shown.Count);
        region.Tell($"checked {_users.Count} users, {attempts} attempts, {changes} Changes and {checkpoints} checkpoints");
    }

    /// <summary>Waits until each replica is ready, has ended, or waits for its operator.</summary>
    internal async Task<List<Finding>> FindOperatorsWorkAsync()
    {
        List<Finding> findings = [];
        foreach (Replica replica in region.Replicas)
        {
            string said = "";
            await WitnessedNodes.UntilAsync(
                async () =>
                {
                    said = replica.HasGivenUp ? "" : await replica.ReadinessAsync();
                    return said is "" or "ready\n" || said.Contains(ReplicatedServer.AwaitsOperator, StringComparison.Ordinal);
                },
                () => $"{replica} says {said}"
            );
            if (said != "ready\n")
            {
                findings.Add(new(Breach.OperatorNeeded, said.Length == 0 ? $"{replica} has ended" : $"{replica} says {said}"));
            }
        }

        return findings;
    }

    internal async Task<List<Finding>> FindLossesAsync()
    {
        ConcurrentQueue<List<Finding>> findings = [];
        await Parallel.ForEachAsync(_users, new ParallelOptions { MaxDegreeOfParallelism = 8 }, async (user, _) =>
        {
            findings.Enqueue(await user.CheckAsync());
            user.Line.Dispose();
        });
        return [.. findings.SelectMany(some => some)];
    }

    internal async Task<List<Finding>> FindForksAsync() =>
        [.. (await Task.WhenAll(_checkpoints.Select(shown => shown.CheckAsync()))).SelectMany(some => some)];

    internal async Task<List<Finding>> FindLostContentsAsync()
    {
        string schema = region.Vault.Schema;
        List<string> named = await region.Database.Primary.ReadAsync<string>(
            $"SELECT file FROM {schema}.versions UNION SELECT file FROM {schema}.uploads WHERE is_whole = 1"
        );
        return [.. named.Except(await region.S3.ListAsync()).Select(name => new Finding(Breach.LostContent, $"the bucket lacks {name}"))];
    }

    /// <summary>Waits until the leader has deleted every content that a Change has removed.</summary>
    internal Task UntilRemovedAreDeletedAsync()
    {
        string schema = region.Vault.Schema;
        return region.Database.Primary.UntilAsync<int>(
            $"SELECT 1 WHERE NOT EXISTS (SELECT file FROM {schema}.removals UNION SELECT file FROM {schema}.unnamed_objects)"
        );
    }

    internal async Task<List<Finding>> VerifyAsync()
    {
        ProcessOutcome[] outcomes = await Task.WhenAll(region.Servers.Select(server => server.Command.RunAsync("verify")));
        return [.. outcomes.Where(outcome => outcome.ExitCode != 0).Select(outcome => new Finding(Breach.Unsound, outcome.All))];
    }

    public async ValueTask DisposeAsync()
    {
        foreach (ShownCheckpoints shown in _checkpoints)
        {
            await shown.DisposeAsync();
        }

        foreach (User user in _users)
        {
            user.Dispose();
        }
    }

    private static void AssertNone(List<Finding> findings) => Assert.True(findings.Count == 0, string.Join('\n', findings));

    private T Add<T>(T user)
        where T : User
    {
        _users.Enqueue(user);
        return user;
    }
}
