using System.Text;

namespace Custodian.Vault.Backups;

/// <summary>The four lines of text with which a backup begins (backup.md, section 1). They are not encrypted.</summary>
/// <param name="Vault">The vault for which the keyring key was derived.</param>
/// <param name="Time">When the backup began, in Unix ms.</param>
/// <param name="Counter">The counter of the account's last Change at that time.</param>
/// <param name="Change">The hash of that Change.</param>
internal sealed record BackupHeader(VaultId Vault, long Time, long Counter, ObjectHash Change)
{
    private const string Label = "custodian vault backup ";
    private const string FirstLine = $"{Label}1";
    private const int Longest = 1024;
    private const int SaltSize = 32;

    /// <summary>The hash of the second line. It enters the key, so nobody can change a field.</summary>
    private ObjectHash Fields { get; init; }

    private ObjectHash Commitment { get; init; }

    /// <summary>Whether a file begins as a backup of any version does.</summary>
    internal static bool Begins(Stream file) => ReadStart(file).StartsWith(Label, StringComparison.Ordinal);

    /// <summary>Reads the header, and leaves the file's position behind it.</summary>
    /// <exception cref="VaultException">It is no backup, or its header is damaged.</exception>
    internal static BackupHeader Read(Stream file)
    {
        string start = ReadStart(file);
        if (!start.StartsWith(Label, StringComparison.Ordinal))
        {
            throw VaultException.OfBackup("it is no backup of a vault");
        }

        if (start.Split('\n', 5) is not [var first, var fields, var commitment, var checksum, var rest])
        {
            throw VaultException.BackupDamaged();
        }

        if (checksum != $"{ObjectHash.Of($"{first}\n{fields}\n{commitment}\n")}" || !ObjectHash.TryParse(commitment, out ObjectHash key))
        {
            throw VaultException.BackupDamaged();
        }

        file.Position = start.Length - rest.Length;
        return first == FirstLine
            ? ReadFields(fields) with
            {
                Fields = ObjectHash.Of(fields),
                Commitment = key,
            }
            : throw VaultException.OfBackup("a later release has written it");
    }

    /// <summary>Writes the header with a new salt.</summary>
    /// <returns>The backup's key, which the caller disposes.</returns>
    internal ItemKey Write(Stream file, byte[] keyringKey)
    {
        string fields = Encoding.UTF8.GetString(
            JsonText.Write(json =>
            {
                json.WriteString("vault", Vault.Value);
                json.WriteNumber("time", Time);
                json.WriteNumber("counter", Counter);
                json.WriteHash("change", Change);
                json.WriteString("salt", Base64Text.Encode(RandomNumberGenerator.GetBytes(SaltSize)));
            })
        );
        using (ItemKey key = DeriveKey(keyringKey, ObjectHash.Of(fields)))
        {
            string lines = $"{FirstLine}\n{fields}\n{key.Commitment}\n";
            file.Write(Encoding.UTF8.GetBytes($"{lines}{ObjectHash.Of(lines)}\n"));
        }

        return DeriveKey(keyringKey, ObjectHash.Of(fields));
    }

    /// <summary>The backup's key, which the caller disposes; null if the backup is under another keyring key.</summary>
    internal ItemKey? FindKey(byte[] keyringKey)
    {
        ItemKey key = DeriveKey(keyringKey, Fields);
        if (key.Commitment == Commitment)
        {
            return key;
        }

        key.Dispose();
        return null;
    }

    private static ItemKey DeriveKey(byte[] keyringKey, ObjectHash fields)
    {
        Span<byte> bytes = stackalloc byte[ItemKey.Size];
        HKDF.DeriveKey(HashAlgorithmName.SHA256, keyringKey, bytes, fields.ToArray(), "custodian/vault/v1 backup"u8);
        var key = ItemKey.Of(bytes);
        CryptographicOperations.ZeroMemory(bytes);
        return key;
    }

    /// <summary>Latin-1 gives one character for each byte.</summary>
    private static string ReadStart(Stream file)
    {
        byte[] start = new byte[Longest];
        return Encoding.Latin1.GetString(start, 0, file.ReadAtLeast(start, Longest, throwOnEndOfStream: false));
    }

    private static BackupHeader ReadFields(string line)
    {
        try
        {
            return JsonFields.Read(Encoding.UTF8.GetBytes(line), "header", fields =>
            {
                _ = fields.Bytes("salt", SaltSize);
                return new BackupHeader(fields.Vault(), fields.Time("time"), fields.Number("counter", 1), fields.Hash("change"));
            });
        }
        catch (VaultFormatException wrong)
        {
            throw VaultException.OfBackup(wrong.Message);
        }
    }
}
