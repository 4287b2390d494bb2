namespace Custodian.Vault.Protocol;

/// <summary>A version of an item that an account holds.</summary>
/// <param name="Manifest">Hash of its manifest.</param>
/// <param name="Content">Hash of its content's ciphertext.</param>
internal sealed record HeldVersion(ObjectHash Manifest, ObjectHash Content);

/// <summary>The contents of an account before a Change, for <see cref="ChangeRule"/>. They come from a database or from memory.</summary>
internal interface IAccountContents
{
    /// <summary>The last Change's counter; 0 for an empty account.</summary>
    long Counter { get; }

    /// <summary>Hash of the last Change; null for an empty account.</summary>
    ObjectHash? LastChange { get; }

    /// <summary>The key that must sign the next Change; null if the next Change brings it.</summary>
    PublicJwk? Signing { get; }

    /// <summary>An object that the account has or that came with the Change; null if there is none.</summary>
    string? FindObject(ObjectHash hash);

    /// <summary>Whether <see cref="FindObject"/> would find it. A database can tell that without reading the object again.</summary>
    bool HasObject(ObjectHash hash) => FindObject(hash) is not null;

    /// <summary>Whether this content was uploaded, or the account has it already.</summary>
    bool HasContent(ObjectHash hash);

    /// <summary>Finds a version of an item. Null if the account does not have it.</summary>
    HeldVersion? FindVersion(AttributeId itemId, uint version);

    /// <summary>The item's highest version; 0 if the account does not have it.</summary>
    uint NewestVersion(AttributeId itemId);

    /// <summary>Whether the account has this grant, and it was not withdrawn.</summary>
    bool HasGrant(ObjectHash grant);

    /// <summary>The grants of this version that are not withdrawn.</summary>
    IEnumerable<ObjectHash> GrantsOf(AttributeId itemId, uint version);
}
