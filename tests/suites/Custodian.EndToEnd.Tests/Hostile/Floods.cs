using System.Net;
using System.Net.Sockets;

namespace Custodian.EndToEnd.Tests.Hostile;

/// <summary>
/// Attacks on a node's HTTP/2 transport. Each attacker opens a connection and misbehaves until the node hangs up or all frames are sent.
/// Attackers do not read before that, unless the attack's name says so.
/// </summary>
/// <param name="address">The node's address.</param>
/// <param name="caFile">The node's certificate authority.</param>
/// <param name="token">A valid token.</param>
/// <param name="volume">The number of frames or connections that one attacker sends.</param>
internal sealed class Floods(string address, string caFile, string token, int volume)
{
    private const ushort InitialWindow = 4;
    private const string Describe = "/custodian.v1.Custody/Describe";
    private const int Batch = 100;

    /// <summary>The attack that holds as many streams open as it can.</summary>
    internal const string Held = "thousands of streams held open";

    /// <summary>The same with health checks, which need no token, and whose requests are long and never complete.</summary>
    internal const string HeldChecks = "thousands of long health checks held open";

    /// <summary>How many an attacker opens for each of the two: as many on a connection as a node allows.</summary>
    internal const int StreamsHeld = HeldConnections * StreamsOfAConnection;

    private const int HeldConnections = 8;
    private const int StreamsOfAConnection = 100;

    private static readonly byte[] Huge = Http2Connection.Call(Describe, ("x-huge", new string('y', 15_000)));
    private static readonly byte[] Part = Http2Connection.Call(Describe, ("x", new string('y', 4000)));

    private readonly byte[] _block = Http2Connection.Call(Describe, ("authorization", $"Bearer {token}"));
    private readonly Draws _draws = new("hostile/floods");
    private readonly IPAddress _from = Http2Connection.NewAttacker();
    private int _sent;
    private int _holding;

    /// <summary>The number of frames or connections sent so far.</summary>
    internal int Sent => Volatile.Read(ref _sent);

    /// <summary>The number of attackers whose whole volume has reached the node, and who now only keep their connections open.</summary>
    internal int Holding => Volatile.Read(ref _holding);

    /// <summary>Every attack by name.</summary>
    internal static IReadOnlyDictionary<string, Func<Floods, CancellationToken, Task>> All { get; } =
        new Dictionary<string, Func<Floods, CancellationToken, Task>>
        {
            ["streams opened and reset at once"] = (f, c) => f.FloodAsync(f.RapidReset, c),
            ["streams opened and never ended"] = (f, c) => f.FloodAsync(i => f.Open(i), c),
            [Held] = (f, c) => f.HoldAsync((connection, _) => f.OpenAllAsync(connection), c),
            [HeldChecks] = (f, c) => f.HoldAsync(SendLongChecksAsync, c),
            ["pings whose answers are not read"] = (f, c) => f.FloodAsync(_ => Http2Connection.Frame(FrameType.Ping, 0, 0, new byte[8]), c),
            ["settings whose answers are not read"] = (f, c) =>
                f.FloodAsync(_ => Http2Connection.Frame(FrameType.Settings, 0, 0, [0, 3, 0, 0, 0, 1]), c),
            ["one header block without end"] = (f, c) =>
                f.AfterAsync(Http2Connection.Frame(FrameType.Headers, 0, 1, f._block), _ => Continuation(), c),
            ["empty header blocks without end"] = (f, c) =>
                f.AfterAsync(
                    Http2Connection.Frame(FrameType.Headers, 0, 1, f._block),
                    _ => Http2Connection.Frame(FrameType.Continuation, 0, 1, []),
                    c
                ),
            ["empty data"] = (f, c) => f.AfterAsync(f.Open(0), _ => Http2Connection.Frame(FrameType.Data, 0, 1, []), c),
            ["data byte by byte"] = (f, c) => f.AfterAsync(f.Open(0), _ => Http2Connection.Frame(FrameType.Data, 0, 1, [0]), c),
            ["priorities"] = (f, c) => f.FloodAsync(i => Http2Connection.Frame(FrameType.Priority, 0, (2 * i) + 1, [0, 0, 0, 0, 16]), c),
            ["window updates"] = (f, c) =>
                f.FloodAsync(_ => Http2Connection.Frame(FrameType.WindowUpdate, 0, 0, Http2Connection.Number(1)), c),
            ["a window beyond its bound"] = (f, c) =>
                f.FloodAsync(_ => Http2Connection.Frame(FrameType.WindowUpdate, 0, 0, Http2Connection.Number(0x7fffffff)), c),
            ["huge metadata"] = (f, c) => f.FloodAsync(HugeMetadata, c),
            ["answers that there is no window for"] = (f, c) => f.MisbehaveAsync([], f.WholeCall, [(InitialWindow, 0)], c),
            ["frames of random bytes"] = (f, c) => f.FloodAsync(f.Garbage, c),
            ["connections that say nothing"] = (f, c) => f.ConnectionsAsync([], c),
            ["connections that begin a hello"] = (f, c) => f.ConnectionsAsync([22, 3, 1, 2, 0, 1], c),
        };

