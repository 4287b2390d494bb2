using Custodian.Hsm.Isolation.Host;
using Custodian.Hsm.Tests.Faults;
using Custodian.Hsm.Tests.Isolation;
using Xunit.MicrosoftTestingPlatform;

namespace Custodian.Hsm.Tests;

/// <summary>Runs the tests, or the HSM's process that they start: a sound host, a faulty one, or one with a faulty module.</summary>
internal static class Program
{
    internal static int Main(string[] arguments) =>
        arguments switch
        {
            ["hsm-host"] => HsmHost.Run(),
            ["faulty-host", var fault, var marker] => FaultyHost.Run(Enum.Parse<HostFaultKind>(fault), marker),
            ["ordered-host", var orders, var marker] => OrderedHost.Run(orders, marker),
            ["lockout-host", var marker] => LockoutHost.Run(marker),
            _ => RunTests(arguments),
        };

    private static int RunTests(string[] arguments) =>
        TestPlatformTestFramework.RunAsync(arguments, SelfRegisteredExtensions.AddSelfRegisteredExtensions).GetAwaiter().GetResult();
}
