using System.Buffers.Binary;
using System.Formats.Asn1;
using System.Globalization;
using System.Text;
using Org.BouncyCastle.Math.EC.Rfc8032;

namespace Custodian.Protocol.Log;

/// <summary>The kinds of keys, by the type byte of C2SP signed-note.</summary>
internal enum NoteKeyType : byte
{
    /// <summary>Ed25519 over the text.</summary>
    Ed25519 = 1,

    /// <summary>ECDSA on P-256 with SHA-256 over the text, in DER.</summary>
    Ecdsa = 2,

    /// <summary>A witness's Ed25519 signature over a time and the text (C2SP tlog-cosignature).</summary>
    Cosignature = 4,
}

/// <summary>The public key of somebody who signs notes.</summary>
internal sealed class NoteKey
{
    private const int Ed25519Size = 32;

    /// <summary>The bytes before the point in the SubjectPublicKeyInfo of every key on P-256.</summary>
    private static readonly byte[] P256Header = Convert.FromHexString("3059301306072a8648ce3d020106082a8648ce3d030107034200");

    private NoteKey(string name, NoteKeyType type, byte[] publicKey) => (Name, Type, PublicKey) = (name, type, publicKey);

    internal string Name { get; }

    internal NoteKeyType Type { get; }

    /// <summary>32 bytes for Ed25519; a SubjectPublicKeyInfo in DER for ECDSA.</summary>
    internal ReadOnlyMemory<byte> PublicKey { get; }

    /// <summary>The bytes before each signature of the key.</summary>
    internal uint Id => BinaryPrimitives.ReadUInt32BigEndian(SHA256.HashData(Type == NoteKeyType.Ecdsa ? PublicKey.Span : Identified()));

    /// <summary>Makes a key. Null if the name or the public key is none.</summary>
    internal static NoteKey? Create(string name, NoteKeyType type, ReadOnlySpan<byte> publicKey)
    {
        bool isKey = type switch
        {
            NoteKeyType.Ed25519 or NoteKeyType.Cosignature => publicKey.Length == Ed25519Size,
            NoteKeyType.Ecdsa => OnP256(publicKey),
            _ => false,
        };
        return isKey && IsName(name) ? new NoteKey(name, type, publicKey.ToArray()) : null;
    }

    /// <summary>Makes an ECDSA key of a point, 65 bytes. Null if the name or the point is none.</summary>
    internal static NoteKey? OfPoint(string name, ReadOnlySpan<byte> point) => Create(name, NoteKeyType.Ecdsa, [.. P256Header, .. point]);

    /// <summary>Reads <c>name+id+key</c>, as <see cref="ToString"/> writes it.</summary>
    internal static bool TryParse(string text, [NotNullWhen(true)] out NoteKey? key)
    {
        key = null;
        if (text.Split('+', 3) is not [var name, var id, { Length: > 1 and < 1000 } encoded])
        {
            return false;
        }

        if (StrictBase64.Decode(encoded) is { } bytes)
        {
            NoteKey? read = Create(name, (NoteKeyType)bytes[0], bytes.AsSpan(1));
            key = read?.IdText == id ? read : null;
        }

        return key is not null;
    }

    /// <summary>Whether a signature of a note is by this key and right.</summary>
    internal bool HasSigned(SignedNote note) =>
        note.Signatures.FirstOrDefault(IsOwn) is { } signature && Verifies(note.Text, signature.Value.Span);

    /// <summary>Whether this ECDSA key signed a message that is no note.</summary>
    /// <param name="message">The message.</param>
    /// <param name="signature">64 bytes, r || s.</param>
    internal bool HasSignedMessage(byte[] message, ReadOnlySpan<byte> signature)
    {
        if (Type != NoteKeyType.Ecdsa)
        {
            return false;
        }

        using var key = ECDsa.Create();
        key.ImportSubjectPublicKeyInfo(PublicKey.Span, out _);
        return key.VerifyData(message, signature, HashAlgorithmName.SHA256);
    }

    /// <summary>When a witness signed a note, in Unix seconds. Null if it did not.</summary>
    internal long? CosignedAt(SignedNote note) =>
        Type == NoteKeyType.Cosignature
        && note.Signatures.FirstOrDefault(IsOwn) is { } signature
        && Verifies(note.Text, signature.Value.Span)
            ? BinaryPrimitives.ReadInt64BigEndian(signature.Value.Span)
            : null;

    /// <summary>The line of a signature that this ECDSA key made.</summary>
    /// <param name="signature">64 bytes, r || s.</param>
    internal NoteSignature SignatureOf(ReadOnlySpan<byte> signature)
    {
        var der = new AsnWriter(AsnEncodingRules.DER);
        using (der.PushSequence())
        {
            der.WriteIntegerUnsigned(Trimmed(signature[..32]));
            der.WriteIntegerUnsigned(Trimmed(signature[32..]));
        }

        return new NoteSignature(Name, Id, der.Encode());
    }

