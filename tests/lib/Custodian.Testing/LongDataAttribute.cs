using System.Reflection;
using Xunit.Sdk;
using Xunit.v3;

namespace Custodian.Testing;

/// <summary>
/// A case of a theory that only <c>tests/long.sh</c> runs. It is for a slow case that shows nearly the same as an <c>InlineData</c> of that
/// theory.
/// </summary>
[AttributeUsage(AttributeTargets.Method, AllowMultiple = true)]
internal sealed class LongDataAttribute(params object[] values) : DataAttribute
{
    public override ValueTask<IReadOnlyCollection<ITheoryDataRow>> GetData(MethodInfo testMethod, DisposalTracker disposalTracker) =>
        new(Effort.IsLong ? [new TheoryDataRow(values)] : []);

    public override bool SupportsDiscoveryEnumeration() => true;
}
