using Custodian.Vault.Service.Host;

namespace Custodian.Vault.Tests.Service;

/// <summary>The order of the service's folders.</summary>
public sealed class LayersTests
{
    [Fact]
    public void Vault_Folders_UseLowerOnesOnly() =>
        Layers.AssertOrdered(
            typeof(VaultRuntime).Assembly,
            "Custodian.Vault.Service",
            "Rules",
            "Contents",
            "Store",
            "Log",
            "Calls",
            "Host",
            "Backup",
            "Verify",
            "Commands"
        );

    [Fact]
    public void Vault_References_NeitherHsmNorCustodyRules() => Layers.AssertKnowsNoCustody(typeof(VaultRuntime).Assembly);

    [Fact]
    public void Driver_InTheVault_IsNotNamed() =>
        Layers.AssertUsedOnlyIn(
            typeof(VaultRuntime).Assembly,
            ["Microsoft.Data.Sqlite", "SQLitePCL", "Npgsql", "Custodian.Server.Data.Postgres"]
        );

    [Fact]
    public void DatabaseFile_InTheVault_IsKnownOnlyToBackupAndVerify() =>
        Layers.AssertUsedOnlyIn(
            typeof(VaultRuntime).Assembly,
            ["Custodian.Server.Data.Sqlite"],
            "Custodian.Vault.Service.Backup",
            "Custodian.Vault.Service.Verify"
        );
}
