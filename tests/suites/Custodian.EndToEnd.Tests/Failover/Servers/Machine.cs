namespace Custodian.EndToEnd.Tests.Failover.Servers;

/// <summary>One server of a region. A test kills or freezes it, and repairs it. Its address and its files stay the same.</summary>
internal abstract class Machine(string name) : IAsyncDisposable
{
    private readonly List<ChildProcess> _runs = [];

    internal string Name => name;

    /// <summary>Whether it was never started, or the test has killed it.</summary>
    internal bool IsDown { get; private set; } = true;

    internal bool IsFrozen { get; private set; }

    internal bool IsUp => !IsDown && !IsFrozen;

    /// <summary>Whether its process has ended although the test did not kill it.</summary>
    internal bool HasGivenUp => !IsDown && Process.HasExited;

    /// <summary>The output of all its processes, oldest first. A line that a kill has cut off is left out.</summary>
    internal virtual IEnumerable<string> Lines =>
        _runs.SelectMany(run => new[] { run.Output, run.Error }).SelectMany(stream => stream.SoFar.Split('\n')[..^1]);

    protected ChildProcess Process => _runs[^1];

    /// <summary>Starts it if it is down, and continues it if it is frozen. Waits until a new process serves.</summary>
    internal async Task RepairAsync()
    {
        if (IsFrozen)
        {
            Continue();
            IsFrozen = false;
        }

        if (IsDown)
        {
            _runs.Add(Launch());
            IsDown = false;
            await WitnessedNodes.UntilAsync(async () => HasGivenUp || await ServesAsync(), () => $"{name} does not serve:\n{LastWords()}");
            Assert.False(HasGivenUp, $"{name} has ended at its start:\n{LastWords()}");
        }
    }

    /// <summary>SIGSTOP: it keeps its connections, and answers nothing.</summary>
    internal void Freeze()
    {
        Pause();
        IsFrozen = true;
    }

    /// <summary>SIGKILL.</summary>
    internal async Task KillAsync()
    {
        if (!IsDown)
        {
            Assert.False(HasGivenUp, $"{name} has ended by itself:\n{LastWords()}");
            await EndAsync();
            (IsDown, IsFrozen) = (true, false);
        }
    }

    public async ValueTask DisposeAsync()
    {
        if (!IsDown && !HasGivenUp)
        {
            await KillAsync();
        }

        foreach (ChildProcess run in _runs)
        {
            await run.DisposeAsync();
        }
    }

    public override string ToString() => name;

    protected abstract ChildProcess Launch();

    protected abstract Task<bool> ServesAsync();

    protected virtual void Pause() => Process.Pause();

    protected virtual void Continue() => Process.Continue();

    protected virtual Task EndAsync() => Process.KillAsync();

    private string LastWords() => string.Join('\n', Lines.TakeLast(20));
}
