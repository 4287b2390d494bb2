using System.Globalization;
using Custodian.Client;
using Custodian.Vault;
using JsonObject = System.Text.Json.Nodes.JsonObject;

namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>
/// Sets the product's own time-outs to minutes, so that none of them fires on a busy machine. The harness applies this to every client,
/// node, vault and command. A test with a silent node shortens only the time-out that it needs.
/// </summary>
internal static class Patient
{
    /// <summary>Makes the waits of <c>custody</c> longer. With an empty value, they have their usual lengths.</summary>
    internal const string CustodyVariable = "CUSTODY_TIMEOUT";

    private static readonly int Seconds = (int)Patience.Limit.TotalSeconds;

    private static bool s_isOn = true;

    /// <summary>Keeps the product's defaults in this process. Programs that measure the product call this first.</summary>
    internal static void SwitchOff() => s_isOn = false;

    internal static void ApplyTo(CustodianClientOptions options)
    {
        if (s_isOn)
        {
            options.ConnectTimeout = options.AttemptTimeout = options.SlowNodeGrace = options.Patience = Patience.Limit;
        }

        // A test ends its outage only after the call, and a measurement must count the failure.
        options.OutageTimeout = TimeSpan.Zero;
    }

    internal static VaultOptions AppliedTo(VaultOptions options) =>
        s_isOn ? options with { ConnectTimeout = Patience.Limit, SilenceTimeout = Patience.Limit } : options;

    /// <summary>Changes the environment of a process that is or starts <c>custody</c>.</summary>
    internal static void ApplyToEnvironment(IDictionary<string, string?> environment) =>
        environment[CustodyVariable] = s_isOn ? Seconds.ToString(CultureInfo.InvariantCulture) : "";

    /// <summary>Changes the configuration of a node.</summary>
    internal static void ApplyToNode(JsonObject configuration)
    {
        ApplyToServer(configuration);
        if (s_isOn)
        {
            configuration["hsm"]!["deadline_ms"] = 1000 * Seconds;

            // The setting allows no more.
            configuration["hsm"]!["wait_ms"] = 60_000;
        }
    }

    /// <summary>Changes the settings that nodes and vaults share.</summary>
    internal static void ApplyToServer(JsonObject configuration)
    {
        if (s_isOn)
        {
            configuration["limits"] = new JsonObject
            {
                // The setting allows no more.
                ["call_wait_s"] = 120,
                ["handshake_s"] = Seconds,
                ["headers_s"] = Seconds,
                ["ping_answer_s"] = Seconds,
                ["lowest_bytes_per_second"] = 1,

                // A call fails if it is sent just when the server closes its idle connection.
                ["keep_alive_s"] = 86_400,
            };
        }
    }
}
