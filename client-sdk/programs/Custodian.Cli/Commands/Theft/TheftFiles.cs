using Custodian.Cli.State.Keys;
using Custodian.Cli.State.Setup;

namespace Custodian.Cli.Commands.Theft;

/// <summary>The files of the new key and the former one. No file is replaced: if a name is taken, the next free number is added.</summary>
internal sealed class TheftFiles
{
    private const string NewName = "new-key.pem";
    private const string FormerName = "former-key";

    private readonly KeyCommandContext _call;
    private readonly string _new;
    private readonly string _folder;
    private readonly string? _root;

    /// <param name="named">The file that the person named for the new key; null for one beside this device's present key file.</param>
    /// <exception cref="CommandFailedException">The folder cannot be written.</exception>
    internal TheftFiles(KeyCommandContext call, string? named)
    {
        _call = call;
        _root =
            call.State is null && call.SavedVault is null
                ? null
                : SavedKeyFile.Find(call.Environment) ?? SavedVault.Find(call.Environment)?.RootPath;
        string path = named ?? Path.Combine(File.Exists(_root) ? Path.GetDirectoryName(_root)! : "", NewName);

        // This only tests that the folder is writable, before a secret is typed. The file is never committed, so nothing is overwritten.
        using PrivateFile trial = PrivateFile.Claim(path, overwrite: true);
        (_new, _folder) = (trial.FullPath, Path.GetDirectoryName(trial.FullPath)!);
    }

    /// <summary>The path of the new key's file; null until it is written.</summary>
    internal string? New { get; private set; }

    /// <summary>The paths of the files with former keys.</summary>
    internal List<string> Former { get; } = [];

    /// <summary>The root in this device's file, for the caller to dispose; null if there is none that can be read.</summary>
    internal SecretBytes? ReadRoot() => SecretFile.TryRead(_root);

    /// <exception cref="CommandFailedException">The new key's file cannot be written.</exception>
    internal string KeepNew(SecretBytes key) => New = Write(_new, key);

    /// <exception cref="CommandFailedException">The former key's file cannot be written.</exception>
    internal void KeepFormer(SecretBytes key) => Former.Add(Write(Path.Combine(_folder, FormerName), key));

    /// <summary>Looks for the key of a record among the files that an earlier run has written. Returns whether it is there.</summary>
    internal bool FindFormer(RecordId record)
    {
        KeptKey? key = _call.State is { } state ? new KeptKey(state.Folder, record) : null;
        string? found = key is null ? null : Directory.EnumerateFiles(_folder, $"{FormerName}*").FirstOrDefault(file => Holds(file, key));
        if (found is not null)
        {
            Former.Add(found);
        }

        return found is not null;
    }

    private static bool Holds(string file, KeptKey key)
    {
        try
        {
            return SecretFile.Read(file, key.Is) == Tristate.Yes;
        }
        catch (CommandFailedException)
        {
            return false;
        }
    }

    private string Write(string path, SecretBytes key)
    {
        (string file, string? unsynced) = NumberedKeyFile.WriteAtOrBeside(path, key);
        _call.Reporter.WarnIfUnsynced(unsynced);
        return file;
    }
}
