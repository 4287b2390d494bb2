using static Net.Pkcs11Interop.Common.CKA;

namespace Custodian.Hsm.Pkcs11.Keys;

/// <summary>Finds the node's keys in its token, checks what each is, and makes the working copies of the seal keys.</summary>
internal static class KeyFinder
{
    /// <summary>The <see cref="HsmException.Function"/> of a failure because the token's keys do not match the list.</summary>
    public const string Check = HsmException.KeySearch;

    private static readonly AttributeTemplate SessionCopy = new AttributeTemplate().Add(CKA_TOKEN, false);

    /// <param name="connection">The working copies live as long as its anchor session.</param>
    /// <param name="mode">Where the node evaluates. In memory it needs no wrap key.</param>
    /// <param name="authorised">The keys that may seal new data; null for none.</param>
    /// <exception cref="HsmException">For one purpose, the token has no usable key; or it has no authorised one, or two that cannot be
    /// distinguished. Or the module cannot do what the mode needs.</exception>
    public static TokenKeySet Find(TokenConnection connection, EvaluationMode mode, IReadOnlyList<TokenKey>? authorised)
    {
        OtherKeys others = new();
        return Compose(
            connection.Anchor,
            FoundKey.AllIn(connection.Anchor, others.Handles),
            authorised,
            connection.IvOrigin,
            mode == EvaluationMode.Hsm ? connection.Wrapping : null,
            []
        ) with
        {
            Others = others,
        };
    }

    /// <summary>Finds the keys again. Returns the same set if nothing has changed.</summary>
    /// <param name="search">The session to search in. The caller closes it if this fails.</param>
    /// <param name="anchor">The session for copies of new keys.</param>
    /// <param name="before">The previous set. The new set keeps its copies.</param>
    /// <param name="authorised">The keys that may seal new data; null for none.</param>
    /// <exception cref="HsmException">As <see cref="Find"/>.</exception>
    public static TokenKeySet FindAgain(Pkcs11Session search, Pkcs11Session anchor, TokenKeySet before, IReadOnlyList<TokenKey>? authorised)
    {
        before.Others.Begin();
        var found = FoundKey.AllIn(search, before.Others.Handles);
        if (authorised?.All(key => found.Exists(one => one.IsOf(key))) == false)
        {
            // A module may have given the handle of another program's deleted key to a new key of the node.
            before.Others.Handles.Clear();
            found = FoundKey.AllIn(search, before.Others.Handles);
        }
        return found.SequenceEqual(before.Found) && IsSame(authorised, before.Authorised)
            ? before
            : Compose(anchor, found, authorised, before.IvOrigin, before.Module, before.Seals) with
            {
                Others = before.Others,
            };
    }

    /// <summary>The labels of all node keys in a token, of every version.</summary>
    public static IReadOnlyList<string> Present(Pkcs11Session session) =>
        [.. FoundKey.AllIn(session).OrderBy(key => key.Purpose).Select(key => key.Label).Distinct()];

    private static bool IsSame(IReadOnlyList<TokenKey>? one, IReadOnlyList<TokenKey>? other) =>
        one is null || other is null ? ReferenceEquals(one, other) : one.SequenceEqual(other);

    private static TokenKeySet Compose(
        Pkcs11Session anchor,
        List<FoundKey> found,
        IReadOnlyList<TokenKey>? authorised,
        IvOrigin ivOrigin,
        WrapAbility? module,
        IReadOnlyList<SealKey> copied
    )
    {
        var selection = new KeySelection(anchor, found, module is null ? EvaluationMode.Memory : EvaluationMode.Hsm);
        var fit = selection.Fit();
        var used = authorised is null ? [] : selection.InUse(fit, authorised);

        // If a version has two keys, the authorised one is tried first, because nearly all data was sealed with it.
        var ordered = fit.OrderBy(key => key.Name.Version).ThenByDescending(key => authorised?.Contains(key.Name) == true).ToList();
        var seals = ordered.Where(key => key.Name.Purpose == KeyPurpose.Seal).Select(key => Working(anchor, key, copied)).ToList();
        return new TokenKeySet(
            found,
            authorised,
            seals,
            [.. ordered.Where(key => key.Name.Purpose == KeyPurpose.Wrap)],
            Uses(used, seals),
            new KeyInventory([.. ordered.Select(key => key.Name).OrderBy(name => name.Purpose)], [.. used.Select(key => key.Name)])
            {
                Unused = selection.Unused,
            },
            ivOrigin,
            module
        )
        {
            Audits = [.. ordered.Where(key => key.Name.Purpose == KeyPurpose.Audit && authorised?.Contains(key.Name) == true)],
        };
    }

    private static UsedKeys? Uses(List<UsableKey> used, List<SealKey> seals)
    {
        return used.Count == 0
            ? null
            : new UsedKeys(seals.Single(key => key.Token == Of(KeyPurpose.Seal)!.Handle), Of(KeyPurpose.Wrap), Of(KeyPurpose.Audit)!);

        UsableKey? Of(KeyPurpose purpose) => used.Find(key => key.Name.Purpose == purpose);
    }

    private static SealKey Working(Pkcs11Session anchor, UsableKey key, IReadOnlyList<SealKey> copied) =>
        copied.FirstOrDefault(known => known.Version == key.Name.Version && known.Token == key.Handle)
        ?? new SealKey(key.Name.Version, key.Handle, CopyOf(anchor, key));

    // SoftHSM locks and reads its file each time a token object is used, so a session copy is faster. If the module refuses the copy or
    // makes it weaker, the key itself is used.
    private static ulong CopyOf(Pkcs11Session anchor, UsableKey seal)
    {
        var copy = seal.Handle;
        try
        {
            copy = anchor.Copy(seal.Handle, SessionCopy);
            KeyPolicy.RequireSealCopy(anchor, copy, seal.Label);
            return copy;
        }
        catch (HsmException)
        {
            if (copy != seal.Handle)
            {
                anchor.Discard(copy);
            }
            return seal.Handle;
        }
    }
}
