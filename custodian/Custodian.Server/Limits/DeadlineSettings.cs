using Custodian.Server.Settings;

namespace Custodian.Server.Limits;

/// <summary>The timeouts for clients (<c>limits:*</c>).</summary>
/// <param name="CallWait">How long a call may take to arrive, and then to find its places at the HSM and in the store.</param>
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

    /// <setting name="limits:call_wait_s">The longest wait of a call for the HSM and the database. A Delete also waits while a backup or
    /// <c>verify</c> reads; the client sends it again afterwards.</setting>
    /// <setting name="limits:handshake_s">The longest time for a TLS handshake, or for a load balancer's PROXY header before it.
    /// <c>status</c> waits this long for the server's answer.</setting>
    /// <setting name="limits:headers_s">The longest time for the headers of a request.</setting>
    /// <setting name="limits:keep_alive_s">How long an idle connection stays open.</setting>
    /// <setting name="limits:ping_s">After this silence, the server asks whether the client is still there.</setting>
    /// <setting name="limits:ping_answer_s">How long the server waits for the answer to that.</setting>
    /// <setting name="limits:lowest_bytes_per_second">The slowest transfer, after 5 s of grace.</setting>
    internal static DeadlineSettings Read(SettingsReader settings) =>
        new(
            ReadSeconds(settings, "call_wait", 30, LongestCallWait),
            ReadSeconds(settings, "handshake", 10, Minutes),
            ReadSeconds(settings, "headers", 10, Minutes),
            ReadSeconds(settings, "keep_alive", 120, Day),
            ReadSeconds(settings, "ping", 30, Day),
            ReadSeconds(settings, "ping_answer", 20, Minutes),
            settings.Number("limits:lowest_bytes_per_second", 240, 1, 1_000_000)
        );

    private static TimeSpan ReadSeconds(SettingsReader settings, string what, int fallback, int longest) =>
        TimeSpan.FromSeconds(settings.Number($"limits:{what}_s", fallback, 1, longest));
}
