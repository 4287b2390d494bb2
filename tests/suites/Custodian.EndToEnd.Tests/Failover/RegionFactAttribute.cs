using System.Runtime.CompilerServices;
using Custodian.EndToEnd.Tests.Failover.Servers;

namespace Custodian.EndToEnd.Tests.Failover;

/// <summary>A test with a <see cref="Region"/>. It is skipped with a reason if nginx is missing.</summary>
internal sealed class RegionFactAttribute : FactAttribute
{
    /// <summary>The collection of these tests. A region has a dozen servers, so they run one at a time.</summary>
    internal const string Collection = "regions";

    public RegionFactAttribute([CallerFilePath] string? file = null, [CallerLineNumber] int line = -1)
        : base(file, line) => Skip = Balancer.Program is null || Balancer.Module is null ? "needs nginx" : null;
}
