using Custodian.Hsm.Isolation.Host;
using Custodian.Hsm.Tpm;
using Custodian.Server.Files;

namespace Custodian.Node.Commands;

/// <summary>The clone file and the passphrase that the operator gives to a command that changes the keys in a TPM.</summary>
/// <param name="File">The newest clone file; null at init.</param>
/// <param name="Passphrase">Null if the node has no clone file, or no TPM.</param>
internal sealed record CloneChoice(string? File, HsmPin? Passphrase) : IDisposable
{
    internal static Option<string?> Option(string description) => new("--clone") { HelpName = "FILE", Description = description };

    internal static Option<string?> OptionOfChange() =>
        Option(
            "on a TPM: the newest clone file, unless it is still in the data folder. The command asks for its passphrase, and makes the "
                + "next clone file from it"
        );

    /// <summary>Asks for the passphrase of the first clone file, if one is wanted.</summary>
    internal static CloneChoice AskForFirst(bool isWanted) => isWanted ? Guarded(null, PassphrasePrompt.AskForNew) : new(null, null);

    /// <summary>Asks for the passphrase if the operator has named a file, or if the newest file is still in the data folder.</summary>
    /// <exception cref="OperatorException">The file is missing or not named, or the node has no TPM.</exception>
    internal static CloneChoice Ask(HsmSettings hsm, string? file)
    {
        if (file is null)
        {
            bool isNeeded = hsm.Device is TpmDevice tpm && TpmKeySet.TryRead(tpm.Folder) is { HasClone: true };
            if (!isNeeded)
            {
                return new(null, null);
            }

            file = FindNewest(hsm) ?? throw new OperatorException(CloneFile.Needed, ExitCode.Usage);
        }

        if (hsm.Device is not TpmDevice)
        {
            throw new OperatorException(
                $"only a node on a TPM has a clone file, and the settings name the {hsm.Device.Name}",
                ExitCode.Usage
            );
        }

        return System.IO.File.Exists(file)
            ? Guarded(Path.GetFullPath(file), PassphrasePrompt.Ask)
            : throw new OperatorException($"--clone: {FileFailure.DescribeMissing(file)}", ExitCode.NotFound);
    }

    /// <summary>Tells of the clone file that a command has just written, or of the key file that takes its place.</summary>
    internal static void Advise(HsmSettings hsm, TextWriter text)
    {
        if (FindNewest(hsm) is { } newest)
        {
            text.WriteLine($"clone     {newest}");
            text.WriteLine($"          {CloneFile.Warning}");
        }
        else if (hsm.Device is TpmDevice tpm && !TpmKeySet.Read(tpm.Folder).HasClone)
        {
            text.WriteLine($"backup    copy {Path.Combine(tpm.Folder, TpmKeySet.FileName)} and the PIN now: no backup opens without them");
        }
    }

    /// <summary>The path of the newest clone file, if it lies where it was written.</summary>
    internal static string? FindNewest(HsmSettings hsm) =>
        hsm.Device is TpmDevice tpm && CloneFile.PathOf(tpm.Folder, TpmKeySet.Read(tpm.Folder)) is var path && System.IO.File.Exists(path)
            ? path
            : null;

    /// <summary>Asks for the passphrase of the next clone file.</summary>
    /// <exception cref="OperatorException">The node has no clone file, or the passphrase is too short or not new.</exception>
    internal HsmPin AskForNewPassphrase()
    {
        if (Passphrase is null)
        {
            throw new OperatorException("this node has no clone file; leave out --new-passphrase", ExitCode.Usage);
        }

        HsmPin next = PassphrasePrompt.AskForNew();
        if (next.Bytes.SequenceEqual(Passphrase.Bytes))
        {
            next.Dispose();
            throw new OperatorException("the new passphrase is the same as the present one; nothing was changed", ExitCode.Usage);
        }

        return next;
    }

    internal HsmOptions AddTo(HsmOptions options, HsmPin? newPassphrase = null) =>
        options is TpmOptions tpm ? tpm with { ClonePath = File, Passphrase = Passphrase, NewPassphrase = newPassphrase } : options;

    public void Dispose() => Passphrase?.Dispose();

    /// <summary>From here on, this process holds the secrets of a clone file.</summary>
    private static CloneChoice Guarded(string? file, Func<HsmPin> ask)
    {
        HostProcess.ForbidDumps();
        return new(file, ask());
    }
}
