using Custodian.Server.Log;

namespace Custodian.Node.Tests.Witnessing;

public sealed class WitnessPaceTests
{
    private readonly TestClock _clock = new();

    [Theory]
    [InlineData(60, new[] { 60, 120, 240, 480, 960, 1920, 3600, 3600 })]
    [InlineData(7200, new[] { 7200, 7200, 7200 })]
    [InlineData(0, new[] { 0, 0, 0 })]
    public void IsDue_TurnsFail_DoublesThePauseUpToAnHourUntilOneIsCosigned(int interval, int[] pauses)
    {
        var pace = new WitnessPace(TimeSpan.FromSeconds(interval), _clock);
        Assert.True(pace.IsDue);

        foreach (int pause in pauses)
        {
            pace.NoteAsked();
            Assert.Equal(pause, SecondsUntilDue(pace));
        }

        pace.NoteAsked();
        pace.NoteCosigned();
        Assert.Equal(interval, SecondsUntilDue(pace));
        pace.NoteAsked();
        Assert.Equal(interval, SecondsUntilDue(pace));
    }

    private int SecondsUntilDue(WitnessPace pace)
    {
        int seconds = 0;
        for (; !pace.IsDue; seconds++)
        {
            _clock.Advance(TimeSpan.FromSeconds(1));
        }

        return seconds;
    }
}
