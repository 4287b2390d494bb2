using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.State.Vaults;
using Custodian.Vault;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.Commands.Enrolment;

/// <summary>
/// Keeps the commands for the key from cutting a vault off. Call it before anything is sent. It reads the device's notes, and before a
/// key is destroyed it also asks the vault. <see cref="NewRoot"/> does the same for the commands of the vault.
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

    /// <summary>Whether the person has said that no vault matters.</summary>
    internal bool IsWaived(ParseResult parsed) => parsed.GetValue(_withoutVault);

    /// <summary>Before an enrolment, which destroys no key.</summary>
    /// <exception cref="CommandFailedException">A person's vault does not open with the key.</exception>
    internal void BeforeEnrolment(KeyCommandContext call, SecretBytes key)
    {
        // With --set, the key may be for another app.
        foreach (KnownVault vault in call.State is null ? [] : Vaults(call).Where(v => !v.HasOwnRoot && v.OpensWith(key) == Tristate.No))
        {
            call.Caller.Object(
                Code,
                $"your vault {vault.Id} does not open with this key",
                $"name the key that opens your vault; for a new key, {ChangeRootFirst}"
            );
        }
    }

    /// <summary>Before a change that destroys these keys.</summary>
    /// <exception cref="CommandFailedException">A vault may need one of them.</exception>
    internal void BeforeChange(KeyCommandContext call, SecretBytes next, SecretBytes[] former)
    {
        BeforeChange(call, next, vault => former.Any(key => MayNeed(vault, key)), isAnotherKey: true);

        // Until this device has opened a vault, the file that was set up is only a claim. The vault may well be under the former key.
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

    /// <summary>Before a change without the old secret. Nobody can read the former key then.</summary>
    /// <param name="isSame">Whether the custodians keep this very key.</param>
    /// <exception cref="CommandFailedException">A vault may need the former key.</exception>
    internal void BeforeBlindChange(KeyCommandContext call, SecretBytes next, Tristate isSame)
    {
        // The same key stays, so no vault is cut off.
        if (isSame == Tristate.Yes)
        {
            return;
        }

        BeforeChange(call, next, vault => NeedsKey(call, vault) != Tristate.No, isAnotherKey: isSame == Tristate.No);
    }

    /// <summary>
    /// Before a change that also destroys records whose key nobody has seen. One of them may be the last with a vault's root.
    /// </summary>
    /// <exception cref="CommandFailedException">A vault may need one of them.</exception>
    internal void BeforeRemoval(KeyCommandContext call, SecretBytes next, LeftoverRecord[] unread)
    {
        bool wasKept = call.Roots.Ties.Vaults.Values.Any(tie => tie.State != RootMatch.Apart);
        BeforeChange(call, next, vault => unread.Length > 0 && !vault.HasOwnRoot, isAnotherKey: wasKept);
    }

    /// <summary>Before a deletion.</summary>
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

    /// <summary>A line for each of these vaults, except for one that has answered: it decides by itself.</summary>
    internal IEnumerable<string> Doubts(List<KnownVault> unsure) =>
        unsure
            .Where(vault => vault.Id != _answering)
            .Select(vault => $"if this key opens your vault {vault.Id}, {Copy}: else you may lose the vault");

    /// <summary>Whether the vault has any account of this login. If not, a deletion need not read the key.</summary>
    /// <inheritdoc cref="AskVaultAsync" path="/exception"/>
    internal Task<bool> HasVaultAsync(KeyCommandContext call, CancellationToken cancellation) =>
        IsOfAnotherCopy(call) ? Task.FromResult(false) : NeedsAsync(call, key: null, staying: null, cancellation);

    /// <summary>Asks the vault before keys are destroyed. A new device has no notes, and those of an old one may be outdated.</summary>
    /// <param name="keys">The keys that go.</param>
    /// <param name="hasUnread">Whether a key goes that nobody has read.</param>
    /// <param name="staying">The key that takes their place; null for a deletion.</param>
    /// <exception cref="CommandFailedException">The vault may need one of them, or does not tell.</exception>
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

    /// <summary>The vault that this device can ask. With <c>--set</c>, the key may be for another app.</summary>
    private KnownVault? SetUp(KeyCommandContext call) =>
        call.State is null || IsWaived(call.Parsed) ? null : KnownVault.SetUp(call.Environment);

    /// <summary>After custody start-over, the key in use opens the vault, and the command is about another copy.</summary>
    private bool IsOfAnotherCopy(KeyCommandContext call) =>
        call.State is { IsKeyInUse: false } && SetUp(call) is { } vault && call.Roots.Ties.Of(vault.Id)?.State == RootMatch.Kept;

    /// <param name="isAnotherKey">Whether it is certain that a key is destroyed.</param>
    private void BeforeChange(KeyCommandContext call, SecretBytes next, Func<KnownVault, bool> mayNeedFormer, bool isAnotherKey)
    {
        foreach (KnownVault vault in Vaults(call).Where(vault => vault.OpensWith(next) != Tristate.Yes && mayNeedFormer(vault)))
        {
            string verb = vault.OpensWith(next) == Tristate.Unknown ? "may not" : "does not";
            call.Caller.Object(Code, $"your vault {vault.Id} {verb} open with the new key", ChangeRootFirst, stopsScripts: isAnotherKey);
        }
    }

    /// <summary>If this device cannot tell, a vault may need every key, unless the person keeps its root themselves.</summary>
    private static bool MayNeed(KnownVault vault, SecretBytes key) =>
        vault.OpensWith(key) switch
        {
            Tristate.Yes => true,
            Tristate.No => false,
            _ => !vault.HasOwnRoot,
        };

    /// <summary>Whether a vault needs the key that the command is about.</summary>
    private static Tristate NeedsKey(KeyCommandContext call, KnownVault vault) =>
        (call.Roots.Ties.Of(vault.Id)?.State, call.State) switch
        {
            // After custody start-over, the key in use opens the vault, and the command is about another copy.
            (RootMatch.Kept, { IsKeyInUse: false }) => Tristate.No,
            (RootMatch.Kept, _) => Tristate.Yes,
            (RootMatch.Apart, { IsKeyInUse: true }) => Tristate.No,
            _ => vault.HasOwnRoot ? Tristate.No : Tristate.Unknown,
        };

    private ImmutableArray<KnownVault> Vaults(KeyCommandContext call) => IsWaived(call.Parsed) ? [] : KnownVault.All(call.Environment);
}
