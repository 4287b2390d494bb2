namespace Custodian.Client.Tests;

/// <summary>A device that dies during a change of the secret from "old" to "new". Finds the secrets that work afterwards.</summary>
internal static class DyingDevice
{
    /// <summary>The new key for a change of the key.</summary>
    internal static byte[] NewerKey { get; } = Draws.Bytes("newer private key", 64);

    /// <summary>Blocks all calls after this many calls of a step have taken effect.</summary>
    internal static void DieAt(this ScriptedSet set, string step, int calls)
    {
        int made = 0;
        bool isDead = false;
        Lock counting = new();
        foreach (ScriptedNode node in set.Nodes)
        {
            node.Script.Before = (method, _) =>
            {
                lock (counting)
                {
                    isDead |= method == step && made++ >= calls;
                    return isDead ? throw RefusedCall.Because(RefusalReason.StorageUnavailable) : Task.CompletedTask;
                }
            };
        }
    }

    /// <summary>
    /// Enrols the key with the secret "old". Then the device dies during the change to "new". Afterwards all nodes work again.
    /// </summary>
    internal static async Task EnrolAndDieInAChangeAsync(this ScriptedSet set, string step, int calls)
    {
        (await set.EnrolAsync(ScriptedSet.Key, "old")).Dispose();
        set.DieAt(step, calls);
        await set.ChangeOnADyingDeviceAsync(client => client.ChangeSecretAsync("old", "new"));
        set.Heal();
    }

    /// <summary>The key is enrolled, and the device dies in the change to the newer key, which keeps the secret.</summary>
    /// <param name="set">The nodes.</param>
    /// <param name="step">The step in which it dies.</param>
    /// <param name="calls">How many of its calls have taken effect.</param>
    /// <param name="key">Another key in the place of the newer one.</param>
    /// <param name="newSecret">Another secret for the newer key.</param>
    internal static async Task EnrolAndDieInAKeyChangeAsync(
        this ScriptedSet set,
        string step,
        int calls,
        byte[]? key = null,
        string newSecret = "secret"
    )
    {
        (await set.EnrolAsync(ScriptedSet.Key, "secret")).Dispose();
        set.DieAt(step, calls);
        await set.ChangeOnADyingDeviceAsync(async client =>
        {
            using RecoverResult recovered = await client.RecoverAsync("secret");
            return await client.ReplaceAsync(recovered, key ?? NewerKey, newSecret);
        });
        set.Heal();
    }

    /// <summary>
    /// Starts a set of nodes on which the device died in a change of the key. See <see cref="EnrolAndDieInAKeyChangeAsync"/>.
    /// </summary>
    internal static async Task<ScriptedSet> CutOffAKeyChangeAsync(string step, int calls, byte[]? key = null, string newSecret = "secret")
    {
        ScriptedSet set = await ScriptedSet.StartAsync();
        set.ExpectedWarnings.Add("Attempts at record");
        await set.EnrolAndDieInAKeyChangeAsync(step, calls, key, newSecret);
        return set;
    }

    internal static async Task ChangeOnADyingDeviceAsync(this ScriptedSet set, Func<CustodianClient, Task<EnrollResult>> change)
    {
        try
        {
            using EnrollResult changed = await change(set.NewClient(o => o.MaxRetries = 0));
        }
        catch (CustodyException)
        {
            // This exception does not matter. The test checks the nodes' records.
        }
    }

    internal static async Task<List<string>> WorkingSecretsAsync(this ScriptedSet set, params string[] secrets)
    {
        List<string> working = [];
        foreach (string secret in secrets)
        {
            try
            {
                await set.AssertRecoversAsync(secret);
                working.Add(secret);
            }
            catch (WrongSecretException)
            {
                // This secret does not work.
            }
        }

        return working;
    }
}
