namespace Custodian.Hsm.Tpm;

/// <summary>
/// A TPM 2.0 and the node's key file. Every change of the keys writes a new clone file and reads it back. The key file is written last, and
/// nothing uses a key before that file names it.
/// </summary>
/// <remarks>Its methods also throw <see cref="CloneFileException"/>, and the exceptions of files.</remarks>
internal sealed class TpmDriver(TpmOptions options) : IHsmDriver
{
    private readonly TpmParents parents = new(options);

    public IHsmConnection Open() => new TpmConnection(options);

    public ModuleExamination Examine() => TpmExaminer.Examine(options);

    /// <summary>It needs no PIN, but checks that the TPM answers.</summary>
    public IReadOnlyList<string> FindLabels()
    {
        options.Connect(TpmConnection.Describe);
        return [.. (TpmKeySet.TryRead(options.Folder)?.Keys ?? []).Select(TokenKeys.LabelOf)];
    }

    public KeyInventory ReadKeys()
    {
        using var connection = new TpmConnection(options with { Authorised = null });
        return connection.Keys;
    }

    public IReadOnlyList<TokenKeyDescription> CreateKeys()
    {
        if (FindLabels() is { Count: > 0 } present)
        {
            throw new TokenKeysExistException(present);
        }
        if (CloneFile.FindIn(options.Folder) is [var clone, ..])
        {
            throw new CloneFileException(
                $"the clone file {clone} is there already; if it is of a node that has served, run 'custodian keys import'; "
                    + "if an init was interrupted, delete it and run init again"
            );
        }
        return Add(
            TpmKeySet.Empty,
            hasClone: options.Passphrase is not null,
            [(KeyPurpose.Wrap, 0), .. TokenKeyNames.Purposes.Select(purpose => (purpose, TokenKeyNames.First))]
        );
    }

    public TokenKeyDescription Rotate(KeyPurpose purpose, uint above)
    {
        using var keys = ReadForChange();
        var version = TokenKeys.NextVersion(options, purpose, above, [.. keys.Keys, .. keys.Retired], taken: []);
        return Add(keys, keys.HasClone, [(purpose, version)]).Single();
    }

    /// <remarks>A crash before the key file is written leaves a new clone file. <see cref="Import"/> of that file finishes the
    /// work.</remarks>
    public void Retire(TokenKey key)
    {
        TokenKeys.RequireSuccessor(options, key, ReadKeys().Fit);
        using var keys = ReadForChange();
        var next = keys.Without(key) with { Generation = TakeGeneration(keys) };
        WriteClone(next);
        parents.Remove([key]);
        WriteKeyFile(next);
    }

    /// <summary>
    /// Makes this TPM and the key file agree with a clone file: adds its keys, and destroys those that it has retired. It can be repeated.
    /// </summary>
    /// <returns>The keys that work now.</returns>
    public KeyInventory Import()
    {
        var present = TpmKeySet.TryRead(options.Folder);
        using var clone = ReadClone(present, CloneFile.Read);
        parents.Remove(clone.Retired);
        WriteKeyFile(clone with { Parents = [.. clone.Parents.Select(parents.Restore)] });
        return ReadKeys();
    }

    private static TokenKeyDescription Describe(TokenKey key) =>
        key.Purpose switch
        {
            KeyPurpose.Seal => new(TokenKeys.LabelOf(key), "AES-256", "sealed by the TPM, used in the HSM's process", []) { Key = key },
            KeyPurpose.Wrap => new(TokenKeys.LabelOf(key), "EC P-256", "parent of records' keys, kept in the TPM", []) { Key = key },
            _ => new(TokenKeys.LabelOf(key), "EC P-256", "sign", []) { Key = key },
        };

    /// <summary>The present keys, with the secrets that the next clone file needs.</summary>
    private TpmKeySet ReadForChange()
    {
        var present = TpmKeySet.Read(options.Folder);
        if (!present.HasClone)
        {
            return options.ClonePath is null ? present : throw new CloneFileException("this node has no clone file; leave out --clone");
        }
        var clone = ReadClone(present, (path, passphrase) => ReadNamedOrNewest(path, passphrase, present));
        if (!clone.Keys.SequenceEqual(present.Keys))
        {
            clone.Dispose();
            throw new CloneFileException(
                $"{options.ClonePath} is newer than this machine's keys; first run 'custodian keys import' with it"
            );
        }
        return clone with { Parents = [.. present.Parents.Zip(clone.Parents, (own, cloned) => own with { Secret = cloned.Secret })] };
    }

    /// <summary>
    /// An interrupted rotation may have written the key file. The repeated command then still names the former clone file, or gives the
    /// former passphrase first. It continues from the newest file, if that lies where it was written.
    /// </summary>
    private TpmKeySet ReadNamedOrNewest(string path, HsmPin passphrase, TpmKeySet present)
    {
        var newest = CloneFile.PathOf(options.Folder, present);
        if (path != newest)
        {
            var named = CloneFile.Read(path, passphrase);
            var isOutdated = named.Home.Name == present.Home.Name && named.Generation < present.Generation;
            if (!isOutdated || !File.Exists(newest))
            {
                return named;
            }
            named.Dispose();
        }
        try
        {
            return CloneFile.Read(newest, passphrase);
        }
        catch (CloneFileException) when (options.NewPassphrase is { } newPassphrase)
        {
            return CloneFile.Read(newest, newPassphrase);
        }
    }

