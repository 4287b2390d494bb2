namespace Custodian.Cli.Secrets;

/// <summary>Where a command's secrets come from: the terminal, or standard input with <c>--secret-stdin</c>.</summary>
/// <param name="fromStandardInput">Whether standard input holds the secret.</param>
/// <param name="isForPerson">Whether a person reads along, who is told how to choose a secret and may choose again.</param>
internal sealed class SecretInput(CommandEnvironment environment, bool fromStandardInput, bool isForPerson = false)
{
    /// <summary>How often a person may choose a new secret until one is not weak.</summary>
    private const int Choices = 3;

    private const string HowToChoose =
        "choose a secret for this key, not your login password. Five random words are good. If you forget it, nobody can help you\n";

    private const string Instead = "run it in a terminal, or pass the secret with --secret-stdin";

    /// <summary>Whether standard input holds the secret.</summary>
    internal bool IsStandardInput => fromStandardInput;

    /// <summary>Runs before a question and after its answer, because a login may end while a person types.</summary>
    internal Func<CancellationToken, Task> Renew { get; init; } = _ => Task.CompletedTask;

    /// <summary>Whether a weak new secret is accepted.</summary>
    internal bool AllowsWeak { get; init; }

    /// <summary>Hints about the secret of an enrolled key. People see them if the secret is wrong.</summary>
    internal ImmutableArray<string> Remarks { get; private set; } = [];

    /// <summary>The secret of a key that is enrolled.</summary>
    /// <exception cref="CommandFailedException">It cannot be read, or is empty.</exception>
    internal async Task<SecretText> AskAsync(string question, CancellationToken cancellation)
    {
        if (fromStandardInput)
        {
            return Remarked((await SecretLines.ReadAsync(environment.Input, 1, cancellation))[0]);
        }

        using Terminal terminal = await OpenAsync(cancellation);
        return Remarked(await RenewedAsync(await terminal.AskSecretAsync(question, cancellation), cancellation));
    }

    /// <summary>A new secret: asked twice on a terminal, once on standard input.</summary>
    /// <exception cref="CommandFailedException">It cannot be read, is empty, or the two differ.</exception>
    /// <exception cref="UnsupportedSecretException">It is weak.</exception>
    internal async Task<SecretText> AskNewAsync(string question, CancellationToken cancellation)
    {
        if (fromStandardInput)
        {
            return Accepted((await SecretLines.ReadAsync(environment.Input, 1, cancellation))[0], old: null);
        }

        using Terminal terminal = await OpenAsync(cancellation);
        return await RenewedAsync(await AskTwiceAsync(terminal, question, old: null, cancellation), cancellation);
    }

    /// <summary>The old secret and the new one: on standard input the lines 1 and 2.</summary>
    /// <exception cref="CommandFailedException">One cannot be read, is empty, or the two new ones differ.</exception>
    /// <exception cref="UnsupportedSecretException">The new one is weak.</exception>
    internal async Task<(SecretText Old, SecretText New)> AskOldAndNewAsync(
        string oldQuestion,
        string newQuestion,
        CancellationToken cancellation
    )
    {
        if (fromStandardInput)
        {
            (SecretText first, SecretText second) = await ReadTwoAsync(cancellation);
            return await BothAsync(first, old => Task.FromResult(Accepted(second, old)));
        }

        using Terminal terminal = await OpenAsync(cancellation);
        return await BothAsync(await terminal.AskSecretAsync(oldQuestion, cancellation), async old =>
            await RenewedAsync(await AskTwiceAsync(terminal, newQuestion, old, cancellation), cancellation)
        );
    }

    /// <summary>The old secret and the new one from standard input. The new one is not <see cref="Accepted"/> yet.</summary>
    internal async Task<(SecretText Old, SecretText New)> ReadTwoAsync(CancellationToken cancellation)
    {
        ImmutableArray<SecretText> lines = await SecretLines.ReadAsync(environment.Input, 2, cancellation);
        return (Remarked(lines[0]), lines[1]);
    }

    private async Task<Terminal> OpenAsync(CancellationToken cancellation)
    {
        await Renew(cancellation);
        return Terminal.Open(environment.TerminalPath, Instead);
    }

    private async Task<SecretText> RenewedAsync(SecretText secret, CancellationToken cancellation)
    {
        try
        {
            await Renew(cancellation);
            return secret;
        }
        catch
        {
            secret.Dispose();
            throw;
        }
    }

    private async Task<(SecretText Old, SecretText New)> BothAsync(SecretText old, Func<SecretText, Task<SecretText>> getNew)
    {
        try
        {
            return (Remarked(old), await getNew(old));
        }
        catch
        {
            old.Dispose();
            throw;
        }
    }

    private SecretText Remarked(SecretText secret)
    {
        Remarks = SecretAdvice.AfterWrong(secret.Span);
        return secret;
    }

    /// <summary>Returns a new secret. A weak one is disposed and refused.</summary>
    /// <param name="old">The present secret, which is never refused, also not for another key; null if there is none.</param>
    internal SecretText Accepted(SecretText secret, SecretText? old)
    {
        try
        {
            if (!AllowsWeak && old?.FixedTimeEquals(secret) != true)
            {
                SecretAdvice.ThrowIfWeak(secret.Span);
            }

            return secret;
        }
        catch
        {
            secret.Dispose();
            throw;
        }
    }

    /// <summary>A weak secret is refused before the person types it again.</summary>
    private async Task<SecretText> AskTwiceAsync(Terminal terminal, string question, SecretText? old, CancellationToken cancellation)
    {
        SecretText secret = await ChooseAsync(terminal, question, old, cancellation);
        try
        {
            using SecretText again = await terminal.AskSecretAsync("once more", cancellation);
            return secret.FixedTimeEquals(again)
                ? secret
                : throw CommandFailedException.Usage("the two secrets differ", "nothing was sent; start again");
        }
        catch
        {
            secret.Dispose();
            throw;
        }
    }

    private async Task<SecretText> ChooseAsync(Terminal terminal, string question, SecretText? old, CancellationToken cancellation)
    {
        if (isForPerson)
        {
            terminal.Write(HowToChoose);
        }

        for (int choice = 1; ; choice++)
        {
            SecretText secret = await terminal.AskSecretAsync(question, cancellation);
            try
            {
                return Accepted(secret, old);
            }
            catch (UnsupportedSecretException weak) when (isForPerson && choice < Choices)
            {
                terminal.Write($"{weak.Message}; choose another one\n");
            }
        }
    }
}
