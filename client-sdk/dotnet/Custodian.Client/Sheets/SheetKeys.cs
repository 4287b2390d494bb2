using System.Buffers.Binary;
using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography;
using System.Text;

namespace Custodian.Client.Sheets;

/// <summary>The keys that follow from a sheet's code and from the key that it keeps (sheets.md section 2). Zeroed on dispose.</summary>
internal sealed class SheetKeys : IDisposable
{
    private const int WideSize = 48;

    private readonly SecretBytes _passSalt = SecretBytes.Allocate(Limits.WordSize);

    /// <param name="code">The code.</param>
    /// <param name="set">The set's own name, without a suffix.</param>
    internal SheetKeys(SheetCode code, SetId set)
    {
        using SecretBytes prk = Extract(code, set);
        using SecretBytes secret = Expand(prk, "custodian/v1 sheet secret"u8, Limits.WordSize);
        using SecretBytes claim = Expand(prk, "custodian/v1 sheet claim"u8, WideSize);
        HKDF.Expand(HashAlgorithmName.SHA256, prk.Span, _passSalt.Span, PassLabel);
        Convert.TryToHexStringLower(secret.Span, Secret.Span, out _);
        using SecretBytes scalar = ToScalar(claim);
        Claim = SigningKey.Create(scalar.Span);
    }

    /// <summary>The record's secret: 64 hexadecimal digits, as UTF-8.</summary>
    internal SecretBytes Secret { get; } = SecretBytes.Allocate(2 * Limits.WordSize);

    internal SigningKey Claim { get; }

    private static ReadOnlySpan<byte> PassLabel => "custodian/v1 sheet pass"u8;

    /// <summary>The recovery key of a sheet that keeps this key, for the caller to dispose.</summary>
    internal static SecretBytes RecoveryKey(ReadOnlySpan<byte> key, RecordId record)
    {
        SecretBytes recoveryKey = SecretBytes.Allocate(RecordKeys.RecoveryKeySize);
        HKDF.DeriveKey(HashAlgorithmName.SHA256, key, recoveryKey.Span, record.ToArray(), "custodian/v1 sheet recovery key"u8);
        return recoveryKey;
    }

    /// <summary>The keys of a sheet's record, for the caller to dispose. False if the sheet keeps another key.</summary>
    internal static bool TryOwn(ReadOnlySpan<byte> key, Header header, [NotNullWhen(true)] out RecordKeys? keys)
    {
        using SecretBytes recoveryKey = RecoveryKey(key, header.RecordId);
        return RecordKeys.TryDerive(recoveryKey.Span, header, out keys);
    }

    /// <summary>Whether a sheet keeps this key, or kept it before it was deleted.</summary>
    internal static bool IsKeptIn(ReadOnlySpan<byte> key, ShownSheet sheet)
    {
        using SecretBytes recoveryKey = RecoveryKey(key, sheet.Record);
        using RecordKeys keys = RecordKeys.Derive(recoveryKey.Span, sheet.Record);
        return sheet.Header is { } header
            ? keys.AreOf(header)
            : CryptographicOperations.FixedTimeEquals(keys.Commitment, sheet.Commitment.Span);
    }

    /// <summary>The private scalar of the pass, for the caller to dispose.</summary>
    internal SecretBytes Pass(ReadOnlySpan<byte> key)
    {
        using SecretBytes wide = SecretBytes.Allocate(WideSize);
        HKDF.DeriveKey(HashAlgorithmName.SHA256, key, wide.Span, _passSalt.Span, PassLabel);
        return ToScalar(wide);
    }

    public void Dispose()
    {
        Secret.Dispose();
        Claim.Dispose();
        _passSalt.Dispose();
    }

    private static SecretBytes Extract(SheetCode code, SetId set)
    {
        // LengthPrefixed does not zero its buffer.
        using SecretBytes input = SecretBytes.Allocate((2 * sizeof(uint)) + code.Ascii.Length + set.Value.Length);
        Span<byte> rest = WriteField(input.Span, code.Ascii);
        WriteField(rest, Encoding.ASCII.GetBytes(set.Value));
        SecretBytes prk = SecretBytes.Allocate(SHA256.HashSizeInBytes);
        HKDF.Extract(HashAlgorithmName.SHA256, input.Span, "custodian/v1 sheet"u8, prk.Span);
        return prk;
    }

    private static Span<byte> WriteField(Span<byte> destination, ReadOnlySpan<byte> field)
    {
        BinaryPrimitives.WriteUInt32BigEndian(destination, (uint)field.Length);
        field.CopyTo(destination[sizeof(uint)..]);
        return destination[(sizeof(uint) + field.Length)..];
    }

    private static SecretBytes Expand(SecretBytes prk, ReadOnlySpan<byte> label, int length)
    {
        SecretBytes output = SecretBytes.Allocate(length);
        HKDF.Expand(HashAlgorithmName.SHA256, prk.Span, output.Span, label);
        return output;
    }

    private static SecretBytes ToScalar(SecretBytes wide)
    {
        SecretBytes scalar = SecretBytes.Allocate(P256.WordSize);
        P256.ReduceToScalar(wide.Span, scalar.Span);
        return scalar;
    }
}
