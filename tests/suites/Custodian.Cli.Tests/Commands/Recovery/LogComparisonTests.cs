using Custodian.Client.Tests.Log;
using Custodian.Protocol.Log;

namespace Custodian.Cli.Tests.Commands.Recovery;

/// <summary>A custodian shows a person fewer events than the last time. The events that it shows are signed and in order.</summary>
public sealed class LogComparisonTests
{
    private const string Warning = "your key's history has lost events at node-1";

    [Fact]
    public async Task History_OneCustodianHidesEvents_WarnsOnce()
    {
        await using LoggedInDevice device = await LoggedInDevice.StartAsync();
        using SigningNode node = new("node-1");
        node.Add(AuditKind.Activated);
        node.Add(AuditKind.Charged);
        ScriptedSet set = device.Custodians.Set;
        set[0].Script.History = _ => node.Answer(set.Account);
        string sound = await device.DoAsync("", "history") + await device.DoAsync("", "history");
        node.HideEvents();
        node.Add(AuditKind.Activated);

        string changed = await device.DoAsync("", "history", "--json");
        string again = await device.DoAsync("", "history");

        Assert.DoesNotContain(Warning, sound, StringComparison.Ordinal);
        Assert.Contains(Warning, changed.Replace("\\u0027", "'", StringComparison.Ordinal), StringComparison.Ordinal);
        Assert.DoesNotContain(Warning, again, StringComparison.Ordinal);
    }

    /// <summary>Without the keys, a custodian can link the others of its events again, and make up a checkpoint.</summary>
    [Fact]
    public async Task History_WithoutTheKeysOfTheLogs_SaysThatEventsMayBeMissing()
    {
        const string unsigned = "the custodians' signatures were not checked";
        await using LoggedInDevice device = await LoggedInDevice.StartAsync();
        using SigningNode node = new("node-1");
        node.Add(AuditKind.Activated);
        ScriptedSet set = device.Custodians.Set;
        set[0].Script.History = _ => node.Answer(set.Account);
        string keys = device.Folder.Write("log-keys.json", SigningNode.KeysOf(node));

        Assert.Contains(unsigned, await device.DoAsync("", "history"), StringComparison.Ordinal);
        Assert.DoesNotContain(unsigned, await device.DoAsync("", "history", "--keys", keys), StringComparison.Ordinal);
    }

    [Fact]
    public async Task History_SavedOverAFile_ReplacesItOnlyWithForce()
    {
        await using LoggedInDevice device = await LoggedInDevice.StartAsync();
        using SigningNode node = new("node-1");
        node.Add(AuditKind.Activated);
        ScriptedSet set = device.Custodians.Set;
        set[0].Script.History = _ => node.Answer(set.Account);
        string evidence = device.Folder.Write("evidence.json", "something else");

        var refused = await device.RunAsync("", ["history", "--save", evidence]);
        string before = await File.ReadAllTextAsync(evidence);
        await device.DoAsync("", "history", "--save", evidence, "--force");

        string list = device.Custodians.Folder["set.json"];
        var own = await device.RunAsync("", ["history", "--set", list, "--tokens", device.Folder.Path, "--save", list, "--force"]);

        Assert.Equal((ExitCode.Output, "something else"), (refused.Status, before));
        Assert.Contains("it is the same file as --set", own.Messages, StringComparison.Ordinal);
        Assert.Equal(set.Account, HistoryEvidence.Parse(await File.ReadAllTextAsync(evidence)).Account);
    }
}
