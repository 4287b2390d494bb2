namespace Custodian.EndToEnd.Tests.Disks;

/// <summary>Steps that the tests of disks share.</summary>
internal static class DiskSteps
{
    internal const string Secret = "four words make sense";

    /// <summary>Runs <c>custody</c> as Anna through another program, such as <c>strace</c>, and gives it her secret.</summary>
    internal static Task<ProcessOutcome> CustodyThroughAsync(this Realm realm, string[] wrapper, params string[] command) =>
        ChildProcess.RunAsync(
            wrapper[0],
            [
                .. wrapper[1..],
                Programs.Custody,
                .. command,
                "--set",
                realm.SetFile,
                "--tokens",
                realm.WriteTokens("anna"),
                "--secret-stdin",
            ],
            input: Secret
        );

    /// <summary>Enrols a new key for Anna, and returns it.</summary>
    internal static async Task<byte[]> EnrolAnnaAsync(this Realm realm)
    {
        string key = realm.NewKey();
        await realm.EnrolAsync("anna", Secret, key);
        return await File.ReadAllBytesAsync(key);
    }

    /// <summary>Moves a folder to the disk, and leaves a link in its place.</summary>
    internal static async Task TakeAsync(this FailingDisk disk, string folder)
    {
        Expect.Success(await ChildProcess.RunAsync("mv", [folder, disk.Folder]));
        Directory.CreateSymbolicLink(folder, disk[Path.GetFileName(folder)]);
        Expect.Success(await ChildProcess.RunAsync("sync", ["--file-system", disk.Folder]));
    }

    /// <summary>Runs a command of <c>custody vault</c> on Anna's device, with a root that she keeps herself.</summary>
    internal static async Task<ProcessOutcome> CustodyAsync(this WitnessedVault vault, Realm realm, params string[] command)
    {
        (string file, string tokens, string root) = (At("vault.json"), At("{node_id}.jwt"), At("root.key"));
        var named = new JsonObject
        {
            ["vault_id"] = WitnessedVault.Name,
            ["address"] = vault.Address,
            ["ca_file"] = realm.CaFile,
        };
        await File.WriteAllTextAsync(file, named.ToJsonString());
        string token = realm.Issuer.TokenFor(WitnessedVault.Name, "anna", claims => claims["scope"] = "vault");
        await File.WriteAllTextAsync(tokens.Replace("{node_id}", WitnessedVault.Name, StringComparison.Ordinal), token);
        await File.WriteAllBytesAsync(root, SHA256.HashData("anna"u8));
        var device = new Dictionary<string, string> { ["XDG_STATE_HOME"] = At("state") };
        return await ChildProcess.RunAsync(
            Programs.Custody,
            ["vault", .. command, "--vault", file, "--tokens", tokens, "--root", root],
            device
        );

        string At(string name) => Path.Combine(realm.Folder, name);
    }
}
