using Custodian.Cli.Secrets;
using Custodian.Cli.State;
using Custodian.Cli.State.Keys;
using Custodian.Cli.State.Setup;
using Custodian.Cli.Tokens;

namespace Custodian.Cli.Commands.Running;

/// <summary>The custodians of a command, and how it gets tokens for them.</summary>
/// <param name="Login">Where their users log in; null if nobody said.</param>
/// <param name="Files">The files that set and login were read from, if the command line names them.</param>
/// <param name="State">The state folder; null if the command line names a set.</param>
internal sealed record ClientInput(
    CustodianSet Set,
    CustodianLogin? Login,
    TokenSource Tokens,
    ImmutableArray<NamedFile> Files,
    CommandState? State
) : IAsyncDisposable
{
    /// <summary>Null if the command line names a set.</summary>
    internal SavedSetup? Setup { get; init; }

    /// <summary>The user's saved account, if the command line names the same custodians as <c>custody setup</c>; otherwise null.</summary>
    internal SavedAccount? AccountOfNamedSet { get; init; }

    /// <summary>How a client of these custodians works on this device.</summary>
    internal CustodianClientOptions NewOptions(CommandEnvironment environment, Reporter reporter)
    {
        CustodianClientOptions options = new()
        {
            Token = Tokens.GetAsync,
            TimeProvider = environment.Time,
            TryByteOrderMark = new ByteOrderMarkQuestion(environment, reporter).AskAsync,
            IsSetUnconfirmed = Setup?.IsConfirmed() == false,
            // SecretInput has checked a new secret already.
            AllowWeakSecret = true,
        };
        Login?.ApplyTo(options);
        environment.Timeouts.ApplyTo(options);
        environment.Adjust(options);

        if (State is { } state)
        {
            options.KeepOwnerKey = state.Keeper.KeepAsync;
        }

        // With --set too: otherwise the person's own wrong secrets would look like somebody else's.
        if (StateFolder.Of(environment) is { } folder)
        {
            options.AttemptStore = new FileAttemptStore(folder["attempts"]);
        }

        return options;
    }

    /// <summary>How a client without any login works on this device.</summary>
    internal static CustodianClientOptions WithoutLogin(CommandEnvironment environment)
    {
        CustodianClientOptions options = new() { TimeProvider = environment.Time };
        environment.Timeouts.ApplyTo(options);
        environment.Adjust(options);
        return options;
    }

    /// <summary>Waits until a login that is kept on this device is in order.</summary>
    public ValueTask DisposeAsync() => Tokens.DisposeAsync();
}
