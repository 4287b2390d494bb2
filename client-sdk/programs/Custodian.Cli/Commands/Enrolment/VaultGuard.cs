using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.Secrets;
using Custodian.Cli.State.Vaults;
using Custodian.Vault;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.Commands.Enrolment;

/// <summary>
/// Finds the objections to a command that would leave the custodians without a key to the person's vault. The SDK's rules decide, from the
/// saved vault's answer. This device's files may be outdated, so they are used only for a vault that has not answered, or shows no account.
/// <see cref="NewRoot"/> guards the vault's own commands.
/// </summary>
internal static class VaultGuard
{
    internal static Option<bool> NewOption() =>
        new(Objections.WithoutVault) { Description = "go on even if your custodians then keep no key that opens your vault" };

    /// <summary>With the waiver, the vault is not even asked.</summary>
    internal static bool IsWaived(KeyCommandContext call) => call.Caller.Has(Objections.WithoutVault);

    /// <summary>Objects if the key to enrol is known not to be the person's present key.</summary>
    /// <param name="beside">For a fresh start, the record in use; otherwise null.</param>
    internal static async Task<Objection[]> OfEnrolmentAsync(
        KeyCommandContext call,
        SecretBytes key,
        AccountDescription? beside,
        CancellationToken cancellation
    )
    {
        KnownVault? saved = !IsWaived(call) && call.SavedVault is { HasOwnRoot: false } vault ? vault : null;
        VaultKeyrings? answer = saved is null ? null : call.Keyrings ?? await VaultForKeyCommand.TryKeyringsAsync(call, cancellation);
        bool? isInRecord = beside?.Record is { } record ? call.Holds(record.Id, key).OrNull() : null;

        // After a reset, the person begins again with a new key, which need not open the vault that was set aside.
        KeyStanding standing = FreshStartRule.Judge(key, answer is { HasAccount: true } ? answer : null, isInRecord);

        // A fresh start destroys nothing, so a missing answer is no reason to refuse it.
        const string KeepFormer = "do not delete the former copy, unless you are sure that it holds the same key";
        if (beside is not null && saved is not null && answer is null)
        {
            call.Reporter.Warn($"custody cannot check whether this key opens your vault {saved.Id}, because it cannot ask it", KeepFormer);
        }
        else if (beside?.Record is not null && standing == KeyStanding.Unconfirmed)
        {
            call.Reporter.Warn("this device cannot check whether this is the key that your custodians keep", KeepFormer);
        }

        Objection[] ofAnswer = standing switch
        {
            KeyStanding.DoesNotOpenVault or KeyStanding.OpensFormerVault => [Objections.NotTheVaultsKey.About(saved!.Id)],
            KeyStanding.OtherSpelling => [Objections.OtherSpelling.About(saved!.Id)],
            KeyStanding.NotInRecord => [Objections.NotTheKeptKey],
            _ => [],
        };

        // A vault that only --vault names may be somebody else's, or a business's, unless the custodians' key has opened it.
        IEnumerable<Objection> ofFiles =
            from other in KnownOnlyFromFiles(call)
            where (other.Id == saved?.Id || WasKept(call, other)) && other.OpensWith(key) == Tristate.No
            select Objections.NotTheLastRoot.About(other.Id);
        return [.. ofAnswer, .. ofFiles, .. OfSpelling(call, key)];
    }

    /// <summary>Objects if a vault may need a key that a change destroys. A change that destroys no key does not ask the vault.</summary>
    /// <param name="change">The keys that go. Only the new key stays.</param>
    /// <param name="hasLeftovers">Whether records of interrupted changes go whose keys are unknown.</param>
    internal static async Task<Objection[]> OfChangeAsync(
        KeyCommandContext call,
        KeyDestruction change,
        bool hasLeftovers,
        CancellationToken cancellation
    )
    {
        if (!change.MayLoseKey)
        {
            return [];
        }

        if (await AskVaultAsync(call, cancellation) is { } silence)
        {
            return [silence];
        }

        SecretBytes next = change.Staying.Single();
        bool isMisspelt = call.Keyrings is { } answer && FreshStartRule.Judge(next, answer, isInRecord: null) == KeyStanding.OtherSpelling;
        return
        [
            .. from found in Needs(call, change, isPresentKeyOnly: !hasLeftovers)
            select Objections.VaultNeedsFormerKey.About(found.Vault, Verb(found.Need)),
            .. isMisspelt && SetUp(call) is { } saved ? [Objections.OtherSpelling.About(saved.Id)] : OfSpelling(call, next),
        ];
    }

