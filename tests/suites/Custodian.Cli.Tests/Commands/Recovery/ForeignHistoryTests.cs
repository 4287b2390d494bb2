using System.Text.Json.Nodes;
using Custodian.Client.Tests.Log;
using Custodian.Protocol.Log;

namespace Custodian.Cli.Tests.Commands.Recovery;

/// <summary>The custodians' logs have attempts of several devices. A person wants to know which were somebody else's.</summary>
public sealed class ForeignHistoryTests
{
    private const string Mark = "not from this device";

    private static readonly byte[] s_own = RandomNumberGenerator.GetBytes(32);
    private static readonly byte[] s_foreign = RandomNumberGenerator.GetBytes(32);

    [Fact]
    public async Task History_AttemptsOfTwoDevices_MarksTheOthers()
    {
        await using LoggedInDevice device = await LoggedInDevice.StartAsync();
        using SigningNode node = ShowAttempts(device);
        new FileAttemptStore(device.Folder["state/custody/attempts"]).Add(s_own);

        string[] lines = (await device.DoAsync("", "history")).Split('\n');
        string json = await device.DoAsync("", "history", "--json");

        Assert.EndsWith("node-1", lines[0].TrimEnd(), StringComparison.Ordinal);
        Assert.EndsWith("node-1", lines[1].TrimEnd(), StringComparison.Ordinal);
        Assert.Equal(Mark, lines[2].Trim());
        Assert.Equal([true, false, null], Marks(json));
    }

    [Fact]
    public async Task History_NewDevice_MarksNothing()
    {
        await using LoggedInDevice device = await LoggedInDevice.StartAsync();
        using SigningNode node = ShowAttempts(device);

        Assert.DoesNotContain(Mark, await device.DoAsync("", "history"), StringComparison.Ordinal);
        Assert.Equal([null, null, null], Marks(await device.DoAsync("", "history", "--json")));
    }

    /// <summary>The person has not needed the secret since, but somebody else tries to guess it.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task History_DeviceThatEnrolledAndTriedNoSecret_MarksAllAttempts(bool isLoggedIn)
    {
        await using LoggedInDevice device = await LoggedInDevice.StartAsync();
        device.Folder.Write("key.txt", "a private key");
        await device.DoAsync("four words make sense", "enroll", "--key", device.Folder["key.txt"]);
        using SigningNode node = ShowAttempts(device);
        ScriptedSet set = device.Custodians.Set;
        foreach (NodeId id in set.Nodes.Select(n => n.Id))
        {
            device.Folder.Write($"{id}.jwt", TestTokens.For(id.Value, set.Subject));
        }

        string[] tokens = isLoggedIn ? [] : ["--tokens", device.Folder["{node_id}.jwt"]];

        Assert.Equal([false, false, null], Marks(await device.DoAsync("", ["history", "--json", .. tokens])));
    }

    private static IEnumerable<bool?> Marks(string json) =>
        JsonNode.Parse(json)!["events"]!.AsArray().Select(entry => (bool?)entry!["from_this_device"]);

    /// <summary>One custodian shows that the key was set, then an attempt of another device, then one of this device.</summary>
    private static SigningNode ShowAttempts(LoggedInDevice device)
    {
        SigningNode node = new("node-1");
        node.Add(AuditKind.Activated, 60_000);
        node.Add(AuditKind.Charged, 600_000, blinded: s_foreign);
        node.Add(AuditKind.Charged, 1_200_000, blinded: s_own);
        ScriptedSet set = device.Custodians.Set;
        set[0].Script.History = _ => node.Answer(set.Account);
        return node;
    }
}
