namespace Custodian.EndToEnd.Tests.Node;

/// <summary>Two tokens have the same label, as some HSMs are delivered. The setting <c>hsm:serial</c> chooses one.</summary>
[Trait("Stage", "endtoend-node")]
public sealed class TokenSerialTests
{
    [Fact]
    public async Task Serial_TwoTokensOfOneLabel_ChoosesForEveryCommand()
    {
        await using Realm realm = await Realm.StartAsync(1);
        NodeProcess node = realm.Nodes[0];
        string first = await SerialOfAsync(node);
        Expect.Success(await node.StopAsync());
        await MakeTokenAsync(node);

        ProcessOutcome unsaid = Expect.ExitCode(1, await node.RunAsync("serve"));
        Expect.Says($"'custodian' with serial {first}", unsaid);
        Expect.Says("set hsm:serial to", unsaid);
        Expect.Says("set hsm:serial to", Expect.ExitCode(5, await node.RunAsync("doctor")));

        node.Reconfigure(c => c["hsm"]!["serial"] = first);
        await node.StartAsync();
        Assert.Equal(first, await SerialOfAsync(node));
        Expect.Success(await node.RunAsync("keys", "rotate", "--purpose", "audit"));
        Expect.Success(await node.RunAsync("verify", "--hsm"));
    }

    [Fact]
    public async Task Init_SerialOfOneOfTwoTokens_MakesTheKeysThere()
    {
        await using Realm realm = await Realm.StartAsync(1);
        NodeProcess node = realm.Nodes[0];
        string first = await SerialOfAsync(node);
        string second = await MakeTokenAsync(node);
        string[] other = ["--override", $"data={realm.NewFile("data")}", "--override", $"hsm:serial={second}"];

        Expect.ExitCode(2, await node.RunAsync(["init", "--make-token", .. other]));
        JsonNode made = JsonNode.Parse(Expect.Success(await node.RunAsync(["init", "--json", .. other])).Output)!;

        Assert.NotEqual(first, second);
        Assert.Equal(second, (string?)made["token_serial"]);
        Expect.Says(
            $"the token 'custodian' with serial {first} already has",
            Expect.ExitCode(
                1,
                await node.RunAsync("init", "--override", $"data={realm.NewFile("data")}", "--override", $"hsm:serial={first}")
            )
        );
    }

    /// <summary>Makes another token with the node's label and PIN. Returns its serial number.</summary>
    private static async Task<string> MakeTokenAsync(NodeProcess node)
    {
        string[] before = Tokens(node);
        string pin = await File.ReadAllTextAsync(Path.Combine(node.Folder, "pin"));
        Expect.Success(
            await ChildProcess.RunAsync(
                "softhsm2-util",
                ["--init-token", "--free", "--label", "custodian", "--so-pin", "12345678", "--pin", pin],
                node.Environment
            )
        );

        // SoftHSM names a token's folder by a UUID that ends with the serial number.
        return Path.GetFileName(Assert.Single(Tokens(node).Except(before))).Replace("-", "", StringComparison.Ordinal)[^16..];
    }

    private static string[] Tokens(NodeProcess node) => Directory.GetDirectories(Path.Combine(node.Folder, "tokens"));

    private static async Task<string> SerialOfAsync(NodeProcess node)
    {
        JsonNode found = JsonNode.Parse(Expect.Success(await node.RunAsync("doctor", "--json")).Output)!;
        string token = found["parts"]!.AsArray().Single(part => (string?)part!["needed"] == "the module and its token")![
            "found"
        ]!.ToString();
        return token.Split(' ')[^1];
    }
}
