using Custodian.Client.Secrets;
using Custodian.Vault;
using Grpc.Core;

namespace Custodian.Client.Tests.Unlocking;

/// <summary>Interrupted sign-ups that the scenarios cannot describe: a cancellation, a restart of the app, and the service.</summary>
[Trait("Stage", "client")]
public sealed class SecondTryTests : IAsyncLifetime
{
    private const string Secret = "four words make sense";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory();
    private TestCustodians _custodians = null!;
    private TestVault _vault = null!;

    public async ValueTask InitializeAsync() => (_custodians, _vault) = (await TestCustodians.StartAsync(), await TestVault.StartAsync());

    public async ValueTask DisposeAsync()
    {
        await _vault.DisposeAsync();
        await _custodians.DisposeAsync();
        _folder.Delete(recursive: true);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Create_CancelledBetweenKeyAndVault_IsFinishedAfterARestart(bool createsAgain)
    {
        using CancellationTokenSource cancellation = new();
        _custodians.Nodes[0].Scripted.Script.Before = (call, _) => call == "Activate" ? cancellation.CancelAsync() : Task.CompletedTask;
        await using (CustodianAccount first = Start())
        {
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => first.CreateAsync(Secret, null, cancellation.Token));
        }

        await using CustodianAccount account = Start();
        await using UnlockedAccount finished = await (createsAgain ? account.CreateAsync(Secret) : account.UnlockAsync(Secret));

        Assert.Empty(finished.Vault.List());
        Assert.Empty(await finished.AttentionAsync());
        Assert.Equal(1UL, (ulong)finished.Record!.Generation);
    }

    [Fact]
    public async Task OpenVault_CreateWasCancelledAfterTheKeyCameBack_CreatesTheVault()
    {
        using CancellationTokenSource cancellation = new();
        _custodians.Nodes[0].Scripted.Script.Before = (call, _) => call == "Confirm" ? cancellation.CancelAsync() : Task.CompletedTask;
        await using CustodianAccount account = Start();
        await using UnlockedAccount created = await account.CreateAsync(Secret, null, cancellation.Token);
        Assert.Equal(NextStep.OpenVault, Assert.Single(await created.AttentionAsync()).Next);

        await created.OpenVaultAsync();

        Assert.Empty(await created.AttentionAsync());
        Assert.True(await created.CanChangeForgottenSecretAsync());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task CreateWithService_AnswersToDepositWereLost_IsFinishedAfterARestart(bool createsAgain)
    {
        await using TestCustodians service = await TestCustodians.StartServiceAsync();
        bool isCut = true;
        foreach (NodeScript script in service.Nodes.Select(node => node.Scripted.Script))
        {
            script.After = call => FailIfAsync(isCut && call == "Deposit");
            script.Before = (call, _) => FailIfAsync(isCut && call == "Delete");
        }

        await using (CustodianAccount first = Start(service))
        {
            await Assert.ThrowsAsync<AccountException>(() => first.CreateWithServiceAsync());
        }

        isCut = false;
        await using CustodianAccount account = Start(service);
        await using UnlockedAccount finished = await (createsAgain ? account.CreateWithServiceAsync() : account.UnlockWithServiceAsync());

        Assert.Empty(finished.Vault.List());
    }

    [Fact]
    public async Task CreateWithService_RecordIsRenewedBeforeTheVaultAnswers_IsFinishedAfterARestart()
    {
        await using TestCustodians service = await TestCustodians.StartServiceAsync();
        service.Nodes[0].Scripted.Script.After = call => Task.FromResult(_vault.Script.IsOverloaded |= call == "Activate");
        await using (CustodianAccount first = Start(service))
        {
            await using UnlockedAccount created = await first.CreateWithServiceAsync();
            using RecoverResult recovered = await created.Servers.Service!.RecoverAsync();
            (await created.Servers.Service.Client.RenewAsync(recovered, NewSecret.Public)).Dispose();
        }

        _vault.Script.IsOverloaded = false;
        await using CustodianAccount account = Start(service);
        await using UnlockedAccount finished = await account.UnlockWithServiceAsync();

        Assert.Empty(finished.Vault.List());
    }

    private static Task FailIfAsync(bool fails) =>
        fails ? throw new RpcException(new(StatusCode.Unavailable, "silent")) : Task.CompletedTask;

    private CustodianAccount Start(TestCustodians? service = null) =>
        _custodians.NewAccount("anna", _vault, service, new() { StateFolder = _folder.FullName });
}
