namespace Custodian.EndToEnd.Tests.Node;

/// <summary>The programs under a user id that /etc/passwd lacks, and without HOME, as in many containers.</summary>
[Trait("Stage", "endtoend-node")]
public sealed class HomelessUserTests
{
    private const string User = "54321";

    /// <summary>Only root can take another user id. For other users, this test only leaves HOME out.</summary>
    [Fact]
    public async Task Programs_WithoutAHome_ServeAndConnect()
    {
        await using Realm realm = await Realm.CreateAsync(1, threshold: 1);
        await using WitnessedVault vault = await WitnessedVault.CreateAsync(realm, nodesKeys: null);
        NodeProcess node = realm.Nodes[0];
        string tokens = realm.WriteTokens(realm.NewSubject());
        (string nodeReady, string vaultReady) = (realm.NewFile("node"), realm.NewFile("vault"));
        if (Environment.IsPrivilegedProcess)
        {
            Expect.Success(await ChildProcess.RunAsync("chown", ["-R", $"{User}:{User}", realm.Folder]));
        }

        string listen = $"listen={new Uri(node.Address).Authority}";
        await using ChildProcess ofNode = Start(
            [Programs.Custodian, "serve", "--config", node.ConfigFile, "--ready-file", nodeReady, "--override", listen],
            node.Environment
        );
        await using ChildProcess ofVault = Start([Programs.Vault, "serve", "--config", vault.ConfigFile, "--ready-file", vaultReady]);
        await Task.WhenAll(ofNode.ServingAsync(nodeReady), ofVault.ServingAsync(vaultReady));
        await using ChildProcess custody = Start([Programs.Custody, "status", "--set", realm.SetFile, "--tokens", tokens]);

        Expect.Says("no key is enrolled", await custody.WaitAsync());
    }

    /// <summary>The capabilities let the user read the programs in any folder. The secure bit makes them count in access(2).</summary>
    private static ChildProcess Start(string[] command, IReadOnlyDictionary<string, string>? environment = null)
    {
        const string AnyFile = "+dac_override,+dac_read_search";
        string[] asUser = Environment.IsPrivilegedProcess
            ?
            [
                "setpriv",
                $"--reuid={User}",
                $"--regid={User}",
                "--clear-groups",
                "--securebits=+no_setuid_fixup",
                $"--inh-caps={AnyFile}",
                $"--ambient-caps={AnyFile}",
            ]
            : [];
        return ChildProcess.Start("env", ["-u", "HOME", "-u", "XDG_STATE_HOME", .. asUser, .. command], environment);
    }
}
