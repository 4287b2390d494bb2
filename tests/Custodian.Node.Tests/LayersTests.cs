using Custodian.Hosting;
using Custodian.Node.Calls;
using Custodian.Witnessing;
using NetArchTest.Rules;

namespace Custodian.Node.Tests;

/// <summary>Checks the order of the node's folders and of those that it shares with a vault.</summary>
public sealed class LayersTests
{
    [Fact]
    public void Hosting_Folders_UseLowerOnesOnly() =>
        Layers.AssertOrdered(
            typeof(ServiceProfile).Assembly,
            "Custodian.Hosting",
            "Settings",
            "Tls",
            "Tokens",
            "Limits",
            "Calls",
            "Health",
            "Metrics",
            "Server",
            "CommandLine"
        );

    [Fact]
    public void Pkcs11_Folders_UseLowerOnesOnly() =>
        Layers.AssertOrdered(
            typeof(IHsm).Assembly,
            "Custodian.Pkcs11",
            "Binding",
            "Keys",
            "Sealing",
            "Sessions",
            "Frames",
            "Operations",
            "Examination",
            "Isolation"
        );

    [Fact]
    public void Storage_Seam_DoesNotUseSqlite() =>
        Assert.True(
            Types
                .InAssembly(typeof(IAccountStore).Assembly)
                .That()
                .ResideInNamespaceMatching(@"^Custodian\.Storage$")
                .ShouldNot()
                .HaveDependencyOnAny("Custodian.Storage.Sqlite", "Microsoft.Data.Sqlite")
                .GetResult()
                .IsSuccessful
        );

    /// <summary>A vault uses it too, and has no HSM.</summary>
    [Fact]
    public void Witnessing_UsesNeitherHsmNorSqlite() =>
        Assert.True(
            Types
                .InAssembly(typeof(OwnLog).Assembly)
                .ShouldNot()
                .HaveDependencyOnAny("Custodian.Pkcs11", "Custodian.Storage.Sqlite")
                .GetResult()
                .IsSuccessful
        );

    [Fact]
    public void Node_Folders_UseLowerOnesOnly() =>
        Layers.AssertOrdered(
            typeof(CustodyService).Assembly,
            "Custodian.Node",
            "Log",
            "Witnessing",
            "Calls",
            "Server",
            "CommandLine",
            "Keys",
            "Commands"
        );
}
