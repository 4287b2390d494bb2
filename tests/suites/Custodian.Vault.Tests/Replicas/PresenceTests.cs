using System.Diagnostics.Metrics;
using Custodian.Server;
using Custodian.Server.Host;
using Custodian.Server.Replicas;
using Custodian.Server.Tls;
using Custodian.Vault.Service.Host;
using Custodian.Vault.Tests.Service;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;

namespace Custodian.Vault.Tests.Replicas;

/// <summary>A whole server with its heartbeat.</summary>
[Trait("Stage", "vault")]
public sealed class PresenceTests : IDisposable
{
    private readonly VaultFolder _folder = new(isShared: true);

    [Fact]
    public async Task Serve_WhileACommandIsAlone_StopsWithAFailureAndDoesNotStartAgain()
    {
        Assert.Equal(0, await _folder.RunAsync("init"));
        Task<int> serving = ServeAsync();
        await Eventually.HoldsAsync(() => serving.IsCompleted || File.Exists(_folder.At("ready")));

        // A command gets the lease like this while the replica is frozen.
        _folder.Edit($"INSERT INTO leases VALUES ('{Lease.Alone}', 'a command', 0, {long.MaxValue})");

        Assert.Equal(ExitCode.Failed, await serving.WaitAsync(Patience.Limit));
        Assert.Empty(_folder.Database.Read(sql => ReplicaTable.ReadLive(sql, DateTimeOffset.UnixEpoch)));
        Assert.Contains("wait for its end", (await Assert.ThrowsAsync<OperatorException>(ServeAsync)).Message);
    }

    [Fact]
    public async Task Metrics_OfTheOnlyReplica_ShowThatItLeadsAndCountANewConnection()
    {
        await using ServedVault vault = await ServedVault.StartAsync(_folder);
        await vault.WaitForCheckpointAsync();
        await vault.Runtime.Store.Database.BreakWriterAsync();
        await vault.Runtime.Store.Database.UseAllConnectionsAsync(CancellationToken.None);

        Dictionary<string, double> values = Measure(vault);

        Assert.Equal((1, 1), (values["custodian.replica.leads"], values["custodian.replicas.live"]));
        Assert.Equal(1, values["custodian.store.reconnections"]);
        Assert.InRange(values["custodian.leader.lease_age"], -1, Patience.Limit.TotalSeconds);
    }

    public void Dispose() => _folder.Dispose();

    private static Dictionary<string, double> Measure(ServedVault vault)
    {
        Dictionary<string, double> values = [];
        IMeterFactory meters = vault.Services.GetRequiredService<IMeterFactory>();
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, _) =>
        {
            if (instrument.IsObservable && instrument.Meter.Scope == meters)
            {
                listener.EnableMeasurementEvents(instrument);
            }
        };
        listener.SetMeasurementEventCallback<int>((instrument, value, _, _) => values[instrument.Name] = value);
        listener.SetMeasurementEventCallback<long>((instrument, value, _, _) => values[instrument.Name] = value);
        listener.SetMeasurementEventCallback<double>((instrument, value, _, _) => values[instrument.Name] = value);
        listener.Start();
        listener.RecordObservableInstruments();
        return values;
    }

    private async Task<int> ServeAsync()
    {
        VaultConfiguration configuration = _folder.Load();
        await using VaultRuntime runtime = await VaultRuntime.OpenAsync(configuration, NullLogger.Instance, CancellationToken.None);
        return await ServerRun.ServeAsync(runtime, ServerCertificate.Load(configuration.Tls), _folder.At("ready"), CancellationToken.None);
    }
}
