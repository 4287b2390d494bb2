using Custodian.Vault;

namespace Custodian.Benchmarks;

/// <summary>
/// Uploads a file to a real vault and fetches it, over TLS on loopback. Compares this with <c>curl</c> and nginx, which encrypt nothing but
/// the connection.
/// </summary>
internal static class TransferBenchmark
{
    private const int Rounds = 7;
    private const int Megabytes = 128;

    private const double Goal = 1.4;

    internal static IEnumerable<Row> Run() => RunAsync().GetAwaiter().GetResult();

    private static async Task<IEnumerable<Row>> RunAsync()
    {
        Comparison stored = NewRow(
            "vault: upload a file",
            "after its encryption, hashed and synced to the disk",
            "`curl` to nginx, synced too"
        );
        Comparison fetched = NewRow("vault: fetch a file", "checked and decrypted", "`curl` from nginx");
        await using Realm realm = await Realm.StartAsync(1);
        string file = realm.NewFile("file"),
            copy = realm.NewFile("copy");
        byte[] content = RandomNumberGenerator.GetBytes(Megabytes << 20);
        await File.WriteAllBytesAsync(file, content);
        await using WitnessedVault vault = await WitnessedVault.CreateAsync(realm, nodesKeys: null);
        await vault.StartAsync();
        VaultClient device = await vault.OpenAsync(new MemoryVaultStore());
        using NginxServer? nginx = await NginxServer.StartAsync(realm);
        for (int round = -1; round < Rounds && nginx is not null; round++)
        {
            VaultItem? item = null;
            var encrypted = new EndOfStage(VaultStage.Encrypting);
            await using (FileStream data = File.OpenRead(file))
            {
                item = await device.PutAsync(data, new VaultCard("file", "application/octet-stream"), encrypted);
            }

            double put = Stopwatch.GetElapsedTime(encrypted.At).TotalMicroseconds;
            double curlPut = Clock.Time(() =>
            {
                nginx.Curl("--upload-file", file);
                nginx.Sync();
            });
            double get = await Clock.TimeAsync(async () =>
            {
                await using FileStream target = File.Create(copy);
                await device.GetAsync(item!.Id, target);
            });
            Require(copy, content);
            double curlGet = Clock.Time(() => nginx.Curl("--output", copy));
            Require(copy, content);
            await device.RemoveAsync(item!.Id);
            if (round >= 0)
            {
                stored.Add(put / 1000, curlPut / 1000);
                fetched.Add(get / 1000, curlGet / 1000);
            }
        }

        stored.Note = fetched.Note = nginx is null ? "nginx or curl is missing" : null;
        return [stored, fetched];
    }

    private static Comparison NewRow(string name, string ours, string against) =>
        new(name, "ms", $"{Megabytes} MiB over TLS, {ours}", against, Goal);

    private static void Require(string file, byte[] content)
    {
        if (!File.ReadAllBytes(file).AsSpan().SequenceEqual(content))
        {
            throw new InvalidOperationException("another content came back");
        }
    }

    /// <summary>nginx with one folder that takes and gives files.</summary>
    private sealed class NginxServer(Process process, string folder, string authority, Uri address) : IDisposable
    {
        /// <summary>Starts it; null if nginx or curl is missing.</summary>
        internal static async Task<NginxServer?> StartAsync(Realm realm)
        {
            if (Machine.Say("nginx", "-v") is null || Machine.Say("curl", "--version") is null)
            {
                return null;
            }

            string folder = Directory.CreateDirectory(realm.NewFile("nginx")).FullName;
            realm.Surroundings.Authority.Issue(folder);
            var address = new Uri($"https://{NodeProcess.FreeAddress()}/file");
            string configuration = Path.Combine(folder, "nginx.conf");
            await File.WriteAllTextAsync(
                configuration,
                $$"""
                {{(Environment.UserName == "root" ? "user root;" : "")}}
                daemon off;
                pid {{folder}}/pid;
                events {}
                http {
                  access_log off;
                  client_body_temp_path {{folder}}/body;
                  proxy_temp_path {{folder}}/proxy;
                  fastcgi_temp_path {{folder}}/fastcgi;
                  uwsgi_temp_path {{folder}}/uwsgi;
                  scgi_temp_path {{folder}}/scgi;
                  client_max_body_size 0;
                  sendfile on;
                  server {
                    listen {{address.Authority}} ssl;
                    ssl_certificate {{folder}}/tls.pem;
                    ssl_certificate_key {{folder}}/tls.key;
                    ssl_protocols TLSv1.3;
                    root {{folder}};
                    dav_methods PUT;
                  }
                }
                """
            );
            var process = Process.Start(new ProcessStartInfo("nginx", ["-c", configuration, "-p", folder, "-e", $"{folder}/errors"]))!;
            var server = new NginxServer(process, folder, realm.CaFile, address);
            await WitnessedNodes.UntilAsync(
                () => Task.FromResult(Machine.Say("curl", "--silent", "--cacert", realm.CaFile, $"{address}") is not null),
                () => "nginx does not serve"
            );
            return server;
        }

        internal void Curl(params string[] arguments)
        {
            if (Machine.Say("curl", ["--silent", "--fail", "--cacert", authority, .. arguments, $"{address}"]) is null)
            {
                throw new InvalidOperationException("curl failed");
            }
        }

        /// <summary>Syncs the file to the disk, as a vault does before it answers.</summary>
        internal void Sync() => Machine.Say("sync", Path.Combine(folder, "file"));

        public void Dispose()
        {
            process.Kill(entireProcessTree: true);
            process.WaitForExit();
            process.Dispose();
        }
    }
}
