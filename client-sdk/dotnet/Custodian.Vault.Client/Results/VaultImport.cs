namespace Custodian.Vault;

/// <summary>The result of <see cref="VaultClient.ImportAsync"/>.</summary>
public sealed class VaultImport
{
    internal VaultImport(int stored, int known, IReadOnlyList<SkippedImport> skipped, FolderReport? filing) =>
        (Stored, Known, Skipped, IsFiled, Numbered) = (stored, known, skipped, filing is not null, filing?.Numbered ?? []);

    /// <summary>How many items are new, or have got new versions.</summary>
    public int Stored { get; }

    /// <summary>How many items the account had already.</summary>
    public int Known { get; }

    /// <summary>What was not imported. Show it to the user.</summary>
    public IReadOnlyList<SkippedImport> Skipped { get; }

    /// <summary>False if the index cannot be edited. Then everything lies at the top, also what was in the trash.</summary>
    public bool IsFiled { get; }

    /// <summary>The new names of the items that got a number, because their names were taken in their folders.</summary>
    public IReadOnlyList<string> Numbered { get; }
}

/// <summary>Something that an import has left out.</summary>
public sealed class SkippedImport
{
    internal SkippedImport(string name, ImportSkip reason) => (Name, Reason) = (name, reason);

    /// <summary>Its path in the export, or the export's words for it. Replace its control characters before you show it.</summary>
    public string Name { get; }

    /// <summary>Why it was left out.</summary>
    public ImportSkip Reason { get; }
}

/// <summary>Why an import has left something out.</summary>
public enum ImportSkip
{
    /// <summary>The list names a file that is not there.</summary>
    Absent,

    /// <summary>The file has another size than the list says.</summary>
    Changed,

    /// <summary>The list does not name the file.</summary>
    Unlisted,

    /// <summary>The export itself says that it lacks it.</summary>
    Missing,

    /// <summary>The vault takes no file of this size.</summary>
    TooLarge,
}
