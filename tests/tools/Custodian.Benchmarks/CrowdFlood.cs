using Custodian.Protocol.Wire;
using Grpc.Core;

namespace Custodian.Benchmarks;

/// <summary>Logins and their sheets send Prepares and repeated Evaluates, and keep calls open, until this is disposed.</summary>
internal sealed class CrowdFlood : IAsyncDisposable
{
    /// <summary>Six sheets of five logins ask for more places than a node has.</summary>
    private const int HeldOfSheet = 75;

    private const int HeldOfLogin = 120;
    private const int CallersOfLogin = 4;
    private const int EvaluatingSheets = 3;

    private static readonly Marshaller<byte[]> Bytes = Marshallers.Create<byte[]>(
        (bytes, to) => to.Complete(bytes),
        from => from.PayloadAsNewBuffer()
    );

    /// <summary>As a stream, its headers go out although no request follows.</summary>
    private static readonly Method<byte[], byte[]> OpenDescribe = new(
        MethodType.ClientStreaming,
        "custodian.v1.Custody",
        "Describe",
        Bytes,
        Bytes
    );

    private readonly CancellationTokenSource _end = new();
    private readonly List<Task> _loops = [];
    private int _answers;
    private int _refusals;

    internal CrowdFlood(IEnumerable<CrowdPerson> people)
    {
        foreach (CrowdPerson person in people)
        {
            (RawCaller login, SoloRecord record) = person.Login();
            PrepareRequest prepare = person.NewPrepare(login);
            Repeat(CallersOfLogin, () => login.Client.PrepareAsync(prepare, login.Headers, cancellationToken: _end.Token).ResponseAsync);
            Evaluate(CallersOfLogin, record);
            Hold(HeldOfLogin, login);
            (RawCaller Caller, SoloRecord Record)[] sheets = person.Sheets();
            Array.ForEach(sheets[..EvaluatingSheets], sheet => Evaluate(1, sheet.Record));
            Array.ForEach(sheets[EvaluatingSheets..], sheet => Hold(HeldOfSheet, sheet.Caller));
        }
    }

    /// <summary>How many of its calls the HSM has served.</summary>
    internal int Answers => Volatile.Read(ref _answers);

    internal int Refusals => Volatile.Read(ref _refusals);

    public async ValueTask DisposeAsync()
    {
        await _end.CancelAsync();
        await Task.WhenAll(_loops);
        _end.Dispose();
    }

    /// <summary>The same attempt is charged only once, however often the HSM evaluates it.</summary>
    private void Evaluate(int callers, SoloRecord record)
    {
        SoloRecord.Attempt attempt = record.NewAttempt();
        Repeat(callers, () => record.EvaluateAsync(attempt, cancel: _end.Token).ResponseAsync);
    }

    /// <summary>A refused call waits long before its next try, because the flood shares the processors with the node.</summary>
    private void Hold(int calls, RawCaller caller)
    {
        CallInvoker invoker = caller.Channel.CreateCallInvoker();
        Repeat(calls, HoldAsync, pauseMs: 15_000);

        async Task HoldAsync()
        {
            using var call = invoker.AsyncClientStreamingCall(OpenDescribe, null, new(caller.Headers, cancellationToken: _end.Token));
            await call.ResponseAsync;
        }
    }

    private void Repeat(int callers, Func<Task> call, int pauseMs = 200) =>
        _loops.AddRange(Enumerable.Range(0, callers).Select(_ => RepeatAsync(call, TimeSpan.FromMilliseconds(pauseMs))));

    private async Task RepeatAsync(Func<Task> call, TimeSpan pause)
    {
        while (!_end.IsCancellationRequested)
        {
            try
            {
                await call();
                Interlocked.Increment(ref _answers);
            }
            catch (RpcException)
            {
                Interlocked.Increment(ref _refusals);
                await Task.Delay(pause, TimeProvider.System, _end.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
    }
}
