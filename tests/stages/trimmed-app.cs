// trimmed-app.sh publishes this app from the packages. It uses each part of the SDK that reads or writes JSON, JOSE or protobuf, because
// trimming breaks the code that does so by reflection. Its arguments are the address of custodian-trial, and the folder of its files.
using System.Text;
using System.Text.Json;
using Custodian.Client;
using Custodian.Vault;

const string Secret = "four words make sense";
const string NewSecret = "harbour thistle marble fiddle";
const string LastSecret = "five words make more sense";
const string Birthday = "1990-04-17";

Require(!JsonSerializer.IsReflectionEnabledByDefault, "the app is trimmed");
using HttpClient trial = new(new SocketsHttpHandler { UseProxy = false }) { BaseAddress = new Uri(args[0]) };
await using CustodianAccount phone = CustodianAccount.FromFiles(args[1], TokensOf("anna"), new() { StateFolder = "phone" });
await using UnlockedAccount anna = await phone.CreateAsync(Secret);
using var date = new MemoryStream(Encoding.UTF8.GetBytes(Birthday));
VaultItem item = await anna.Vault.PutAsync(date, new VaultCard("Date of birth", "text/plain"));
VaultFolders folders = await VaultFolders.OpenAsync(anna.Vault);
await folders.EditAsync([FolderEdit.MakeFolder("Papers")]);

await ShareAsync("rsa", options => options with { PublishHybridKeyIfNew = false });
await ShareAsync("p-256", options => options with { ReadingKeyBits = 0, PublishHybridKeyIfNew = false });
await ShareAsync("hybrid", options => options with { ReadingKeyBits = 0 });

Require((await anna.Vault.HistoryAsync()).Evidence.Contains("\"entries\""), "the history has the vault's log as JSON");
await anna.Vault.ExportAsync("export");
await anna.Vault.RemoveAsync(item.Id);
await anna.Vault.ImportAsync("export");
Require(anna.Vault.List().Count == 1, "the import restores the item");

await anna.Notices.ChangeAsync(new AddressChange { Add = [NoticeAddress.Parse("anna@example.com")] });
await using (UserSheetDraft draft = await anna.Sheets.BeginAsync(new SheetOptions { Kind = SheetKind.Trusted }))
{
    await draft.FinishAsync(draft.Code.ToGroups().AsSpan()[^4..]);
}

Require(await anna.ChangeSecretAsync(NewSecret), "the secret changes");
await using CustodianAccount newPhone = CustodianAccount.FromFiles(args[1], TokensOf("anna"), new() { StateFolder = "new-phone" });
await using UnlockedAccount again = await newPhone.UnlockAsync(NewSecret);
Require(again.Key.FixedTimeEquals(anna.Key), "the key comes back on a new phone");
await again.AttentionAsync();
HistoryEvidence.Parse((await again.Servers.Custodians!.HistoryAsync()).Evidence.ToJson());

var ask = new NewKeyQuestions
{
    Secret = (which, _) => Task.FromResult((which == WhichSecret.New ? LastSecret : NewSecret).AsMemory()),
    SaveKey = (_, _) => Task.FromResult(true),
};
await again.ReplaceKeyAsync(new NewKeyOptions { Goal = NewKeyGoal.Theft, Ask = ask });
Require(!await again.Servers.OpensVaultAsync(anna.Key) && again.Vault.List().Count == 1, "only the new key opens the vault");

await again.ConfirmAsync(LastSecret);
await again.DeleteEverythingAsync();
Require((await newPhone.LookAsync()).Status == AccountStatus.New, "the account is deleted");

async Task ShareAsync(string kind, Func<VaultOptions, VaultOptions> choose)
{
    VaultPlace place = VaultPlace.Load(Path.Combine(args[1], "vault.json"));
    VaultOptions options = place.ToOptions(cancellation => TokensOf(kind)(place.Id.Value, cancellation));
    using VaultClient reader = await VaultClient.OpenAsync(new byte[32], choose(options));
    await reader.AddContactAsync("Anna", anna.Vault.Invitation);
    VaultContact contact = await anna.Vault.AddContactAsync(kind, reader.Invitation);
    var consent = new VaultConsent("to open an account", "Example Bank, 1 High Street", "the text that Anna read");
    await anna.Vault.ShareAsync(item.Id, contact, consent, anna.Vault.Now.AddDays(30));

    await reader.RefreshAsync();
    using var content = new MemoryStream();
    await reader.GetSharedAsync((await reader.SharedWithMeAsync()).Single(), content);
    Require(Encoding.UTF8.GetString(content.ToArray()) == Birthday, $"a reader with a key of the kind {kind} reads a share");
}

Func<string, CancellationToken, ValueTask<string>> TokensOf(string user) =>
    async (server, cancellation) =>
    {
        using HttpResponseMessage answer = await trial.PostAsync($"/token?user={user}&server={server}", null, cancellation);
        return await answer.EnsureSuccessStatusCode().Content.ReadAsStringAsync(cancellation);
    };

static void Require(bool holds, string claim) => Console.WriteLine(holds ? claim : throw new InvalidOperationException($"not so: {claim}"));
