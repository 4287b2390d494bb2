using Custodian.EndToEnd.Tests.Harness;
using Custodian.Vault.Service.Store;
using Custodian.Vault.Tests.Service;

namespace Custodian.Vault.Tests.Operators;

/// <summary>What an operator does with Anna's account.</summary>
internal static class OperatorCalls
{
    /// <summary>Runs <c>account COMMAND</c> in this process, and returns its exit status.</summary>
    internal static Task<int> AccountAsync(this VaultFolder folder, string command, string subject = "anna") =>
        folder.RunAsync($"account {command}", "--issuer", folder.Issuer.Name, "--subject", subject);

    /// <summary>The same in a process of its own. It must succeed.</summary>
    /// <returns>Its output.</returns>
    internal static async Task<string> PrintAsync(this VaultFolder folder, string command)
    {
        string[] anna = ["--config", folder.At("vault.json"), "--issuer", folder.Issuer.Name, "--subject", "anna"];
        await using ChildProcess process = ChildProcess.Start(VaultProcess.Program, ["account", .. command.Split(' '), .. anna]);
        ProcessOutcome outcome = await process.WaitAsync();
        Assert.True(outcome.ExitCode == 0, outcome.Error);
        return outcome.Output;
    }

    /// <summary>Only the transaction of an act, at the time of a test's clock.</summary>
    internal static Task<T> ActAsync<T>(this ServedVault vault, TimeProvider clock, Func<OperatorWriter, T> act)
    {
        VaultStore store = vault.Runtime.Store;
        byte[] row = store.Rows.Of(new Person("anna").Account);
        return store.WriteAsync(
            (sql, events) => act(new OperatorWriter(sql, store, events, row, clock.GetUtcNow().ToUnixTimeMilliseconds())),
            CancellationToken.None
        );
    }
}