    /// <summary>Signs as a witness.</summary>
    /// <param name="name">The witness's name.</param>
    /// <param name="seed">Its private key, 32 bytes.</param>
    /// <param name="text">The text of the checkpoint.</param>
    /// <param name="unixSeconds">The time of the signature.</param>
    internal static NoteSignature Cosign(string name, byte[] seed, string text, long unixSeconds)
    {
        byte[] signature = new byte[sizeof(long) + Ed25519.SignatureSize];
        BinaryPrimitives.WriteInt64BigEndian(signature, unixSeconds);
        byte[] message = Cosigned(text, unixSeconds);
        Ed25519.Sign(seed, 0, message, 0, message.Length, signature, sizeof(long));
        return new NoteSignature(name, Create(name, NoteKeyType.Cosignature, PublicKeyOf(seed))!.Id, signature);
    }

    /// <summary>Signs the text of a note with Ed25519.</summary>
    internal static NoteSignature Sign(string name, byte[] seed, string text)
    {
        byte[] signature = new byte[Ed25519.SignatureSize];
        byte[] message = Encoding.UTF8.GetBytes(text);
        Ed25519.Sign(seed, 0, message, 0, message.Length, signature, 0);
        return new NoteSignature(name, Create(name, NoteKeyType.Ed25519, PublicKeyOf(seed))!.Id, signature);
    }

    /// <summary>The public key of an Ed25519 seed.</summary>
    internal static byte[] PublicKeyOf(byte[] seed)
    {
        byte[] key = new byte[Ed25519Size];
        Ed25519.GeneratePublicKey(seed, 0, key, 0);
        return key;
    }

    /// <summary>Whether a key may have this name: no blanks, no plus.</summary>
    internal static bool IsName(string name) =>
        name.Length is > 0 and <= 300 && !name.Any(c => char.IsWhiteSpace(c) || char.IsControl(c) || c == '+');

    /// <summary>The key as operators exchange it.</summary>
    public override string ToString() => $"{Name}+{IdText}+{Convert.ToBase64String([(byte)Type, .. PublicKey.Span])}";

    private string IdText => Id.ToString("x8", CultureInfo.InvariantCulture);

    private bool IsOwn(NoteSignature signature) => signature.Name == Name && signature.KeyId == Id;

    private byte[] Identified() => [.. Encoding.UTF8.GetBytes(Name), (byte)'\n', (byte)Type, .. PublicKey.Span];

    private bool Verifies(string text, ReadOnlySpan<byte> signature) =>
        Type switch
        {
            NoteKeyType.Ed25519 => VerifiesEd25519(Encoding.UTF8.GetBytes(text), signature),
            NoteKeyType.Cosignature => signature.Length > sizeof(long)
                && BinaryPrimitives.ReadInt64BigEndian(signature) is >= 0 and var time
                && VerifiesEd25519(Cosigned(text, time), signature[sizeof(long)..]),
            _ => VerifiesEcdsa(Encoding.UTF8.GetBytes(text), signature),
        };

    private bool VerifiesEd25519(byte[] message, ReadOnlySpan<byte> signature) =>
        signature.Length == Ed25519.SignatureSize
        && Ed25519.Verify(signature.ToArray(), 0, PublicKey.ToArray(), 0, message, 0, message.Length);

    private bool VerifiesEcdsa(byte[] message, ReadOnlySpan<byte> signature)
    {
        using var key = ECDsa.Create();
        key.ImportSubjectPublicKeyInfo(PublicKey.Span, out _);
        return key.VerifyData(message, signature, HashAlgorithmName.SHA256, DSASignatureFormat.Rfc3279DerSequence);
    }

    /// <summary>DER writes numbers without leading zeros.</summary>
    private static ReadOnlySpan<byte> Trimmed(ReadOnlySpan<byte> number) => number.TrimStart((byte)0);

    private static byte[] Cosigned(string text, long unixSeconds) =>
        Encoding.UTF8.GetBytes(string.Create(CultureInfo.InvariantCulture, $"cosignature/v1\ntime {unixSeconds}\n{text}"));

    private static bool OnP256(ReadOnlySpan<byte> publicKey)
    {
        using var key = ECDsa.Create();
        try
        {
            key.ImportSubjectPublicKeyInfo(publicKey, out _);
            return publicKey.StartsWith(P256Header) && key.ExportSubjectPublicKeyInfo().AsSpan().SequenceEqual(publicKey);
        }
        catch (Exception other) when (other is CryptographicException or PlatformNotSupportedException)
        {
            // The second one comes for a curve that OpenSSL does not know.
            return false;
        }
    }
}
