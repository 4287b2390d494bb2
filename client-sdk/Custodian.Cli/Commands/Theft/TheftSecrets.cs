using Custodian.Cli.Commands.Recovery;
using Custodian.Cli.Secrets;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Theft;

/// <summary>
/// The secret from before the theft, and the new one. A person is asked for each when it is needed. A script passes the same two lines to
/// every run.
/// </summary>
internal sealed class TheftSecrets(KeyCommandContext call, bool? allowWeak) : IDisposable
{
    private const string Unfinished =
        "your custodians keep several versions of your key. If custody stolen was interrupted, type the new secret that you chose then";

    private readonly List<SecretText> _all = [];
    private (SecretText Former, SecretText Next)? _lines;
    private SecretText? _present;

    /// <summary>The secret of the first recovery.</summary>
    private SecretText Present => _present ?? throw new InvalidOperationException("nothing was recovered yet");

    /// <summary>The first recovery of a run.</summary>
    internal async Task<RecoverResult> RecoverPresentAsync(CancellationToken cancellation)
    {
        using RecoverySession session = await call.Client.PrepareRecoveryAsync(call.Progress, cancellation);
        call.RefuseLocked(session);
        bool isSeveral = session.Account.Attempts.Length > 1;
        call.Progress.Pause();
        if (!call.Secrets.IsStandardInput)
        {
            call.Reporter.Step(isSeveral ? Unfinished : $"your key is there: {Wording.Count(session.AttemptsLeft, "attempt")} left");
            _present = Own(await call.Secrets.AskAsync("secret", cancellation));
            return await session.RecoverAsync(_present.Span, cancellation);
        }

        (SecretText former, SecretText next) = await call.Secrets.AskOldAndNewAsync("secret", "new secret", allowWeak, cancellation);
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

    /// <summary>Answers the walk's question for a secret.</summary>
    /// <exception cref="CommandFailedException">The new one is the present one.</exception>
    internal async Task<ReadOnlyMemory<char>> AskAsync(WhichSecret which, CancellationToken cancellation)
    {
        call.Progress.Pause();
        SecretText secret = which switch
        {
            WhichSecret.Present => Present,
            WhichSecret.Former => _lines?.Former ?? Own(await call.Secrets.AskAsync("secret from before the theft", cancellation)),
            _ => _lines?.Next ?? Own(await call.Secrets.AskNewAsync("new secret", allowWeak, cancellation)),
        };
        return which == WhichSecret.New && secret.FixedTimeEquals(Present)
            ? throw CommandFailedException.Usage(
                "your key was not changed: the new secret is the same as the present one",
                "the thief may have found it on your device; run the same command again, and choose another one"
            )
            : secret.Memory;
    }

    /// <summary>
    /// Whether <see cref="Present"/> was chosen after the theft. Only then does a replacement tag under it count: a thief may know
    /// the former secret, and tag a record with a key that they have.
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

    /// <summary>Whether to save a former key that the person may do without. A script has passed its secret already.</summary>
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
