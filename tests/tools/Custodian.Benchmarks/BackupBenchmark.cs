using System.Text.Json.Nodes;
using Custodian.Vault;

namespace Custodian.Benchmarks;

/// <summary>Writes a backup of a real vault, over TLS on loopback, and compares that with an export of the same vault.</summary>
internal static class BackupBenchmark
{
    private const int Rounds = 3;
    private const double Goal = 1.2;

    internal static IEnumerable<Row> Run() =>
        [
            RunAsync("10,000 items of 100 bytes", count: 10_000, size: 100).GetAwaiter().GetResult(),
            RunAsync("1 GB in 10 items", count: 10, size: 100_000_000).GetAwaiter().GetResult(),
        ];

    private static async Task<Row> RunAsync(string what, int count, int size)
    {
        var row = new Comparison($"vault: back up {what}", "ms", "an encrypted file, synced to the disk", "an export", Goal);
        await using Realm realm = await Realm.StartAsync(1);
        await using WitnessedVault vault = await WitnessedVault.CreateAsync(realm, nodesKeys: null);
        await vault.StartAsync(settings: Unlimited.Settings);
        VaultClient device = await vault.OpenAsync(new MemoryVaultStore());
        (string folder, string file) = (realm.NewFile("export"), realm.NewFile("backup"));
        await WriteExportAsync(folder, count, size);
        await device.ImportAsync(folder);
        for (int round = -1; round < Rounds; round++)
        {
            Directory.Delete(folder, recursive: true);
            double export = await Clock.TimeAsync(() => device.ExportAsync(folder));
            double backup = await Clock.TimeAsync(() => device.BackupAsync(file));
            if (round >= 0)
            {
                row.Add(backup / 1000, export / 1000);
            }
        }

        return row;
    }

    /// <summary>An import fills a vault with few Changes.</summary>
    private static async Task WriteExportAsync(string folder, int count, int size)
    {
        Directory.CreateDirectory(folder);
        JsonArray items = [];
        for (int number = 0; number < count; number++)
        {
            await File.WriteAllBytesAsync(Path.Combine(folder, $"{number}"), RandomNumberGenerator.GetBytes(size));
            items.Add(
                new JsonObject
                {
                    ["path"] = $"{number}",
                    ["name"] = $"Item {number}",
                    ["type"] = "application/octet-stream",
                    ["id"] = $"{AttributeId.Draw()}",
                    ["version"] = 1,
                    ["changed"] = "2026-01-31T12:00:00Z",
                }
            );
        }

        await File.WriteAllTextAsync(Path.Combine(folder, "list.json"), new JsonObject { ["items"] = items }.ToJsonString());
    }
}
