using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;

namespace Custodian.Node.Tests.Host;

/// <summary>A test that needs nginx with its module <c>stream</c>. It is skipped with a reason if that is missing.</summary>
internal sealed class NginxFactAttribute : FactAttribute
{
    public NginxFactAttribute([CallerFilePath] string? file = null, [CallerLineNumber] int line = -1)
        : base(file, line)
    {
        if (Nginx.Program is null || Nginx.StreamModule is null)
        {
            Skip = "needs nginx";
        }
    }
}

/// <summary>nginx on loopback in front of a node, with the configuration from docs/operators/appendix/containers.md.</summary>
internal sealed partial class Nginx : IAsyncDisposable
{
    private readonly Process _process;
    private readonly string _folder;
    private readonly TaskCompletionSource<bool> _isListening = new(TaskCreationOptions.RunContinuationsAsynchronously);

    private Nginx(Process process, string folder, IPEndPoint address) => (_process, _folder, Address) = (process, folder, address);

    /// <summary>The program on the PATH.</summary>
    internal static string? Program { get; } = Installed.Find("nginx");

    /// <summary>The module. In Debian it is a separate package.</summary>
    internal static string? StreamModule { get; } = Installed.Find("ngx_stream_module.so");

    internal IPEndPoint Address { get; }

    internal static async Task<Nginx> StartAsync(IPEndPoint node)
    {
        using Socket reserved = ReservePort();
        var address = (IPEndPoint)reserved.LocalEndPoint!;
        string folder = Directory.CreateTempSubdirectory("custodian-nginx-").FullName;
        string file = Path.Combine(folder, "nginx.conf");
        await File.WriteAllTextAsync(
            file,
            $$"""
            load_module {{StreamModule}};
            daemon off;
            pid {{folder}}/pid;
            error_log stderr notice;
            events {}
            {{Documented(address, node)}}
            """
        );
        var process = new Process
        {
            StartInfo = new ProcessStartInfo(Program!, ["-c", file, "-p", folder, "-e", "stderr"]) { RedirectStandardError = true },
        };
        var nginx = new Nginx(process, folder, address);
        process.ErrorDataReceived += (_, line) => nginx.See(line.Data);
        process.Start();
        process.BeginErrorReadLine();
        if (await nginx._isListening.Task.WaitAsync(Patience.Limit))
        {
            return nginx;
        }

        await nginx.DisposeAsync();
        throw new InvalidOperationException("nginx ended before it listened");
    }

    public async ValueTask DisposeAsync()
    {
        _process.Kill(entireProcessTree: true);
        await _process.WaitForExitAsync();
        _process.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    /// <summary>Reads the log: nginx starts a worker process as soon as it listens. Null means that the log has ended.</summary>
    private void See(string? line)
    {
        if (line is null || line.Contains("start worker process ", StringComparison.Ordinal))
        {
            _isListening.TrySetResult(line is not null);
        }
    }

    private static string Documented(IPEndPoint address, IPEndPoint node)
    {
        string block = Block().Match(Repository.Read("docs/operators/appendix/containers.md")).Groups[1].Value;
        string changed = Listen().Replace(block, $"listen {address};");
        changed = Upstream().Replace(changed, $"proxy_pass {node};");
        Assert.NotEqual(block, changed);
        return changed;
    }

    /// <summary>Keeps a port from others. nginx can still listen at it, because this socket allows reuse and does not listen.</summary>
    private static Socket ReservePort()
    {
        var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.ReuseAddress, true);
        return socket;
    }

    [GeneratedRegex("```nginx\n(.*?)```", RegexOptions.Singleline)]
    private static partial Regex Block();

    [GeneratedRegex("listen [^;]+;")]
    private static partial Regex Listen();

    [GeneratedRegex("proxy_pass [^;]+;")]
    private static partial Regex Upstream();
}
