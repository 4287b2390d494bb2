using Custodian.Client;

namespace Custodian.EndToEnd.Tests.Clients;

/// <summary>Operators create a set file for their nodes as docs/operators/appendix/sets.md describes.</summary>
[Collection(FiveNodes.Collection)]
[Trait("Stage", "endtoend-rest")]
public sealed class SetFileTests(FiveNodes five)
{
    private Realm Realm => five.Realm;

    [Fact]
    public async Task Cards_OfThreeNodesWithDifferentSettings_MakeASetThatEnrolsAndRecovers()
    {
        string folder = Directory.CreateDirectory(Realm.NewFile("set")).FullName;
        string set = Path.Combine(folder, "custodians.json");
        string[] cards =
        [
            await CardAsync(folder, 0, "Acme"),
            await CardAsync(folder, 1, "Birch", "--ca", Realm.CaFile),
            await CardAsync(folder, 2, "Cedar", "--override", "sets:1=another-set"),
        ];

        ProcessOutcome made = Expect.Success(await CustodyAsync(["set", "make", "--out", set, .. cards]));
        ProcessOutcome check = Expect.Success(await CustodyAsync("set", "check", set));

        Expect.Says("any 2 of 3 nodes give a key back, so 1 may be lost", made);
        Expect.Says("every node is the one that", check);
        Assert.Equal(3, check.Output.Split("ready, certificate until").Length - 1);
        string subject = Realm.NewSubject();
        byte[] key = await File.ReadAllBytesAsync(Realm.NewKey());
        var custodians = CustodianSet.Load(set);
        await using CustodianClient device = Realm.Client(subject, set: custodians);
        using EnrollResult enrolled = await device.EnrollAsync(key, "four words make sense");
        Assert.True(enrolled.IsComplete);
        await using CustodianClient next = Realm.Client(subject, set: custodians);
        using RecoverResult recovered = await next.RecoverAsync("four words make sense");
        Assert.True(recovered.PrivateKey.FixedTimeEquals(key));
    }

    [Fact]
    public async Task Card_AddressThatTheCertificateIsNotFor_IsRefused()
    {
        ProcessOutcome refused = await Realm.Nodes[0].RunAsync([.. Card("Acme"), "--address", "https://elsewhere.example:8443"]);

        Expect.ExitCode(1, refused);
        Expect.Says("the node's certificate is not for elsewhere.example", refused);
    }

    [Fact]
    public async Task Card_OneHostNameInTheCertificate_IsTheAddressWithThePortOfListen()
    {
        ProcessOutcome card = await Realm.Nodes[0].RunAsync([.. Card("Acme"), "--override", "listen=0.0.0.0:8443"]);

        Expect.Says("\"address\": \"https://localhost:8443\"", Expect.Success(card));
    }

    private static string[] Card(string name) => ["card", "--region", $"region of {name}", "--operator", name];

    private async Task<string> CardAsync(string folder, int node, string name, params string[] options)
    {
        NodeProcess at = Realm.Nodes[node];
        ProcessOutcome card = Expect.Success(await at.RunAsync([.. Card(name), "--address", at.Address, .. options]));
        string file = Path.Combine(folder, $"{name}.json");
        await File.WriteAllTextAsync(file, card.Output);
        return file;
    }

    private static Task<ProcessOutcome> CustodyAsync(params string[] command) => ChildProcess.RunAsync(Programs.Custody, command);
}
