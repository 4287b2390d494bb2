using static Net.Pkcs11Interop.Common.CKO;
using static Net.Pkcs11Interop.Common.CKR;

namespace Custodian.Hsm.Pkcs11.Keys;

/// <summary>A usable key.</summary>
/// <param name="Name">The key. An audit key has the point that verified its signature.</param>
/// <param name="Handle">The object to use. For an audit key this is the private half.</param>
internal sealed record UsableKey(TokenKey Name, ulong Handle)
{
    public string Label => TokenKeyNames.Of(Name.Purpose, Name.Version);
}

/// <summary>
/// Separates the node's keys from other keys with the same labels. Every key that meets the policy may open data: it opens only data that
/// it sealed, and nobody can make a record name another key. But only authorised keys seal new data.
/// </summary>
internal sealed class KeySelection(Pkcs11Session session, List<FoundKey> found, EvaluationMode mode)
{
    // Somebody may fill a token with such labels. Frames and logs must stay short.
    private const int MostTold = 64;

    private static readonly byte[] Proven = SHA256.HashData("custodian/v1 which half is whose"u8);

    private readonly List<UnusedKey> unused = [];
    private readonly Dictionary<KeyPurpose, HsmException> refusals = [];

    /// <summary>Keys with a node's label that are not used.</summary>
    public IReadOnlyList<UnusedKey> Unused => unused;

    /// <summary>All usable keys, the oldest first.</summary>
    /// <exception cref="HsmException">There is no seal key, or no wrap key although one is needed.</exception>
    public List<UsableKey> Fit()
    {
        var secret = TokenKeyNames.PurposesOf(mode).Where(purpose => purpose != KeyPurpose.Audit).ToList();
        List<UsableKey> fit =
        [
            .. secret.SelectMany(purpose => Of(purpose, CKO_SECRET_KEY)).Where(Passes).Select(Named),
            .. Of(KeyPurpose.Audit, CKO_PRIVATE_KEY).Where(Passes).Select(WithPoint).OfType<UsableKey>(),
        ];

        // A token that is away looks the same: it has no keys.
        foreach (var purpose in secret)
        {
            if (fit.TrueForAll(key => key.Name.Purpose != purpose))
            {
                throw Lacking(purpose);
            }
        }
        LeaveOtherModes();
        return fit;
    }

    /// <summary>
    /// The newest authorised key of each purpose. A key with weaker protection than the version before it never seals new data.
    /// </summary>
    /// <exception cref="HsmException">For one purpose there is none, or two that cannot be distinguished.</exception>
    public List<UsableKey> InUse(List<UsableKey> fit, IReadOnlyList<TokenKey> authorised) =>
        [
            .. TokenKeyNames
                .PurposesOf(mode)
                .Select(purpose =>
                    Newest(fit, [.. authorised.Where(key => key.Purpose == purpose).OrderBy(key => key.Version)])
                    ?? throw Lacking(purpose, fit, authorised)
                ),
        ];

    // Such a node cannot open anything with it, and 'init' makes none for it.
    private void LeaveOtherModes()
    {
        foreach (var key in TokenKeyNames.PurposesOf(mode).Contains(KeyPurpose.Wrap) ? [] : Of(KeyPurpose.Wrap, CKO_SECRET_KEY))
        {
            Leave(key.Label, "this node evaluates in memory, and uses no wrap key");
        }
    }

    private UsableKey? Newest(List<UsableKey> fit, List<TokenKey> authorised)
    {
        UsableKey? newest = null;
        foreach (var name in authorised)
        {
            var there = fit.Where(key => key.Name == name).ToList();
            if (there.Count == 1 && IsGuardedAs(there[0], newest))
            {
                newest = there[0];
            }
            else if (there.Count > 1 && name == authorised[^1])
            {
                throw Twins(there[0], there.Count);
            }
        }
        return newest;
    }

    private bool IsGuardedAs(UsableKey key, UsableKey? before)
    {
        try
        {
            if (before is not null)
            {
                KeyPolicy.RequireAsGuarded(session, key.Handle, before.Handle, key.Label);
            }
            return true;
        }
        catch (HsmException e) when (e.Function == KeyPolicy.Check)
        {
            return Leave(key.Label, $"less protected than the version before it: {e.Message.TrimEnd('.')}; it seals no new data");
        }
    }

    private IEnumerable<FoundKey> Of(KeyPurpose purpose, CKO objectClass) =>
        found.Where(key => key.Purpose == purpose && key.ObjectClass == objectClass);

