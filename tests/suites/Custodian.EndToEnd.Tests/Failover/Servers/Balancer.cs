using System.Net;

namespace Custodian.EndToEnd.Tests.Failover.Servers;

/// <summary>
/// nginx as a TCP balancer. It gives new connections to the replicas in turn. It checks no health, so calls also reach a replica that is
/// frozen or not ready.
/// </summary>
internal sealed class Balancer(string name, string folder, IEnumerable<IPEndPoint> replicas) : Machine(name)
{
    private readonly IPEndPoint _endPoint = NodeProcess.FreeAddress();

    /// <summary>The program on the PATH; null if it is missing.</summary>
    internal static string? Program { get; } = Installed.Find("nginx");

    /// <summary>The module <c>stream</c>; null if it is missing.</summary>
    internal static string? Module { get; } = Installed.Find("ngx_stream_module.so");

    internal string Address => $"https://{_endPoint}";

    protected override ChildProcess Launch()
    {
        string file = Path.Combine(Directory.CreateDirectory(folder).FullName, "nginx.conf");
        File.WriteAllText(
            file,
            $$"""
            load_module {{Module}};
            daemon off;
            master_process off;
            pid {{folder}}/pid;
            events {}
            stream {
              upstream replicas { {{string.Concat(replicas.Select(replica => $"server {replica} max_fails=0; "))}} }
              server { listen {{_endPoint}}; proxy_pass replicas; }
            }
            """
        );
        return ChildProcess.Start(Program!, ["-c", file, "-p", folder, "-e", "stderr"]);
    }

    /// <summary>nginx writes this file once it listens.</summary>
    protected override Task<bool> ServesAsync() => Task.FromResult(File.Exists(Path.Combine(folder, "pid")));
}
