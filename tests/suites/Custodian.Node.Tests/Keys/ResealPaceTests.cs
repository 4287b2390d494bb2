namespace Custodian.Node.Tests.Keys;

/// <summary>The rate of resealing, and its metrics.</summary>
public sealed class ResealPaceTests : SealedNodeTests
{
    [Fact]
    [Trait("Stage", "node")]
    public async Task Watch_Rate_IsKept()
    {
        await _node.AddAsync(20);
        uint version = await _node.RotateSealAsync();
        long began = TimeProvider.System.GetTimestamp();

        await using (_node.Watch(rate: 20))
        {
            await _node.ResealedAsync(version);
        }

        Assert.True(TimeProvider.System.GetElapsedTime(began) > TimeSpan.FromSeconds(0.9));
    }

    [Fact]
    public async Task Watch_RateIsZero_ResealsNothing()
    {
        await _node.AddAsync(2);
        uint version = await _node.RotateSealAsync();

        await using (_node.Watch(rate: 0))
        {
            await Eventually.HoldsAsync(async () => (await _node.UseAsync()).FirstUseMs.ContainsKey((KeyPurpose.Seal, version)));
        }

        Assert.Equal(2, (await _node.UseAsync()).SealedBefore(version));
    }

    [Fact]
    public async Task Watch_Metrics_CountResealedAndRemainingRecords()
    {
        await _node.AddAsync(5);
        uint version = await _node.RotateSealAsync();
        using var measured = new Measured(_node.Meters);

        await using (_node.Watch())
        {
            await _node.ResealedAsync(version);
            await Eventually.HoldsAsync(() => measured.All.Count(m => m.What == "custodian.reseal.records") == 5);
        }

        measured.Observe();
        Assert.Equal(0, measured.All.Last(m => m.What == "custodian.reseal.left").Value);
    }
}
