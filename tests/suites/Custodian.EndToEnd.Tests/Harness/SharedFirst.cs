using Xunit.Sdk;
using Xunit.v3;

[assembly: TestCollectionOrderer(typeof(SharedFirst))]

namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>
/// Starts the collections that share nodes first. Each has several classes that run one after another. If they started last, they would
/// keep running alone after everything else has ended.
/// </summary>
public sealed class SharedFirst : ITestCollectionOrderer
{
    public IReadOnlyCollection<T> OrderTestCollections<T>(IReadOnlyCollection<T> testCollections)
        where T : ITestCollection =>
        [
            .. testCollections
                .OrderByDescending(c => c.TestCollectionClassName is not null)
                .ThenBy(c => c.TestCollectionDisplayName, StringComparer.Ordinal),
        ];
}
