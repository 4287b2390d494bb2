using System.Reflection;
using Custodian.EndToEnd.Tests.Harness;
using Grpc.Net.Client;
using Stub = Custodian.Vault.Protocol.Wire.Vault.VaultClient;

namespace Custodian.Vault.Tests.Service;

/// <summary><c>custodian-vault serve</c> as a process that can be killed.</summary>
internal sealed class VaultProcess : IAsyncDisposable
{
    private readonly VaultFolder _folder;
    private readonly ChildProcess _process;
    private readonly List<GrpcChannel> _channels = [];

    private VaultProcess(VaultFolder folder, ChildProcess process, Uri address) =>
        (_folder, _process, Address) = (folder, process, address);

    internal static string Program { get; } =
        typeof(VaultProcess).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>().Single(a => a.Key == "VaultProgram").Value!;

    internal Uri Address { get; }

    internal int Id => _process.Id;

    /// <summary>Starts it and waits until it serves.</summary>
    internal static async Task<VaultProcess> StartAsync(VaultFolder folder)
    {
        string ready = folder.At("ready");
        File.Delete(ready);
        ChildProcess process = ChildProcess.Start(Program, ["serve", "--config", folder.At("vault.json"), "--ready-file", ready]);
        using var patience = new CancellationTokenSource(Patience.Limit, TimeProvider.System);
        using var poll = new PeriodicTimer(TimeSpan.FromMilliseconds(20), TimeProvider.System);
        while (!File.Exists(ready))
        {
            Assert.False(process.HasExited, process.Error.SoFar + process.Output.SoFar);
            await poll.WaitForNextTickAsync(patience.Token);
        }

        return new VaultProcess(folder, process, new Uri(await File.ReadAllTextAsync(ready, patience.Token)));
    }

    internal Stub ClientFor(string subject) => ServedVault.Connect(_folder, Address, () => _folder.TokenFor(subject), _channels);

    internal Task<ProcessOutcome> WaitAsync() => _process.WaitAsync();

    internal bool HasExited => _process.HasExited;

    /// <summary>Stops it as systemd does.</summary>
    internal async Task<ProcessOutcome> StopAsync()
    {
        _process.Terminate();
        return await _process.WaitAsync();
    }

    public async ValueTask DisposeAsync()
    {
        _channels.ForEach(channel => channel.Dispose());
        await _process.DisposeAsync();
    }
}
