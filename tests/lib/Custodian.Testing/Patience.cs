namespace Custodian.Testing;

/// <summary>The one time limit of all tests.</summary>
internal static class Patience
{
    /// <summary>
    /// How long a test waits for a signal, and what harnesses set the product's own time-outs to. Even a very busy machine stays far below
    /// it, so only a fault reaches it. A test of a time-out uses a <see cref="TestClock"/> instead.
    /// </summary>
    internal static TimeSpan Limit { get; } = TimeSpan.FromMinutes(3);
}
