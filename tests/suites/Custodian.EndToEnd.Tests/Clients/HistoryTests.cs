using Custodian.Client;

namespace Custodian.EndToEnd.Tests.Clients;

/// <summary>Tests <c>custody history</c> with five real nodes, and the verification of its evidence without nodes.</summary>
[Collection(FiveNodes.Collection)]
public sealed class HistoryTests(FiveNodes five)
{
    private const string Secret = "four words make sense";

    /// <summary>Keeps the questions for the history below the nodes' rate for one user.</summary>
    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(100);

    private Realm Realm => five.Realm;

    [Fact]
    public async Task History_AfterARecoveryAndAWrongSecret_TellsBothAndProvesThem()
    {
        string subject = Realm.NewSubject();
        await using CustodianClient device = Realm.Client(subject);
        (await device.EnrollAsync("a private key"u8, "a former secret")).Dispose();

        // The change begins with a recovery. The wrong secret is tried at the next record: at one record, only their times would tell the
        // two attempts apart.
        (await device.ChangeSecretAsync("a former secret", Secret)).Dispose();
        await Assert.ThrowsAsync<WrongSecretException>(() => device.CheckAsync("not it"));
        (string keys, string evidence) = (Realm.NewFile("log-keys.json"), Realm.NewFile("evidence"));
        ProcessOutcome[] printed = await Task.WhenAll(Realm.Nodes.Select(node => node.RunAsync("log", "keys", "--json")));
        await File.WriteAllTextAsync(keys, string.Concat(printed.Select(outcome => Expect.Success(outcome).Output)));

        string[] expected = ["attempt", "removed", "enrolled", "stored", "recovered", "enrolled", "stored"];

        // A node shows an event when it has signed its next checkpoint.
        await Eventually.HoldsAsync(async () =>
        {
            await Task.Delay(Poll, TimeProvider.System);
            return (await device.HistoryAsync()).Events.Sum(e => e.Nodes.Length) >= expected.Length * 5;
        });

        JsonNode history = JsonNode.Parse(
            Expect.Success(await Realm.CustodyAsync(subject, null, "history", "--json", "--keys", keys, "--save", evidence)).Output
        )!;

        JsonArray events = history["events"]!.AsArray();
        Assert.Equal(expected, events.Select(entry => (string)entry!["event"]!));
        Assert.All(events, entry => Assert.Equal(5, entry!["nodes"]!.AsArray().Count));
        Assert.Equal(5, history["signed_by"]!.AsArray().Count);
        await AssertProvenAsync(evidence, keys);
    }

    private static async Task<ProcessOutcome> VerifyAsync(string evidence, string keys, params string[] further)
    {
        await using ChildProcess custody = ChildProcess.Start(
            Programs.Custody,
            ["history", "verify", evidence, "--keys", keys, .. further]
        );
        return await custody.WaitAsync();
    }

    /// <summary>Checks that the evidence verifies, and fails to verify after a node's checkpoint was changed.</summary>
    private static async Task AssertProvenAsync(string evidence, string keys)
    {
        ProcessOutcome verified = await VerifyAsync(evidence, keys);
        string text = await File.ReadAllTextAsync(evidence);
        await File.WriteAllTextAsync(evidence, text.Replace("/log/", "/log/1", StringComparison.Ordinal));
        ProcessOutcome altered = await VerifyAsync(evidence, keys, "--json");
        Expect.Success(verified);
        Expect.ExitCode(1, altered);
        Assert.Equal("evidence", (string?)JsonNode.Parse(altered.Output)!["error"]);
        Expect.Says("there are no others", verified);
    }
}
