using System.Net;
using Custodian.Vault;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.Tests.Guarding;

// The situations of roots, items and contacts.
internal sealed partial class ObjectionCases
{
    private static readonly string[] s_put = ["vault", "put", "--name", "Born", "--text", "1990-04-17"];
    private static readonly string[] s_ask = ["vault", "ask", "Bank", "address", "--for", "a letter", "--by", "Anna"];

    private VaultClient _anna = null!;
    private VaultClient _bank = null!;

    private string Words => device.Folder.Write("words.txt", "my dog is called rex and is seven\n");

    public Task<ObjectionCase> PublicRoot() => Case("", [.. s_put, "--vault", device.VaultFile, "--root", device.VaultFile]);

    public Task<ObjectionCase> GuessableRoot() => Case("", [.. s_put, "--vault", device.VaultFile, "--root", Words]);

    public async Task<ObjectionCase> RootNotKept()
    {
        await EnrolAsync();
        return new("", [.. s_put, "--vault", device.VaultFile, "--root", Other]);
    }

    public async Task<ObjectionCase> RootOutdated()
    {
        await device.DoAsync("", "vault", "setup", device.VaultFile);
        await EnrolAsync();
        await using DeviceWithVault phone = await device.AnotherAsync();
        await phone.DoAsync(Old, "delete", "--yes");
        return new("", s_put);
    }

    public async Task<ObjectionCase> LastRootNotKept()
    {
        await device.BeginVaultAsync();
        await device.DoAsync("", "vault", "change-root", Other);
        return new("", "vault", "change-root", "--finish", Other);
    }

    public async Task<ObjectionCase> LastRootUnchecked()
    {
        ObjectionCase finish = await LastRootNotKept();
        File.Delete(device.State("setup.json").Single());
        return finish;
    }

    public async Task<ObjectionCase> RootChanged()
    {
        await device.DoAsync("", "vault", "setup", device.VaultFile, "--own-root", "--root", Key);
        File.Move(Other, Key, overwrite: true);
        return new("", s_put);
    }

    public async Task<ObjectionCase> OtherBackup() => new("", "vault", "backup", await device.BeginVaultAsync());

    public async Task<ObjectionCase> FormerKeyBackup()
    {
        await device.BeginVaultAsync();
        string[] backup = ["vault", "backup", device.Folder["backup"]];
        await device.DoAsync("", s_put);
        await device.DoAsync("", backup);
        await device.DoAsync($"secret\n{Good}", "stolen", "--new-key", device.Folder["new.pem"]);
        return new("", "vault", "import", backup[2], "--root", device.Folder["new.pem"]);
    }

    public async Task<ObjectionCase> FoldersUnreadable()
    {
        await device.BeginVaultAsync();
        await device.DoAsync("", "vault", "put", "--name", "prod/token", "--text", "secret");
        device.Vault.Memory.Account(new VaultAccount(device.Vault.Memory.Id, TestTokens.Issuer, "anna")).Folders = "damaged";
        return new("", "vault", "get", "/token");
    }

    public async Task<ObjectionCase> AbandonedKeyFile()
    {
        VaultOptions vault = device.Vault.OptionsFor("anna");
        (await VaultClient.OpenAsync(AppRoots.OfCustodians, vault)).Dispose();
        (await Nodes.NewClient().EnrollAsync(AppRoots.OfCustodians, DeviceWithVault.GoodSecret)).Dispose();
        using var none = CarriedKeys.Of([]);
        byte[] abandoned = none.PassOn(AppRoots.OfOwner, Keyring.DeriveKey(AppRoots.OfCustodians, vault.Vault), null);
        string file = device.Folder.Write("vault-key.txt", Encoding.ASCII.GetString(abandoned));
        return new("", "vault", "change-root", "--finish", file, "--own-root", "--vault", device.VaultFile, "--root", file);
    }

    public async Task<ObjectionCase> EmptyInput()
    {
        await MeetAsync();
        return new("", "vault", "put", device.Folder.Write("empty", ""));
    }

    /// <summary>The command opens the file, makes the folder at the vault, and then reads the file.</summary>
    public async Task<ObjectionCase> FileChanged()
    {
        await MeetAsync();
        string scan = device.Folder.Write("scan.pdf", "a page");
        device.Vault.Script.Accepts = _ =>
        {
            File.SetLastWriteTimeUtc(scan, File.GetLastWriteTimeUtc(scan).AddMinutes(1));
            return true;
        };
        return new("", "vault", "put", scan, "--folder", ObjectionCase.NewName);
    }

