using System.Collections.Concurrent;
using System.ComponentModel;
using System.Diagnostics;

namespace Custodian.Cli.Tokens;

/// <summary>
/// Tokens from a command run per node by <c>/bin/sh -c</c> with <c>CUSTODY_NODE</c> set, <c>--tokens-command</c>. Its standard output is
/// the token, or a token endpoint's answer. Its standard input is empty, for ours may hold the secret.
/// </summary>
/// <remarks><c>Process.RunAndCaptureTextAsync</c> would kill only the shell, and wait for any agent that inherits standard error.</remarks>
internal sealed class CommandTokens(string command, CommandEnvironment environment, Reporter reporter) : TokenSource
{
    /// <summary>How long a command may usually take.</summary>
    internal static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    /// <summary>The variable that names the node.</summary>
    internal const string NodeVariable = "CUSTODY_NODE";

    private const string OutputName = "the output of the token command";

    /// <summary>How long the outcome of <see cref="PeekAsync"/> is kept. The token may be near its end.</summary>
    private static readonly TimeSpan PeekLifetime = TimeSpan.FromSeconds(10);

    private readonly Lock _printing = new();
    private readonly ConcurrentDictionary<NodeId, (Task<string> Run, long Ended)> _peeked = [];

    internal override async ValueTask<string> GetAsync(NodeId node, CancellationToken cancellation) =>
        _peeked.TryRemove(node, out (Task<string> Run, long Ended) peeked) && environment.Time.GetElapsedTime(peeked.Ended) < PeekLifetime
            ? await peeked.Run
            : await RunAsync(node, cancellation);

    /// <summary>Keeps the outcome for the next call: the command may open a browser, or ask for a card.</summary>
    internal override async ValueTask<string> PeekAsync(NodeId node, CancellationToken cancellation)
    {
        Task<string> run = RunAsync(node, cancellation);
        await ((Task)run).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!run.IsCanceled)
        {
            _peeked[node] = (run, environment.Time.GetTimestamp());
        }

        return await run;
    }

    private async Task<string> RunAsync(NodeId node, CancellationToken cancellation)
    {
        TimeSpan limit = environment.Timeouts.For(Timeout);
        using CancellationTokenSource timeout = new(limit, environment.Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellation);
        using IDisposable wait = reporter.Wait("the token command");
        using Process process = Start(node);
        try
        {
            return await ReadAsync(process, node, either.Token);
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            throw new IOException($"the token command took more than {Wording.Duration(limit)}");
        }
        finally
        {
            Stop(process);
        }
    }

    private Process Start(NodeId node)
    {
        ProcessStartInfo start = new("/bin/sh")
        {
            ArgumentList = { "-c", command },
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            UseShellExecute = false,
        };
        start.Environment[NodeVariable] = node.Value;
        try
        {
            Process process = Process.Start(start)!;
            process.StandardInput.Close();
            return process;
        }
        catch (Win32Exception error)
        {
            throw new IOException($"the token command cannot be run: {Wording.Of(error)}", error);
        }
    }

    private async Task<string> ReadAsync(Process process, NodeId node, CancellationToken cancellation)
    {
        Task<string> errors = ReadPipeAsync(process.StandardError, "the error output of the token command");
        Task<string> run = ReadUntilExitAsync();

        // If the errors pass their limit, nobody reads them any more, so the command would hang until the timeout.
        await await Task.WhenAny(errors, run);
        string output = await run;
        if (process.ExitCode == 0 && TokenText.Trim(output).Length > 0)
        {
            return TokenText.Read(output, OutputName);
        }

        PassOn(node, await errors);
        throw new IOException(
            process.ExitCode == 0 ? "the token command printed nothing" : $"the token command exited with status {process.ExitCode}"
        );

        Task<string> ReadPipeAsync(StreamReader pipe, string name) =>
            LimitedBuffer.ReadTextAsync(pipe.BaseStream, name, ReadLimit.Small, cancellation);

        async Task<string> ReadUntilExitAsync()
        {
            string text = await ReadPipeAsync(process.StandardOutput, OutputName);
            await process.WaitForExitAsync(cancellation);
            return text;
        }
    }

    private void PassOn(NodeId node, string errors)
    {
        lock (_printing)
        {
            foreach (string line in errors.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries))
            {
                environment.Messages.WriteLine(Wording.Printable($"{node}: {line}"));
            }
        }
    }

    private static void Stop(Process process)
    {
        if (!process.HasExited)
        {
            process.Kill(entireProcessTree: true);
        }
    }
}
