using System.Diagnostics.Metrics;
using Custodian.Server.Calls;
using Custodian.Server.Replicas;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Custodian.Server.Log;

/// <summary>Adds a witnessed log to a server.</summary>
internal static class WitnessedLogServices
{
    /// <summary>
    /// Registers the log, and the heartbeat that chooses who signs it. The server must register ServerStore and ILogSigner, and
    /// WitnessSettings if it has any.
    /// </summary>
    internal static void AddWitnessedLog(this IServiceCollection services)
    {
        services.AddPresence(provider =>
        {
            ServerStore store = provider.GetRequiredService<ServerStore>();
            return (store.Database.Options, store.Membership);
        });
        services.TryAddSingleton(WitnessSettings.None);
        services.AddSingleton(provider =>
        {
            WitnessSettings witnesses = provider.GetRequiredService<WitnessSettings>();
            return new LogPeers(witnesses.Peers.Length, witnesses.Answers);
        });
        services.AddSingleton(provider => provider.GetRequiredService<ServerStore>().Restore);
        services.AddSingleton<OwnLog>();
        services.AddLoop<CheckpointLoop>();
        services.AddSingleton<PeerKeys>();
        services.AddLoop<WitnessedLog>();
    }

    /// <summary>
    /// Lets anybody read the newest checkpoint, if the setting <c>log:public</c> allows it. In a busy log, that one seldom has the line of a
    /// public witness. So <c>?witness=NAME</c> gives the newest one that has it.
    /// </summary>
    internal static void MapLog(this WebApplication app)
    {
        if (app.Services.GetRequiredService<WitnessSettings>().IsLogPublic)
        {
            WitnessedLog log = app.Services.GetRequiredService<WitnessedLog>();
            app.MapGet("/log/checkpoint", context =>
                {
                    SignedNote? note = context.Request.Query["witness"] is [{ } name] ? log.CosignedBy(name) : log.Best?.Note;
                    return (note is null ? Results.NotFound() : Results.Text(note.ToString())).ExecuteAsync(context);
                })
                .GuardPlainCalls(app.Services);
        }
    }

    /// <summary>Measures whether the log is witnessed.</summary>
    internal static void MeasureLog(this WebApplication app)
    {
        Meter meter = app.Services.GetRequiredService<IMeterFactory>().Create(app.Services.GetRequiredService<ServiceProfile>().MeterName);
        WitnessSettings settings = app.Services.GetRequiredService<WitnessSettings>();
        WitnessedLog log = app.Services.GetRequiredService<WitnessedLog>();
        meter.CreateObservableGauge(
            "custodian.log.unconfirmed",
            () => settings.Peers.IsEmpty ? 0 : log.Age.TotalSeconds,
            "s",
            "Time since a majority of the peers last cosigned this server's log; 0 if it has no peers."
        );
    }
}
