namespace Custodian.EndToEnd.Tests.Clients;

/// <summary>Tests <c>custody history</c> with five real nodes, and the verification of its evidence without nodes.</summary>
[Collection(FiveNodes.Collection)]
public sealed class HistoryTests(FiveNodes five)
{
    private const string Secret = "four words make sense";

    private Realm Realm => five.Realm;

    [Fact]
    public async Task History_AfterARecoveryAndAWrongSecret_TellsBothAndProvesThem()
    {
        (string subject, string key) = (Realm.NewSubject(), Realm.NewFile("key"));
        await File.WriteAllTextAsync(key, "a private key");
        Expect.Success(await Realm.CustodyAsync(subject, Secret, "enroll", "--key", key));
        Expect.Success(await Realm.CustodyAsync(subject, Secret, "check"));
        Expect.ExitCode(3, await Realm.CustodyAsync(subject, "not it", "check"));
        string keys = Realm.NewFile("log-keys.json");
        foreach (NodeProcess node in Realm.Nodes)
        {
            await File.AppendAllTextAsync(keys, Expect.Success(await node.RunAsync("log", "keys", "--json")).Output);
        }

        JsonNode? history = null;
        await Eventually.HoldsAsync(async () =>
        {
            string evidence = Realm.NewFile("evidence");
            history = JsonNode.Parse(
                Expect.Success(await Realm.CustodyAsync(subject, null, "history", "--json", "--keys", keys, "--save", evidence)).Output
            )!;
            bool isWhole = Events(history).SequenceEqual(["attempt", "recovered", "enrolled", "stored"]);
            return isWhole && await IsProvenAsync(evidence, keys);
        });

        Assert.Equal(5, history!["signed_by"]!.AsArray().Count);
        Assert.All(history["events"]!.AsArray(), entry => Assert.InRange(entry!["nodes"]!.AsArray().Count, 3, 5));
    }

    private static IEnumerable<string> Events(JsonNode history) => history["events"]!.AsArray().Select(entry => (string)entry!["event"]!);

    private static async Task<ProcessOutcome> VerifyAsync(string evidence, string keys, params string[] further)
    {
        await using ChildProcess custody = ChildProcess.Start(
            Programs.Custody,
            ["history", "verify", evidence, "--keys", keys, .. further]
        );
        return await custody.WaitAsync();
    }

    /// <summary>Whether the evidence verifies, and fails to verify after a node's checkpoint was changed.</summary>
    private static async Task<bool> IsProvenAsync(string evidence, string keys)
    {
        ProcessOutcome verified = await VerifyAsync(evidence, keys);
        string text = await File.ReadAllTextAsync(evidence);
        await File.WriteAllTextAsync(evidence, text.Replace("/log/", "/log/1", StringComparison.Ordinal));
        ProcessOutcome altered = await VerifyAsync(evidence, keys, "--json");
        Expect.Success(verified);
        Expect.ExitCode(1, altered);
        Assert.Equal("evidence", (string?)JsonNode.Parse(altered.Output)!["error"]);
        return verified.Output.Contains("there are no others", StringComparison.Ordinal);
    }
}
