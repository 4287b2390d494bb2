using Custodian.Server.Log;
using Custodian.Server.Replicas;
using Custodian.Vault.Service.Contents;
using Custodian.Vault.Service.Host;
using Custodian.Vault.Tests.Service;
using Microsoft.Extensions.DependencyInjection;

namespace Custodian.Vault.Tests.Contents;

/// <summary>
/// Tests with replicas of a vault on one bucket. The first one leads, and Anna has an account. Their housekeeping runs only when a test asks
/// for it.
/// </summary>
public abstract class SharedBucketTests : IAsyncLifetime
{
    private protected readonly VaultFolder _folder = new(isShared: true);
    private protected readonly byte[] _content = new Draws("content").Bytes(600_000);

    /// <summary>The first replica's line to the bucket.</summary>
    private protected readonly BucketLine _line = new();
    private protected ServedVault _first = null!;
    private protected Device _anna = null!;

    private readonly List<ServedVault> _replicas = [];

    /// <summary>The test's own way to the bucket.</summary>
    private protected BucketContents Bucket => field ??= new BucketContents(TestBucket.S3(_folder.Data));

    public async ValueTask InitializeAsync()
    {
        _first = await StartAsync($"contents:s3:endpoint={_line.Address}");
        await Eventually.HoldsAsync(() => Get<Leadership>(_first).IsLeader && Get<OwnLog>(_first).IsWhole);
        _anna = await new Device(_first.ClientFor("anna"), new Person("anna")).BeginAsync();
        _line.TakeRequests();
    }

    public async ValueTask DisposeAsync()
    {
        foreach (ServedVault replica in _replicas)
        {
            await replica.DisposeAsync();
        }

        Bucket.Dispose();
        _line.Dispose();
        _folder.Dispose();
    }

    private protected static T Get<T>(ServedVault replica)
        where T : notnull => replica.Services.GetRequiredService<T>();

    private protected static string[] LocalFiles(ServedVault replica) => Directory.GetFiles(replica.Runtime.Store.Contents.Uploads);

    private protected Task<ServedVault> StartSecondAsync(params string[] settings) =>
        StartAsync(["data=second", "log:key_file=data/log.key", .. settings]);

    /// <summary>Anna's device, with what it knows now, at a replica.</summary>
    private protected Device AnnaAt(ServedVault replica) =>
        new(replica.ClientFor("anna"), _anna.Person) { Counter = _anna.Counter, Last = _anna.Last };

    private protected async Task<List<string>> ListAsync() => await Bucket.ListAsync(default).ToListAsync();

    private async Task<ServedVault> StartAsync(params string[] settings)
    {
        ServedVault replica = await ServedVault.StartAsync(_folder, clock: null, settings);
        _replicas.Add(replica);
        await Get<BucketHousekeeping>(replica).StopAsync(default);
        await Get<UploadSweep>(replica).StopAsync(default);
        return replica;
    }
}
