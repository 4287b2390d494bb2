using System.Collections.Concurrent;
using Custodian.Vault;

namespace Custodian.Client.Tests.Unlocking;

/// <summary>The nodes are called side by side. So the calls of one node and those of the vault bound the round trips.</summary>
public sealed class RoundTripTests
{
    private const string Secret = "four words make sense";

    [Fact]
    public async Task Account_CreateAndUnlock_MakeOnlyTheseCalls()
    {
        await using TestCustodians custodians = await TestCustodians.StartAsync();
        await using TestVault vault = await TestVault.StartAsync();
        await using CustodianAccount account = custodians.NewAccount("anna", vault);
        NodeScript node = custodians.Nodes[0].Scripted.Script;

        await (await account.CreateAsync(Secret)).DisposeAsync();

        Assert.Equal(
            (
                "Activate Confirm Deposit Describe Describe Evaluate Prepare Sheets",
                "Change GetSlots GetSlots Open Open Open PutSlot PutSlot"
            ),
            (Take(node.Calls), Take(vault.Script.Calls))
        );

        // All steps in the background wait for the Confirms. So the user has waited only for Describe, Evaluate and Open.
        TaskCompletionSource released = new(TaskCreationOptions.RunContinuationsAsynchronously);
        node.Before = (method, _) => method is "Describe" or "Evaluate" ? Task.CompletedTask : released.Task;
        UnlockedAccount unlocked = await account.UnlockAsync(Secret).WaitAsync(Patience.Limit);
        string awaited = Take(vault.Script.Calls);
        released.SetResult();
        await unlocked.DisposeAsync();

        Assert.Equal(
            ("Open", "Confirm Describe Evaluate Sheets", "GetSlots GetSlots"),
            (awaited, Take(node.Calls), Take(vault.Script.Calls))
        );
    }

    /// <summary>Sorts the calls, because a slow node may get them in another order.</summary>
    private static string Take(ConcurrentQueue<string> calls)
    {
        string all = string.Join(' ', calls.Order(StringComparer.Ordinal));
        calls.Clear();
        return all;
    }
}
