using System.Diagnostics;
using System.Runtime.InteropServices;

namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>The exit status and the output of a finished process.</summary>
internal sealed record ProcessOutcome(int ExitCode, string Output, string Error)
{
    /// <summary>Standard output and standard error together.</summary>
    internal string All => Output + Error;

    /// <summary>The words that <c>restore</c> asks an operator to accept.</summary>
    internal string WordsToAccept => Error.Split("--accept \"")[1].Split('"')[0];
}

/// <summary>A process that a test starts. Its output is kept. Disposal kills it.</summary>
internal sealed class ChildProcess : IAsyncDisposable
{
    private const int SigHup = 1;
    private const int SigKill = 9;
    private const int SigTerm = 15;
    private const int SigCont = 18;
    private const int SigStop = 19;

    private readonly Process _process;

    private ChildProcess(Process process)
    {
        _process = process;
        Output = Transcript.Of(process.StandardOutput);
        Error = Transcript.Of(process.StandardError);
    }

    internal int Id => _process.Id;

    internal bool HasExited => _process.HasExited;

    /// <summary>Standard output.</summary>
    internal Transcript Output { get; }

    /// <summary>Standard error.</summary>
    internal Transcript Error { get; }

    /// <param name="program">The program.</param>
    /// <param name="environment">Variables that replace or extend this process's own.</param>
    /// <param name="input">Its complete standard input.</param>
    internal static ChildProcess Start(
        string program,
        IEnumerable<string> arguments,
        IReadOnlyDictionary<string, string>? environment = null,
        string? input = null
    )
    {
        var start = new ProcessStartInfo(program, arguments)
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };

        // If a process is killed, the runtime leaves its diagnostic sockets in the temporary folder.
        start.Environment["DOTNET_EnableDiagnostics"] = "0";
        Patient.ApplyToEnvironment(start.Environment);
        foreach ((string name, string value) in environment ?? new Dictionary<string, string>())
        {
            start.Environment[name] = value;
        }

        var child = new ChildProcess(Process.Start(start)!);
        child.Feed(input ?? "");
        return child;
    }

    /// <summary>Starts a program and waits for its end.</summary>
    internal static async Task<ProcessOutcome> RunAsync(
        string program,
        IEnumerable<string> arguments,
        IReadOnlyDictionary<string, string>? environment = null,
        string? input = null
    )
    {
        await using ChildProcess child = Start(program, arguments, environment, input);
        return await child.WaitAsync();
    }

    internal async Task<ProcessOutcome> WaitAsync()
    {
        try
        {
            await _process.WaitForExitAsync().WaitAsync(Patience.Limit, TimeProvider.System);
        }
        catch (TimeoutException)
        {
            throw new TimeoutException($"{_process.StartInfo.FileName} does not end:\n{Error.SoFar}\n{Output.SoFar}");
        }

        return new ProcessOutcome(_process.ExitCode, await Output.Ended, await Error.Ended);
    }

    /// <summary>Waits until a server has written its <c>--ready-file</c>. Returns the address in it.</summary>
    /// <exception cref="InvalidOperationException">The server has ended.</exception>
    internal async Task<string> ServingAsync(string readyFile)
    {
        await Eventually.HoldsAsync(() => File.Exists(readyFile) || HasExited);
        if (File.Exists(readyFile))
        {
            return await File.ReadAllTextAsync(readyFile);
        }

        ProcessOutcome outcome = await WaitAsync();
        throw new InvalidOperationException($"the server of {readyFile} ended with {outcome.ExitCode}: {outcome.Error}{outcome.Output}");
    }

    /// <summary>SIGKILL: the process gets no chance to finish anything.</summary>
    internal async Task KillAsync()
    {
        Signal(SigKill);
        await _process.WaitForExitAsync();
    }

    /// <summary>SIGTERM: asks the process to stop.</summary>
    internal void Terminate() => Signal(SigTerm);

    /// <summary>Sends what logrotate and a closed terminal send. See <see cref="StartWithHangUps"/>.</summary>
    internal void HangUp() => Signal(SigHup);

    /// <summary>Starts a program that gets SIGHUP, also if the tests run under nohup.</summary>
    internal static ChildProcess StartWithHangUps(string program, string[] arguments, string? input = null) =>
        Start("env", ["--default-signal=HUP", program, .. arguments], environment: null, input);

    /// <summary>SIGSTOP: the process keeps its sockets and answers nothing.</summary>
    internal void Pause()
    {
        Signal(SigStop);
        Threads.WaitUntilStopped(Id);
    }

    /// <summary>SIGCONT.</summary>
    internal void Continue() => Signal(SigCont);

    public async ValueTask DisposeAsync()
    {
        if (!_process.HasExited)
        {
            await KillAsync();
        }

        _process.Dispose();
    }

    private void Feed(string input)
    {
        try
        {
            _process.StandardInput.Write(input);
            _process.StandardInput.Close();
        }
        catch (IOException)
        {
            // The program ended without reading its input. Its exit status shows whether that is a failure.
        }
    }

    private void Signal(int signal)
    {
        if (!_process.HasExited)
        {
            _ = SendSignal(_process.Id, signal);
        }
    }

    [DllImport("libc", EntryPoint = "kill", SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int SendSignal(int processId, int signal);
}
