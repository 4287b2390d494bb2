using System.Globalization;
using Custodian.Hsm.Operations;

namespace Custodian.Hsm.Isolation.Supervision;

/// <summary>Why a process must end, or has ended.</summary>
internal sealed record HostFault(HostEndCause Cause, string Detail);

/// <summary>How a process ended.</summary>
internal sealed record HostEnd(HostFault Fault, int ExitStatus, int AbandonedCalls);

/// <summary>
/// One process that holds the HSM: its calls, and the checks on it. If it breaks a rule, it is killed. Its calls fail only when it has
/// ended and all its answers are read. Only then is it certain that nobody has their results.
/// </summary>
internal sealed class HostChild
{
    /// <summary>A younger process is not replaced for its memory, because a new one would need as much.</summary>
    private static readonly TimeSpan SettlingTime = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan LastWords = TimeSpan.FromSeconds(2);

    private readonly SpawnedHost host;
    private readonly HostAssignment assignment;
    private readonly IsolationOptions options;
    private readonly TimeProvider time;
    private readonly CallTable calls;
    private readonly FrameOutput requests;
    private readonly TaskCompletionSource answersEnded = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource<HostFault> failed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource<RecycleCause> recycleDue = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly long startedAt;
    private ITimer? pulse;
    private long keysUsed;
    private int suspected;

    private HostChild(SpawnedHost host, HostAssignment assignment)
    {
        (this.host, this.assignment, options, time) = (host, assignment, assignment.Isolation, assignment.Time);
        Authorised = assignment.Authorised;
        calls = new CallTable(assignment.Hsm.Sessions, time);
        requests = new FrameOutput(host.Input);
        startedAt = time.GetTimestamp();
        StartThread("answers", ReadAnswers);
        StartThread("words", () => new LineRelay(line => options.Observer(new HostOutputLine(host.Id, line))).Run(host.Errors));
        Ended = RunToEndAsync();
    }

    public int Id => host.Id;

    /// <summary>The authorised keys that the process got last.</summary>
    public IReadOnlyList<TokenKey>? Authorised { get; private set; }

    /// <summary>The report that the process sent when it became ready.</summary>
    public HostReady? Ready { get; private set; }

    public TimeSpan Age => time.GetElapsedTime(startedAt);

    /// <summary>Completes when the process works but should be replaced.</summary>
    public Task<RecycleCause> RecycleDue => recycleDue.Task;

    /// <summary>Completes when the process must not be used any more.</summary>
    public Task<HostFault> Failed => failed.Task;

    /// <summary>Completes when the process has ended and each of its calls has a result.</summary>
    public Task<HostEnd> Ended { get; }

