using Custodian.Node.Tests.Storage;
using Custodian.Node.Tests.Witnessing;
using Custodian.Node.Witnessing;
using Custodian.Protocol.Sets;
using Custodian.Server.Log;
using Microsoft.Extensions.Logging;

namespace Custodian.Node.Tests.Replicas;

/// <summary>Two replicas of a node are one witness.</summary>
[Trait("Stage", "node")]
public sealed class SharedWitnessTests : IAsyncLifetime
{
    private readonly StoreFolder _folder = new(isShared: true);
    private readonly SketchedLog _log = new();
    private readonly TestLog _lines = new();
    private readonly NodeStore[] _stores;
    private readonly Witness[] _replicas;

    public SharedWitnessTests()
    {
        string file = _folder.PathOf("log-keys.json");
        File.WriteAllText(file, $$"""{ "{{_log.Node}}": ["{{_log.Key}}", "{{_log.WitnessKey}}"] }""");
        var settings = new WitnessSettings { Peers = [new NodeDraft { Id = _log.Node }], KeysFile = file };
        var keys = new PeerKeys(settings, new Logger<PeerKeys>(_lines));
        _stores = [_folder.Open(), _folder.Open()];
        _replicas = [.. _stores.Select(store => new Witness(settings, keys, store, TimeProvider.System, new Logger<Witness>(_lines)))];
    }

    /// <summary>Both replicas have cosigned the first nine entries.</summary>
    public async ValueTask InitializeAsync()
    {
        Assert.Equal(200, await AddAsync(0, _log.Grow(9).Request(0)));
        Assert.Equal(200, await AddAsync(1, _log.Request(9)));
    }

    [Fact]
    public async Task Add_BothSidesOfAForkAtOnceAtTwoReplicas_CosignsOneAndKeepsTheEvidence()
    {
        byte[][] sides = [_log.Grow(12).Request(9), _log.Grow(12, from: 9, mark: "other").Request(9)];

        int[] answers = await _folder.Options.EditBeforeWriteAsync("SELECT 1", () =>
            Task.WhenAll(AddAsync(0, sides[0]), AddAsync(1, sides[1]))
        );

        Assert.Equal([200, 409], answers.Order());
        Assert.Single(_folder.Options.Read(WitnessTables.ReadForks));
        Assert.Contains("forked its audit log", Assert.Single(_lines.TakeWarnings()), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Newest_AnotherReplicaCosignedSince_IsThatCheckpoint()
    {
        await AddAsync(0, _log.Grow(12).Request(9));

        Assert.StartsWith(_log.Checkpoint().Text, await NewestAsync(1), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Add_WitnessDatabaseWasPutBack_StillRefusesTheOtherSideOfWhatItCosigned()
    {
        string backup = _folder.Options.SaveRows();
        string cosigned = _log.Grow(12).Checkpoint().Text;
        await AddAsync(0, _log.Request(9));
        _folder.Tamper(backup);

        Assert.Equal(409, await AddAsync(0, _log.Grow(13, from: 9, mark: "other").Request(9)));
        Assert.StartsWith(cosigned, await NewestAsync(0), StringComparison.Ordinal);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (NodeStore store in _stores)
        {
            await store.DisposeAsync();
        }

        Array.ForEach(_replicas, replica => replica.Dispose());
        _log.Dispose();
        _folder.Dispose();
        _lines.Dispose();
    }

    private async Task<int> AddAsync(int replica, byte[] body) => (await _replicas[replica].AddAsync(body, CancellationToken.None)).Status;

    private async Task<string> NewestAsync(int replica) =>
        (await _replicas[replica].NewestAsync(Encoding.UTF8.GetBytes(_log.Sign(0).ToString()), CancellationToken.None)).Text;
}
