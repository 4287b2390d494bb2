using Custodian.Cli.Commands;

namespace Custodian.Client.Tests;

/// <summary>Checks the order of the SDK's and the command's folders.</summary>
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

    [Fact]
    public void Command_Folders_UseLowerOnesOnly() =>
        Layers.AssertOrdered(
            typeof(CustodyCommand).Assembly,
            "Custodian.Cli",
            "Reporting",
            "Secrets",
            "Files",
            "Tokens",
            "Development",
            "State",
            "Commands"
        );

    [Fact]
    public void State_Folders_UseLowerOnesOnly() =>
        Layers.AssertOrdered(typeof(CustodyCommand).Assembly, "Custodian.Cli.State", "Setup", "Logins", "Vaults", "Keys");

    [Fact]
    public void Commands_Folders_UseLowerOnesOnly() =>
        Layers.AssertOrdered(
            typeof(CustodyCommand).Assembly,
            "Custodian.Cli.Commands",
            "Parsing",
            "Running",
            "Device",
            "Sets",
            "Deployments",
            "Trial",
            "Vault",
            "Notices",
            "Sheets",
            "Recovery",
            "Enrolment",
            "Theft"
        );
}
