using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net.Sockets;

namespace Custodian.Testing;

/// <summary>A command and its response, as they crossed the bus.</summary>
internal sealed record TpmExchange(byte[] Command, byte[] Response)
{
    internal const uint EvictControl = 0x120;
    internal const uint Create = 0x153;
    internal const uint EcdhZGen = 0x154;
    internal const uint Load = 0x157;
    internal const uint Sign = 0x15D;
    internal const uint FlushContext = 0x165;

    internal uint Code => BinaryPrimitives.ReadUInt32BigEndian(Command.AsSpan(6));
}

/// <summary>
/// The emulator swtpm on Unix sockets, behind a tap that stands for its bus. The tap passes on one command at a time, as a chip takes
/// them. It records them, and can slow them down or fail them.
/// </summary>
internal sealed class Swtpm : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly Socket _tap = new(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
    private readonly Lock _chip = new();
    private Process? _process;

    private Swtpm() { }

    /// <summary>The TPM for a node's settings, through the tap.</summary>
    internal string Tcti => $"swtpm:path={_folder["tap"]}";

    /// <summary>The same without the tap.</summary>
    internal string DirectTcti => $"swtpm:path={_folder["tpm"]}";

    internal ConcurrentQueue<TpmExchange> Exchanges { get; } = [];

    /// <summary>Gets the code of each command, and may take its time. It returns a response code to fail the command, or 0.</summary>
    internal Func<uint, uint> Before { get; set; } = _ => 0;

    /// <param name="state">A file in which swtpm has saved a TPM's lasting memory; null for an empty TPM.</param>
    internal static async Task<Swtpm> StartAsync(string? state = null)
    {
        var tpm = new Swtpm();
        if (state is not null)
        {
            File.Copy(state, tpm._folder[Path.GetFileName(state)]);
        }

        await tpm.SwitchOnAsync();
        File.CreateSymbolicLink(tpm._folder["tap.ctrl"], tpm._folder["tpm.ctrl"]);
        tpm._tap.Bind(new UnixDomainSocketEndPoint(tpm._folder["tap"]));
        tpm._tap.Listen();
        new Thread(tpm.Accept) { IsBackground = true }.Start();
        return tpm;
    }

    /// <summary>Cuts the power. The TPM keeps its lasting memory.</summary>
    internal void SwitchOff()
    {
        _process?.Kill();
        _process?.WaitForExit();
        _process?.Dispose();
        _process = null;
    }

    internal async Task SwitchOnAsync()
    {
        File.Delete(_folder["pid"]);
        Process process = _process = Process.Start(
            "swtpm",
            [
                .. "socket --tpm2 --flags not-need-init,startup-clear".Split(' '),
                .. (string[])["--tpmstate", $"dir={_folder.Path}", "--pid", $"file={_folder["pid"]}", "--log", $"file={_folder["log"]}"],
                .. (string[])["--server", $"type=unixio,path={_folder["tpm"]}", "--ctrl", $"type=unixio,path={_folder["tpm.ctrl"]}"],
            ]
        );

        // It writes this file after it has opened its sockets.
        await Eventually.HoldsAsync(() => File.Exists(_folder["pid"]) || process.HasExited);
        Assert.False(process.HasExited);
    }

    /// <summary>Runs a command of tpm2-tools on this TPM, such as <c>clear</c>.</summary>
    internal async Task<(int Status, string Said)> ToolAsync(params string[] command)
    {
        var start = new ProcessStartInfo("tpm2", command) { RedirectStandardOutput = true, RedirectStandardError = true };
        start.Environment["TPM2TOOLS_TCTI"] = DirectTcti;
        start.WorkingDirectory = _folder.Path;
        using Process tool = Process.Start(start)!;
        string[] said = await Task.WhenAll(tool.StandardOutput.ReadToEndAsync(), tool.StandardError.ReadToEndAsync());
        await tool.WaitForExitAsync();
        return (tool.ExitCode, string.Concat(said));
    }

    /// <summary>The handles of its persistent keys, as tpm2-tools prints them.</summary>
    internal async Task<string[]> PersistentAsync() =>
        (await ToolAsync("getcap", "handles-persistent")).Said.Split([' ', '-', '\n'], StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Destroys the TPM with all its memory. A second call does nothing.</summary>
    public void Dispose()
    {
        _tap.Dispose();
        SwitchOff();
        if (Directory.Exists(_folder.Path))
        {
            _folder.Dispose();
        }
    }

    /// <summary>Reads a command or a response. The second field of both is their length.</summary>
    private static byte[] Read(Stream from)
    {
        byte[] header = new byte[6];
        from.ReadExactly(header);
        byte[] whole = [.. header, .. new byte[BinaryPrimitives.ReadInt32BigEndian(header.AsSpan(2)) - header.Length]];
        from.ReadExactly(whole.AsSpan(header.Length));
        return whole;
    }

    private void Accept()
    {
        try
        {
            while (true)
            {
                Socket caller = _tap.Accept();
                new Thread(() => Pass(caller)) { IsBackground = true }.Start();
            }
        }
        catch (Exception closed) when (closed is SocketException or ObjectDisposedException)
        {
            // The test is over.
        }
    }

    /// <summary>The software stack opens a connection for each command.</summary>
    private void Pass(Socket socket)
    {
        using var caller = new NetworkStream(socket, ownsSocket: true);
        try
        {
            var exchange = new TpmExchange(Read(caller), []);
            lock (_chip)
            {
                uint failure = Before(exchange.Code);
                byte[] refusal = [0x80, 0x01, 0, 0, 0, 10, 0, 0, (byte)(failure >> 8), (byte)(failure & 0xFF)];
                exchange = exchange with { Response = failure == 0 ? Ask(exchange.Command) : refusal };
                Exchanges.Enqueue(exchange);
            }

            caller.Write(exchange.Response);
        }
        catch (Exception gone) when (gone is IOException or SocketException)
        {
            // The TPM is off, or the caller only wanted to know whether it is there.
        }
    }

    private byte[] Ask(byte[] command)
    {
        using var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        socket.Connect(new UnixDomainSocketEndPoint(_folder["tpm"]));
        using var tpm = new NetworkStream(socket);
        tpm.Write(command);
        return Read(tpm);
    }
}
