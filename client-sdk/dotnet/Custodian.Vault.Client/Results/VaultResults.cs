namespace Custodian.Vault;

/// <summary>An item as the owner's lists show it. The vault cannot read it.</summary>
/// <param name="Name">The owner's name for it, such as "Passport": 1 to 1000 characters.</param>
/// <param name="Type">The content's media type, such as <c>image/jpeg</c>.</param>
/// <param name="File">The name of the file that it came from, without a folder; null if it came from none.</param>
public sealed record VaultCard(string Name, string Type = "application/octet-stream", string? File = null);

/// <summary>One version of an item in the owner's vault.</summary>
/// <param name="Id">The item.</param>
/// <param name="Version">Its version, from 1.</param>
/// <param name="Card">
/// The description of the content. If the card cannot be read, its name is empty, but the content can still be read and removed.
/// </param>
/// <param name="Size">The content's length in bytes; 0 if the card cannot be read.</param>
/// <param name="Changed">The time when the version was stored, by <see cref="VaultClient.Now"/>.</param>
public sealed record VaultItem(AttributeId Id, uint Version, VaultCard Card, long Size, DateTimeOffset Changed)
{
    /// <summary>
    /// The path of its folder; in the trash, where it lay. Empty at the top. Only the lists of <see cref="VaultFolders"/> set it.
    /// </summary>
    public string Folder { get; init; } = "";

    /// <summary>When it went into the trash. Only <see cref="VaultFolders.ListTrash"/> sets it.</summary>
    public DateTimeOffset? Trashed { get; init; }
}

/// <summary>Another person or business that the owner knows, from an invitation.</summary>
/// <param name="Name">The owner's name for them.</param>
/// <param name="Issuer">The <c>iss</c> of their access tokens.</param>
/// <param name="Subject">The <c>sub</c> of their access tokens.</param>
public sealed record VaultContact(string Name, string Issuer, string Subject);

/// <summary>A grant of the owner: one contact may read one version of one item for a time.</summary>
/// <param name="Id">The grant.</param>
/// <param name="Attribute">The item.</param>
/// <param name="Version">The version.</param>
/// <param name="Reader">The contact who may read it. The name is empty if the owner no longer has the contact.</param>
/// <param name="From">The beginning of the grant.</param>
/// <param name="Until">The end of the grant. At this moment, the grant no longer counts.</param>
/// <param name="Withdrawn">The time when the owner withdrew it; null if the owner did not.</param>
/// <param name="Consent">The words that the owner agreed to; empty if they cannot be read.</param>
public sealed record VaultShare(
    GrantId Id,
    AttributeId Attribute,
    uint Version,
    VaultContact Reader,
    DateTimeOffset From,
    DateTimeOffset Until,
    DateTimeOffset? Withdrawn,
    VaultConsent Consent
)
{
    /// <summary>See <see cref="SharedItem.SignedGrant"/>.</summary>
    public string SignedGrant { get; init; } = "";

    /// <summary>See <see cref="SharedItem.SignedConsent"/>; empty if the words cannot be read.</summary>
    public string SignedConsent { get; init; } = "";

    /// <summary>The question of a business's request that it answers; null if it answers none.</summary>
    public AnsweredQuestion? Question { get; init; }

    /// <summary>
    /// Whether it is for the reader's hybrid key. A quantum computer could open a version that has any share without it.
    /// </summary>
    public bool IsHybrid { get; init; }

    /// <summary>Whether the reader cannot read it until the user confirms it. See <see cref="VaultClient.IsPaused"/>.</summary>
    public bool IsPaused { get; init; }
}

/// <summary>Something that a contact shares with the user.</summary>
/// <param name="Id">The grant.</param>
/// <param name="Owner">The contact who shares it.</param>
/// <param name="From">The beginning of the grant.</param>
/// <param name="Until">The end of the grant. At this moment, the grant no longer counts.</param>
/// <param name="IsWithdrawn">Whether the owner withdrew it. The reader keeps any copy that was read before.</param>
/// <param name="Consent">The words that the owner agreed to. They bind the reader.</param>
public sealed record SharedItem(
    GrantId Id,
    VaultContact Owner,
    DateTimeOffset From,
    DateTimeOffset Until,
    bool IsWithdrawn,
    VaultConsent Consent
)
{
    /// <inheritdoc cref="VaultShare.IsHybrid"/>
    public bool IsHybrid { get; init; }

    /// <summary>The grant as its owner signed it, which proves it to anybody.</summary>
    public required string SignedGrant { get; init; }

    /// <summary>
    /// The words as JSON. <see cref="SignedGrant"/> has the SHA-256 of this text. Keep both: together they prove what the owner agreed to,
    /// also after the owner has deleted their account.
    /// </summary>
    public string SignedConsent { get; init; } = "";
}

/// <summary>Everything that contacts share with the user.</summary>
/// <param name="Items">The shares that the user's keys open, in force or not.</param>
/// <param name="UnreadableFrom">The contacts with a share in force that is damaged, or for a foreign key. Tell the user.</param>
public sealed record ReceivedShares(IReadOnlyList<SharedItem> Items, IReadOnlyList<VaultContact> UnreadableFrom);

/// <summary>A contact asks the user for an item.</summary>
/// <param name="From">The contact who asks.</param>
/// <param name="Kind">The kind of item that they want, such as "passport".</param>
/// <param name="Consent">The words that they propose.</param>
/// <param name="Time">The time of the ask, by their clock.</param>
public sealed record VaultAsk(VaultContact From, string Kind, VaultConsent Consent, DateTimeOffset Time)
{
    /// <summary>Whether this device has answered it with <see cref="VaultClient.AnswerAsync"/>, or declined it.</summary>
    public bool IsAnswered { get; init; }

    /// <summary>Whether this device has declined it with <see cref="VaultClient.DeclineAsync"/>.</summary>
    public bool IsDeclined { get; init; }

    /// <summary>The ask, as the vault stores it.</summary>
    internal string Jwe { get; init; } = "";
}
