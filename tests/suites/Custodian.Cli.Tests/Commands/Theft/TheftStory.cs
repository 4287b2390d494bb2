using System.Globalization;
using Custodian.Cli.Files;
using Custodian.Vault;

namespace Custodian.Cli.Tests.Commands.Theft;

/// <summary>A person with a vault and a share, whose device is stolen. The thief has its key, its owner key and its open vault.</summary>
internal sealed class TheftStory : IDisposable
{
    /// <summary>The input of every run of <c>custody stolen</c>.</summary>
    internal const string Secrets = $"secret\n{DeviceWithVault.GoodSecret}\n";

    internal const string Birth = "1990-04-17";

    private readonly DeviceWithVault _stolen;
    private readonly byte[] _root;
    private readonly VaultClient _thief;
    private readonly VaultClient _accomplice;

    private TheftStory(DeviceWithVault stolen, byte[] root, VaultClient thief, VaultClient accomplice) =>
        (_stolen, _root, _thief, _accomplice) = (stolen, root, thief, accomplice);

    private ScriptedSet Nodes => _stolen.Custodians.Set;

    private long Changes => _stolen.Vault.Script.AppliedChanges;

    /// <param name="isOwnKey">Whether the person brought the key, and <c>custody</c> did not make it.</param>
    internal static async Task<TheftStory> CommitAsync(DeviceWithVault device, bool isOwnKey = false)
    {
        string key = isOwnKey ? device.Key("private") : device.Folder["private.pem"];
        await device.DoAsync("secret\n", "enroll", isOwnKey ? "--key" : "--new-key", key, "--owner-key", device.Folder["owner.key"]);
        byte[] root = await File.ReadAllBytesAsync(key);
        VaultClient thief = await VaultClient.OpenAsync(root, device.Vault.OptionsFor("anna"));
        VaultClient accomplice = await VaultClient.OpenAsync(ScriptedSet.Key, device.Vault.OptionsFor("accomplice"));
        VaultItem birth = await thief.PutAsync(new MemoryStream(Encoding.UTF8.GetBytes(Birth)), new VaultCard("Born", "text/plain"));
        await accomplice.AddContactAsync("Anna", thief.Invitation);
        VaultContact reader = await thief.AddContactAsync("My bank", accomplice.Invitation);
        await thief.ShareAsync(birth.Id, reader, new VaultConsent("to check it", "My bank", "I agree"), thief.Now.AddDays(30));
        return new TheftStory(device, root, thief, accomplice);
    }

    /// <summary>Runs <c>custody stolen</c> as a script does.</summary>
    internal static Task<(int Status, string Output, string Messages)> RunAsync(DeviceWithVault device, params string[] options) =>
        device.ScriptAsync(Secrets, ["stolen", "--new-key", device.Folder["new.pem"], .. options]);

    /// <summary>A device that has only been set up.</summary>
    internal async Task<DeviceWithVault> NewDeviceAsync()
    {
        DeviceWithVault device = await _stolen.AnotherAsync();
        await device.DoAsync("", "vault", "setup", device.VaultFile);
        return device;
    }

    /// <summary>Runs <c>custody stolen</c> until the servers take no more calls. Afterwards they work again.</summary>
    /// <param name="point">
    /// "Change 2": the vault applies two Changes. "Deposit 3": that call reaches three nodes. "Recovered": the vault fails once the nodes
    /// have the new key.
    /// </param>
    internal async Task BreakOffAsync(DeviceWithVault device, string point, string secrets = Secrets)
    {
        string[] words = point.Split(' ');
        int count = words.Length > 1 ? int.Parse(words[1], CultureInfo.InvariantCulture) : 0;
        (long changes, int deposits) = (Changes, Nodes[0].Script.Count("Deposit"));
        _stolen.Vault.Script.Accepts = _ =>
            words[0] switch
            {
                "Change" => Changes < changes + count,
                "Recovered" => Nodes[0].Script.Count("Deposit") == deposits,
                _ => true,
            };
        foreach ((int number, ScriptedNode node) in Nodes.Nodes.Index())
        {
            bool isDead = false;
            node.Script.Before = (method, _) =>
            {
                bool arrives = !isDead && (method != words[0] || number < count);
                isDead |= method == words[0];
                return arrives ? Task.CompletedTask : throw RefusedCall.Because(RefusalReason.InvalidRequest);
            };
        }

        var (status, output, messages) = await device.ScriptAsync(secrets, "stolen", "--new-key", device.Folder["new.pem"]);
        Assert.True(status != ExitCode.Done && messages.Contains("run custody stolen again", StringComparison.Ordinal), output + messages);
        Nodes.Heal();
        _stolen.Vault.Script.Accepts = _ => true;
    }

    /// <summary>Whether the thief's accomplice may still read something.</summary>
    internal async Task<bool> IsSharedAsync()
    {
        await _accomplice.RefreshAsync();
        return (await _accomplice.SharedWithMeAsync()).Any(item => !item.IsWithdrawn);
    }

    /// <summary>The person has everything, and nothing that the thief took opens or changes anything.</summary>
    internal async Task AssertOverAsync(DeviceWithVault device)
    {
        Assert.Equal($"{Birth}\n", (await device.ScriptAsync("", "vault", "get", "Born")).Output);
        Assert.False(await IsSharedAsync());

        VaultOptions login = _stolen.Vault.OptionsFor("anna");
        Assert.Equal(VaultFailure.WrongRoot, (await Assert.ThrowsAsync<VaultException>(() => VaultClient.OpenAsync(_root, login))).Failure);
        long changes = Changes;
        await Assert.ThrowsAsync<VaultException>(() => _thief.WithdrawAllAsync());
        Assert.Equal(changes, Changes);

        CustodianClient client = Nodes.NewClient();
        using SecretBytes ownerKey = OwnerKeyFile.Read(_stolen.Folder["owner.key"]);
        await Assert.ThrowsAsync<OwnerKeyRejectedException>(() => client.DeleteAsync(ownerKey));
        Assert.All((await client.DescribeAsync()).AtNodes.Values, records => Assert.Single(records));

        using RecoverResult kept = await client.RecoverAsync(DeviceWithVault.GoodSecret);
        await kept.Settlement;
        byte[] root = new byte[kept.PrivateKey.Length];
        kept.PrivateKey.CopyTo(root);
        using VaultClient vault = await VaultClient.OpenAsync(root, login);
        Assert.False(vault.IsRootChanging);
        Assert.NotEqual(_thief.Invitation, vault.Invitation);
        Assert.Equal("My bank", Assert.Single(vault.UnconfirmedContacts).Name);
    }

    public void Dispose()
    {
        _thief.Dispose();
        _accomplice.Dispose();
    }
}
