using Custodian.Client;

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
        await using CustodianClient device = Realm.Client(subject, o => o.Stretching = new StretchingCost(19456, 2, 4));
        (await device.EnrollAsync(await File.ReadAllBytesAsync(key), Secret)).Dispose();

        // Python finds two nodes at addresses where nobody listens.
        NodeProcess[] gone = [Realm.Nodes[0], Realm.Nodes[3]];
        try
        {
            Array.ForEach(gone, node => Realm.Route(node, $"https://{NodeProcess.FreeAddress()}"));
            Expect.Success(await PythonAsync(subject, Secret, "recover", recovered));
        }
        finally
        {
            Array.ForEach(gone, node => Realm.Route(node, null));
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
                $"{(int)Patience.Limit.TotalSeconds}",
                .. command,
            ],
            input: secret
        );
}
