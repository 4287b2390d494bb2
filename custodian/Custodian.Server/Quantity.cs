using System.Globalization;

namespace Custodian.Server;

/// <summary>A number with its noun.</summary>
internal static class Quantity
{
    /// <summary><c>1 record</c>, <c>2 records</c>.</summary>
    internal static string Of(long number, string noun) =>
        string.Create(CultureInfo.InvariantCulture, $"{number} {noun}{(number == 1 ? "" : "s")}");
}
