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
            "Settings",
            "Tls",
            "Tokens",
            "Limits",
            "Calls",
            "Health",
            "Metrics",
            "Data",
            "Log",
            "Host"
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

    /// <summary>A vault uses it too, and has neither.</summary>
    [Fact]
    public void Server_References_NeitherHsmNorCustodyRules() => Layers.AssertKnowsNoCustody(typeof(ServiceProfile).Assembly);

    [Fact]
    public void Node_Folders_UseLowerOnesOnly() =>
        Layers.AssertOrdered(
            typeof(CustodyService).Assembly,
            "Custodian.Node",
            "Store",
            "Log",
            "Witnessing",
            "Calls",
            "Host",
            "Keys",
            "Commands"
        );
}
