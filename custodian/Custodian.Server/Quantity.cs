using System.Globalization;

namespace Custodian.Server;

/// <summary>A number of things in words.</summary>
internal static class Quantity
{
    /// <summary><c>1 record</c>, <c>2 records</c>.</summary>
    internal static string Of(long number, string thing) =>
        string.Create(CultureInfo.InvariantCulture, $"{number} {thing}{(number == 1 ? "" : "s")}");
}
