using System.Globalization;

namespace Custodian.Cli.Tests.Harness;

/// <summary>Days for the option <c>--until</c>.</summary>
internal static class Days
{
    /// <summary>A date, because "30d" would mean another day if midnight came between the question and the consent.</summary>
    internal static string NextMonth { get; } =
        TimeProvider.System.GetUtcNow().AddDays(30).ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
}
