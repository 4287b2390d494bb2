namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>The settings and the clone files of a node on a TPM.</summary>
internal static class TpmNode
{
    internal const string Passphrase = "six random words make a passphrase";

    internal static OtherHsm On(string tcti) =>
        new(folder => new JsonObject
        {
            ["kind"] = "tpm",
            ["tcti"] = tcti,
            ["pin_file"] = Path.Combine(folder, "pin"),
        })
        {
            Init = ["--tpm"],
            Input = $"{Passphrase}\n",
        };

    /// <summary>Moves the one clone file off the node, as its operator is told to.</summary>
    internal static string TakeClone(this NodeProcess node, Realm realm)
    {
        string written = Assert.Single(Directory.GetFiles(Path.Combine(node.Folder, "data"), "tpm-clone-*"));
        string kept = realm.NewFile(Path.GetFileName(written));
        File.Move(written, kept);
        return kept;
    }

    /// <summary>Runs a subcommand of <c>custodian keys</c> with a clone file and its passphrase.</summary>
    internal static Task<ProcessOutcome> KeysAsync(this NodeProcess node, string clone, params string[] command) =>
        node.RunWithInputAsync($"{Passphrase}\n", ["keys", .. command, "--clone", clone]);
}
