using System.Buffers;

namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>The faults of a line to a node. They affect existing and new connections.</summary>
internal sealed record LineFaults
{
    /// <summary>No fault.</summary>
    internal static LineFaults None { get; } = new();

    /// <summary>Connections open, but no byte passes. All bytes that were sent arrive when this ends.</summary>
    internal static LineFaults Stalled { get; } = new() { StallsRequests = true, StallsReplies = true };

    /// <summary>The node receives everything, but its replies are lost. The connections are broken afterwards.</summary>
    internal static LineFaults RepliesLost { get; } = new() { SwallowsReplies = true };

    /// <summary>The delay in each direction.</summary>
    internal TimeSpan Latency { get; init; }

    /// <summary>The limit in bytes per second in each direction; null for no limit.</summary>
    internal int? BytesPerSecond { get; init; }

    internal bool StallsRequests { get; init; }

    internal bool StallsReplies { get; init; }

    internal bool SwallowsReplies { get; init; }

    internal bool Stalls(bool replies) => replies ? StallsReplies : StallsRequests;
}

/// <summary>All bytes that passed a line since the recording began. They are encrypted, as on the wire.</summary>
internal sealed class LineRecording
{
    private readonly ArrayBufferWriter<byte> _requests = new();
    private readonly ArrayBufferWriter<byte> _replies = new();

    /// <summary>From clients to the node.</summary>
    internal byte[] Requests => Snapshot(_requests);

    /// <summary>From the node to clients. This includes the lost replies.</summary>
    internal byte[] Replies => Snapshot(_replies);

    /// <summary>Whether these bytes passed without a gap in either direction.</summary>
    internal bool Holds(ReadOnlySpan<byte> mark) => Requests.AsSpan().IndexOf(mark) >= 0 || Replies.AsSpan().IndexOf(mark) >= 0;

    internal void Add(bool replies, ReadOnlySpan<byte> bytes)
    {
        ArrayBufferWriter<byte> passed = replies ? _replies : _requests;
        lock (passed)
        {
            passed.Write(bytes);
        }
    }

    private static byte[] Snapshot(ArrayBufferWriter<byte> passed)
    {
        lock (passed)
        {
            return passed.WrittenSpan.ToArray();
        }
    }
}
