using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;

namespace Custodian.Server.Notices;

/// <summary>The JSON of a webhook (notices.md, "A webhook").</summary>
internal static class WebhookBody
{
    /// <param name="untilMs">When the event takes effect; 0 if it has no such time.</param>
    internal static byte[] Of(string type, long nowMs, JsonObject names, long untilMs = 0)
    {
        JsonNode data = names.DeepClone();
        if (untilMs != 0)
        {
            data["until"] = Time(untilMs);
        }

        var body = new JsonObject
        {
            ["type"] = type,
            ["timestamp"] = Time(nowMs),
            ["data"] = data,
        };
        return Encoding.UTF8.GetBytes(body.ToJsonString());
    }

    private static string Time(long ms) =>
        DateTimeOffset.FromUnixTimeMilliseconds(ms).ToString("yyyy-MM-dd'T'HH:mm:ss.fff'Z'", CultureInfo.InvariantCulture);
}