    /// <summary>Starts a process and waits until it is ready.</summary>
    /// <exception cref="HsmException">It did not become ready, and has ended.</exception>
    /// <exception cref="OperationCanceledException">The wait was cancelled, and the process has ended.</exception>
    public static async Task<HostChild> StartAsync(HostAssignment assignment, CancellationToken stop)
    {
        var spawned = SpawnedHost.Start(assignment.Isolation.Program);
        var child = new HostChild(spawned, assignment);
        try
        {
            child.Ready = await child.OpenAsync(stop).ConfigureAwait(false);
            child.Watch();
            return child;
        }
        catch
        {
            child.Condemn(HostEndCause.Retired, "it did not become ready");
            await child.Ended.ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>Sends a request, and gives its answer. Returns null if the process takes no more.</summary>
    public Task<T>? TrySendAsync<T>(Request<T> request)
    {
        var frame = request.ToFrame();
        var call = new PendingCall<T>(request);
        if (!calls.TryAdd(call, out var id))
        {
            frame.Dispose();
            return null;
        }
        requests.Send(id, frame);
        if (request.UsesKey && Interlocked.Increment(ref keysUsed) == options.RecycleAfter)
        {
            recycleDue.TrySetResult(RecycleCause.Count);
        }
        return call.Task;
    }

    /// <summary>Has the process look for its keys again, and sends it the authorised keys.</summary>
    /// <exception cref="HsmException">The process refused.</exception>
    public async Task<KeyInventory> RefreshAsync(IReadOnlyList<TokenKey>? authorised)
    {
        var refreshed = TrySendAsync(new RefreshOperation(authorised)) ?? throw Failure("The HSM's process is gone before it served.");
        var found = await refreshed.ConfigureAwait(false);
        Authorised = authorised;
        return found;
    }

    /// <summary>Sends no further calls, waits for the running ones, and ends the process.</summary>
    public async Task RetireAsync()
    {
        calls.Close();
        await Task.WhenAny(calls.Drained, Ended).ConfigureAwait(false);
        failed.TrySetResult(new HostFault(HostEndCause.Retired, "its work was done"));
        host.CloseInput();
        try
        {
            await Ended.WaitAsync(options.Deadline, time).ConfigureAwait(false);
        }
        catch (TimeoutException)
        {
            host.Kill();
        }
        await Ended.ConfigureAwait(false);
    }

    private async Task<HostReady> OpenAsync(CancellationToken stop)
    {
        var opening = TrySendAsync(new OpenRequest(assignment.Hsm, Authorised, assignment.Pin))
            ?? throw Failure("The HSM's process is gone: it ended as soon as it had started.");
        try
        {
            return await opening.WaitAsync(options.StartDeadline, time, stop).ConfigureAwait(false);
        }
        catch (TimeoutException)
        {
            var limit = options.StartDeadline.TotalSeconds.ToString("0.#", CultureInfo.InvariantCulture);
            throw Failure($"The HSM's process was not ready within {limit} s; if the HSM is only slow, raise hsm:deadline_ms.");
        }
    }

    private void Watch()
    {
        var interval = TimeSpan.FromMilliseconds(Math.Clamp(options.Deadline.TotalMilliseconds / 10, 10, 500));
        pulse = time.CreateTimer(_ => Check(), null, interval, interval);
    }

    private void Check()
    {
        if (calls.AnyHangs(options.Deadline))
        {
            Condemn(HostEndCause.Hung, $"an operation took longer than {options.Deadline.TotalMilliseconds:0} ms");
            return;
        }
        var resident = host.ResidentBytes();
        if (resident > options.MemoryLimit)
        {
            Condemn(HostEndCause.OutOfMemory, $"it took {resident >> 20} MiB of {options.MemoryLimit >> 20} MiB");
        }
        else if (resident > options.MemoryLimit / 4 * 3 && Age > SettlingTime)
        {
            recycleDue.TrySetResult(RecycleCause.Memory);
        }
    }

    /// <summary>Kills the process. The first reason is kept.</summary>
    private void Condemn(HostEndCause cause, string detail)
    {
        failed.TrySetResult(new HostFault(cause, detail));
        calls.Close();
        host.Kill();
    }

    private void ReadAnswers()
    {
        try
        {
            using var frames = new FrameInput(host.Output, waitsAsBatch: true);
            while (frames.TryRead(out var answer))
            {
                Take(answer);
            }
            Condemn(HostEndCause.Died, "it ended by itself, or was killed");
        }
        catch (MalformedFrameException e)
        {
            Condemn(HostEndCause.BadFrame, e.Message.TrimEnd('.'));
        }
        catch (Exception e) when (e is IOException or ObjectDisposedException)
        {
            Condemn(HostEndCause.Died, "its answers cannot be read");
        }
        answersEnded.SetResult();
    }

    private void Take(Frame answer)
    {
        if (!calls.TryFind(answer.Id, out var call))
        {
            throw new MalformedFrameException("An answer to what was not asked.");
        }
        var fields = new FrameReader(answer.Payload);
        switch (answer.Kind)
        {
            case FrameKind.Done:
                call.Complete(fields);
                break;
            case FrameKind.Failed:
                var failure = FailureFrame.Read(fields);
                // After a refused PIN each call fails with it. Observers write it down once.
                var isNew = failure.IsOfUnexplainedLogin || (failure.IsOfRefusedPin && assignment.RefusedPin is null);
                if (failure.IsOfRefusedPin)
                {
                    assignment.RefusePin(failure);
                }
                if (isNew)
                {
                    assignment.Unexplained.Note(failure);
                    options.Observer(new HostLoginFailed(host.Id, failure));
                }
                call.Fail(failure);
                Suspect(failure);
                break;
            default:
                throw new MalformedFrameException($"A frame of kind {answer.Kind} where an answer was due.");
        }
        calls.Remove(answer.Id);
    }

    // Bad input is not the HSM's fault, and a refused PIN is not sent again. After any other failure the canary decides.
    private void Suspect(HsmException failure)
    {
        var cleared = failure.Class is HsmErrorClass.Data or HsmErrorClass.Pin || Ready is null;
        if (!cleared && Interlocked.Exchange(ref suspected, 1) == 0)
        {
            _ = Task.Run(() => SendCanaryAsync(failure));
        }
    }

    private async Task SendCanaryAsync(HsmException suspicion)
    {
        if (TrySendAsync(new ProbeOperation()) is not { } canary)
        {
            return;
        }
        try
        {
            await canary.ConfigureAwait(false);
            if (suspicion.IsOfUnexplainedLogin)
            {
                // This process had lost its login, so it has logged in again. Otherwise a session from before proves nothing of the PIN.
                assignment.Unexplained.Succeeded();
            }
            Volatile.Write(ref suspected, 0);
            options.Observer(new HostPassedCanary(host.Id, suspicion));
        }
        catch (HsmException e) when (e.Class == HsmErrorClass.Pin)
        {
            Volatile.Write(ref suspected, 0);
        }
        catch (HsmException e)
        {
            failed.TrySetResult(new HostFault(HostEndCause.CanaryFailed, e.Message.TrimEnd('.')));
        }
    }

    private async Task<HostEnd> RunToEndAsync()
    {
        var status = await host.Exited.ConfigureAwait(false);
        calls.Close();

        // Calls that it answered before it ended count as done.
        await answersEnded.Task.WaitAsync(LastWords, time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        failed.TrySetResult(new HostFault(HostEndCause.Died, "it ended by itself, or was killed"));
        if (pulse is { } watch)
        {
            await watch.DisposeAsync().ConfigureAwait(false);
        }
        var fault = await failed.Task.ConfigureAwait(false);
        var abandoned = calls.Abandon(() => Failure($"The HSM's process is gone: {fault.Detail}."));
        host.Dispose();
        return new HostEnd(fault, status, abandoned);
    }

    private void StartThread(string what, Action run) =>
        new Thread(() => run()) { IsBackground = true, Name = $"hsm {what} {host.Id}" }.Start();

    private static HsmException Failure(string message) => new(HsmErrorClass.Fatal, 0, "hsm-host", message);
}