    private bool Passes(FoundKey key)
    {
        try
        {
            KeyPolicy.Require(session, key);
            return true;
        }
        catch (HsmException e) when (e.Function == KeyPolicy.Check)
        {
            refusals.TryAdd(key.Purpose, e);
            return Leave(key.Label, $"{What(key)} is not what init or rotate made, or was changed since: {e.Message.TrimEnd('.')}");
        }
    }

    private static UsableKey Named(FoundKey key) => new(new TokenKey(key.Purpose, key.Version, key.Identity), key.Handle);

    // Anybody can give a public key any label and CKA_ID. But only the right one verifies a signature of the private key.
    private UsableKey? WithPoint(FoundKey key)
    {
        var signature = new byte[Pkcs11Session.SignatureLength];
        try
        {
            Sign(key, signature);
        }
        catch (HsmException e) when (!e.IsTransient && e.Class != HsmErrorClass.Pin && !IsOfDevice(e))
        {
            Leave(key.Label, $"{What(key)} does not sign as a key of init or rotate does: {e.Message.TrimEnd('.')}");
            return null;
        }
        var half = Of(KeyPurpose.Audit, CKO_PUBLIC_KEY)
            .FirstOrDefault(half => half.Version == key.Version && Verifies(half.Identity, signature));
        if (half is not null)
        {
            return new UsableKey(new TokenKey(KeyPurpose.Audit, key.Version, half.Identity), key.Handle);
        }
        Leave(key.Label, $"{What(key)} has no public half in the token that verifies what it signs");
        return null;
    }

    // Signs in a session of its own, because a failed operation may stay active there. If the token has no room for one more session, this
    // one signs.
    private void Sign(FoundKey key, byte[] signature)
    {
        using var own = session.TryOpenBeside();
        (own ?? session).SignDigest(key.Handle, Proven, signature);
    }

    // The device or token is away, or out of memory. The key is not at fault, and stays in use.
    private static bool IsOfDevice(HsmException failure) =>
        (CKR)failure.ReturnValue
            is CKR_HOST_MEMORY
                or CKR_DEVICE_ERROR
                or CKR_DEVICE_MEMORY
                or CKR_DEVICE_REMOVED
                or CKR_TOKEN_NOT_PRESENT
                or CKR_TOKEN_NOT_RECOGNIZED;

    private static bool Verifies(string point, byte[] signature)
    {
        try
        {
            using var key = ECDsa.Create(PublicPoint.Read(Convert.FromHexString(point)));
            return key.VerifyHash(Proven, signature);
        }
        catch (Exception e) when (e is CryptographicException or ArgumentException)
        {
            // It is no point of the curve.
            return false;
        }
    }

    private static string What(FoundKey key) =>
        key.Identity.Length > 0 ? $"the key with CKA_ID {key.Identity}" : "the key without a CKA_ID";

    private bool Leave(string label, string why)
    {
        if (unused.Count < MostTold)
        {
            unused.Add(new UnusedKey(label, why));
        }
        return false;
    }

    private static HsmException Twins(UsableKey key, int count) =>
        new(
            HsmErrorClass.Fatal,
            0,
            KeyFinder.Check,
            $"The token has {count} keys {key.Label} with the same CKA_ID ({(key.Name.Identity.Length > 0 ? key.Name.Identity : "none")}), so neither "
                + "seals new data. Make another version with 'custodian keys rotate', and remove neither: each may have sealed records that only it opens."
        );

    private HsmException Lacking(KeyPurpose purpose) =>
        refusals.GetValueOrDefault(purpose)
        ?? new HsmException(
            HsmErrorClass.Fatal,
            0,
            "C_FindObjects",
            $"The token has no key {TokenKeyNames.Of(purpose, TokenKeyNames.First)}, nor a later version of it."
        );

    private HsmException Lacking(KeyPurpose purpose, List<UsableKey> fit, IReadOnlyList<TokenKey> authorised)
    {
        var named = string.Join(
            ", ",
            authorised.Where(key => key.Purpose == purpose).Select(key => TokenKeyNames.Of(purpose, key.Version))
        );
        var others = string.Join(", ", fit.Where(key => key.Name.Purpose == purpose).Select(key => key.Label).Distinct());
        var what =
            named.Length == 0
                ? $"No key of the label {TokenKeyNames.Of(purpose, TokenKeyNames.First)} or a later version is authorised"
                : $"The token has none of the keys that are authorised ({named})";
        var instead = others.Length == 0 ? "" : $"; it has other keys than these, {others}";
        var why = refusals.TryGetValue(purpose, out var refusal) ? $" {refusal.Message}" : "";
        return new HsmException(HsmErrorClass.Fatal, 0, KeyFinder.Check, $"{what}{instead}.{why}");
    }
}
