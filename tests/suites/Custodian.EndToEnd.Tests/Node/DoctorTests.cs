namespace Custodian.EndToEnd.Tests.Node;

/// <summary>Tests the reports of <c>custodian doctor</c> about the token of a node.</summary>
[Collection(SingleNode.Collection)]
[Trait("Stage", "endtoend-node")]
public sealed class DoctorTests(SingleNode one)
{
    [Fact]
    public async Task Doctor_BeforeInitAndAfterBesideAServingNode_SaysThatTheModuleServes()
    {
        await one.Node.MakeTokenAsync("fresh");

        JsonNode before = DoctorReport.Parse(Expect.Success(await one.Node.RunAsync("doctor", "--json", "--override", "hsm:token=fresh")));
        JsonNode after = DoctorReport.Parse(Expect.Success(await one.Node.RunAsync("doctor", "--json")));
        ProcessOutcome said = Expect.Success(await one.Node.RunAsync("doctor"));

        Assert.All([before, after], found => Assert.True((bool)found["can_serve"]!));
        Assert.Equal(
            "for a new node, 'custodian init' makes them; a node that has served needs its token's clone",
            DoctorReport.Part(before, "the node's keys")["meaning"]!.ToString()
        );
        Assert.Equal("they pass their test", DoctorReport.Part(after, "unchanged keys that work")["found"]!.ToString());
        Assert.True((double)after["speed"]!["one_per_second"]! > 0);
        Expect.Says("ok       derive a raw x-coordinate (ECDH with CKD_NULL)", said);
        Expect.Says("a node can serve with this token", said);
        Expect.Says(MLKem.IsSupported ? "ok       post-quantum TLS" : "weaker   post-quantum TLS", said);
    }

    [Fact]
    public async Task Doctor_NoTokenOrAnUnfitOne_ExitsWith5AndSaysWhatFollows()
    {
        string wrong = one.Realm.NewFile("pin");
        await File.WriteAllTextAsync(wrong, "wrong-pin");
        File.SetUnixFileMode(wrong, UnixFileMode.UserRead);

        ProcessOutcome none = Expect.ExitCode(5, await one.Node.RunAsync("doctor", "--override", "hsm:token=elsewhere"));
        ProcessOutcome refused = Expect.ExitCode(5, await one.Node.RunAsync("doctor", "--override", $"hsm:pin_file={wrong}"));
        JsonNode report = DoctorReport.Parse(Expect.Success(await one.Node.RunAsync("doctor", "--json")));
        JsonNode tries = DoctorReport.Part(report, "a user PIN with tries left");

        Expect.Says("UNFIT    a module and token that open", none);
        Expect.Says("CKR_PIN_INCORRECT (0xA0)", refused);
        Assert.DoesNotContain("wrong-pin", refused.All, StringComparison.Ordinal);
        Assert.Equal(("weaker", "a wrong PIN was tried since the last login"), (tries["fitness"]!.ToString(), tries["found"]!.ToString()));
    }

    [Fact]
    public async Task CheckProof_FileThatIsNone_IsRefusedWithHowToMakeOne()
    {
        foreach (string text in (string[])["{", "null", "{\"format\":1}"])
        {
            string file = one.Realm.NewFile("proof.json");
            await File.WriteAllTextAsync(file, text);

            ProcessOutcome outcome = Expect.ExitCode(1, await one.Node.RunAsync("doctor", "--check-proof", file));

            Expect.Says($"{file} is no proof of a token", outcome);
            Expect.Says("custodian doctor --make-proof", outcome);
        }
    }
}
