using Custodian.Cli.Secrets;
using Custodian.Cli.State.Setup;
using Custodian.Vault;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.State.Vaults;

/// <summary>A vault that this device has opened, or is set up for.</summary>
/// <param name="Stores">The device's knowledge of it, one for each login; none if it has not opened the vault yet.</param>
/// <param name="Saved">Its setup; null if commands name it with <c>--vault</c>.</param>
internal sealed record KnownVault(VaultId Id, ImmutableArray<IVaultStore> Stores, SavedVault? Saved)
{
    /// <summary>Whether the person has said that they keep its root themselves.</summary>
    internal bool HasOwnRoot => Saved?.IsOwnRoot == true;

    /// <summary>All of them, without those that were deleted.</summary>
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

    /// <summary>The one that is set up; null if none is. Another device may have begun it again since this one has deleted it.</summary>
    internal static KnownVault? SetUp(CommandEnvironment environment) =>
        FindSaved(environment) is { } saved ? Find(environment, saved.Place.Id) ?? new KnownVault(saved.Place.Id, [], saved) : null;

    /// <summary>One of them; null if this device does not know it.</summary>
    internal static KnownVault? Find(CommandEnvironment environment, VaultId id) =>
        All(environment).FirstOrDefault(vault => vault.Id == id);

    /// <summary>Whether <c>custody</c> can open it with this key.</summary>
    internal Tristate OpensWith(SecretBytes key) => key.WithBytes(OpensWith);

    /// <inheritdoc cref="OpensWith(SecretBytes)"/>
    internal Tristate OpensWith(ReadOnlySpan<byte> key)
    {
        using var spellings = RootSpellings.Of(key);
        if (Stores.IsEmpty)
        {
            return IsInRootFile(spellings);
        }

        // One account that opens is enough. One store that cannot be read rules out a No.
        Tristate[] answers = [.. from store in Stores from root in spellings.All select IsUnder(store, root)];
        return answers.Contains(Tristate.Yes) ? Tristate.Yes : answers.FirstOrDefault(answer => answer == Tristate.Unknown, Tristate.No);
    }

    /// <summary>How many accounts at the vault have this very root. Each is of another login.</summary>
    internal int LoginsOf(byte[] root) => Stores.Count(store => IsUnder(store, root) == Tristate.Yes);

    /// <summary>Unknown if the file cannot be read. For example, sudo custody vault list has left one that belongs to root.</summary>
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

    /// <summary>Unknown if no file is set up, or it cannot be read.</summary>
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

    /// <summary>A damaged setup of the vault must not keep anybody from their key. The commands of the vault report it.</summary>
    private static SavedVault? FindSaved(CommandEnvironment environment)
    {
        try
        {
            return SavedVault.Find(environment);
        }
        catch (CommandFailedException)
        {
            return null;
        }
    }
}