    public async Task<ObjectionCase> NameUnclear()
    {
        await MeetAsync();
        await StoreAsync();
        await StoreAsync();
        return new("", s_put);
    }

    public async Task<ObjectionCase> NameInOtherSpelling()
    {
        await MeetAsync();
        await StoreAsync("BORN");
        return new("", s_put);
    }

    public async Task<ObjectionCase> NameInFolder()
    {
        await MeetAsync();
        await device.DoAsync("", [.. s_put, "--folder", "Ben"]);
        return new("", s_put);
    }

    public async Task<ObjectionCase> NameWithSlash()
    {
        await MeetAsync();
        await StoreAsync("Ben/Born");
        return new("", [.. s_put, "--folder", "Ben"]);
    }

    public async Task<ObjectionCase> NameOfFileTaken()
    {
        await MeetAsync();
        await StoreAsync();
        return new("", "vault", "put", device.Folder.Write("Born", "1991"));
    }

    public async Task<ObjectionCase> OwnInvitation()
    {
        await MeetAsync();
        return new("", "vault", "contact", "add", "Ben", _anna.Invitation);
    }

    public async Task<ObjectionCase> KnownContact()
    {
        await MeetAsync();
        return new("", "vault", "contact", "add", "Ben", _bank.Invitation);
    }

    public async Task<ObjectionCase> NameTaken()
    {
        await MeetAsync();
        using VaultClient ben = await VaultClient.OpenAsync(ScriptedSet.Key, device.Vault.OptionsFor("ben"));
        return new("", "vault", "contact", "add", "Bank", ben.Invitation);
    }

    public async Task<ObjectionCase> NameTakenByUnconfirmed()
    {
        ObjectionCase add = await NameTaken();
        await _anna.ReplaceKeysAsync();
        return add;
    }

    public async Task<ObjectionCase> UnconfirmedContact()
    {
        await MeetAsync();
        await StoreAsync();
        await _anna.ReplaceKeysAsync();
        return new("", "vault", "share", "Born", "--with", "Bank", "--for", "a test", "--until", "30d");
    }

    public async Task<ObjectionCase> UnconfirmedBusiness()
    {
        await MeetAsync();
        await _anna.ReplaceKeysAsync();
        return OpenRequest();
    }

    public async Task<ObjectionCase> OtherKeyOfBusiness()
    {
        await MeetAsync();
        await _bank.ReplaceKeysAsync();
        return OpenRequest();
    }

    public async Task<ObjectionCase> ClassicalShare()
    {
        await MeetAsync();
        await _bank.PublishHybridKeyAsync();
        await ShareAsync();
        device.Vault.Script.HybridKey = _ => "";
        return new("", s_ask);
    }

    /// <summary>The person's vault is set up on the device, and has a bank as its contact.</summary>
    private async Task MeetAsync()
    {
        await device.DoAsync("", "vault", "setup", device.VaultFile, "--root", Key, "--own-root");
        _anna = Keep(await VaultClient.OpenAsync(await File.ReadAllBytesAsync(Key), device.Vault.OptionsFor("anna")));
        _bank = Keep(await VaultClient.OpenAsync(await File.ReadAllBytesAsync(Other), device.Vault.OptionsFor("bank")));
        await _anna.AddContactAsync("Bank", _bank.Invitation);
    }

    private Task<VaultItem> StoreAsync(string name = "Born") =>
        _anna.PutAsync(new MemoryStream("1990"u8.ToArray()), new VaultCard(name, "text/plain"));

    private async Task ShareAsync() =>
        await _anna.ShareAsync((await StoreAsync()).Id, _anna.Contacts[0], new("a test", "Bank", "I agree"), _anna.Now.AddDays(30));

    /// <summary>With the waiver, the command gets as far as the missing answer.</summary>
    private ObjectionCase OpenRequest()
    {
        BusinessRequest request = new(
            "application",
            [new RequestedItem("passport")],
            new("a loan", "Bank", "Agreed"),
            TimeSpan.FromDays(1)
        );
        device.Web = () => new Website(_bank.InvitationJson);
        return new("", "vault", "open", _bank.MakeRequest(new BusinessSite("bank.example"), request).Link) { Waived = ExitCode.Usage };
    }

    private sealed class Website(string page) : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken) =>
            Task.FromResult(new HttpResponseMessage(HttpStatusCode.OK) { Content = new StringContent(page) });
    }
}
