namespace Custodian.Hsm.Tpm;

/// <summary>A TPM 2.0, and the folder of the node's key file.</summary>
internal sealed record TpmOptions : HsmOptions
{
    public override HsmKind Kind => HsmKind.Tpm;

    public override IHsmDriver Driver => new TpmDriver(this);

    /// <summary>The TPM as the TCTI loader names it, such as <c>device:/dev/tpmrm0</c>.</summary>
    public required string Tcti { get; init; }

    /// <summary>The folder of the key file. New clone files are written there, too.</summary>
    public required string Folder { get; init; }

    /// <summary>
    /// The passphrase of the clone files. If it is null when the keys are made, the TPM makes them, and there is no clone.
    /// </summary>
    public HsmPin? Passphrase { get; init; }

    /// <summary>The passphrase of the next clone file. If it is null, that file gets <see cref="Passphrase"/>.</summary>
    public HsmPin? NewPassphrase { get; init; }

    /// <summary>
    /// The path of the newest clone file. A TPM gives no parent out, so the next clone file can only be made from this one.
    /// </summary>
    public string? ClonePath { get; init; }

    /// <summary>Whether an import may replace keys that the TPM has under another PIN. Default false.</summary>
    public bool ReplacesPin { get; init; }

    /// <summary>The memory of Argon2id for a new clone file. Default 256 MiB.</summary>
    public int CloneMemoryKib { get; init; } = CloneFile.UsualMemoryKib;

    /// <summary>Replaces the file at a path with a text, so that a crash leaves one of the two. Only changes of the keys need it.</summary>
    public Action<string, string> ReplaceFile { get; init; } =
        (_, _) => throw new InvalidOperationException("These options write no files.");

    /// <summary>The password of every parent. A TPM takes at most 32 bytes, so this is the hash of the PIN. The caller zeroes it.</summary>
    internal byte[] HashPin()
    {
        var hash = GC.AllocateArray<byte>(SHA256.HashSizeInBytes, pinned: true);
        SHA256.HashData(Pin.Bytes, hash);
        return hash;
    }

    /// <summary>Refers to a parent, with the PIN as its password.</summary>
    internal uint Attach(TpmLink link, TpmParent parent)
    {
        var (key, password) = (link.Attach(parent.Handle, parent.Area), HashPin());
        link.SetPassword(key, password);
        CryptographicOperations.ZeroMemory(password);
        return key;
    }

    /// <summary>Runs commands on a connection of their own. If the TPM fails, they run once more on another.</summary>
    internal T Connect<T>(Func<TpmLink, T> commands)
    {
        using var turn = EmulatorLock.Take(this);
        for (var isLast = false; ; isLast = true)
        {
            using var link = TpmLink.Open(Tcti);
            try
            {
                return commands(link);
            }
            catch (HsmException) when (!isLast)
            {
                // See TpmLink.Check.
            }
        }
    }
}
