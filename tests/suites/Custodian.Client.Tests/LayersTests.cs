using Custodian.Vault;

namespace Custodian.Client.Tests;

/// <summary>Checks the order of the SDK's folders.</summary>
public sealed class LayersTests
{
    [Fact]
    public void Client_Folders_UseLowerOnesOnly() =>
        Layers.AssertOrdered(
            typeof(CustodianClient).Assembly,
            "Custodian.Client",
            "Access",
            "Transport",
            "Notices",
            "Operations",
            "Accounts",
            "Retirement",
            "Recovery",
            "Enrolment",
            "Sheets"
        );

    /// <summary>The public types are in the project's own namespace, whatever their folder. This order does not bind them.</summary>
    [Fact]
    public void VaultClient_Folders_UseLowerOnesOnly() =>
        Layers.AssertOrdered(
            typeof(VaultClient).Assembly,
            "Custodian.Vault",
            "Transport",
            "Accounts",
            "Folders",
            "Sheets",
            "Flows",
            "Imports",
            "Backups",
            "Business",
            "NewKeys",
            "Unlocking"
        );
}