    /// <summary>Objects if a vault may need a key that is about to be deleted.</summary>
    /// <param name="isInUse">Whether the deleted copy is the one that the person uses.</param>
    /// <param name="isSecretToCome">Whether the secret may still reveal an unknown key, which is then no reason to refuse yet.</param>
    internal static async Task<Objection[]> OfDeletionAsync(
        KeyCommandContext call,
        KeyDestruction deletion,
        bool isInUse,
        bool isSecretToCome,
        CancellationToken cancellation
    )
    {
        if (deletion is { Destroyed: [], HasUnknownKey: false })
        {
            return [];
        }

        bool isAnswerNeeded = isInUse || (deletion.MayLoseKey && !isSecretToCome);
        if (await AskVaultAsync(call, cancellation) is { } silence && isAnswerNeeded)
        {
            return [silence];
        }

        // The files show the vault's former root if another device has changed both root and key. The last comparison still holds then.
        IEnumerable<(VaultId Vault, VaultNeed Need)> needs = Needs(call, deletion, isPresentKeyOnly: true)
            .Where(found => found.Need == VaultNeed.Certain || !isSecretToCome)
            .Concat(from vault in KnownOnlyFromFiles(call) where isInUse && WasKept(call, vault) select (vault.Id, VaultNeed.Possible));
        Objection row = isInUse ? Objections.VaultNeedsKey : Objections.VaultNeedsUnusedCopy;
        return [.. needs.DistinctBy(found => found.Vault).Select(found => row.About(found.Vault, Verb(found.Need), call.CopyNumber))];
    }

    /// <summary>A vault that only <c>--vault</c> names is not asked, and may have got this key as its root on another device.</summary>
    internal static IEnumerable<string> RemarksOnOtherVaults(KeyCommandContext call) =>
        from vault in KnownOnlyFromFiles(call)
        where vault.Id != SetUp(call)?.Id && !vault.HasOwnRoot && !IsApart(call, vault)
        select $"if this key opens your vault {vault.Id}, make sure that you have a copy of it, or you may lose the vault";

    /// <summary>Asks the saved vault, and objects if it gives no answer.</summary>
    private static async Task<Objection?> AskVaultAsync(KeyCommandContext call, CancellationToken cancellation)
    {
        await using VaultForKeyCommand? vault = IsWaived(call) ? null : VaultForKeyCommand.FindToProtect(call, new VaultAccess());
        return vault is not null && await vault.AskAsync(cancellation) is { } cause
            ? Objections.VaultUnchecked.About(vault.Options.Vault).Because(cause)
            : null;
    }

    /// <summary>The vaults that need one of the destroyed keys, or may.</summary>
    /// <param name="isPresentKeyOnly">Whether only the present key goes, with which this device may have compared a vault's root.</param>
    private static IEnumerable<(VaultId Vault, VaultNeed Need)> Needs(KeyCommandContext call, KeyDestruction keys, bool isPresentKeyOnly)
    {
        IEnumerable<(VaultId, VaultNeed)> ofFiles =
            from vault in KnownOnlyFromFiles(call)
            let need = keys.NeedOf(key => vault.OpensWith(key).OrNull())
            let hasOtherRoot = vault.HasOwnRoot || !call.UsesOwnCustodians || (isPresentKeyOnly && IsApart(call, vault))
            select (vault.Id, need == VaultNeed.Possible && hasOtherRoot ? VaultNeed.None : need);
        IEnumerable<(VaultId Vault, VaultNeed Need)> all =
            call.Keyrings is { } answer && SetUp(call) is { } saved
                ? ofFiles.Prepend((saved.Id, NeedOf(call, saved, answer, keys)))
                : ofFiles;
        return all.Where(found => found.Need != VaultNeed.None).DistinctBy(found => found.Vault);
    }

    /// <summary>An unknown key is not needed if the person keeps another root themselves, and that root still opens the vault.</summary>
    private static VaultNeed NeedOf(KeyCommandContext call, KnownVault vault, VaultKeyrings answer, KeyDestruction keys)
    {
        VaultNeed need = keys.NeedOf(answer);
        using SecretBytes? root = need == VaultNeed.Possible && !WasKept(call, vault) ? vault.ReadOwnRoot() : null;
        return root is null ? need : (keys with { Staying = [.. keys.Staying, root] }).NeedOf(answer);
    }

    /// <summary>Objects if the key is known to open a vault only in another spelling, which the app does not try.</summary>
    private static IEnumerable<Objection> OfSpelling(KeyCommandContext call, SecretBytes key) =>
        from vault in KnownOnlyFromFiles(call)
        where key.WithBytes(vault.OpensOnlyWithOtherSpellingOf)
        select Objections.OtherSpelling.About(vault.Id);

    private static string Verb(VaultNeed need) => need == VaultNeed.Certain ? "needs" : "may need";

    private static bool WasKept(KeyCommandContext call, KnownVault vault) => call.Roots.Comparisons.Of(vault.Id)?.State == RootMatch.Kept;

    /// <summary>Whether the command is about the key in use, and this device has never seen that key open the vault.</summary>
    private static bool IsApart(KeyCommandContext call, KnownVault vault) =>
        call.IsKeyInUse && call.Roots.Comparisons.Of(vault.Id)?.State == RootMatch.Apart;

    private static KnownVault? SetUp(KeyCommandContext call) => IsWaived(call) ? null : call.GuardedVault;

    /// <summary>The vaults that have not answered, or whose answer may be about another account than this device's files.</summary>
    private static IEnumerable<KnownVault> KnownOnlyFromFiles(KeyCommandContext call) =>
        from vault in IsWaived(call) ? [] : KnownVault.All(call.Environment)
        let isOnlySetUp = vault.Stores.IsEmpty && call.Keyrings is not null
        where !isOnlySetUp && !vault.IsDescribedBy(call.Keyrings)
        select vault;
}
