using Custodian.Hsm.Tpm;
using Custodian.Server.Files;

namespace Custodian.Node.Commands;

/// <summary><c>custodian keys import</c>: puts the keys of a clone file into this machine's TPM.</summary>
internal static class KeysImportCommand
{
    internal static Command Build()
    {
        var common = new CommonOptions();
        Option<string?> clone = CloneChoice.Option("the newest clone file; the command asks for its passphrase");
        clone.Required = true;
        var newPin = new Option<bool>("--new-pin")
        {
            Description = "if the TPM has these keys under another PIN, give them the present one",
        };
        return common.Build(
            "import",
            """
            Puts the keys of a clone file into this machine's TPM. You need this on a new machine, after the TPM was cleared, and on each
            other replica after a rotation or a retirement. It destroys the keys that the clone file has retired.
            The keys get this machine's PIN. If the file hsm:pin_file is missing, the command writes a random PIN there.
            You can repeat the command, also while the node serves. So it is the way to test a clone file and its passphrase.
            """,
            [clone, newPin],
            (parsed, configuration, _) =>
                Task.FromResult(Run(configuration, parsed.GetValue(clone)!, parsed.GetValue(newPin), parsed.GetValue(common.Json)))
        );
    }

    // It takes no lock on the keys. A rotation at another replica holds that lock while it waits for this command.
    private static int Run(NodeConfiguration configuration, string file, bool replacesPin, bool json)
    {
        configuration.RequireAccessToData();
        using CloneChoice clone = CloneChoice.Ask(configuration.Hsm, file);
        DurableFile.MakeFolder(configuration.DataFolder);
        using HsmPin pin = configuration.Hsm.ReadOrDrawPin();
        var options = (TpmOptions)clone.AddTo(configuration.Hsm.Options(pin, EvaluationMode.Hsm));
        KeyInventory keys = new TpmDriver(options with { ReplacesPin = replacesPin }).Import();
        string[] labels = [.. keys.Fit.Select(TokenKeys.LabelOf)];
        string name = CloneFile.PathOf("", TpmKeySet.Read(options.Folder));
        Terminal.Print(json, new { Keys = labels }, text =>
        {
            text.WriteLine($"imported  {string.Join(", ", labels)}");
            text.WriteLine($"clone     this is {name}; if you have a file with a higher number in the middle, import that too");
            text.WriteLine("          keep the clone file in its safe place, and leave no copy of it on this machine");
            text.WriteLine(
                "next      if this node has no database, 'custodian restore --from BACKUP'; a serving node uses the keys within seconds"
            );
        });
        return ExitCode.Done;
    }
}
