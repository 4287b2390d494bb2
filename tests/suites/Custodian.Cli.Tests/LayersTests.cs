using Custodian.Cli.Commands;

namespace Custodian.Cli.Tests;

/// <summary>Checks the order of the command's folders.</summary>
public sealed class LayersTests
{
    [Fact]
    public void Command_Folders_UseLowerOnesOnly() =>
        Layers.AssertOrdered(
            typeof(CustodyCommand).Assembly,
            "Custodian.Cli",
            "Reporting",
            "Secrets",
            "Guarding",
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
