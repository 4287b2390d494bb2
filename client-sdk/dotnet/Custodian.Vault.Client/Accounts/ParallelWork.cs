using System.Runtime.ExceptionServices;

namespace Custodian.Vault.Accounts;

/// <summary>Does the same work for many items on all cores. A new device reads thousands of Changes, keys and cards.</summary>
internal static class ParallelWork
{
    /// <returns>The results in the order of the items.</returns>
    /// <remarks>If the work fails for some items, one of their exceptions is thrown.</remarks>
    internal static TResult[] Select<T, TResult>(IReadOnlyList<T> items, Func<T, TResult> work)
    {
        var results = new TResult[items.Count];
        try
        {
            Parallel.For(0, items.Count, i => results[i] = work(items[i]));
        }
        catch (AggregateException failed)
        {
            ExceptionDispatchInfo.Throw(failed.InnerExceptions[0]);
        }

        return results;
    }
}
