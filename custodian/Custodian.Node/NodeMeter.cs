namespace Custodian.Node;

/// <summary>The meter that has all metrics of a node.</summary>
internal static class NodeMeter
{
    internal const string Name = "Custodian.Node";
}
