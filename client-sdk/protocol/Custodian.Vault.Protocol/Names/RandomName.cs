namespace Custodian.Vault.Protocol;

/// <summary>A name of 16 random bytes. Each kind of object has its own type of name.</summary>
internal interface IRandomName<TSelf>
    where TSelf : struct, IRandomName<TSelf>
{
    /// <summary>The name with these 16 bytes, as a number in big-endian order.</summary>
    static abstract TSelf Of(UInt128 value);
}

/// <summary>Reads, writes and draws the names of all kinds.</summary>
internal static class RandomName
{
    /// <summary>Reads exactly 16 bytes. Returns false for any other length.</summary>
    internal static bool TryRead<T>(ReadOnlySpan<byte> bytes, out T name)
        where T : struct, IRandomName<T>
    {
        bool fits = Identifier16.TryRead(bytes, out UInt128 value);
        name = T.Of(value);
        return fits;
    }

    /// <summary>Reads the text of <see cref="ToText"/>. Returns false for any other text.</summary>
    internal static bool TryParse<T>([NotNullWhen(true)] string? text, out T name)
        where T : struct, IRandomName<T>
    {
        name = default;
        return Base64Text.TryDecode(text, out byte[]? bytes) && TryRead(bytes, out name);
    }

    internal static T Draw<T>()
        where T : struct, IRandomName<T> => T.Of(Identifier16.Draw());

    internal static string ToText(UInt128 value) => Base64Text.Encode(Identifier16.ToArray(value));
}
