using System.Security.Cryptography;
using System.Text;
using Custodian.Protocol.Log;
using Custodian.Server.Files;
using Custodian.Server.Log;
using Custodian.Server.Settings;
using Microsoft.Win32.SafeHandles;

namespace Custodian.Vault.Service.Log;

/// <summary>
/// The P-256 key that signs the log's checkpoints, in a file that only its owner can read. An Ed25519 key is derived from it for public
/// witnesses, which accept no other kind. All replicas of a vault have the same key.
/// </summary>
internal sealed class LogKey : ILogSigner, IDisposable
{
    /// <summary>The key's version. A vault's key has only this one; a node's keys in an HSM can have several.</summary>
    internal const uint Version = 1;

    private const string Setting = "log:key_file";
    private const string Credential = "log-key";
    private const string FileName = "log.key";
    private const int SeedSize = 32;

    /// <summary>The file has 242 bytes. A copy may have some lines of text around the key.</summary>
    private const int LongestFile = 16 * 1024;

    private readonly ECDsa _key;
    private readonly byte[] _seed;
    private readonly string _path;

    private LogKey(ECDsa key, string path, VaultId vault)
    {
        (_key, _path, Server) = (key, path, NodeId.Parse(vault.Value));
        byte[] secret = key.ExportParameters(includePrivateParameters: true).D!;
        _seed = Pinned.Bytes(SeedSize);
        HKDF.DeriveKey(HashAlgorithmName.SHA256, secret, _seed, salt: [], "custodian/v1 log key"u8);
        CryptographicOperations.ZeroMemory(secret);
        FreedMemory.Wipe();
        ECPoint point = key.ExportParameters(includePrivateParameters: false).Q;
        Ecdsa = NoteKey.OfPoint(Name, [4, .. point.X!, .. point.Y!])!;
    }

    public NodeId Server { get; }

    /// <summary>The public P-256 key, under the name of the log.</summary>
    internal NoteKey Ecdsa { get; }

    /// <summary>The public key for public witnesses.</summary>
    internal NoteKey Ed25519 => NoteKey.Create(Name, NoteKeyType.Ed25519, NoteKey.PublicKeyOf(_seed))!;

    /// <summary>Both public keys, in the text form that operators exchange.</summary>
    internal IEnumerable<string> Public => [Ecdsa.ToString(), Ed25519.ToString()];

    private string Name => LogOrigin.KeyName(Server);

    /// <summary>The path of the file: <c>log:key_file</c>, else the systemd credential, else a file in the data folder.</summary>
    /// <setting name="log:key_file" default="the systemd credential `log-key`, else `log.key` in `data`">The file with the key that signs
    /// the log. <c>init</c> makes it if it is missing. All replicas need the same key.</setting>
    internal static string ReadPath(SettingsReader settings, string dataFolder) =>
        settings.OptionalPath(Setting)
        ?? (
            Environment.GetEnvironmentVariable("CREDENTIALS_DIRECTORY") is { Length: > 0 } folder
            && File.Exists(Path.Combine(folder, Credential))
                ? Path.Combine(folder, Credential)
                : PathIn(dataFolder)
        );

    /// <summary>The path of the file if no setting names another.</summary>
    internal static string PathIn(string dataFolder) => Path.Combine(dataFolder, FileName);

    /// <summary>Makes the file, unless there is one.</summary>
    /// <returns>Whether it was made.</returns>
    /// <exception cref="IOException">It cannot be written.</exception>
    internal static bool Make(string path)
    {
        if (File.Exists(path))
        {
            return false;
        }

        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        DurableFile.WriteNew(path, ".new", unfinished => PemKey.Write(key, pem => File.WriteAllBytes(unfinished, pem)));
        return true;
    }

    /// <exception cref="OperatorException">There is no such file, or it holds no P-256 key.</exception>
    internal static LogKey Load(string path, VaultId vault)
    {
        try
        {
            return new LogKey(Read(path), path, vault);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or CryptographicException)
        {
            throw new OperatorException(
                $"the key of the log cannot be read from {path}: {failure.Message.TrimEnd('.')}; "
                    + $"put your copy of the key there, or name it as {Setting}",
                inner: failure
            );
        }
    }

    /// <summary>Compares the key with the one that the replicas of a shared database use.</summary>
    /// <exception cref="OperatorException">They use another one.</exception>
    internal void RequireStored(Sql sql)
    {
        if (sql.IsShared && LogKeyTable.Read(sql) is { } stored && stored != Ecdsa.ToString())
        {
            throw new OperatorException(
                $"{_path} is not the key of this vault's log, whose public key is {stored}; "
                    + $"give every replica the file that 'init' made, as {Setting} or as the systemd credential '{Credential}'"
            );
        }
    }

    /// <summary>The same at the start of a replica. If the database has no key, the first replica stores its own.</summary>
    /// <exception cref="OperatorException">The replicas use another key.</exception>
    internal async Task ClaimAsync(Database shared, CancellationToken cancellation)
    {
        if (await shared.ReadAsync(LogKeyTable.Read, cancellation) is null)
        {
            await shared.WriteApartAsync(sql => LogKeyTable.Keep(sql, Ecdsa.ToString()), cancellation);
        }

        await shared.ReadAsync(
            sql =>
            {
                RequireStored(sql);
                return true;
            },
            cancellation
        );
    }

    private static ECDsa Read(string path)
    {
        byte[] pem = Pinned.Bytes(LongestFile);
        try
        {
            using SafeFileHandle file = File.OpenHandle(path);
            return PemKey.Read(pem.AsSpan(0, RandomAccess.Read(file, pem, fileOffset: 0)));
        }
        finally
        {
            CryptographicOperations.ZeroMemory(pem);
        }
    }

    /// <summary>Signs a message: 64 bytes, r || s.</summary>
    internal byte[] Sign(byte[] message) => _key.SignData(message, HashAlgorithmName.SHA256);

    public Task<SignedText> SignAsync(string text, CancellationToken cancellation)
    {
        NoteSignature signature = Ecdsa.SignatureOf(Sign(Encoding.UTF8.GetBytes(text)));
        var note = new SignedNote(text, [signature, NoteKey.Sign(Name, _seed, text)]);
        return Task.FromResult(new SignedText(Version, note, new SignedNote(text, [signature])));
    }

    public Task<bool> HasSignedAsync(SignedNote note, CancellationToken cancellation) => Task.FromResult(Ecdsa.HasSigned(note));

    /// <inheritdoc/>
    /// <remarks>Does nothing: the vault's key never changes, so the vault need not track which peers know it.</remarks>
    public Task NoteAcceptedAsync(NodeId peer, uint version, CancellationToken cancellation) => Task.CompletedTask;

    public void Dispose()
    {
        CryptographicOperations.ZeroMemory(_seed);
        _key.Dispose();
    }
}
