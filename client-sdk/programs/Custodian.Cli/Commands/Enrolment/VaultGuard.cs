using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.State.Vaults;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Enrolment;

/// <summary>
/// Stops a command that would leave the custodians without a key to the person's vault. The SDK's rules decide, from the saved vault's
/// answer. This device's files may be outdated, so they can only add a refusal or a warning, for a vault that the answer does not describe.
/// <see cref="NewRoot"/> guards the vault's own commands.
/// </summary>
internal sealed class VaultGuard
{
    private const string Code = "vault_needs_key";
    private const string WayOut = "if you do not need the vault any more, or keep its root elsewhere, add --without-vault";

    private const string Copy = "make sure that you have a copy of the key that you find without this device";
    private const string CopyFirst = $"{Copy}, or run custody vault export; then add --without-vault";

    private const string ChangeRootFirst = $"first run custody vault change-root with this key's file, then this command again; {WayOut}";

    private readonly Option<bool> _withoutVault = new("--without-vault")
    {
        Description = "go on even if your custodians then keep no key that opens your vault",
    };

    internal void AddTo(Command command) => command.Add(_withoutVault);

    /// <summary>Whether the person has switched these checks off with <c>--without-vault</c>.</summary>
    internal bool IsWaived(ParseResult parsed) => parsed.GetValue(_withoutVault);

    /// <summary>Checks that the key to enrol is the person's present key. A script is only warned, because no key is destroyed.</summary>
    /// <param name="beside">For a fresh start, the record in use; otherwise null.</param>
    /// <exception cref="CommandFailedException">A person's vault does not open with the key, or they do not want to go on.</exception>
    internal async Task BeforeEnrolmentAsync(
        KeyCommandContext call,
        SecretBytes key,
        AccountDescription? beside,
        CancellationToken cancellation
    )
    {
        // With --set, the command has no saved state and skips the check, because the key may belong to another app.
        if (call.State is null)
        {
            return;
        }

        KnownVault? saved = SetUp(call) is { HasOwnRoot: false } vault ? vault : null;
        VaultKeyrings? answer = saved is null ? null : call.Keyrings ?? await VaultForKeyCommand.TryKeyringsAsync(call, cancellation);
        bool? isInRecord = beside?.Record is { } record ? call.State.Holds(record.Id, key).OrNull() : null;

        // After a reset, the person begins again with a new key, which need not open the vault that was set aside.
        KeyStanding standing = FreshStartRule.Judge(key, answer is { HasAccount: true } ? answer : null, isInRecord);
        if (standing == KeyStanding.NotOfVault)
        {
            string hint = $"if you replaced your key on another device, name the new key's file; for a new key, {ChangeRootFirst}";
            call.Caller.Object(Code, $"your vault {saved!.Id} does not open with this key", hint);
        }

        const string KeepFormer = "keep the former copy, unless you are sure that it holds the same key";
        if (beside is not null && saved is not null && answer is null)
        {
            call.Reporter.Warn($"custody cannot check whether this key opens your vault {saved.Id}, because it did not answer", KeepFormer);
        }
        else if (beside?.Record is not null && standing == KeyStanding.Unconfirmed)
        {
            call.Reporter.Warn("this device cannot check whether this is the key that your custodians keep", KeepFormer);
        }

        IEnumerable<string> doubts = Undescribed(call)
            .Where(other => !other.HasOwnRoot && other.OpensWith(key) == Tristate.No)
            .Select(other => $"this is not the key with which this device opens your vault {other.Id}");
        string[] ofRecord =
            standing == KeyStanding.NotOfRecord ? ["the copy that this device uses at your custodians holds another key"] : [];
        await call.ConfirmAsync([.. ofRecord, .. doubts], cancellation);
    }

    /// <summary>Checks that no vault needs a key that a change destroys. A change that destroys no key does not ask the vault.</summary>
    /// <param name="only">The record that is replaced, if no other record is destroyed with it; otherwise null.</param>
    /// <param name="isAnotherKey">Whether the change certainly destroys a key. This device's files then stop scripts too.</param>
    /// <exception cref="CommandFailedException">A vault may need a destroyed key, or the saved vault does not answer.</exception>
    internal async Task BeforeChangeAsync(
        KeyCommandContext call,
        KeyDestruction change,
        RecordId? only,
        bool isAnotherKey,
        CancellationToken cancellation
    )
    {
        if (!change.MayLoseKey)
        {
            return;
        }

        string[] questions = await AskVaultAsync(call, cancellation);
        if (NeedOfSaved(call, change, only) is var need and not VaultNeed.None)
        {
            throw Refusal(call, need, "the present key", "the new key does not", ChangeRootFirst);
        }

        foreach (KnownVault vault in Undescribed(call).Where(vault => NeedInFiles(call, vault, change, only) != VaultNeed.None))
        {
            string verb = vault.OpensWith(change.Staying[0]) == Tristate.Unknown ? "may not" : "does not";
            string hint = $"{RootReport.ChangedElsewhere}; otherwise, {ChangeRootFirst}";
            call.Caller.Object(Code, $"your vault {vault.Id} {verb} open with the new key", hint, stopsScripts: isAnotherKey);
        }

        await call.ConfirmAsync(questions, cancellation);
    }

