using Custodian.Hsm.Sessions;

namespace Custodian.Hsm.Tests;

/// <summary>Tests how many calls may wait for the HSM, how long they wait, and in which order they are admitted.</summary>
public sealed class AdmissionTests : IDisposable
{
    private readonly TestClock time = new();
    private readonly HsmPin pin = new("1234"u8);

    public void Dispose() => pin.Dispose();

    [Fact]
    public async Task Enter_PlacesFree_AdmitsAtOnce()
    {
        var gate = Gate(places: 2, line: 0);

        Assert.NotNull(await EnterAsync(gate));
        Assert.NotNull(await EnterAsync(gate));
    }

    [Fact]
    public async Task Enter_NoPlaceAndNoLine_TurnsAwayAtOnce()
    {
        var gate = Gate(places: 1, line: 0);
        using var first = await EnterAsync(gate);

        Assert.Null(await EnterAsync(gate));
    }

    [Fact]
    public async Task Enter_LineFull_TurnsAwayOnlyTheNext()
    {
        var gate = Gate(places: 1, line: 2);
        var first = await EnterAsync(gate);
        var waiting = new[] { EnterAsync(gate), EnterAsync(gate) };

        Assert.Null(await EnterAsync(gate));
        first!.Dispose();

        Assert.NotNull(await waiting[0]);
        Assert.False(waiting[1].IsCompleted);
    }

    [Fact]
    public async Task Enter_SeveralRanks_AdmitsTheLowestFirstAndEachRankInItsOrder()
    {
        var gate = Gate(places: 1, line: 4);
        var held = await EnterAsync(gate);
        Task<HsmAdmission?>[] waiting = [.. ((int[])[2, 1, 0, 1]).Select(rank => EnterAsync(gate, new HsmTurn(rank)))];

        foreach (var next in (int[])[2, 1, 3, 0])
        {
            held!.Dispose();
            held = await waiting[next];
            Assert.NotNull(held);
        }
    }

    [Fact]
    public async Task Enter_LineFullOfAHigherRank_TurnsAwayItsLastCaller()
    {
        var gate = Gate(places: 1, line: 2);
        var held = await EnterAsync(gate);
        var (first, last) = (EnterAsync(gate, new HsmTurn(1)), EnterAsync(gate, new HsmTurn(1)));

        var urgent = EnterAsync(gate);

        Assert.Null(await last);
        held!.Dispose();
        Assert.NotNull(await urgent);
        Assert.False(first.IsCompleted);
    }

    [Fact]
    public async Task Enter_WithFewerPlaces_WaitsUntilTheHsmHasFewerCallsAndHoldsUpNobody()
    {
        var gate = Gate(places: 4, line: 4);
        var heavy = new HsmTurn(Rank: 3, Places: 1);
        var first = await EnterAsync(gate, heavy);
        var second = EnterAsync(gate, heavy);

        var urgent = await EnterAsync(gate);
        first!.Dispose();
        Assert.Single(time.Waits);
        Assert.False(second.IsCompleted);
        urgent!.Dispose();

        Assert.NotNull(await second);
    }

    [Fact]
    public async Task Enter_TurnedAway_TakesNoPlaceInLine()
    {
        var gate = Gate(places: 1, line: 1);
        var first = await EnterAsync(gate);
        var waiting = EnterAsync(gate);
        Assert.Null(await EnterAsync(gate));
        Assert.Null(await EnterAsync(gate));

        first!.Dispose();
        var second = await waiting;
        var next = EnterAsync(gate);
        second!.Dispose();

        Assert.NotNull(await next);
    }

    [Fact]
    public async Task Enter_WaitOver_IsTurnedAwayAndTheLineIsFree()
    {
        var gate = Gate(places: 1, line: 1);
        using var first = await EnterAsync(gate);
        var waiting = EnterAsync(gate);
        Assert.Single(time.Waits);

        time.Advance(TimeSpan.FromMilliseconds(1999));
        Assert.False(waiting.IsCompleted);
        time.Advance(TimeSpan.FromMilliseconds(1));

        Assert.Null(await waiting);
        Assert.Empty(time.Waits);
        Assert.False(EnterAsync(gate).IsCompleted);
    }

    [Fact]
    public async Task Enter_WaitOverThenPlaceFree_ThePlaceIsNotLost()
    {
        var gate = Gate(places: 1, line: 1);
        var first = await EnterAsync(gate);
        var waiting = EnterAsync(gate);
        time.Advance(TimeSpan.FromSeconds(2));
        Assert.Null(await waiting);

        first!.Dispose();

        Assert.NotNull(await EnterAsync(gate));
    }

