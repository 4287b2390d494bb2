namespace Custodian.Client.Tests;

/// <summary>A device that dies during a change of the secret from "old" to "new". Finds the secrets that work afterwards.</summary>
internal static class DyingDevice
{
    /// <summary>The new key for a change of the key.</summary>
    internal static byte[] NewerKey { get; } = Draws.Bytes("newer private key", 64);

    /// <summary>The call of a step takes effect at this many nodes, the first ones. No later call takes effect.</summary>
    internal static void DieAt(this ScriptedSet set, string step, int calls)
    {
        foreach ((int number, ScriptedNode node) in set.Nodes.Index())
        {
            bool isDead = false;
            node.Script.Before = (method, _) =>
            {
                bool arrives = !isDead && (method != step || number < calls);
                isDead |= method == step;
                return arrives ? Task.CompletedTask : throw RefusedCall.Because(RefusalReason.StorageUnavailable);
            };
        }
    }

    /// <summary>
    /// Enrols the key with the secret "old". Then the device dies during the change to "new". A minute later, all nodes work again.
    /// </summary>
    internal static Task EnrolAndDieInAChangeAsync(this ScriptedSet set, string step, int calls) =>
        set.EnrolAndDieAsync("old", step, calls, "change the secret", client => client.ChangeSecretAsync("old", "new"));

    /// <summary>The key is enrolled, and the device dies in the change to the newer key, which keeps the secret.</summary>
    /// <param name="set">The nodes.</param>
    /// <param name="step">The step in which it dies.</param>
    /// <param name="calls">How many of its calls have taken effect.</param>
    /// <param name="key">Another key in the place of the newer one.</param>
    /// <param name="newSecret">Another secret for the newer key.</param>
    internal static Task EnrolAndDieInAKeyChangeAsync(
        this ScriptedSet set,
        string step,
        int calls,
        byte[]? key = null,
        string newSecret = "secret"
    ) => set.EnrolAndDieAsync("secret", step, calls, $"change to {Convert.ToHexString(key ?? NewerKey)} with {newSecret}", async client =>
        {
            using RecoverResult recovered = await client.RecoverAsync("secret");
            return await client.ReplaceAsync(recovered, key ?? NewerKey, newSecret);
        });

    private static async Task EnrolAndDieAsync(
        this ScriptedSet set,
        string secret,
        string step,
        int calls,
        string name,
        Func<CustodianClient, Task<EnrollResult>> change
    )
    {
        await StartingPoint.ReachAsync(set, $"die after {calls} of {step}: {name}", async own =>
        {
            (await own.EnrolAsync(ScriptedSet.Key, secret)).Dispose();
            own.DieAt(step, calls);
            await own.ChangeOnADyingDeviceAsync(change);
            return [];
        });
        set.OutwaitPending();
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