    /// <summary>
    /// Reads the clone file. It must know every key of this machine and of the database, because later clone files come from it.
    /// </summary>
    private TpmKeySet ReadClone(TpmKeySet? present, Func<string, HsmPin, TpmKeySet> read)
    {
        if (options is not { ClonePath: { } path, Passphrase: { } passphrase })
        {
            throw new CloneFileException(CloneFile.Needed);
        }
        var clone = read(path, passphrase);
        if (FindMisfit(clone, present) is { } misfit)
        {
            clone.Dispose();
            throw new CloneFileException($"{path} {misfit}; nothing was changed");
        }
        return clone;
    }

    private string? FindMisfit(TpmKeySet clone, TpmKeySet? present)
    {
        if (present is not null && present.Home.Name != clone.Home.Name)
        {
            return $"is of another node than this machine's {TpmKeySet.FileName}, whose clone files have {present.Id} in their name; "
                + "only if 'custodian init' ran on this machine by mistake, stop the node, move all files out of the data folder, "
                + "and import again";
        }
        if (present?.Generation > clone.Generation)
        {
            return $"is outdated: the newest is {Path.GetFileName(CloneFile.PathOf("", present))}";
        }
        if (clone.FindUnknown(options.Authorised ?? []) is { } listed)
        {
            return $"lacks {TokenKeys.LabelOf(listed)}, which the database lists, so it is not the newest clone file";
        }
        return clone.FindUnknown(present?.Keys ?? []) is { } own
            ? $"lacks this machine's {TokenKeys.LabelOf(own)}, so two changes were made from one clone file; if 'custodian keys list' "
                + $"calls that key unlisted, or a command says that the database lists another key, move {TpmKeySet.FileName} away, and "
                + "import this file"
            : null;
    }

    /// <remarks>A crash leaves the new parents in the TPM, where they take up room, and perhaps a clone file. Nothing is under these
    /// keys.</remarks>
    /// <param name="wanted">The wrap key of version 0 is the home of the others.</param>
    private TokenKeyDescription[] Add(TpmKeySet former, bool hasClone, (KeyPurpose Purpose, uint Version)[] wanted)
    {
        var next = former;
        try
        {
            foreach (var (purpose, version) in wanted)
            {
                next =
                    purpose == KeyPurpose.Wrap
                        ? next with
                        {
                            Parents = [.. next.Parents, hasClone ? parents.Draw(version) : parents.Make(version)],
                        }
                        : next with
                        {
                            Children = [.. next.Children, MakeChild(next, purpose, version)],
                        };
            }
            using (EmulatorLock.Take(options))
            {
                using var session = TpmSession.Open(options, next, authorised: null);
                Proof.Require(!next.Keys.Except(former.Keys).Except(session.Keys.Fit).Any(), "Load", "refuses a key that it has just made");
            }
            next = next with { Generation = TakeGeneration(former) };
            WriteClone(next);
        }
        catch (Exception e) when (e is HsmException or CloneFileException or IOException or UnauthorizedAccessException)
        {
            parents.Remove([.. next.Parents.Skip(former.Parents.Length).Select(parent => parent.Name)]);
            throw;
        }
        finally
        {
            next.Dispose();
        }
        WriteKeyFile(next);
        return [.. next.Keys.Except(former.Keys).Select(Describe)];
    }

    /// <summary>The first keys need no note, because each init makes a node with another id.</summary>
    private int TakeGeneration(TpmKeySet former) =>
        former.Generation > 0 && former.HasClone ? TakenGeneration.TakeAfter(former, options) : former.Generation + 1;

    private TpmChild MakeChild(TpmKeySet keys, KeyPurpose purpose, uint version) =>
        options.Connect(link =>
        {
            var home = TpmSession.OpenHome(link, options, keys);
            if (purpose == KeyPurpose.Audit)
            {
                var template = TpmAreas.AuditKey(keys.Home.Area);
                var audit = link.Create(home, template);
                return new TpmChild(
                    new(purpose, version, Convert.ToHexStringLower(TpmAreas.PointOf(audit.Area, template))),
                    audit.ToBytes()
                );
            }
            var secret = GC.AllocateArray<byte>(32, pinned: true);
            RandomNumberGenerator.Fill(secret);
            var seal = link.Create(home, TpmAreas.SealedData(keys.Home.Area), secret);
            CryptographicOperations.ZeroMemory(secret);
            return new TpmChild(new(purpose, version, TpmAreas.IdentityOf(seal.Area)), seal.ToBytes());
        });

    private void WriteClone(TpmKeySet keys)
    {
        if (!keys.HasClone)
        {
            return;
        }
        var path = CloneFile.PathOf(options.Folder, keys);
        var passphrase = options.NewPassphrase ?? options.Passphrase!;
        options.ReplaceFile(path, CloneFile.Write(keys, passphrase, options.CloneMemoryKib));
        using var read = CloneFile.Read(path, passphrase);
        if (
            read.ToKeyFile() != keys.ToKeyFile()
            || read.Parents.Zip(keys.Parents).Any(two => !two.First.Secret.SequenceEqual(two.Second.Secret))
        )
        {
            throw new CloneFileException($"{path} has other keys than were written to it; check the disk");
        }
    }

    private void WriteKeyFile(TpmKeySet keys) => options.ReplaceFile(Path.Combine(options.Folder, TpmKeySet.FileName), keys.ToKeyFile());
}
