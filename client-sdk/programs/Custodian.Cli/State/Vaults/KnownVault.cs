using System.Diagnostics.CodeAnalysis;
using Custodian.Cli.Secrets;
using Custodian.Cli.State.Setup;
using Custodian.Vault;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.State.Vaults;

/// <summary>A vault that this device has opened, or is set up for.</summary>
/// <param name="Stores">The device's saved state of the vault, one store for each login; empty if it has never opened the vault.</param>
/// <param name="Saved">The vault's saved settings; null if commands name the vault with <c>--vault</c>.</param>
internal sealed record KnownVault(VaultId Id, ImmutableArray<IVaultStore> Stores, SavedVault? Saved)
{
    /// <summary>Whether the person has said that they keep the vault's root themselves, without custodians.</summary>
    internal bool HasOwnRoot => Saved?.IsOwnRoot == true;

    /// <summary>The root that the person keeps themselves, for the caller to dispose; null if there is none that can be read.</summary>
    internal SecretBytes? ReadOwnRoot() => HasOwnRoot ? SecretFile.TryRead(Saved!.RootPath) : null;

    /// <summary>All vaults that this device knows, except those that it has deleted.</summary>
    internal static ImmutableArray<KnownVault> All(CommandEnvironment environment)
    {
        if (StateFolder.Of(environment) is not { } folder)
        {
            return [];
        }

        SavedVault? saved = FindSaved(environment);
        VaultId? savedId = saved?.Place.Id;
        var files = AccountVaultStore.All(folder).ToLookup(file => file.Vault);
        IEnumerable<KnownVault> opened =
            from vault in files
            let stores = vault.Where(file => !file.IsDeleted).Select(file => file.Store).ToImmutableArray()
            where !stores.IsEmpty
            select new KnownVault(vault.Key, stores, vault.Key == savedId ? saved : null);
        return savedId is { } id && !files.Contains(id) ? [.. opened, new KnownVault(id, [], saved)] : [.. opened];
    }

    /// <summary>
    /// The vault that is set up on this device; null if there is none. It is returned even if this device has deleted it, because another
    /// device may have created it again.
    /// </summary>
    internal static KnownVault? SetUp(CommandEnvironment environment) =>
        FindSaved(environment) is { } saved ? Find(environment, saved.Place.Id) ?? new KnownVault(saved.Place.Id, [], saved) : null;

    /// <summary>The vault whose file lies beside a set file; null if there is no usable one.</summary>
    internal static KnownVault? Beside(string setPath) =>
        Usable(() => SavedVault.Load(Path.Combine(Path.GetDirectoryName(setPath) ?? "", CompanionFiles.VaultName), rootPath: null))
            is { } file
            ? new KnownVault(file.Place.Id, [], file)
            : null;

    /// <summary>The vault with this id; null if this device does not know it.</summary>
    internal static KnownVault? Find(CommandEnvironment environment, VaultId id) =>
        All(environment).FirstOrDefault(vault => vault.Id == id);

    /// <summary>
    /// Whether the saved vault's answer replaces this device's files. It does not if the files know several logins, because the answer is
    /// about one of them. Nor does it if the answer has no account, because a vault may have lost the account.
    /// </summary>
    internal bool IsDescribedBy([NotNullWhen(true)] VaultKeyrings? answer) =>
        Saved is not null && answer is { HasAccount: true } && Stores.Length <= 1;

    /// <summary>Whether the key opens the vault, judged from the saved vault's answer, or else from this device's files.</summary>
    internal Tristate OpensWith(SecretBytes key, VaultKeyrings? answer = null) =>
        !IsDescribedBy(answer) ? key.WithBytes(OpensWith)
        : answer.OpensWith(key) ? Tristate.Yes
        : Tristate.No;

    /// <summary>Whether the key opens the vault, judged from this device's files alone.</summary>
    internal Tristate OpensWith(ReadOnlySpan<byte> key)
    {
        using var spellings = RootSpellings.Of(key);
        if (Stores.IsEmpty)
        {
            return IsInRootFile(spellings);
        }

        // The answer is Yes if the key opens any login's account. Otherwise it is Unknown if any store cannot be read, and else No.
        Tristate[] answers = [.. from store in Stores from root in spellings.All select IsUnder(store, root)];
        return answers.Contains(Tristate.Yes) ? Tristate.Yes : answers.FirstOrDefault(answer => answer == Tristate.Unknown, Tristate.No);
    }

    /// <summary>Whether this device's files show that only another spelling of the key opens the vault.</summary>
    internal bool OpensOnlyWithOtherSpellingOf(ReadOnlySpan<byte> key)
    {
        using var spellings = RootSpellings.Of(key);
        return spellings.All is [var exact, ..] && LoginsOf(exact) == 0 && spellings.All.Any(root => LoginsOf(root) > 0);
    }

    /// <summary>For how many logins this device knows an account at the vault with exactly this root.</summary>
    internal int LoginsOf(byte[] root) => Stores.Count(store => IsUnder(store, root) == Tristate.Yes);

    /// <summary>
    /// Whether the root opens the device's saved state of the vault. Unknown if that file cannot be read, for example because <c>sudo
    /// custody vault list</c> has left it owned by the superuser.
    /// </summary>
    private Tristate IsUnder(IVaultStore store, byte[] root)
    {
        try
        {
            return VaultClient.IsKnownRoot(root, Id, store) ? Tristate.Yes : Tristate.No;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return Tristate.Unknown;
        }
    }

    /// <summary>Whether the vault's configured root file holds the key. Unknown if no file is configured, or it cannot be read.</summary>
    private Tristate IsInRootFile(RootSpellings spellings)
    {
        if (Saved?.RootPath is not { } path || !File.Exists(path))
        {
            return Tristate.Unknown;
        }

        try
        {
            return SecretFile.Read(path, spellings.Contains) ? Tristate.Yes : Tristate.No;
        }
        catch (CommandFailedException)
        {
            return Tristate.Unknown;
        }
    }

    private static SavedVault? FindSaved(CommandEnvironment environment) => Usable(() => SavedVault.Find(environment));

    /// <summary>
    /// A vault's settings; null if they are missing or damaged. Damaged settings must not stop anybody from recovering their key, so only
    /// the vault's commands report them.
    /// </summary>
    private static SavedVault? Usable(Func<SavedVault?> read)
    {
        try
        {
            return read();
        }
        catch (CommandFailedException)
        {
            return null;
        }
    }
}
