using System.Reflection;
using Mono.Cecil;

namespace Custodian.Cryptography.Tests;

/// <summary>Checks in the compiled code that an auditor can read Custodian.Cryptography on its own.</summary>
public sealed class BoundaryTests
{
    private static readonly Assembly s_cryptography = typeof(Oprf).Assembly;

    private static readonly string[] s_outsideWorld =
    [
        "System.IO.",
        "System.Net.",
        "System.Console",
        "System.Diagnostics.Process",
        "System.Diagnostics.Trac",
        "System.TimeProvider",
        "System.DateTime",
    ];

    [Fact]
    public void Cryptography_References_AreDotNetAndProtobuf() =>
        Assert.Equal(
            ["Google.Protobuf"],
            s_cryptography
                .GetReferencedAssemblies()
                .Select(used => used.Name!)
                .Where(name => !name.StartsWith("System.", StringComparison.Ordinal))
        );

    [Fact]
    public void Cryptography_Code_UsesNoFileNetworkOrClock()
    {
        using var module = ModuleDefinition.ReadModule(s_cryptography.Location);

        Assert.DoesNotContain(module.GetTypeReferences(), type =>
            s_outsideWorld.Any(name => type.FullName.StartsWith(name, StringComparison.Ordinal))
        );
    }

    [Fact]
    public void Cryptography_NativeCalls_OnlyAskForHugePages()
    {
        using var module = ModuleDefinition.ReadModule(s_cryptography.Location);

        Assert.Equal(
            ["madvise"],
            module.GetTypes().SelectMany(type => type.Methods).Where(m => m.HasPInvokeInfo).Select(m => m.PInvokeInfo.EntryPoint)
        );
    }
}
