using System.Buffers.Binary;
using System.Net.Sockets;
using System.Runtime.InteropServices;

namespace Custodian.EndToEnd.Tests.Secrets;

/// <summary>An app with the SDK in a separate process. It runs one step at each command of the test.</summary>
internal sealed class DeviceProcess : IAsyncDisposable
{
    private readonly Socket _orders;

    private DeviceProcess(ChildProcess process, Socket orders) => (Process, _orders) = (process, orders);

    internal ChildProcess Process { get; }

    /// <param name="setFile">The set file that the app uses.</param>
    /// <param name="tokenPattern">The file pattern of its tokens.</param>
    /// <param name="folder">An empty folder for its temporary files.</param>
    internal static async Task<DeviceProcess> StartAsync(string setFile, string tokenPattern, string folder)
    {
        string path = Path.Combine(Path.GetTempPath(), $"device-{Guid.NewGuid():n}");
        using Socket listener = new(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        listener.Bind(new UnixDomainSocketEndPoint(path));
        listener.Listen(1);
        try
        {
            ChildProcess process = ChildProcess.Start(
                Programs.Device,
                [setFile, tokenPattern, path],
                new Dictionary<string, string> { ["TMPDIR"] = folder }
            );
            return new DeviceProcess(process, await listener.AcceptAsync().WaitAsync(Patience.Limit, TimeProvider.System));
        }
        finally
        {
            File.Delete(path);
        }
    }

    /// <summary>Gives the app a private key.</summary>
    internal Task TakeKeyAsync(byte[] key) => TellAsync('k', key);

    /// <summary>Gives the app the secret that the user typed.</summary>
    internal Task TakeSecretAsync(string secret) => TellAsync('s', MemoryMarshal.AsBytes(secret.AsSpan()).ToArray());

    /// <summary>Makes the app keep these bytes in memory. This shows that the search would find them.</summary>
    internal Task HoldAsync(byte[] bytes) => TellAsync('h', bytes);

    internal Task EnrolAsync() => TellAsync('e');

    internal Task RecoverAsync() => TellAsync('r');

    internal Task GuessWronglyAsync() => TellAsync('w');

    /// <summary>Disposes all results and clients, and zeroes the key and the secret that the app was given.</summary>
    internal Task DisposeAllAsync() => TellAsync('d');

    /// <summary>Runs the garbage collector, which moves and frees objects.</summary>
    internal Task CollectAsync() => TellAsync('g');

    public async ValueTask DisposeAsync()
    {
        _orders.Dispose();
        await Process.DisposeAsync();
    }

    private async Task TellAsync(char verb, byte[]? bytes = null)
    {
        byte[] head = [(byte)verb, 0, 0, 0, 0];
        BinaryPrimitives.WriteInt32BigEndian(head.AsSpan(1), bytes?.Length ?? 0);
        await _orders.SendAsync((byte[])[.. head, .. bytes ?? []]);
        byte[] answer = new byte[1];
        using var patience = new CancellationTokenSource(Patience.Limit, TimeProvider.System);
        int read = await _orders.ReceiveAsync(answer, patience.Token);
        Assert.True(
            read == 1 && answer[0] == 'y',
            $"the device answers '{Encoding.ASCII.GetString(answer, 0, read)}' to '{verb}': {Process.Error.SoFar}"
        );
    }
}