    [Fact]
    public async Task Enter_Cancelled_ThrowsAndThePlaceIsNotLost()
    {
        var gate = Gate(places: 1, line: 1);
        var first = await EnterAsync(gate);
        using var cancellation = new CancellationTokenSource();
        var waiting = gate.EnterAsync(this, default, cancellation.Token).AsTask();

        await cancellation.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => waiting);
        first!.Dispose();
        Assert.NotNull(await EnterAsync(gate));
    }

    [Fact]
    public async Task Dispose_Twice_GivesOnePlaceBack()
    {
        var gate = Gate(places: 1, line: 0);
        var first = await EnterAsync(gate);

        first!.Dispose();
        first.Dispose();

        Assert.NotNull(await EnterAsync(gate));
        Assert.Null(await EnterAsync(gate));
    }

    [Fact]
    public async Task Dispose_WhileTheOperationRuns_GivesThePlaceBackAtItsEnd()
    {
        var gate = Gate(places: 1, line: 0);
        var first = await EnterAsync(gate);
        first!.Begin(this);

        first.Dispose();
        Assert.Null(await EnterAsync(gate));
        first.End();

        Assert.NotNull(await EnterAsync(gate));
        Assert.Null(await EnterAsync(gate));
    }

    [Fact]
    public async Task Begin_OfAnotherHsm_Throws()
    {
        using var admission = await EnterAsync(Gate(places: 1, line: 0));

        Assert.Throws<ArgumentException>(() => admission!.Begin(new object()));
    }

    [Fact]
    public async Task Close_CallersWait_AreTurnedAway()
    {
        var gate = Gate(places: 1, line: 1);
        using var first = await EnterAsync(gate);
        var waiting = EnterAsync(gate);

        gate.Close();

        Assert.Null(await waiting);
        Assert.Null(await EnterAsync(gate));
    }

    [Fact]
    public async Task Enter_LineTooSlow_TurnsAwayAtOnceWhoWouldWaitTooLong()
    {
        var gate = Gate(places: 1, line: 100);
        var served = await QueueAsync(gate, count: 60);

        // An operation ends every 50 ms, and a call may wait 2 s. So 40 calls can wait and be served in time.
        await ServeAsync(gate, served, count: 20, each: TimeSpan.FromMilliseconds(50));

        Assert.Null(await EnterAsync(gate));
        await ServeAsync(gate, served, count: 5, each: TimeSpan.FromMilliseconds(50));
        Assert.False(EnterAsync(gate).IsCompleted);
    }

    [Fact]
    public async Task Enter_HsmFallsSilent_TurnsAwayAtOnceAllButTheFirstInLine()
    {
        var gate = Gate(places: 1, line: 100);
        var served = await QueueAsync(gate, count: 30);
        await ServeAsync(gate, served, count: 20, each: TimeSpan.FromMilliseconds(1));
        var last = EnterAsync(gate);
        Assert.False(last.IsCompleted);

        // After this silence, the pace is 3 s for each place, and a call may wait 2 s. The calls that waited leave on other threads.
        time.Advance(TimeSpan.FromMinutes(1));
        Assert.All(await Task.WhenAll(served.Skip(1).Append(last)), Assert.Null);

        var (first, second) = (EnterAsync(gate), EnterAsync(gate));
        Assert.False(first.IsCompleted);
        Assert.True(second.IsCompleted);
        Assert.Null(await second);
    }

    [Fact]
    public async Task Enter_AfterTheLineWasEmpty_WaitsWhateverTheFormerPace()
    {
        var gate = Gate(places: 1, line: 100);
        var served = await QueueAsync(gate, count: 19);
        await ServeAsync(gate, served, count: 19, each: TimeSpan.FromMilliseconds(100));
        (await served.Dequeue())!.Dispose();
        using var only = await EnterAsync(gate);

        Assert.All(Enumerable.Range(0, 50).Select(_ => EnterAsync(gate)), waiting => Assert.False(waiting.IsCompleted));
    }

    /// <summary>Admits one call and lets <paramref name="count"/> calls wait behind it. Returns them in order.</summary>
    private async Task<Queue<Task<HsmAdmission?>>> QueueAsync(AdmissionGate gate, int count)
    {
        var line = new Queue<Task<HsmAdmission?>>();
        line.Enqueue(Task.FromResult(await EnterAsync(gate)));
        for (var i = 0; i < count; i++)
        {
            line.Enqueue(EnterAsync(gate));
        }
        return line;
    }

    private async Task ServeAsync(AdmissionGate gate, Queue<Task<HsmAdmission?>> line, int count, TimeSpan each)
    {
        for (var i = 0; i < count; i++)
        {
            time.Advance(each);
            (await line.Dequeue())!.Dispose();
            await line.Peek();
        }
    }

    private Task<HsmAdmission?> EnterAsync(AdmissionGate gate, HsmTurn turn = default) =>
        gate.EnterAsync(this, turn, CancellationToken.None).AsTask();

    private AdmissionGate Gate(int places, int line) =>
        new(
            new Pkcs11HsmOptions
            {
                ModulePath = SoftHsmDirectory.ModulePath,
                TokenLabel = "t",
                Pin = pin,
                MaxAdmitted = places,
                MaxWaiting = line,
                TimeProvider = time,
            }
        );
}
