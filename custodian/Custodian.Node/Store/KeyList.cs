using System.Buffers.Binary;
using System.Collections.Immutable;
using System.Text;

namespace Custodian.Node.Store;

/// <summary>A key that the operator made or accepted, and whether data may move to it.</summary>
/// <param name="MayReseal">Whether the operator has allowed moving older data to this seal key.</param>
internal sealed record ListedKey(TokenKey Key, bool MayReseal);

/// <summary>
/// The keys that this node has made data under, and the newest of each purpose that it makes new data under. Anybody with the token's PIN
/// can put keys in the token. Therefore the node makes nothing under a key that is not on this list. The list is one row with one MAC under
/// the row key, so nobody else can add, change or remove single keys.
/// </summary>
/// <remarks>Opening data needs no list. A retired audit key stays on the list, because its public half verifies old signatures.</remarks>
/// <param name="Keys">The keys, ordered by purpose and version. There is one of each version.</param>
internal sealed record KeyList(ImmutableArray<ListedKey> Keys)
{
    /// <summary>The list's name in findings and logs.</summary>
    internal const string Row = "key_list";

    internal static KeyList Empty { get; } = new(ImmutableArray<ListedKey>.Empty);

    /// <summary>The keys that the HSM may make new data under.</summary>
    internal IReadOnlyList<TokenKey> Authorised => [.. Keys.Select(k => k.Key)];

    internal static KeyList Of(IEnumerable<TokenKey> keys) =>
        keys.Aggregate(Empty, (list, key) => list.With(new ListedKey(key, MayReseal: false)));

    /// <summary>The key of a version. Null if it is not listed.</summary>
    internal ListedKey? Find(KeyPurpose purpose, uint version) =>
        Keys.FirstOrDefault(k => k.Key.Purpose == purpose && k.Key.Version == version);

    /// <summary>Whether the operator has allowed moving older data to this seal key.</summary>
    internal bool MayReseal(uint version) => Find(KeyPurpose.Seal, version) is { MayReseal: true };

    /// <summary>
    /// Returns the HSM's keys without those that stand in the place of a listed one. Data names only the version of its key, so such a key
    /// would otherwise seem to open it.
    /// </summary>
    internal KeyInventory Match(KeyInventory keys)
    {
        const string Why = "the database lists another key of this version; the HSM's may come from an interrupted rotation";
        TokenKey[] others = [.. keys.Fit.Where(key => Find(key.Purpose, key.Version) is { } listed && !keys.Fit.Contains(listed.Key))];
        return keys with
        {
            Fit = [.. keys.Fit.Where(key => !others.Contains(key))],
            Unused = [.. keys.Unused, .. others.Select(key => new UnusedKey(TokenKeys.LabelOf(key), Why)).Distinct()],
        };
    }

    /// <summary>Returns the list with this key. It replaces a key of the same version.</summary>
    internal KeyList With(ListedKey listed) =>
        new([
            .. Keys.Where(k => k.Key.Purpose != listed.Key.Purpose || k.Key.Version != listed.Key.Version)
                .Append(listed)
                .OrderBy(k => k.Key.Purpose)
                .ThenBy(k => k.Key.Version),
        ]);

    /// <summary>The stored form. A MAC protects it.</summary>
    internal byte[] Encode()
    {
        LengthPrefixed encoded = new LengthPrefixed().U32((uint)Keys.Length);
        foreach (ListedKey listed in Keys)
        {
            encoded.U8((byte)listed.Key.Purpose).U32(listed.Key.Version).U8(listed.MayReseal ? (byte)1 : (byte)0).Lp(listed.Key.Identity);
        }

        return encoded.ToArray();
    }

    /// <summary>Reads the form of <see cref="Encode"/>. The caller must have checked the MAC.</summary>
    internal static KeyList Decode(ReadOnlySpan<byte> list)
    {
        var keys = ImmutableArray.CreateBuilder<ListedKey>();
        for (ReadOnlySpan<byte> rest = list[4..]; !rest.IsEmpty; )
        {
            int length = checked((int)BinaryPrimitives.ReadUInt32BigEndian(rest[6..]));
            var key = new TokenKey(
                (KeyPurpose)rest[0],
                BinaryPrimitives.ReadUInt32BigEndian(rest[1..]),
                Encoding.UTF8.GetString(rest.Slice(10, length))
            );
            keys.Add(new ListedKey(key, rest[5] == 1));
            rest = rest[(10 + length)..];
        }

        return new KeyList(keys.ToImmutable());
    }
}
