using Custodian.Server.Settings;

namespace Custodian.Server.Limits;

/// <summary>The timeouts for clients (<c>limits:*</c>).</summary>
/// <param name="CallWait">How long a call may take to arrive, and then to find its places at the HSM and in the store.</param>
/// <param name="Handshake">How long a TLS handshake may take.</param>
/// <param name="Headers">How long a request's headers may take.</param>
/// <param name="KeepAlive">How long a connection without a call is kept.</param>
/// <param name="Ping">After this time without data, the server sends the client a ping.</param>
/// <param name="PingAnswer">How long the client may take to answer the ping.</param>
/// <param name="LowestRate">The lowest rate of a request or an answer, in bytes a second. After some grace, a slower one is ended.</param>
internal sealed record DeadlineSettings(
    TimeSpan CallWait,
    TimeSpan Handshake,
    TimeSpan Headers,
    TimeSpan KeepAlive,
    TimeSpan Ping,
    TimeSpan PingAnswer,
    int LowestRate
)
{
    private const int LongestCallWait = 120;
    private const int Minutes = 300;
    private const int Day = 86_400;

    /// <summary>The longest <see cref="CallWait"/> that can be set.</summary>
    internal static TimeSpan MostCallWait { get; } = TimeSpan.FromSeconds(LongestCallWait);

    internal static DeadlineSettings Read(SettingsReader settings) =>
        new(
            ReadSeconds(settings, "call_wait", 30, LongestCallWait),
            ReadSeconds(settings, "handshake", 10, Minutes),
            ReadSeconds(settings, "headers", 10, Minutes),
            ReadSeconds(settings, "keep_alive", 120, Day),
            ReadSeconds(settings, "ping", 30, Day),
            ReadSeconds(settings, "ping_answer", 20, Minutes),
            settings.Number(settings.Renamed("limits:lowest_rate", "limits:lowest_bytes_per_second"), 240, 1, 1_000_000)
        );

    private static TimeSpan ReadSeconds(SettingsReader settings, string what, int fallback, int longest) =>
        TimeSpan.FromSeconds(settings.Number($"limits:{what}_s", fallback, 1, longest));
}
