namespace Custodian.Hsm.Tests.Isolation;

/// <summary>The deadline for calls that hang, on a clock that only the test moves.</summary>
/// <param name="events">The events of the HSM's processes.</param>
internal sealed class HangDeadline(SeenEvents events)
{
    internal static readonly TimeSpan Length = TimeSpan.FromSeconds(2);

    // The supervisor looks at the calls ten times in a deadline, and measures a call from its first look.
    private static readonly TimeSpan Look = Length / 10;

    internal TestClock Clock { get; } = new();

    /// <summary>Lets the supervisor look at the process once.</summary>
    internal void LookOnce() => Clock.Advance(Look);

    /// <summary>Lets the deadline of a call pass that hangs already.</summary>
    /// <param name="serves">Uses the process at the last moment, if other calls must still work then.</param>
    internal async Task PassAsync(Func<Task>? serves = null)
    {
        Clock.Advance(Look);
        Clock.Advance(Length);
        await (serves?.Invoke() ?? Task.CompletedTask);
        Assert.Empty(events.Of<HostFailed>());
        Clock.Advance(Look);
    }
}
