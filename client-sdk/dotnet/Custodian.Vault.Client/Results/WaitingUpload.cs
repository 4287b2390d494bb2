namespace Custodian.Vault;

/// <summary>What a waiting upload means for the account as it is now.</summary>
public enum UploadState
{
    /// <summary>It becomes a new item.</summary>
    NewAttribute,

    /// <summary>It follows the newest version of its item.</summary>
    NextVersion,

    /// <summary>The user has stored another version since. That one is in the account, or waits too.</summary>
    Superseded,

    /// <summary>The user has removed its item since.</summary>
    Removed,
}

/// <summary>A content whose upload broke off. It is encrypted in <see cref="VaultOptions.UploadFolder"/>, and not in the vault.</summary>
public sealed record WaitingUpload
{
    private const int IdBytes = 4;

    internal WaitingUpload(ObjectHash content, AttributeId itemId, Card card, UploadState state)
    {
        (Content, Attribute, State) = (content, itemId, state);
        (Card, Size, Changed) = (new VaultCard(card.Name, card.Type, card.File), card.Size, VaultTime.Of(card.Changed));
    }

    /// <summary>Eight hexadecimal digits, by which a person can tell it from another upload of the same name.</summary>
    public string Id => Convert.ToHexStringLower(Content.ToArray().AsSpan(0, IdBytes));

    /// <summary>The item that it belongs to.</summary>
    public AttributeId Attribute { get; }

    /// <summary>The description of the content. To store it under another name, resume a copy that has another card.</summary>
    public VaultCard Card { get; init; }

    /// <summary>The content's length in bytes.</summary>
    public long Size { get; }

    /// <summary>The time when the user stored it, by the device's clock.</summary>
    public DateTimeOffset Changed { get; }

    /// <summary>What it means for the account.</summary>
    public UploadState State { get; }

    /// <summary>Whether it would undo something that the user did later. Then only the user can decide to store it.</summary>
    public bool IsOutdated => State is UploadState.Superseded or UploadState.Removed;

    /// <summary>The hash of the ciphertext.</summary>
    internal ObjectHash Content { get; }
}
