namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>
/// The output of a process on one stream. It can be read while the process runs, and is complete when the stream has ended.
/// </summary>
internal sealed class Transcript
{
    private readonly StringBuilder _text = new();
    private readonly Lock _writing = new();
    private TaskCompletionSource _more = NewSignal();

    private Transcript(StreamReader source) => Ended = ReadAsync(source);

    /// <summary>The complete output, when the stream has ended.</summary>
    internal Task<string> Ended { get; }

    /// <summary>The output so far.</summary>
    internal string SoFar
    {
        get
        {
            lock (_writing)
            {
                return _text.ToString();
            }
        }
    }

    internal static Transcript Of(StreamReader source) => new(source);

    /// <summary>Waits until the output satisfies a condition, and returns it.</summary>
    /// <exception cref="TimeoutException">The condition is not met in time, or the stream ends. The message contains the output.</exception>
    internal async Task<string> UntilAsync(Predicate<string> holds)
    {
        using var patience = new CancellationTokenSource(Patience.Limit, TimeProvider.System);
        while (true)
        {
            bool ended = Ended.IsCompleted;
            Task more = Volatile.Read(ref _more).Task;
            string text = SoFar;
            if (holds(text))
            {
                return text;
            }

            if (ended || patience.IsCancellationRequested)
            {
                throw new TimeoutException($"what was waited for never came:\n{text}");
            }

            await Task.WhenAny(more, Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, patience.Token));
        }
    }

    private static TaskCompletionSource NewSignal() => new(TaskCreationOptions.RunContinuationsAsynchronously);

    private async Task<string> ReadAsync(StreamReader source)
    {
        var buffer = new char[4096];
        int read;
        while ((read = await source.ReadAsync(buffer)) > 0)
        {
            lock (_writing)
            {
                _text.Append(buffer, 0, read);
            }

            Interlocked.Exchange(ref _more, NewSignal()).SetResult();
        }

        Volatile.Read(ref _more).TrySetResult();
        return SoFar;
    }
}
