using System.Globalization;
using System.Text.Json.Nodes;

namespace Custodian.Benchmarks;

internal abstract record Row
{
    internal const string Head = """
        | row | ours | against | ours, median (10 % to 90 %) | against | ratio | goal | |
        |---|---|---|---|---|---|---|---|
        """;

    /// <summary>A remark: the reason why the row was not measured, or another observation.</summary>
    internal string? Note { get; set; }

    /// <summary>The row in Markdown.</summary>
    internal abstract string Text();

    /// <summary>The row in bench.json.</summary>
    internal abstract JsonObject ToJson();

    /// <summary>Three digits are enough for the precision of such machines.</summary>
    internal static string Number(double value) =>
        value.ToString(
            Math.Abs(value) switch
            {
                0 => "0",
                >= 100 => "#,##0",
                >= 10 => "0.0",
                >= 0.1 => "0.00",
                _ => "0.0E-0",
            },
            CultureInfo.InvariantCulture
        );

    private protected static string Spread(Sample sample) =>
        $"{Number(sample.Median)} ({Number(sample.Quantile(0.1))} to {Number(sample.Quantile(0.9))})";

    private protected static JsonObject? ToJson(Sample sample) =>
        sample.IsEmpty
            ? null
            : new JsonObject
            {
                ["rounds"] = sample.Count,
                ["median"] = sample.Median,
                ["p10"] = sample.Quantile(0.1),
                ["p90"] = sample.Quantile(0.9),
                ["least"] = sample.Quantile(0),
                ["most"] = sample.Quantile(1),
            };

    /// <summary>The median decides, even if the values vary widely.</summary>
    private protected static string Met(Sample sample, double most) => sample.Median <= most ? "met" : "missed";
}
