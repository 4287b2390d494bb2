namespace Custodian.Vault.Flows;

/// <summary>
/// Deletes old versions, items, or the whole account. Deletes nothing if another device has stored a version that the user did not know of
/// when they decided.
/// </summary>
internal sealed class RemovalFlow(VaultSession session)
{
    /// <summary>Deletes all versions of an item, and ends their grants.</summary>
    internal Task RemoveAsync(AttributeId id, CancellationToken cancellation) =>
        ChangeAsync(
            item => item.Attribute == id,
            (draft, items) =>
            {
                session.State.Find(id, session.State.NewestVersion(id));
                Array.ForEach(items, item => draft.Remove(item.Attribute, item.Version));
            },
            cancellation
        );

    /// <summary>The same for several items, in one Change.</summary>
    internal Task RemoveAsync(IEnumerable<VaultItem> chosen, CancellationToken cancellation)
    {
        HashSet<AttributeId> ids = [.. chosen.Select(item => item.Id)];
        return ChangeAsync(
            item => ids.Contains(item.Attribute),
            (draft, items) => Array.ForEach(items, item => draft.Remove(item.Attribute, item.Version)),
            cancellation
        );
    }

    /// <summary>
    /// Deletes old versions, and ends their grants. The newest one stays. Otherwise the next version would get its number, and consents and
    /// the log would name two contents by one number.
    /// </summary>
    internal Task RemoveOldAsync(AttributeId id, IEnumerable<uint> versions, CancellationToken cancellation)
    {
        HashSet<uint> meant = [.. versions];
        foreach (uint version in meant)
        {
            session.State.Held(id, version);
        }

        if (meant.Contains(session.State.NewestVersion(id)))
        {
            throw new ArgumentException("the newest version can be removed only with the whole item", nameof(versions));
        }

        return meant.Count == 0
            ? Task.CompletedTask
            : ChangeAsync(
                item => item.Attribute == id && meant.Contains(item.Version),
                (draft, items) => Array.ForEach(items, item => draft.Remove(item.Attribute, item.Version)),
                cancellation
            );
    }

    internal Task DeleteAccountAsync(CancellationToken cancellation) =>
        ChangeAsync(_ => true, (draft, _) => draft.DeleteAccount = true, cancellation);

    private Task ChangeAsync(Func<PutItem, bool> isMeant, Action<ChangeDraft, PutItem[]> change, CancellationToken cancellation)
    {
        HashSet<ObjectHash> known = [.. Meant().Select(item => item.Content)];
        return session.ChangeAsync(
            draft =>
            {
                PutItem[] items = [.. Meant()];
                if (items.FirstOrDefault(item => !known.Contains(item.Content)) is { } unknown)
                {
                    string name = session.State.Find(unknown.Attribute, unknown.Version).Card.Name;
                    throw new VaultException(VaultFailure.Outdated, $"nothing was deleted: another device has just stored {name}");
                }

                change(draft, items);
            },
            cancellation
        );

        IEnumerable<PutItem> Meant() => session.State.Index.Versions.Values.Where(isMeant);
    }
}
