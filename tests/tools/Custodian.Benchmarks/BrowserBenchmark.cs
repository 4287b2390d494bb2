using System.Text.Json;
using Custodian.Testing;

namespace Custodian.Benchmarks;

/// <summary>Runs the benchmarks of client-sdk/web in Chromium, and makes rows of their measurements.</summary>
internal static class BrowserBenchmark
{
    internal static IEnumerable<Row> Run(string filter)
    {
        string rows = Path.GetTempFileName();
        try
        {
            Measure(rows, filter);
            return [.. File.ReadLines(rows).Select(line => JsonSerializer.Deserialize<Measured>(line, JsonSerializerOptions.Web)!.ToRow())];
        }
        finally
        {
            File.Delete(rows);
        }
    }

    private static void Measure(string rows, string filter)
    {
        var start = new ProcessStartInfo("npx", ["vitest", "run", "--config", "vitest.bench.config.ts", "--reporter", "dot", filter])
        {
            WorkingDirectory = Repository.PathOf("client-sdk/web"),
            Environment = { ["BENCH_ROWS"] = rows },
            RedirectStandardOutput = true,
        };
        using Process vitest = Process.Start(start)!;
        Console.Error.Write(vitest.StandardOutput.ReadToEnd());
        vitest.WaitForExit();
        if (vitest.ExitCode != 0)
        {
            throw new InvalidOperationException("a benchmark in Chromium failed");
        }
    }

    /// <summary>A line that app/test/speed/rows.ts wrote. Each round has our value, and then the other one if there is one.</summary>
    internal sealed record Measured(
        string Name,
        string Unit,
        string Ours,
        string? Against,
        double? Reach,
        double? AtMost,
        double[][] Rounds
    )
    {
        internal Row ToRow()
        {
            if (Against is null)
            {
                Statement statement = new(Name, Unit, Ours, AtMost);
                Array.ForEach(Rounds, round => statement.Add(round[0]));
                return statement;
            }

            Comparison comparison = new(Name, Unit, Ours, Against, Reach);
            Array.ForEach(Rounds, round => comparison.Add(round[0], round[1]));
            return comparison;
        }
    }
}
