using Custodian.Cli.Commands.Recovery;
using Custodian.Cli.Secrets;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Theft;

/// <summary>
/// The secret from before the theft, and the new one. A person is asked for each when it is needed. A script passes the same two lines to
/// every run.
/// </summary>
internal sealed class TheftSecrets(KeyCommandContext call) : IDisposable
{
    private const string Unfinished =
        "your custodians keep several versions of your key. If custody stolen was interrupted, type the new secret that you chose then";

    private readonly List<SecretText> _all = [];
    private (SecretText Former, SecretText Next)? _lines;
    private SecretText? _present;

    /// <summary>The secret with which this run has recovered the present key.</summary>
    private SecretText Present => _present ?? throw new InvalidOperationException("nothing was recovered yet");

    /// <summary>
    /// Asks for the secret, and recovers the present key. If there are several records, a script's new secret is tried first, because an
    /// earlier run may have been interrupted.
    /// </summary>
    internal async Task<RecoverResult> RecoverPresentAsync(CancellationToken cancellation)
    {
        using RecoverySession session = await call.Client.PrepareRecoveryAsync(call.Progress, cancellation);
        call.RefuseLocked(session);
        bool isSeveral = session.Account.Attempts.Length > 1;
        call.Progress.Pause();
        if (!call.Secrets.IsStandardInput)
        {
            call.Reporter.Step(
                isSeveral ? Unfinished : $"your key is there: {Wording.AttemptsLeft(session.AttemptsLeft, session.AttemptsLater)}"
            );
            _present = Own(await call.Secrets.AskAsync("secret", cancellation));
            return await session.RecoverAsync(_present.Span, cancellation);
        }

        (SecretText former, SecretText next) = await call.Secrets.ReadTwoAsync(cancellation);
        _lines = (Own(former), Own(next));
        try
        {
            _present = isSeveral ? next : former;
            return await session.RecoverAsync(_present.Span, cancellation);
        }
        catch (WrongSecretException) when (isSeveral)
        {
            _present = former;
            return await call.Client.RecoverAsync(former.Span, call.Progress, cancellation);
        }
    }

    /// <summary>Returns the secret that the SDK asks for, and prompts for it if it is not known yet.</summary>
    /// <exception cref="CommandFailedException">The new secret is the same as the present secret.</exception>
    internal async Task<ReadOnlyMemory<char>> AskAsync(WhichSecret which, CancellationToken cancellation)
    {
        call.Progress.Pause();
        SecretText secret = which switch
        {
            WhichSecret.Present => Present,
            WhichSecret.Former => _lines?.Former ?? Own(await call.Secrets.AskAsync("secret from before the theft", cancellation)),
            _ => _lines is { } lines
                ? call.Secrets.Accepted(lines.Next, Present)
                : Own(await call.Secrets.AskNewAsync("new secret", cancellation)),
        };
        return which == WhichSecret.New && secret.FixedTimeEquals(Present)
            ? throw CommandFailedException.Usage(
                "your key was not changed: the new secret is the same as the present one",
                "the thief may have found it on your device; run the same command again, and choose another one"
            )
            : secret.Memory;
    }

    /// <summary>
    /// Whether the secret that opened the record was chosen after the theft. Only then is the record trusted as an interrupted replacement:
    /// a thief who knows the former secret can forge such a record, with a key of their own.
    /// </summary>
    internal async Task<bool> IsPresentNewAsync(RecordSummary record, CancellationToken cancellation)
    {
        string question =
            $"this key seems to be from an interrupted custody stolen of {RecordReport.Created(record)}\n"
            + "did you choose this secret in that run, and was no device stolen since? type yes or no: ";
        return _lines is { Former: var former }
            ? !Present.FixedTimeEquals(former)
            : Wording.IsYes(await LeftoverRemoval.AskAsync(call, question, cancellation));
    }

    /// <summary>
    /// Asks whether to save the former key, when saving is optional. For a script the answer is yes, because it has already passed the
    /// former secret.
    /// </summary>
    internal async Task<bool> WantsFormerKeyAsync(CancellationToken cancellation)
    {
        const string Question =
            "data that you encrypted may need your former key, and this device has no copy of it\n"
            + "save it now, with your secret from before the theft? type yes or no: ";
        return _lines is not null || Wording.IsYes(await LeftoverRemoval.AskAsync(call, Question, cancellation));
    }

    public void Dispose() => _all.ForEach(secret => secret.Dispose());

    private SecretText Own(SecretText secret)
    {
        _all.Add(secret);
        return secret;
    }
}
