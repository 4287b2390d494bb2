using System.Reflection;
using Custodian.Cli.Tests.Commands.Deployments;
using Custodian.Vault.NewKeys;

namespace Custodian.Cli.Tests.Guarding;

/// <summary>Each public method arranges the situation of the objection of its name. This part is for keys and sets.</summary>
internal sealed partial class ObjectionCases(DeviceWithVault device) : IDisposable
{
    private const string Old = "secret\n";
    private const string Good = $"{DeviceWithVault.GoodSecret}\n";

    private readonly List<IDisposable> _kept = [];

    internal static IEnumerable<string> Names =>
        from method in typeof(ObjectionCases).GetMethods(BindingFlags.Instance | BindingFlags.Public)
        where method.ReturnType == typeof(Task<ObjectionCase>)
        select method.Name;

    private ScriptedSet Nodes => device.Custodians.Set;

    private string Key => device.Key("private");

    private string Other => device.Key("other");

    private string Owner => device.Folder["owner.key"];

    public void Dispose() => _kept.ForEach(each => each.Dispose());

    public Task<ObjectionCase> WeakSecret() => Case("1234\n", "enroll", Key);

    public Task<ObjectionCase> PublicKey() => Case(Good, "enroll", Sample("Public/age"));

    public async Task<ObjectionCase> OwnerKey()
    {
        await EnrolAsync();
        return new(Good, "start-over", Owner);
    }

    public Task<ObjectionCase> HardwareKey() => Case(Good, "enroll", Sample("Hardware/gnupg"));

    public async Task<ObjectionCase> UnconfirmedSet()
    {
        await device.DoAsync("", "setup", device.PublishSetWithNewPin());
        return new(Good, "enroll", Key);
    }

    public async Task<ObjectionCase> NotTheKeptKey()
    {
        await EnrolAsync();
        return new(Good, "start-over", Other);
    }

    public async Task<ObjectionCase> AnotherKey()
    {
        await EnrolAsync();
        return new(Good, "change-secret", "--owner-key", Owner, "--key", Other);
    }

    public async Task<ObjectionCase> KeyUnchecked()
    {
        await EnrolAsync();
        device.ForgetMarks();
        return new(Good, "change-secret", "--owner-key", Owner, "--key", Key);
    }

    public async Task<ObjectionCase> OtherRecords()
    {
        await InterruptAKeyChangeAsync();
        return new("new\n", "delete", "--yes");
    }

    public async Task<ObjectionCase> OtherRecordsAfterTheft()
    {
        await InterruptAKeyChangeAsync();
        return new($"new\n{Good}", "stolen", "--new-key", device.Folder["new.pem"]);
    }

    public async Task<ObjectionCase> OnlyCopy()
    {
        await EnrolAsync();
        await device.DoAsync(Good, "start-over", Other, "--allow", "not_the_kept_key");
        return new(Old, "delete", "--yes", "--started-over", "0");
    }

    public async Task<ObjectionCase> OtherCopy()
    {
        await device.DoAsync(Good, "start-over", await device.BeginVaultAsync());
        return new(Good, "delete", "--yes");
    }

    public async Task<ObjectionCase> VaultNeedsFormerKey()
    {
        await device.BeginVaultAsync();
        return new(Old + Good, "change-secret", "--key", Other);
    }

    public async Task<ObjectionCase> VaultNeedsKey()
    {
        await device.BeginVaultAsync();
        return new(Old, "delete", "--yes");
    }

    public async Task<ObjectionCase> VaultNeedsUnusedCopy()
    {
        await device.BeginVaultAsync();
        await device.DoAsync(Good, "start-over", Other, "--without-vault", "--allow", "not_the_kept_key");
        return new(Old, "delete", "--yes", "--started-over", "0", "--allow", "only_copy");
    }

    public async Task<ObjectionCase> VaultUnchecked()
    {
        await EnrolAsync();
        await LoseTheVaultsTokenAsync();
        return new(Old, "delete", "--yes") { Refused = ExitCode.TokenRefused };
    }

    public async Task<ObjectionCase> VaultUnknown()
    {
        await LoseTheVaultsTokenAsync();
        return new(Good, "enroll", "--new-key", device.Folder["new.pem"]) { Refused = ExitCode.TokenRefused };
    }

    public async Task<ObjectionCase> VaultExists()
    {
        await KeepOnlyTheVaultAsync();
        return new(Good, "enroll", "--new-key", device.Folder["new.pem"]);
    }

    public async Task<ObjectionCase> NotTheVaultsKey()
    {
        await KeepOnlyTheVaultAsync();
        return new(Good, "enroll", Other);
    }

