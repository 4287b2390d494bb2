using Custodian.Cli.Commands.Recovery;
using Custodian.Cli.Secrets;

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

    /// <summary>The secret of the key that was recovered last.</summary>
    internal SecretText Present => _present ?? throw new InvalidOperationException("nothing was recovered yet");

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

    /// <summary>
    /// Recovers with the new secret, which is the present one from then on. A try at the former record would write a wrong secret into the
    /// history, and other devices would take it for the thief's.
    /// </summary>
    internal async Task<RecoverResult> RecoverNewAsync(SecretText secret, CancellationToken cancellation)
    {
        _present = secret;
        using RecoverySession session = await call.Client.PrepareRecoveryAsync(call.Progress, cancellation);
        session.SkipOlderRecords = true;
        return await session.RecoverAsync(secret.Span, cancellation);
    }

    /// <summary>
    /// Whether <see cref="Present"/> was chosen after the theft. Only then does a <see cref="TheftMark"/> under it count: a thief may know
    /// the former secret, and mark a record with a key that they have.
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

    /// <summary>The new secret.</summary>
    /// <exception cref="CommandFailedException">It is the present one.</exception>
    internal async Task<SecretText> NextAsync(CancellationToken cancellation)
    {
        call.Progress.Pause();
        SecretText next = _lines?.Next ?? Own(await call.Secrets.AskNewAsync("new secret", allowWeak, cancellation));
        return next.FixedTimeEquals(Present)
            ? throw CommandFailedException.Usage(
                "nothing was changed: the new secret is the same as the present one",
                "the thief may have found it on your device; run the same command again, and choose another one"
            )
            : next;
    }

    /// <summary>The secret from before the theft, in a run that began with the new one.</summary>
    internal async Task<SecretText> FormerAsync(CancellationToken cancellation)
    {
        call.Progress.Pause();
        return _lines?.Former ?? Own(await call.Secrets.AskAsync("secret from before the theft", cancellation));
    }

    public void Dispose() => _all.ForEach(secret => secret.Dispose());

    private SecretText Own(SecretText secret)
    {
        _all.Add(secret);
        return secret;
    }
}
