using System.Text.Json;
using System.Text.Json.Nodes;
using Custodian.Benchmarks;

// tests/bench.sh runs this program. It prints the comparisons as a Markdown table and writes them as JSON. If a compared program is
// missing, its row says that it was skipped.
Patient.SwitchOff();
string? native = null,
    tool = null,
    json = null;
int runs = 1;
List<string> only = [];
bool isUnderstood = args is ["compare", ..] && args.Length % 2 == 1;
for (int i = 1; isUnderstood && i < args.Length; i += 2)
{
    switch (args[i])
    {
        case "--native":
            native = args[i + 1];
            break;
        case "--tool":
            tool = args[i + 1];
            break;
        case "--runs":
            isUnderstood = int.TryParse(args[i + 1], out runs) && runs > 0;
            break;
        case "--json":
            json = args[i + 1];
            break;
        case "--only":
            only.Add(args[i + 1]);
            break;
        default:
            isUnderstood = false;
            break;
    }
}

// The order is that of the table.
(string Name, Func<IEnumerable<Row>> Run)[] benchmarks =
[
    ("saturated", SaturatedBenchmark.Run),
    ("evaluate", EvaluateBenchmark.Run),
    ("deposit", DepositBenchmark.Run),
    ("overload", OverloadBenchmark.Run),
    ("tpm", () => [TpmBenchmark.Run(), .. SlowTpmBenchmark.Run()]),
    ("crowd", CrowdBenchmark.Run),
    ("kms", KmsBenchmark.Run),
    ("replicas", ReplicasBenchmark.Run),
    ("recovery", RecoveryBenchmark.Run),
    ("command", () => CommandBenchmark.Run(native, tool)),
    ("argon2id", Argon2idBenchmark.Run),
    ("scale", ScaleBenchmark.Run),
    ("sheets", SheetsBenchmark.Run),
    ("log", LogBenchmark.Run),
    ("memory", MemoryBenchmark.Run),
    ("notices", NoticesBenchmark.Run),
    ("business", BusinessBenchmark.Run),
    ("vault", VaultBenchmark.Run),
    ("transfer", TransferBenchmark.Run),
    ("backup", BackupBenchmark.Run),
    ("s3", BucketBenchmark.Run),
    ("news", ReceivedBenchmark.Run),
    ("browser", () => BrowserBenchmark.Run("--exclude=**/distance.bench.ts")),
    ("distance", () => BrowserBenchmark.Run("distance.bench.ts")),
];

if (args is ["isolation", .. var rest])
{
    return IsolationBenchmark.Run(rest);
}

if (!isUnderstood || only.Exists(name => !benchmarks.Any(b => b.Name == name)))
{
    Console.Error.WriteLine($"usage: compare [--only {string.Join('|', benchmarks.Select(b => b.Name))}]...");
    Console.Error.WriteLine("               [--runs N] [--native PROGRAM] [--tool PROGRAM] [--json FILE]");
    Console.Error.WriteLine("       isolation [sessions [rounds]]   operations through the HSM's process against the bare module");
    return 2;
}

JsonArray rows = [];
JsonObject whole = new()
{
    ["machine"] = Machine.ToJson(),
    ["versions"] = Machine.Versions(
        "softhsm2",
        "swtpm",
        "libtss2-esys-3.0.2-0",
        "argon2",
        "tang-common",
        "clevis",
        "age",
        "nginx",
        "chromium"
    ),
    ["rows"] = rows,
};
for (int run = 1; run <= runs; run++)
{
    Console.WriteLine(Row.Head);
    foreach ((string name, Func<IEnumerable<Row>> measure) in benchmarks.Where(b => only.Count == 0 || only.Contains(b.Name)))
    {
        Console.Error.WriteLine($"measuring {name}");
        foreach (Row row in measure())
        {
            Console.WriteLine(row.Text());
            JsonObject result = row.ToJson();
            result["run"] = run;
            rows.Add(result);
        }

        // The file is written after each benchmark, so that a later failure loses no results.
        if (json is not null)
        {
            File.WriteAllText(json, whole.ToJsonString(new JsonSerializerOptions { WriteIndented = true }) + "\n");
        }
    }

    Console.WriteLine();
}

if (runs > 1)
{
    Console.WriteLine(Runs.Table(rows));
}

return 0;
