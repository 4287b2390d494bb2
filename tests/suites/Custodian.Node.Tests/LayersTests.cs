using Custodian.Node.Calls;
using Custodian.Server;

namespace Custodian.Node.Tests;

/// <summary>Checks the order of the node's folders and of those that it shares with a vault.</summary>
public sealed class LayersTests
{
    [Fact]
    public void Server_Folders_UseLowerOnesOnly() =>
        Layers.AssertOrdered(
            typeof(ServiceProfile).Assembly,
            "Custodian.Server",
            "Files",
            "Settings",
            "Tls",
            "Tokens",
            "Limits",
            "Calls",
            "Health",
            "Metrics",
            "Data",
            "Replicas",
            "Restore",
            "Log",
            "Revocation",
            "Notices",
            "Delivery",
            "Host",
            "Operating"
        );

    [Fact]
    public void Hsm_Folders_UseLowerOnesOnly() =>
        Layers.AssertOrdered(typeof(IHsm).Assembly, "Custodian.Hsm", "Sealing", "Sessions", "Frames", "Operations", "Isolation");

    [Fact]
    public void Pkcs11_Folders_UseLowerOnesOnly() =>
        Layers.AssertOrdered(typeof(IHsm).Assembly, "Custodian.Hsm.Pkcs11", "Binding", "Keys", "Examination");

    [Theory]
    [InlineData("Custodian.Hsm.Tpm")]
    [InlineData("Custodian.Hsm.Kms")]
    public void FolderOfAKindOfHsm_InItsProject_IsUsedOnlyToReadItsOptions(string kind) =>
        Layers.AssertUsedOnlyIn(typeof(IHsm).Assembly, [kind], kind, "Custodian.Hsm.Isolation");

    /// <summary>A vault uses it too, and has neither.</summary>
    [Fact]
    public void Server_References_NeitherHsmNorCustodyRules() => Layers.AssertKnowsNoCustody(typeof(ServiceProfile).Assembly);

    [Fact]
    public void Driver_InServerAndNode_IsNamedOnlyInItsFolder()
    {
        string[] driver = ["Microsoft.Data.Sqlite", "SQLitePCL"];
        Layers.AssertUsedOnlyIn(typeof(ServiceProfile).Assembly, driver, "Custodian.Server.Data.Sqlite");
        Layers.AssertUsedOnlyIn(typeof(CustodyService).Assembly, driver);
    }

    [Fact]
    public void Npgsql_InServerAndNode_IsNamedOnlyInItsFolder()
    {
        Layers.AssertUsedOnlyIn(typeof(ServiceProfile).Assembly, ["Npgsql"], "Custodian.Server.Data.Postgres");
        Layers.AssertUsedOnlyIn(typeof(CustodyService).Assembly, ["Npgsql", "Custodian.Server.Data.Postgres"]);
    }

    [Theory]
    [InlineData("Custodian.Server.Data.Sqlite")]
    [InlineData("Custodian.Server.Data.Postgres")]
    public void FolderOfADriver_InServer_IsUsedOnlyByData(string driver) =>
        Layers.AssertUsedOnlyIn(typeof(ServiceProfile).Assembly, [driver], driver, "Custodian.Server.Data");

    [Fact]
    public void DatabaseFile_InTheNode_IsKnownOnlyToBackupAndVerify() =>
        Layers.AssertUsedOnlyIn(
            typeof(CustodyService).Assembly,
            ["Custodian.Server.Data.Sqlite"],
            "Custodian.Node.Backup",
            "Custodian.Node.Verify"
        );

    [Fact]
    public void Node_Folders_UseLowerOnesOnly() =>
        Layers.AssertOrdered(
            typeof(CustodyService).Assembly,
            "Custodian.Node",
            "Store",
            "Verify",
            "Backup",
            "Log",
            "Witnessing",
            "Calls",
            "Host",
            "Keys",
            "Commands"
        );
}
