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
}
