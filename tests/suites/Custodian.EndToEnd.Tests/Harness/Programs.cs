using System.Reflection;

namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>The paths of the programs under test and of the repository. The build writes them into this assembly.</summary>
internal static class Programs
{
    /// <summary>The node, <c>custodian</c>.</summary>
    internal static string Custodian { get; } = Metadata("CustodianProgram");

    /// <summary>The vault, <c>custodian-vault</c>.</summary>
    internal static string Vault { get; } = Metadata("VaultProgram");

    /// <summary>The client's command line, <c>custody</c>. The environment variable <c>CUSTODY_PROGRAM</c> selects another build.</summary>
    internal static string Custody { get; } = Environment.GetEnvironmentVariable("CUSTODY_PROGRAM") ?? Metadata("CustodyProgram");

    /// <summary>An app with the SDK. Tests inspect its memory.</summary>
    internal static string Device { get; } = Metadata("DeviceProgram");

    internal static string Trial { get; } = Metadata("TrialProgram");

    /// <summary>The repository's root.</summary>
    internal static string Root => Repository.Root;

    private static string Metadata(string key) =>
        typeof(Programs).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>().Single(a => a.Key == key).Value!;
}
