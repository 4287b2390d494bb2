using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.State.Vaults;
using Custodian.Vault;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.Commands.Enrolment;

/// <summary>
/// Stops a command that would leave the custodians without a key to the person's vault. Call it before the command changes anything. It
/// checks this device's saved state, and also asks the vault before a key is destroyed. <see cref="NewRoot"/> guards the vault's own
/// commands.
/// </summary>
internal sealed class VaultGuard
{
    private const string Code = "vault_needs_key";
    private const string WayOut = "if you do not need the vault any more, or keep its root elsewhere, add --without-vault";

    private const string Copy = "make sure that you have a copy of the key that you find without this device";
    private const string CopyFirst = $"{Copy}, or run custody vault export; then add --without-vault";

    private const string ChangeRootFirst =
        $"first run custody vault change-root with this key's file, then this command again; {RootReport.ChangedElsewhere}; {WayOut}";

    private readonly Option<bool> _withoutVault = new("--without-vault")
    {
        Description = "go on even if your custodians then keep no key that opens your vault",
    };

    private VaultId? _answering;

    internal void AddTo(Command command) => command.Add(_withoutVault);

    /// <summary>Whether the person has switched these checks off with <c>--without-vault</c>.</summary>
    internal bool IsWaived(ParseResult parsed) => parsed.GetValue(_withoutVault);

    /// <summary>
    /// Checks that the key to enrol opens the person's vaults. A script gets only a warning, because an enrolment destroys no key.
    /// </summary>
    /// <exception cref="CommandFailedException">A person's vault does not open with the key.</exception>
    internal void BeforeEnrolment(KeyCommandContext call, SecretBytes key)
    {
        // With --set, the command has no saved state and skips the check, because the key may belong to another app.
        if (call.State is null)
        {
            return;
        }

        foreach (KnownVault vault in Vaults(call).Where(v => !v.HasOwnRoot && v.OpensWith(key) == Tristate.No))
        {
            call.Caller.Object(
                Code,
                $"your vault {vault.Id} does not open with this key",
                $"name the key that opens your vault; for a new key, {ChangeRootFirst}"
            );
        }
    }

    /// <summary>Checks that no vault depends on the <paramref name="former"/> keys, which a change is about to destroy.</summary>
    /// <exception cref="CommandFailedException">A vault may need a former key, and is not known to open with the new key.</exception>
    internal void BeforeChange(KeyCommandContext call, SecretBytes next, SecretBytes[] former)
    {
        BeforeChange(call, next, vault => former.Any(key => MayNeed(vault, key)), isAnotherKey: true);

        // If this device has never opened a vault, nothing proves that the configured key file opens it. The vault may still need the
        // former key, so the change is refused.
        IEnumerable<KnownVault> neverOpened = Vaults(call).Where(vault => vault is { Stores.IsEmpty: true, HasOwnRoot: false });
        foreach (KnownVault vault in neverOpened.Where(vault => former.Length > 0 && vault.OpensWith(next) == Tristate.Yes))
        {
            call.Caller.Object(
                Code,
                $"this device has never opened your vault {vault.Id}, so it may not open with the new key",
                $"run custody vault list; if that fails, {ChangeRootFirst}",
                stopsScripts: true
            );
        }
    }

    /// <summary>Checks the vaults before a change without the old secret, in which the former key cannot be read and tested.</summary>
    /// <param name="isSame">Whether the custodians already keep the key that the change stores.</param>
    /// <exception cref="CommandFailedException">A vault may need the former key.</exception>
    internal void BeforeBlindChange(KeyCommandContext call, SecretBytes next, Tristate isSame)
    {
        // The custodians keep the same key as before, so no vault can lose its key.
        if (isSame == Tristate.Yes)
        {
            return;
        }

        BeforeChange(call, next, vault => NeedsKey(call, vault) != Tristate.No, isAnotherKey: isSame == Tristate.No);
    }

    /// <summary>
    /// Checks the vaults before a change that also destroys records that no secret has opened. Such a record may hold the only copy of a
    /// vault's root.
    /// </summary>
    /// <exception cref="CommandFailedException">A vault may need the key in an unopened record.</exception>
    internal void BeforeRemoval(KeyCommandContext call, SecretBytes next, LeftoverRecord[] unread)
    {
        bool wasKept = call.Roots.Comparisons.Vaults.Values.Any(comparison => comparison.State != RootMatch.Apart);
        BeforeChange(call, next, vault => unread.Length > 0 && !vault.HasOwnRoot, isAnotherKey: wasKept);
    }

    /// <summary>Checks from this device's saved state that no vault needs the key that is about to be deleted.</summary>
    /// <returns>The vaults that may need the key, although this device cannot tell.</returns>
    /// <exception cref="CommandFailedException">A vault needs the key.</exception>
    internal List<KnownVault> BeforeDeletion(KeyCommandContext call)
    {
        List<KnownVault> doubts = [];
        foreach (KnownVault vault in Vaults(call))
        {
            Tristate needsKey = NeedsKey(call, vault);
            if (needsKey == Tristate.Yes)
            {
                string message = $"this key opens your vault {vault.Id}: without your custodians, the vault is lost with this device";
                call.Caller.Object(Code, message, CopyFirst, stopsScripts: true);
            }
            else if (needsKey == Tristate.Unknown)
            {
                doubts.Add(vault);
            }
        }

        return doubts;
    }