    public async Task<ObjectionCase> NotTheLastRoot()
    {
        await KeepOnlyTheVaultAsync();
        device.HasVaultToken = false;
        return new(Good, "enroll", Other);
    }

    public async Task<ObjectionCase> OtherSpelling()
    {
        await device.BeginVaultAsync();
        return new(
            Old + Good,
            "change-secret",
            "--key",
            device.Folder.Write("crlf.pem", SampleKey.Of("private").ReplaceLineEndings("\r\n"))
        );
    }

    public async Task<ObjectionCase> FormerSecret()
    {
        await InterruptAKeyChangeAsync();
        await device.DoAsync("", "vault", "setup", device.VaultFile);
        return new(Old, s_put);
    }

    public async Task<ObjectionCase> TheftUnfinished()
    {
        await EnrolAsync();
        await device.DoAsync("", "vault", "setup", device.VaultFile);
        CustodianClient app = Nodes.NewClient();
        using RecoverResult stolen = await app.RecoverAsync("secret");
        await stolen.Settlement;
        ReplacementTag tag = new(stolen.Record.Id, HasVault: true, WasMade: false);
        EnrollOptions unfinished = new() { ContentType = tag.ContentType, KeepFormerRecord = true };
        (await app.ReplaceAsync(stolen, await File.ReadAllBytesAsync(Other), "new", unfinished)).Dispose();
        return new("new\n", s_put);
    }

    public Task<ObjectionCase> KeyNotRandom() => Case("", [.. MakeSheet(Key), "--allow", "silent_sheet"]);

    public Task<ObjectionCase> KeyGuessable() => Case("", [.. MakeSheet(Words), "--random-key"]);

    public Task<ObjectionCase> SilentSheet() => Case("", [.. MakeSheet(Key), "--random-key"]);

    public Task<ObjectionCase> SetRejected()
    {
        string next = device.PublishSetWithNewPin();
        Nodes.Nodes.ToList().ForEach(node => node.Script.FollowedSet = CustodianSet.Load(device.Custodians.Folder["set.json"]).Digest);
        return Case("", "setup", next, "--fingerprint", CustodianSet.Fingerprint(CustodianSet.Load(next), null));
    }

    public async Task<ObjectionCase> UnconfirmedExtension()
    {
        OperatorsDesk desk = Keep(new OperatorsDesk());
        await desk.MustMakeAsync();
        string[] folders = ["--app", desk.Folder["custodian-app"], "--out", desk.Folder["packages"]];
        return new("", ["deployment", "extension", desk.Folder["out/current/published"], .. folders]);
    }

    public async Task<ObjectionCase> RiskyChange()
    {
        OperatorsDesk desk = Keep(new OperatorsDesk());
        await desk.MustMakeAsync();
        desk.Set("app", null);
        return new("", "deployment", "make", desk.Folder["deployment.json"], "--out", desk.Folder["out"]);
    }

    public Task<ObjectionCase> NoSpareNode()
    {
        OperatorsDesk desk = Keep(new OperatorsDesk());
        return Case(
            "",
            "set",
            "make",
            "--allow-dominant-operator",
            desk.Folder["node-1.json"],
            desk.Folder["node-2.json"],
            "--out",
            desk.Folder["set.json"]
        );
    }

    internal Task<ObjectionCase> ArrangeAsync(string name) =>
        (Task<ObjectionCase>)typeof(ObjectionCases).GetMethod(name)!.Invoke(this, [])!;

    private static Task<ObjectionCase> Case(string secrets, params string[] command) =>
        Task.FromResult(new ObjectionCase(secrets, command));

    private string Sample(string name)
    {
        File.Copy(Repository.PathOf($"tests/suites/Custodian.Cli.Tests/KeyFiles/{name}"), device.Folder["sample"]);
        return device.Folder["sample"];
    }

    private string[] MakeSheet(string key) => ["sheet", "make", device.Folder["sheet.html"], "--key", key];

    private Task<string> EnrolAsync() => device.DoAsync(Old, "enroll", Key, "--owner-key", Owner);

    private Task InterruptAKeyChangeAsync() => Nodes.EnrolAndDieInAKeyChangeAsync("Retire", 0, newSecret: "new");

    private async Task LoseTheVaultsTokenAsync()
    {
        await device.DoAsync("", "vault", "setup", device.VaultFile);
        device.HasVaultToken = false;
    }

    private async Task KeepOnlyTheVaultAsync()
    {
        await device.BeginVaultAsync();
        await device.DoAsync(Old, "delete", "--yes", "--without-vault");
    }

    private T Keep<T>(T disposable)
        where T : IDisposable
    {
        _kept.Add(disposable);
        return disposable;
    }
}
