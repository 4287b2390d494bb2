namespace Custodian.Cli.Files.Formats;

/// <summary>Java's keystores of the types JKS and JCEKS. Those of the type PKCS12 are DER.</summary>
internal static class JavaKeys
{
    private const uint Certificate = 2;

    /// <summary>
    /// Tells which kind of key the keystore has. Null if the file is no keystore. Its private keys always have a password.
    /// </summary>
    internal static KeyKind? Find(ReadOnlySpan<byte> content) =>
        content is not ([0xFE, 0xED, 0xFE, 0xED, 0, 0, 0, 2, ..] or [0xCE, 0xCE, 0xCE, 0xCE, 0, 0, 0, 2, ..]) ? null
        : HasOnlyCertificates(content[8..]) ? KeyKind.Public
        : KeyKind.Locked;

    private static bool HasOnlyCertificates(ReadOnlySpan<byte> rest)
    {
        bool isSo = Fields.TryNumber(ref rest, 4, out uint count);
        for (uint i = 0; isSo && i < count; i++)
        {
            isSo =
                Fields.TryNumber(ref rest, 4, out uint type)
                && type == Certificate
                && Fields.TryNext(ref rest, 2, out _) // name
                && Fields.TrySkip(ref rest, sizeof(long)) // date
                && Fields.TryNext(ref rest, 2, out _) // format
                && Fields.TryNext(ref rest, 4, out _);
        }

        return isSo;
    }
}
