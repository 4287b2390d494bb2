using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.State.Vaults;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Enrolment;

/// <summary>
/// Stops a command that would leave the custodians without a key to the person's vault. The SDK's rules decide, from the saved vault's
/// answer. This device's files may be outdated, so they are used only for a vault that cannot be asked, or shows no account.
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
        if (standing is KeyStanding.DoesNotOpenVault or KeyStanding.OpensFormerVault)
        {
            string hint = $"if you replaced your key on another device, name the new key's file; for a new key, {ChangeRootFirst}";
            call.Caller.Object(Code, $"your vault {saved!.Id} does not open with this key", hint);
        }

        const string KeepFormer = "do not delete the former copy, unless you are sure that it holds the same key";
        if (beside is not null && saved is not null && answer is null)
        {
            call.Reporter.Warn($"custody cannot check whether this key opens your vault {saved.Id}, because it cannot ask it", KeepFormer);
        }
        else if (beside?.Record is not null && standing == KeyStanding.Unconfirmed)
        {
            call.Reporter.Warn("this device cannot check whether this is the key that your custodians keep", KeepFormer);
        }

        const string OtherKey = "the copy that this device uses at your custodians holds another key";
        IEnumerable<string> ofVaults = KnownOnlyFromFiles(call)
            .Where(other => !other.HasOwnRoot && other.OpensWith(key) == Tristate.No)
            .Select(other => $"this is not the key with which this device opens your vault {other.Id}");
        await call.ConfirmAsync(standing == KeyStanding.NotInRecord ? [OtherKey, .. ofVaults] : [.. ofVaults], cancellation);
    }

    /// <summary>Checks that no vault needs a key that a change destroys. A change that destroys no key does not ask the vault.</summary>
    /// <param name="isSame">Whether the custodians already keep <paramref name="next"/>.</param>
    /// <param name="former">The other keys that they keep now; empty if there are none, or if this device does not know them.</param>
    /// <param name="leftovers">The records of interrupted changes whose keys are unknown.</param>
    /// <exception cref="CommandFailedException">A vault may need a destroyed key, or the saved vault does not answer.</exception>
    internal async Task BeforeChangeAsync(
        KeyCommandContext call,
        SecretBytes next,
        Tristate isSame,
        SecretBytes[] former,
        LeftoverRecord[] leftovers,
        CancellationToken cancellation
    )
    {
        KeyDestruction change = new([.. former], HasUnknownKey: (isSame != Tristate.Yes && former is []) || leftovers is not [], [next]);
        if (!change.MayLoseKey)
        {
            return;
        }

        string[] questions = await AskVaultAsync(call, cancellation);
        if (NeedOfSaved(call, change) is var need and not VaultNeed.None)
        {
            throw Refusal(call, need, "the present key", "the new key does not", ChangeRootFirst);
        }

        foreach (KnownVault vault in KnownOnlyFromFiles(call))
        {
            need = change.NeedOf(key => vault.OpensWith(key).OrNull());
            bool hasOtherRoot = vault.HasOwnRoot || (leftovers is [] && IsApart(call, vault));
            if (need == VaultNeed.Certain || (need == VaultNeed.Possible && !hasOtherRoot))
            {
                string verb = vault.OpensWith(next) == Tristate.Unknown ? "may not" : "does not";
                string hint = $"{RootReport.ChangedElsewhere}; otherwise, {ChangeRootFirst}";
                bool stopsScripts = isSame == Tristate.No || (leftovers is not [] && call.Roots.Comparisons.HasKeptARoot);
                call.Caller.Object(Code, $"your vault {vault.Id} {verb} open with the new key", hint, stopsScripts);
            }
        }

        await call.ConfirmAsync(questions, cancellation);
    }

    /// <summary>Checks that no vault needs a key that is about to be deleted.</summary>
    /// <param name="isSecretToCome">Whether the secret may still reveal an unknown key, which is then no reason to refuse yet.</param>
    /// <returns>The questions that a person is asked even with <c>--yes</c>, and the warnings.</returns>
    /// <inheritdoc cref="BeforeChangeAsync" path="/exception"/>
    internal async Task<(string[] Questions, string[] Warnings)> BeforeDeletionAsync(
        KeyCommandContext call,
        KeyDestruction deletion,
        bool isSecretToCome,
        CancellationToken cancellation
    )
    {
        bool isInUse = call.State?.IsKeyInUse != false;
        string[] questions = await AskVaultAsync(call, cancellation);
        VaultNeed need = NeedOfSaved(call, deletion);
        if (need == VaultNeed.Certain || (need == VaultNeed.Possible && !isSecretToCome))
        {
            throw Refusal(call, need, "this key", "your custodians may have its only copy", isInUse ? CopyFirst : HintForUnusedCopy());
        }

        List<string> warnings = [];
        foreach (KnownVault vault in KnownOnlyFromFiles(call))
        {
            if (isInUse && WasKept(call, vault))
            {
                string message = $"as far as this device knows, this key opens your vault {vault.Id}, and your custodians keep it for that";
                call.Caller.Object(Code, message, CopyFirst, stopsScripts: true);
            }

            if (deletion.MayLoseKey && vault.Id != SetUp(call)?.Id && !vault.HasOwnRoot && !IsApart(call, vault))
            {
                warnings.Add($"if this key opens your vault {vault.Id}, {Copy}: else you may lose the vault");
            }
        }

        return (questions, [.. warnings]);

        string HintForUnusedCopy() =>
            deletion.Staying.IsEmpty
                ? $"if the copy that you use opens your vault, run custody recover FILE, and this command again; otherwise, {CopyFirst}"
                : $"your other copy holds another key, so get this one with custody recover FILE{call.State!.Options}; {WayOut}";
    }

    /// <summary>Asks the saved vault. Without a token for it, returns that as a doubt.</summary>
    private async Task<string[]> AskVaultAsync(KeyCommandContext call, CancellationToken cancellation)
    {
        await using VaultForKeyCommand? vault = SetUp(call) is null ? null : VaultForKeyCommand.Find(call, new VaultAccess());
        try
        {
            bool lacksToken = vault is not null && await vault.KeyringsAsync(needsToken: false, cancellation) is null;
            return lacksToken
                ? [$"this device has no token for your vault {vault!.Options.Vault}, which may need the key; log in to have it asked"]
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

    /// <summary>An unknown key is not needed if the person keeps another root themselves, and that root still opens the vault.</summary>
    private VaultNeed NeedOfSaved(KeyCommandContext call, KeyDestruction keys)
    {
        if (call.Keyrings is not { } answer || SetUp(call) is not { } vault)
        {
            return VaultNeed.None;
        }

        VaultNeed need = keys.NeedOf(answer);
        using SecretBytes? root = need == VaultNeed.Possible && !WasKept(call, vault) ? vault.ReadOwnRoot() : null;
        return root is null ? need : (keys with { Staying = [.. keys.Staying, root] }).NeedOf(answer);
    }

    private static bool WasKept(KeyCommandContext call, KnownVault vault) => call.Roots.Comparisons.Of(vault.Id)?.State == RootMatch.Kept;

    /// <summary>Whether the command is about the key in use, and this device has never seen that key open the vault.</summary>
    private static bool IsApart(KeyCommandContext call, KnownVault vault) =>
        call.State?.IsKeyInUse == true && call.Roots.Comparisons.Of(vault.Id)?.State == RootMatch.Apart;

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

    /// <summary>The vaults that have not answered, or whose answer may be about another account than this device's files.</summary>
    private IEnumerable<KnownVault> KnownOnlyFromFiles(KeyCommandContext call) =>
        from vault in IsWaived(call.Parsed) ? [] : KnownVault.All(call.Environment)
        let isOnlySetUp = vault.Stores.IsEmpty && call.Keyrings is not null
        where !isOnlySetUp && !vault.IsDescribedBy(call.Keyrings)
        select vault;
}
