namespace Custodian.Cli.Commands.Running;

/// <summary>Gives a command the options of the custodians, and a client of theirs for as long as it runs.</summary>
internal static class KeyCommandRunner
{
    /// <summary>The work of the command.</summary>
    /// <exception cref="CommandFailedException">It failed.</exception>
    /// <exception cref="CustodyException">It failed at the nodes.</exception>
    internal delegate Task Work(KeyCommandContext call, CancellationToken cancellation);

    /// <param name="command">The command. This method adds the options.</param>
    /// <param name="environment">Input, output and clock.</param>
    /// <param name="adjust">Changes the client's options as the command line says; null for no change.</param>
    /// <param name="takesSecret">Whether there is a <c>--secret-stdin</c>.</param>
    /// <param name="interrupted">The hints after an interruption; null if the command changes nothing at the nodes.</param>
    /// <param name="work">The work of the command.</param>
    /// <param name="isFirst">Whether it enrols a key, and so needs no <c>--started-over</c>.</param>
    internal static void Attach(
        Command command,
        CommandEnvironment environment,
        Action<ParseResult, CustodianClientOptions>? adjust,
        bool takesSecret,
        InterruptionHint? interrupted,
        Work work,
        bool isFirst = false
    )
    {
        ClientOptions options = new();
        options.AddTo(command, isFirst);
        if (takesSecret)
        {
            command.Add(Caller.SecretStdinOption("read the secret from standard input, one line, instead of asking for it"));
        }

        Option<bool> tryOlder = new(LeftoverReport.TryOlderName)
        {
            Description = "after an interrupted change: try the secret at the older version too, even if that has few attempts left",
        };
        if (takesSecret && !isFirst)
        {
            command.Add(tryOlder);
        }

        CommandBody.Attach(command, environment, async (parsed, reporter, cancellation) =>
        {
            Caller caller = new(parsed, environment, reporter);
            await using ClientInput input = await options.ReadAsync(caller, isLoginNeeded: interrupted is not null, cancellation);
            await using KeyCommandContext call = await KeyCommandContext.OpenAsync(
                caller,
                input,
                isFirst ? 0 : options.FreshStart(parsed),
                client =>
                {
                    client.TryOlderRecords = parsed.GetResult(tryOlder) is not null && parsed.GetValue(tryOlder);
                    adjust?.Invoke(parsed, client);
                },
                cancellation
            );
            await RunAsync(call, work, interrupted, cancellation);
        });
    }

    private static async Task RunAsync(KeyCommandContext call, Work work, InterruptionHint? interrupted, CancellationToken cancellation)
    {
        try
        {
            await (interrupted is null ? work(call, cancellation) : ChangeAsync(call, work, interrupted, cancellation));
        }
        catch (Exception error)
            when (call.Login?.Ended is { } ended && Failures.Of(error).ExitCode is ExitCode.TokenRefused or ExitCode.TooFewNodes)
        {
            throw Failures.Of(ended);
        }
        catch (Exception) when (cancellation.IsCancellationRequested && call.Progress.IsResending)
        {
            throw Failures.Interrupted("this try may have cost an attempt; wait until custody status shows that your custodians answer");
        }
        catch (UnsupportedSecretException weak) when (weak.IsWeak)
        {
            throw Objections.WeakSecret.About(weak.Message).Refusal();
        }
        catch (EnrollmentRefusedException refused) when (ForeignRecords.Explain(call.Set, refused) is { } explained)
        {
            throw explained;
        }
        catch (Exception error) when (FreshStartHint.MayExplain(error))
        {
            throw await call.ExplainAsync(error, cancellation);
        }
    }

    /// <summary>
    /// After the first Activate, cancellation does not stop the operation. The process may be killed anyway, so this prints at once
    /// which secret is valid.
    /// </summary>
    private static async Task ChangeAsync(KeyCommandContext call, Work work, InterruptionHint interrupted, CancellationToken cancellation)
    {
        using CancellationTokenRegistration late = cancellation.Register(() =>
        {
            if (call.Progress.Changing == CustodyStage.Activating)
            {
                call.Reporter.Step($"interrupted too late to undo it; if no result follows, {interrupted.AfterChange}");
            }
        });
        try
        {
            await work(call, cancellation);
        }
        catch (OperationCanceledException)
        {
            throw Failures.Interrupted(call.Progress.Changing is null ? interrupted.BeforeChange : interrupted.AfterChange);
        }
    }
}
