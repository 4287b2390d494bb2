using Custodian.EndToEnd.Tests.Failover.Servers;

namespace Custodian.EndToEnd.Tests.Failover.Users;

/// <summary>Users who call a region's balancers without end. They send each call again until it is answered.</summary>
internal sealed class SteadyLoad : IDisposable
{
    private const int MaxAttempts = 3;
    private const int MostStored = 5;

    private readonly Region _region;
    private readonly Ledger _ledger;
    private readonly Task[] _workers;
    private readonly int[] _rounds;
    private volatile bool _ends;

    internal SteadyLoad(Region region, Ledger ledger)
    {
        (_region, _ledger) = (region, ledger);
        Func<Draws, Action, Task>[] work = region.HasVault ? [GuessAsync, GuessAsync, StoreAsync, StoreAsync] : [GuessAsync];
        _rounds = new int[work.Length];
        _workers = [.. work.Select((one, i) => Task.Run(() => one(new Draws($"load {i}"), () => Interlocked.Increment(ref _rounds[i]))))];
    }

    /// <summary>Waits until each worker has finished a round.</summary>
    internal async Task GoesOnAsync()
    {
        int[] before = [.. _rounds];
        await WitnessedNodes.UntilAsync(
            async () =>
            {
                await Task.WhenAll(_workers.Where(worker => worker.IsCompleted));
                return _rounds.Zip(before).All(rounds => rounds.First > rounds.Second);
            },
            () => "the load does not go on"
        );
    }

    /// <summary>Lets each worker finish its round, so that no call stays open.</summary>
    internal Task EndAsync()
    {
        _ends = true;
        return Task.WhenAll(_workers);
    }

    /// <summary>Does not wait: after a failure of the test, the region may answer nothing.</summary>
    public void Dispose() => _ends = true;

    private static async Task EvaluateAllAsync(NodeUser user, Line line)
    {
        try
        {
            for (int attempt = 0; attempt <= MaxAttempts; attempt++)
            {
                await line.SendAsync(user.Evaluate());
            }
        }
        catch (RpcException refused) when (refused.Status.Detail.StartsWith("ATTEMPTS_EXHAUSTED", StringComparison.Ordinal))
        {
            // The ledger counts the attempts that were answered.
        }
    }

    /// <summary>In each round, a user enrols, and two connections race for the record's attempts. Some users delete their record.</summary>
    private async Task GuessAsync(Draws draws, Action countRound)
    {
        for (; !_ends; countRound())
        {
            NodeUser user = await _ledger.NewNodeUser(MaxAttempts).EnrolAsync();
            using (Line second = user.LineTo(_region.Node.Balancer.Address))
            {
                await Task.WhenAll(EvaluateAllAsync(user, user.Line), EvaluateAllAsync(user, second));
            }

            if (draws.Chance(20))
            {
                await user.Line.SendAsync(user.Delete());
            }

            user.Line.Dispose();
        }
    }

    /// <summary>
    /// In each round, the user uploads a content in two calls, stores it by the same Change on two connections, reads one and removes one.
    /// Often the next content is the one that was just removed, so that its upload races with its deletion. Some uploads stay unused.
    /// </summary>
    private async Task StoreAsync(Draws draws, Action countRound)
    {
        VaultUser user = await _ledger.NewVaultUser().BeginAsync();
        using Line second = user.LineTo(_region.Vault.Balancer.Address);
        for (byte[]? removed = null; !_ends; countRound())
        {
            byte[] content =
                removed is not null && draws.Chance(50) ? removed : RandomNumberGenerator.GetBytes(draws.Between(100, 200_000));
            removed = null;
            await user.Line.SendAsync(user.BeginUpload(content, draws.Next(content.Length)));
            await user.Line.SendAsync(user.Upload(content));
            if (draws.Chance(85))
            {
                Call put = user.Put(content);
                await Task.WhenAll(user.Line.SendAsync(put), second.SendAsync(put));
                await user.Line.SendAsync(user.Read(draws.Next(user.StoredCount)));
            }

            if (user.StoredCount > MostStored)
            {
                await user.Line.SendAsync(user.Remove(draws.Next(user.StoredCount), out removed));
            }
        }
    }
}