    /// <summary>
    /// A warning for each vault that may need the key. A vault that has answered gets no warning, because its answer decides whether the
    /// deletion is refused.
    /// </summary>
    internal IEnumerable<string> Doubts(List<KnownVault> unsure) =>
        unsure
            .Where(vault => vault.Id != _answering)
            .Select(vault => $"if this key opens your vault {vault.Id}, {Copy}: else you may lose the vault");

    /// <summary>
    /// Whether the vault has an account of this login that may need the key. If not, a deletion need not recover the key to test it.
    /// </summary>
    /// <inheritdoc cref="AskVaultAsync" path="/exception"/>
    internal Task<bool> HasVaultAsync(KeyCommandContext call, CancellationToken cancellation) =>
        IsOfAnotherCopy(call) ? Task.FromResult(false) : NeedsAsync(call, key: null, staying: null, cancellation);

    /// <summary>
    /// Asks the vault whether it needs a key that is about to be destroyed, and stops the command if so. The device's saved state is not
    /// enough, because it may be missing or outdated.
    /// </summary>
    /// <param name="keys">The keys that will be destroyed.</param>
    /// <param name="hasUnread">Whether a record will also be destroyed whose key is unknown.</param>
    /// <param name="staying">The key that the custodians will keep instead; null for a deletion.</param>
    /// <exception cref="CommandFailedException">The vault may need a key that would be destroyed, or does not answer.</exception>
    internal async Task AskVaultAsync(
        KeyCommandContext call,
        SecretBytes[] keys,
        bool hasUnread,
        SecretBytes? staying,
        CancellationToken cancellation
    )
    {
        foreach (SecretBytes key in keys)
        {
            if (await NeedsAsync(call, key, staying, cancellation))
            {
                throw CutOff(call, staying is null ? "this key opens" : "the present key opens", staying);
            }
        }

        bool hasOtherRoot = SetUp(call) is { } vault && NeedsKey(call, vault) == Tristate.No;
        if (hasUnread && !hasOtherRoot && await NeedsAsync(call, key: null, staying, cancellation))
        {
            throw CutOff(call, "a key that custody cannot read may open", staying);
        }
    }

    private CommandFailedException CutOff(KeyCommandContext call, string opens, SecretBytes? staying) =>
        new(
            ExitCode.Conflict,
            Code,
            $"nothing was changed: {opens} your vault {SetUp(call)!.Id}, and "
                + (staying is null ? "your custodians may have its only copy" : "the new key does not"),
            staying is null ? CopyFirst : ChangeRootFirst
        );

    private async Task<bool> NeedsAsync(KeyCommandContext call, SecretBytes? key, SecretBytes? staying, CancellationToken cancellation)
    {
        await using VaultForKeyCommand? vault = SetUp(call) is null ? null : VaultForKeyCommand.Find(call, new VaultAccess());
        try
        {
            bool isNeeded = vault is not null && await vault.NeedsAsync(key, staying, cancellation);
            _answering = vault is { HasAnswered: true } ? vault.Options.Vault : null;
            return isNeeded;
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

    /// <summary>
    /// The vault that is set up on this device. Null with <c>--without-vault</c>, and with <c>--set</c>, where the key may belong to
    /// another app.
    /// </summary>
    private KnownVault? SetUp(KeyCommandContext call) =>
        call.State is null || IsWaived(call.Parsed) ? null : KnownVault.SetUp(call.Environment);

    /// <summary>
    /// Whether the command acts on an unused copy of the key after <c>custody start-over</c>, while the copy in use is known to open the
    /// vault.
    /// </summary>
    private bool IsOfAnotherCopy(KeyCommandContext call) =>
        call.State is { IsKeyInUse: false } && SetUp(call) is { } vault && call.Roots.Comparisons.Of(vault.Id)?.State == RootMatch.Kept;

    /// <param name="isAnotherKey">Whether the change certainly destroys a key. Scripts are then stopped too, instead of warned.</param>
    private void BeforeChange(KeyCommandContext call, SecretBytes next, Func<KnownVault, bool> mayNeedFormer, bool isAnotherKey)
    {
        foreach (KnownVault vault in Vaults(call).Where(vault => vault.OpensWith(next) != Tristate.Yes && mayNeedFormer(vault)))
        {
            string verb = vault.OpensWith(next) == Tristate.Unknown ? "may not" : "does not";
            call.Caller.Object(Code, $"your vault {vault.Id} {verb} open with the new key", ChangeRootFirst, stopsScripts: isAnotherKey);
        }
    }

    /// <summary>
    /// Whether a vault may need the key. If this device cannot test that, it assumes so, unless the person keeps the vault's root
    /// themselves.
    /// </summary>
    private static bool MayNeed(KnownVault vault, SecretBytes key) =>
        vault.OpensWith(key) switch
        {
            Tristate.Yes => true,
            Tristate.No => false,
            _ => !vault.HasOwnRoot,
        };

    /// <summary>Whether a vault needs the key that the command is about.</summary>
    private static Tristate NeedsKey(KeyCommandContext call, KnownVault vault) =>
        (call.Roots.Comparisons.Of(vault.Id)?.State, call.State) switch
        {
            // The command acts on an unused copy after custody start-over. The vault does not need that copy, because the copy in use opens
            // it.
            (RootMatch.Kept, { IsKeyInUse: false }) => Tristate.No,
            (RootMatch.Kept, _) => Tristate.Yes,
            (RootMatch.Apart, { IsKeyInUse: true }) => Tristate.No,
            _ => vault.HasOwnRoot ? Tristate.No : Tristate.Unknown,
        };

    private ImmutableArray<KnownVault> Vaults(KeyCommandContext call) => IsWaived(call.Parsed) ? [] : KnownVault.All(call.Environment);
}
