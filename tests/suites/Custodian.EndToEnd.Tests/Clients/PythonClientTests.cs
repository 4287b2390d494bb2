using Custodian.Client;

namespace Custodian.EndToEnd.Tests.Clients;

/// <summary>
/// The Python client was written from protocol.md alone. The Python client and the SDK recover each other's records over real nodes. This
/// shows that the document is complete and that both clients follow it.
/// </summary>
[Collection(FiveNodes.Collection)]
[Trait("Stage", "endtoend-rest")]
public sealed class PythonClientTests(FiveNodes five)
{
    private const string Secret = "Ökonomie №4 ﬁne";
    private const string FormerSecret = "a former secret";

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
    public async Task Recover_BySdk_GivesWhatPythonEnrolledAndPutUnderAnotherSecret()
    {
        (string subject, string key, string recovered) = (Realm.NewSubject(), Realm.NewKey(), Realm.NewFile("by-sdk"));
        Expect.Success(await PythonAsync(subject, FormerSecret, "enroll", key));
        Expect.Success(await PythonAsync(subject, Secret, "enroll", key, "--old-secret", FormerSecret));

        await using (await Realm.Nodes[2].DownAsync())
        {
            Expect.Success(await Realm.CustodyAsync(subject, Secret, "recover", "--out", recovered));
        }

        Assert.Equal(await File.ReadAllBytesAsync(key), await File.ReadAllBytesAsync(recovered));
    }

    [PythonFact]
    public async Task Recover_ByPythonBesideAFormerKey_LeavesAndReportsIt()
    {
        (string subject, _) = await KeepTwoKeysAsync();

        ProcessOutcome recovery = await PythonAsync(subject, Secret, "recover", Realm.NewFile("by-python"));

        Expect.Success(recovery);
        Assert.Contains("generation 1 stays", recovery.All, StringComparison.Ordinal);
        Assert.Equal([2UL, 1UL], await GenerationsAsync(subject));
    }

    [PythonFact]
    public async Task Change_ByPythonBesideAFormerKey_IsRefusedUntilTheKeyIsNamed()
    {
        (string subject, string key) = await KeepTwoKeysAsync();

        ProcessOutcome refused = await PythonAsync(subject, "a third secret", "enroll", key, "--old-secret", Secret);
        List<ulong> kept = await GenerationsAsync(subject);
        Expect.Success(await PythonAsync(subject, "a third secret", "enroll", key, "--old-secret", Secret, "--remove-others"));

        Assert.Contains("name the key to keep", refused.All, StringComparison.Ordinal);
        Assert.Equal([2UL, 1UL], kept);
        Assert.Equal([3UL], await GenerationsAsync(subject));
    }

    /// <summary>Both records hold the same key. Python learns that from same_key, or by trying the new secret of its change.</summary>
    [PythonFact]
    public async Task RecoverAndChange_ByPythonAfterAnUnfinishedChangeOfTheSecret_LeaveOneRecord()
    {
        (string recovering, _) = await KeepTwoKeysAsync(areTheSame: true);
        (string changing, string key) = await KeepTwoKeysAsync(areTheSame: true);

        Expect.Success(await PythonAsync(recovering, Secret, "recover", Realm.NewFile("by-python")));
        Expect.Success(await PythonAsync(changing, Secret, "enroll", key, "--old-secret", FormerSecret));

        Assert.Equal([2UL], await GenerationsAsync(recovering));
        Assert.Equal([3UL], await GenerationsAsync(changing));
    }

    /// <summary>Leaves a record under the former secret beside one under the present secret. Returns the file of the newer key.</summary>
    private async Task<(string Subject, string Key)> KeepTwoKeysAsync(bool areTheSame = false)
    {
        (string subject, string file) = (Realm.NewSubject(), Realm.NewKey());
        byte[] key = await File.ReadAllBytesAsync(file);
        await using CustodianClient device = Realm.Client(subject);
        (await device.EnrollAsync(areTheSame ? key : [.. "a former key"u8], FormerSecret)).Dispose();
        using RecoverResult former = await device.RecoverAsync(FormerSecret);
        (await device.ReplaceAsync(former, key, Secret, new EnrollOptions { KeepFormerRecord = true })).Dispose();
        return (subject, file);
    }

    private async Task<List<ulong>> GenerationsAsync(string subject)
    {
        await using CustodianClient device = Realm.Client(subject);
        AccountDescription account = await device.DescribeAsync();
        return [.. account.AtNodes.Values.SelectMany(shown => shown).Select(r => r.Record.Generation).Distinct().OrderDescending()];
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
