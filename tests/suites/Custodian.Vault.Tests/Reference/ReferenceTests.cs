using System.Data.Common;
using Custodian.Vault.Service.Commands;
using Custodian.Vault.Tests.Service;

namespace Custodian.Vault.Tests.Reference;

/// <summary>
/// Compares what operators see of <c>custodian-vault</c> with the files in this folder and in docs/reference. The node's tests have the
/// settings, log events and metrics of both servers.
/// </summary>
[CollectionDefinition(nameof(ReferenceTests), DisableParallelization = true)]
[Collection(nameof(ReferenceTests))]
public sealed class ReferenceTests
{
    private readonly ServerProgram _program = new("custodian-vault", VaultCommand.RunAsync);

    [Fact]
    public async Task Help_OfEveryCommand_IsAsOnItsPage()
    {
        var page = new CommandPage("custodian-vault", "vault", VaultCommand.Build);

        page.AssertIsRecorded();
        await _program.AssertHelpIsAsync(page);
    }

    [Fact]
    public async Task Commands_OfANewVault_PrintAndStoreAsRecorded()
    {
        using VaultFolder vault = new();

        Recorded("output").AssertIs(await _program.ReplayAsync(Recorded("output"), vault.At("vault.json")));

        using DbConnection database = vault.OpenDatabase();
        Recorded("schema").AssertIs(ServerProgram.ReadSchema(database));
    }

    private static ReferenceFile Recorded(string name) => new($"tests/suites/Custodian.Vault.Tests/Reference/{name}.txt");
}
