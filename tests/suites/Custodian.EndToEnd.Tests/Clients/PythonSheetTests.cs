using Custodian.Client;

namespace Custodian.EndToEnd.Tests.Clients;

/// <summary>The Python client was written from sheets.md alone. It claims and opens a sheet that the SDK has made.</summary>
[Trait("Stage", "endtoend-rest")]
public sealed class PythonSheetTests
{
    [PythonFact]
    public async Task Claim_ByPythonWithoutALogin_WaitsAndThenGivesTheKey()
    {
        await using Realm realm = await Realm.CreateAsync(nodes: 3);
        realm.Expected.Add("sheets:shortest_wait_s");
        await Task.WhenAll(realm.Nodes.Select(node => node.StartAsync("sheets:shortest_wait_s=1")));
        (byte[] key, string opened) = (System.Security.Cryptography.RandomNumberGenerator.GetBytes(32), realm.NewFile("by-python"));
        await using CustodianClient owner = realm.Client(realm.NewSubject());
        SheetOptions options = new()
        {
            Kind = SheetKind.Trusted,
            Wait = TimeSpan.FromSeconds(2),
            KeyIsRandom = true,
            SheetLabel = "For Erik",
        };
        await using SheetDraft draft = await owner.BeginSheetAsync(key, options);
        string code = draft.Code.ToGroups();
        await draft.FinishAsync(code.AsSpan()[^4..]);

        async Task<string> ClaimAsync()
        {
            string[] arguments = [Path.Combine(Programs.Root, "tests/python/claim_sheet.py"), realm.SetFile, realm.CaFile, opened];
            ProcessOutcome claim = await ChildProcess.RunAsync(PythonFactAttribute.Python, arguments, input: code);
            Expect.Success(claim);
            return claim.All;
        }

        Assert.Contains("waiting", await ClaimAsync(), StringComparison.Ordinal);
        await Eventually.HoldsAsync(async () => !(await ClaimAsync()).Contains("waiting", StringComparison.Ordinal));
        Assert.Equal(key, await File.ReadAllBytesAsync(opened));
    }
}
