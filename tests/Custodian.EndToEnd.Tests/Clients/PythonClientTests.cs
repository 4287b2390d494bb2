namespace Custodian.EndToEnd.Tests.Clients;

/// <summary>
/// The Python client was written from protocol.md alone. The Python client and the SDK recover each other's records over real nodes. This
/// shows that the document is complete and that both clients follow it.
/// </summary>
[Collection(FiveNodes.Collection)]
public sealed class PythonClientTests(FiveNodes five)
{
    private const string Secret = "Ökonomie №4 ﬁne";

    private Realm Realm => five.Realm;

    [PythonFact]
    public async Task Recover_ByPython_GivesWhatTheSdkEnrolled()
    {
        (string subject, string key, string recovered) = (Realm.NewSubject(), Realm.NewKey(), Realm.NewFile("by-python"));
        Expect.Success(await Realm.CustodyAsync(subject, Secret, "enroll", "--key", key));

        await using (await Realm.Nodes[0].DownAsync())
        await using (await Realm.Nodes[3].DownAsync())
        {
            Expect.Success(await PythonAsync(subject, Secret, "recover", recovered));
        }

        Assert.Equal(await File.ReadAllBytesAsync(key), await File.ReadAllBytesAsync(recovered));
    }

    [PythonFact]
    [Trait("Effort", "Long")]
    public async Task Recover_BySdk_GivesWhatPythonEnrolledAndPutUnderAnotherSecret()
    {
        (string subject, string key, string recovered) = (Realm.NewSubject(), Realm.NewKey(), Realm.NewFile("by-sdk"));
        Expect.Success(await PythonAsync(subject, "a former secret", "enroll", key));
        Expect.Success(await PythonAsync(subject, Secret, "enroll", key, "--old-secret", "a former secret"));

        await using (await Realm.Nodes[2].DownAsync())
        {
            Expect.Success(await Realm.CustodyAsync(subject, Secret, "recover", "--out", recovered));
        }

        Assert.Equal(await File.ReadAllBytesAsync(key), await File.ReadAllBytesAsync(recovered));
    }

    private Task<ProcessOutcome> PythonAsync(string subject, string secret, params string[] command) =>
        ChildProcess.RunAsync(
            PythonFactAttribute.Python,
            [
                Path.Combine(Programs.Root, "tests/python/custodian_cli.py"),
                "--set",
                Realm.SetFile,
                "--ca",
                Realm.CaFile,
                "--tokens",
                Realm.WriteTokens(subject),
                "--timeout",
                "5",
                .. command,
            ],
            input: secret
        );
}
