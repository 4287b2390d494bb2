using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Amazon.S3.Model;
using Custodian.Server.Settings;
using Custodian.Vault;
using Custodian.Vault.Service.Contents;
using Custodian.Vault.Service.Host;

namespace Custodian.Benchmarks;

/// <summary>
/// Uploads a file to a real vault on PostgreSQL and S3, and fetches it. Compares this with Amazon's client alone, at the same S3 server.
/// Every connection has TLS. The time in which the device encrypts or decrypts does not count.
/// </summary>
internal static class BucketBenchmark
{
    private const int Rounds = 5;
    private const int Megabytes = 200;
    private const int SmallMegabytes = Megabytes / 10;

    // 60 % of the speed takes 1 / 0.6 of the time.
    private const double Goal = 1.67;

    internal static IEnumerable<Row> Run() => RunAsync().GetAwaiter().GetResult();

    private static async Task<IEnumerable<Row>> RunAsync()
    {
        string ours = $"{Megabytes} MiB through the vault";
        Comparison stored = new("vault on S3: upload a file", "ms", ours, "PutObject of AWSSDK.S3", Goal);
        Comparison fetched = new("vault on S3: fetch a file", "ms", ours, "GetObject of AWSSDK.S3", Goal);
        Comparison memory = new("vault on S3: peak memory", "MiB", $"{Megabytes} MiB up and down", $"{SmallMegabytes} MiB") { Within = 16 };
        Row[] rows = [stored, fetched, memory];
        if (Variable("TESTS_POSTGRES") is not { } postgres || Variable("TESTS_S3") is not { } s3)
        {
            Array.ForEach(rows, row => row.Note = "PostgreSQL or SeaweedFS is missing");
            return rows;
        }

        await using Realm realm = await Realm.StartAsync(1);
        (string small, string large, string copy) = (realm.NewFile("small"), realm.NewFile("large"), realm.NewFile("copy"));
        await File.WriteAllBytesAsync(small, RandomNumberGenerator.GetBytes(SmallMegabytes << 20));
        await File.WriteAllBytesAsync(large, RandomNumberGenerator.GetBytes(Megabytes << 20));
        await using WitnessedVault vault = await WitnessedVault.CreateAsync(realm, nodesKeys: null, json => Share(json, postgres, s3));
        await vault.StartAsync();
        VaultClient device = await vault.OpenAsync(new MemoryVaultStore());
        S3Settings settings = ConfigurationLoader.Load(vault.ConfigFile, [], VaultConfiguration.Read).Configuration!.S3!;
        using var bucket = new BucketContents(settings);
        for (int round = -1; round < Rounds; round++)
        {
            Passage little = await PassAsync(vault, device, small, copy);
            Passage through = await PassAsync(vault, device, large, copy);
            (double put, double get) = await PassAloneAsync(settings, large, copy);

            // The vault would keep the objects for weeks, and the disk would fill up.
            await foreach (string name in bucket.ListAsync(CancellationToken.None))
            {
                await bucket.DeleteAsync(name, CancellationToken.None);
            }

            if (round >= 0)
            {
                stored.Add(through.PutMs, put);
                fetched.Add(through.GetMs, get);
                memory.Add(through.PeakMib, little.PeakMib);
            }
        }

        return rows;
    }

    private static async Task<Passage> PassAsync(WitnessedVault vault, VaultClient device, string file, string copy)
    {
        await File.WriteAllTextAsync($"/proc/{vault.ProcessId}/clear_refs", "5");
        var encrypted = new EndOfStage(VaultStage.Encrypting);
        var downloaded = new EndOfStage(VaultStage.Downloading);
        await using FileStream data = File.OpenRead(file);
        VaultItem item = await device.PutAsync(data, new VaultCard("file", "application/octet-stream"), encrypted);
        TimeSpan put = Stopwatch.GetElapsedTime(encrypted.At);

        long began;
        await using (FileStream target = File.Create(copy))
        {
            began = Stopwatch.GetTimestamp();
            await device.GetAsync(item.Id, target, progress: downloaded);
        }

        RequireSame(file, copy);
        await device.RemoveAsync(item.Id);
        string peak = File.ReadLines($"/proc/{vault.ProcessId}/status").Single(line => line.StartsWith("VmHWM:", StringComparison.Ordinal));
        return new Passage(
            put.TotalMilliseconds,
            Stopwatch.GetElapsedTime(began, downloaded.At).TotalMilliseconds,
            double.Parse(peak.Split(' ')[^2], CultureInfo.InvariantCulture) / 1024
        );
    }

    private static async Task<(double PutMs, double GetMs)> PassAloneAsync(S3Settings settings, string file, string copy)
    {
        using var client = S3Client.Open(settings);
        string key = settings.Prefix + "alone";
        await client.ListObjectsV2Async(new ListObjectsV2Request { BucketName = settings.Bucket, Prefix = key });
        var request = new PutObjectRequest
        {
            BucketName = settings.Bucket,
            Key = key,
            FilePath = file,
        };
        double put = await Clock.TimeAsync(() => client.PutObjectAsync(request));
        File.Delete(copy);
        double get = await Clock.TimeAsync(async () =>
        {
            using GetObjectResponse response = await client.GetObjectAsync(settings.Bucket, key);
            await response.WriteResponseStreamToFileAsync(copy, append: false, CancellationToken.None);
        });
        RequireSame(file, copy);
        await client.DeleteObjectAsync(settings.Bucket, key);
        return (put / 1000, get / 1000);
    }

    private static void Share(JsonObject configuration, string postgres, string s3)
    {
        string own = "bench" + RandomNumberGenerator.GetHexString(16, lowercase: true);
        (configuration["database"] ??= new JsonObject())["postgres"] = JsonSerializer.SerializeToNode(
            new
            {
                hosts = $"localhost:{File.ReadAllText(Path.Combine(postgres, "port"))}",
                database = "custodian",
                user = "custodian",
                schema = own,
                password_file = Path.Combine(postgres, "password"),
                ca_file = Path.Combine(postgres, "ca.pem"),
            }
        );
        configuration["contents"] = JsonSerializer.SerializeToNode(
            new
            {
                s3 = new
                {
                    endpoint = File.ReadAllText(Path.Combine(s3, "tls-endpoint")),
                    bucket = "custodian",
                    prefix = own,
                    access_key_id = File.ReadAllText(Path.Combine(s3, "access-key-id")),
                    secret_key_file = Path.Combine(s3, "secret-key"),
                    ca_file = Path.Combine(s3, "ca.pem"),
                },
            }
        );
    }

    private static string? Variable(string name) => Environment.GetEnvironmentVariable(name) is { Length: > 0 } value ? value : null;

    private static void RequireSame(string file, string copy)
    {
        if (!File.ReadAllBytes(file).AsSpan().SequenceEqual(File.ReadAllBytes(copy)))
        {
            throw new InvalidOperationException("another content came back");
        }
    }

    /// <param name="PeakMib">The highest resident memory of the vault meanwhile.</param>
    private sealed record Passage(double PutMs, double GetMs, double PeakMib);
}
