using System.Collections.Immutable;

namespace Custodian.Vault.Protocol;

/// <summary>
/// A Change that <see cref="ChangeRule"/> has accepted, with the signed objects that it brings, in the order of its items.
/// </summary>
/// <param name="Change">The Change.</param>
/// <param name="Hash">Its hash.</param>
/// <param name="Keys">The new public keys, if it brings them.</param>
/// <param name="Manifests">One for each item of <see cref="VaultChange.Put"/>.</param>
/// <param name="Grants">One for each item of <see cref="VaultChange.Grant"/>.</param>
internal sealed record AcceptedChange(
    VaultChange Change,
    ObjectHash Hash,
    AccountKeys? Keys,
    ImmutableArray<Manifest> Manifests,
    ImmutableArray<Grant> Grants
);
