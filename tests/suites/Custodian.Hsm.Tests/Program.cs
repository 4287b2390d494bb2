using Custodian.Hsm.Isolation.Host;
using Custodian.Hsm.Tests.Faults;
using Custodian.Hsm.Tests.Isolation;

namespace Custodian.Hsm.Tests;

/// <summary>Starts this assembly as the HSM's process for its own tests: a sound host, a faulty one, or one with a faulty module.</summary>
internal static class Program
{
    internal static int Main(string[] arguments) =>
        arguments switch
        {
            ["hsm-host"] => HsmHost.Run(),
            ["faulty-host", var fault, var marker] => FaultyHost.Run(Enum.Parse<HostFaultKind>(fault), marker),
            ["ordered-host", var orders, var marker] => OrderedHost.Run(orders, marker),
            ["lockout-host", var marker] => LockoutHost.Run(marker),
            _ => 64,
        };
}
