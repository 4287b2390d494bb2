using System.Globalization;

namespace Custodian.Protocol.Log;

/// <summary>The name of a node's log in one epoch: <c>node_id/log/epoch</c>.</summary>
/// <param name="Node">The node.</param>
/// <param name="Epoch">The time of the newest entry that began an epoch, in Unix milliseconds; 0 if there is none.</param>
internal readonly record struct LogOrigin(NodeId Node, long Epoch)
{
    /// <summary>The name of the keys that sign a node's log.</summary>
    internal static string KeyName(NodeId node) => $"{node}/log";

    /// <summary>The name of the key that a node signs other nodes' logs with.</summary>
    internal static string WitnessName(NodeId node) => $"{node}/witness";

    /// <summary>Reads the first line of a checkpoint. Null if it is not exactly what <see cref="ToString"/> makes.</summary>
    internal static LogOrigin? Parse(string origin)
    {
        if (
            origin.Split('/') is not [var name, "log", var number]
            || !NodeId.TryParse(name, out NodeId node)
            || !long.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out long epoch)
        )
        {
            return null;
        }

        var read = new LogOrigin(node, epoch);
        return read.ToString() == origin ? read : null;
    }

    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{KeyName(Node)}/{Epoch}");
}