    private byte[] RapidReset(int i) => [.. Open(i), .. Http2Connection.Frame(FrameType.Reset, 0, (2 * i) + 1, Http2Connection.Number(8))];

    private byte[] Open(int i) => Http2Connection.Frame(FrameType.Headers, Http2Connection.EndHeaders, (2 * i) + 1, _block);

    private static byte[] Continuation() => Http2Connection.Frame(FrameType.Continuation, 0, 1, Part);

    private static byte[] HugeMetadata(int i) => Http2Connection.Frame(FrameType.Headers, Http2Connection.EndHeaders, (2 * i) + 1, Huge);

    private byte[] WholeCall(int i) =>
        [.. Open(i), .. Http2Connection.Frame(FrameType.Data, Http2Connection.EndStream, (2 * i) + 1, [0, 0, 0, 0, 0])];

    private byte[] Garbage(int i) =>
        Http2Connection.Frame((FrameType)_draws.Next(12), (byte)_draws.Next(256), _draws.Next(20), _draws.Bytes(_draws.Next(100)));

    private Task FloodAsync(Func<int, byte[]> frame, CancellationToken ended) => MisbehaveAsync([], frame, [], ended);

    private Task AfterAsync(byte[] first, Func<int, byte[]> frame, CancellationToken ended) => MisbehaveAsync(first, frame, [], ended);

    private async Task MisbehaveAsync(byte[] first, Func<int, byte[]> frame, (ushort Id, uint Value)[] settings, CancellationToken ended)
    {
        try
        {
            await using Http2Connection connection = await Http2Connection.OpenAsync(_from, address, caFile, settings);
            await connection.WriteAsync(first);
            for (int sent = 0; sent < volume; sent += Batch)
            {
                // The batch counts first, because the node may hang up in the middle of it.
                Interlocked.Add(ref _sent, Batch);
                await connection.WriteAsync(Frames(sent, frame)).WaitAsync(ended);
            }

            await connection.CatchUpAsync(ended);
            await HoldOnAsync(connection.DrainAsync(ended));
        }
        catch (Exception over) when (over is IOException or SocketException or OperationCanceledException)
        {
            // The node has hung up, no longer reads, or the attack's time is over.
        }
    }

    /// <summary>Opens as many streams as a connection may have, and sends no request on any of them.</summary>
    private Task OpenAllAsync(Http2Connection connection) => connection.WriteAsync(Frames(0, Open));

    /// <summary>Sends most of a long request on each stream of a connection, as fast as the node reads.</summary>
    private static async Task SendLongChecksAsync(Http2Connection connection, CancellationToken ended)
    {
        byte[] headers = Http2Connection.Call("/grpc.health.v1.Health/Check");
        for (int stream = 1; stream < 2 * StreamsOfAConnection; stream += 2)
        {
            await connection.SendAsync(FrameType.Headers, Http2Connection.EndHeaders, stream, headers);
            await connection.SendDataAsync(stream, [0, 0, 1, 0xff, 0xff, .. new byte[120_000]], ended);
        }
    }

    /// <summary>Fills the streams of several connections, and keeps them until the node has hung up.</summary>
    private async Task HoldAsync(Func<Http2Connection, CancellationToken, Task> fill, CancellationToken ended)
    {
        List<Http2Connection> held = [];
        try
        {
            for (int i = 0; i < HeldConnections; i++)
            {
                Http2Connection connection = await Http2Connection.OpenAsync(_from, address, caFile);
                held.Add(connection);
                await fill(connection, ended);
                Interlocked.Add(ref _sent, StreamsOfAConnection);
            }

            await Task.WhenAll(held.Select(c => c.CatchUpAsync(ended)));
            await HoldOnAsync(Task.WhenAll(held.Select(c => c.DrainAsync(ended))));
        }
        catch (Exception over) when (over is IOException or SocketException or OperationCanceledException)
        {
            // The same reasons as above.
        }
        finally
        {
            foreach (Http2Connection connection in held)
            {
                await connection.DisposeAsync();
            }
        }
    }

    private async Task HoldOnAsync(Task end)
    {
        Interlocked.Increment(ref _holding);
        try
        {
            await end;
        }
        finally
        {
            Interlocked.Decrement(ref _holding);
        }
    }

    private static byte[] Frames(int from, Func<int, byte[]> frame)
    {
        using var batch = new MemoryStream();
        for (int i = from; i < from + Batch; i++)
        {
            batch.Write(frame(i));
        }

        return batch.ToArray();
    }

    private async Task ConnectionsAsync(byte[] first, CancellationToken ended)
    {
        List<TcpClient> held = [];
        try
        {
            for (int i = 0; i < volume / 10; i++)
            {
                TcpClient socket = await Http2Connection.DialAsync(_from, address);
                held.Add(socket);
                Interlocked.Increment(ref _sent);
                await socket.GetStream().WriteAsync(first, ended);
            }

            await HoldOnAsync(Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, ended));
        }
        catch (Exception over) when (over is IOException or SocketException or OperationCanceledException)
        {
            // The same reasons as above.
        }
        finally
        {
            held.ForEach(s => s.Dispose());
        }
    }
}
