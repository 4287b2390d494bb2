namespace Custodian.Cli.State.Keys;

/// <summary>
/// The part of the state folder that a command uses. A command with <c>--set</c> has none.
/// </summary>
/// <param name="User">The user who has logged in with <c>custody login</c>, or whom the tokens name; null if they name nobody.</param>
/// <param name="IsLoggedIn">Whether the tokens come from <c>custody login</c>.</param>
/// <param name="Set">The name of the set.</param>
/// <param name="Keeper">Keeps the owner keys that the command makes.</param>
internal sealed record CommandState(StateFolder Folder, OpenIdUser? User, bool IsLoggedIn, SetId Set, OwnerKeyKeeper Keeper)
{
    private readonly SetId _firstSet = Set;

    /// <summary>Which key the command is about, if the user made a fresh start; null for the first one.</summary>
    private int? ChosenFreshStart { get; init; }

    /// <summary>The state of the user's account; null if the user is not known.</summary>
    internal SavedAccount? Account => AccountIn(Set);

    /// <summary>The number of the user's fresh start, as far as this device knows; null for the first key.</summary>
    internal int? FreshStart => AccountIn(_firstSet)?.FreshStart;

    /// <summary>Whether the command is about the key that commands mean without <c>--started-over</c>.</summary>
    internal bool IsKeyInUse => ChosenFreshStart == FreshStart;

    /// <summary>The options with which another command on this device means the same key, each after a blank.</summary>
    internal string Options => (IsKeyInUse ? "" : $" --started-over {ChosenFreshStart ?? 0}") + (IsLoggedIn ? "" : " --tokens PATTERN");

    /// <summary>Whether this device can set a new secret without the old one.</summary>
    /// <param name="attempts">The records that the custodians hold. The first is the one in use, and its owner key is needed.</param>
    internal bool HasOwnerKeyOf(ImmutableArray<RecordAttempts> attempts) =>
        attempts is [var inUse, ..] && SavedAccount.HasOwnerKeyOf(Folder, inUse.Record.Id);

    /// <inheritdoc cref="SavedAccount.OwnerKey"/>
    internal SecretBytes? OwnerKeyOf(RecordId record) => SavedAccount.OwnerKey(Folder, record);

    /// <summary>The same for a fresh start, which is another account.</summary>
    internal CommandState ForFreshStart(int number, SetId freshStart) => this with { Set = freshStart, ChosenFreshStart = number };

    /// <summary>Remembers which key the user means from now on, so that no other command needs <c>--started-over</c>.</summary>
    internal void KeepFreshStart(Reporter reporter, int? number)
    {
        try
        {
            AccountIn(_firstSet)?.KeepFreshStart(number);
        }
        catch (CommandFailedException failure)
        {
            reporter.Warn(
                $"this device cannot save which key you use: {failure.Message}",
                $"add --started-over {number ?? 0} to each command"
            );
        }
    }

    /// <summary>How the roots of this device's vaults stand to the key in use.</summary>
    internal RootWatch Roots(CommandEnvironment environment) => new(environment, AccountIn(_firstSet));

    /// <summary>After a deletion: removes the owner keys. If the deleted copy was in use, commands mean the first one again.</summary>
    internal void Forget(Reporter reporter)
    {
        Account?.RemoveOwnerKeysBut(null);
        if (IsKeyInUse)
        {
            KeepFreshStart(reporter, null);
        }
    }

    private SavedAccount? AccountIn(SetId set) =>
        User is null ? null : new SavedAccount(Folder, AccountId.Derive(set, User.Issuer, User.Subject));

    /// <summary>
    /// Keeps the owner key of what was recovered, so that this device can set a new secret one day, and which key the user means.
    /// </summary>
    internal void Keep(Reporter reporter, RecoverResult recovered)
    {
        KeepFreshStart(reporter, ChosenFreshStart);
        KeepOwnerKey(reporter, recovered);
    }

    internal void KeepOwnerKey(Reporter reporter, RecoverResult recovered)
    {
        try
        {
            Account?.KeepOwnerKey(recovered.Record.Id, recovered.OwnerKey);
        }
        catch (CommandFailedException failure)
        {
            reporter.Warn(
                $"this device does not keep the owner key: {failure.Message}",
                "--owner-key of custody recover writes it to a file"
            );
        }
    }
}
