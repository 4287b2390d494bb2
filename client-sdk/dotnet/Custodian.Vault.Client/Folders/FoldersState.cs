namespace Custodian.Vault;

/// <summary>Whether an account's index can be used. Unless it is ready, every item lies at the top under the name on its card.</summary>
public enum FoldersState
{
    /// <summary>The index was read, or the account has none yet.</summary>
    Ready,

    /// <summary>The index opens under no key, or is damaged. Tell the user. The next edit replaces it.</summary>
    Damaged,

    /// <summary>A later release has written the index. Tell the user. Edits fail.</summary>
    Newer,
}
