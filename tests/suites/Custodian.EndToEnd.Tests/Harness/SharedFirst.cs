using Xunit.Abstractions;

[assembly: TestCollectionOrderer(SharedFirst.TypeName, SharedFirst.AssemblyName)]

namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>
/// Starts the collections that share nodes first. Each has several classes that run one after another. If they started last, they would
/// keep running alone after everything else has ended.
/// </summary>
public sealed class SharedFirst : ITestCollectionOrderer
{
    internal const string TypeName = "Custodian.EndToEnd.Tests.Harness.SharedFirst";
    internal const string AssemblyName = "Custodian.EndToEnd.Tests";

    public IEnumerable<ITestCollection> OrderTestCollections(IEnumerable<ITestCollection> testCollections) =>
        testCollections.OrderByDescending(c => c.CollectionDefinition is not null).ThenBy(c => c.DisplayName, StringComparer.Ordinal);
}