    /// <summary>Checks that no vault needs a key that is about to be deleted.</summary>
    /// <param name="only">See <see cref="BeforeChangeAsync"/>.</param>
    /// <param name="isFinal">False before the secret is typed. A key that is still unread is then no reason to refuse.</param>
    /// <returns>The doubts that a person must confirm even with <c>--yes</c>, and those that it answers.</returns>
    /// <inheritdoc cref="BeforeChangeAsync" path="/exception"/>
    internal async Task<(string[] Questions, string[] Warnings)> BeforeDeletionAsync(
        KeyCommandContext call,
        KeyDestruction deletion,
        RecordId? only,
        bool isFinal,
        CancellationToken cancellation
    )
    {
        string[] questions = await AskVaultAsync(call, cancellation);
        VaultNeed need = NeedOfSaved(call, deletion, only);
        if (need == VaultNeed.Certain || (need == VaultNeed.Possible && isFinal))
        {
            throw Refusal(call, need, "this key", "your custodians may have its only copy", CopyFirst);
        }

        List<string> warnings = [];
        foreach (KnownVault vault in Undescribed(call))
        {
            need = NeedInFiles(call, vault, deletion, only);
            bool wasKept = call.Roots.Comparisons.Of(vault.Id)?.State == RootMatch.Kept;
            bool isNeeded = need == VaultNeed.Certain || (need == VaultNeed.Possible && isFinal && wasKept);
            if (isNeeded && call.State is not null)
            {
                string message = $"your custodians' key opened your vault {vault.Id} on this device, and they may have its only copy";
                call.Caller.Object(Code, message, CopyFirst, stopsScripts: true);
            }

            if (need != VaultNeed.None && vault.Id != SetUp(call)?.Id)
            {
                warnings.Add($"if this key opens your vault {vault.Id}, {Copy}: else you may lose the vault");
            }
        }

        return (questions, [.. warnings]);
    }

    /// <summary>Asks the saved vault. Without a token for it, returns that as a doubt.</summary>
    private async Task<string[]> AskVaultAsync(KeyCommandContext call, CancellationToken cancellation)
    {
        await using VaultForKeyCommand? vault = SetUp(call) is null ? null : VaultForKeyCommand.Find(call, new VaultAccess());
        try
        {
            return vault is not null && await vault.KeyringsAsync(needsToken: false, cancellation) is null
                ?
                [
                    $"this device has no token for your vault {vault.Options.Vault}, so it cannot check whether you lose the vault with the key",
                ]
                : [];
        }
        catch (VaultException silent)
        {
            CommandFailedException failure = Failures.Of(silent);
            throw new CommandFailedException(
                failure.ExitCode,
                failure.Code,
                $"nothing was changed, because your vault {vault!.Options.Vault} may need the key: {failure.Message}",
                $"{failure.Hint}; {WayOut}"
            );
        }
    }

    /// <summary>An unread key is not needed if the person keeps the root themselves, and the vault confirms that root.</summary>
    private VaultNeed NeedOfSaved(KeyCommandContext call, KeyDestruction keys, RecordId? only)
    {
        if (call.Keyrings is not { } answer || SetUp(call) is not { } vault)
        {
            return VaultNeed.None;
        }

        VaultNeed need = keys.NeedOf(answer);
        bool mayUseOwnRoot = need == VaultNeed.Possible && HasOwnRoot(call, vault, only);
        using SecretBytes? root = mayUseOwnRoot ? SecretFile.TryRead(vault.Saved!.RootPath) : null;
        return root is null ? need : (keys with { Staying = [.. keys.Staying, root] }).NeedOf(answer);
    }

    private static VaultNeed NeedInFiles(KeyCommandContext call, KnownVault vault, KeyDestruction keys, RecordId? only)
    {
        VaultNeed need = keys.NeedOf(key => vault.OpensWith(key).OrNull());
        return need == VaultNeed.Possible && HasOwnRoot(call, vault, only) ? VaultNeed.None : need;
    }

    /// <summary>Whether the person has said that they keep the root, or this very record's key was found not to be the root.</summary>
    private static bool HasOwnRoot(KeyCommandContext call, KnownVault vault, RecordId? only) =>
        vault.HasOwnRoot || call.Roots.Comparisons.Of(vault.Id) == new RootComparison($"{only}", RootMatch.Apart);

    private CommandFailedException Refusal(KeyCommandContext call, VaultNeed need, string key, string consequence, string hint)
    {
        string opens = need == VaultNeed.Certain ? $"{key} opens" : "a key that custody cannot read may open";
        return new(ExitCode.Conflict, Code, $"nothing was changed: {opens} your vault {SetUp(call)!.Id}, and {consequence}", hint);
    }

    /// <summary>
    /// The vault that is set up on this device. Null with <c>--without-vault</c>, and with <c>--set</c>, where the key may belong to
    /// another app.
    /// </summary>
    private KnownVault? SetUp(KeyCommandContext call) =>
        call.State is null || IsWaived(call.Parsed) ? null : KnownVault.SetUp(call.Environment);

    /// <summary>The vaults of which this device's files may know more than the saved vault's answer.</summary>
    private IEnumerable<KnownVault> Undescribed(KeyCommandContext call) =>
        from vault in IsWaived(call.Parsed) ? [] : KnownVault.All(call.Environment)
        let isOnlySetUp = vault.Stores.IsEmpty && call.Keyrings is not null
        where !isOnlySetUp && !vault.IsDescribedBy(call.Keyrings)
        select vault;
}
