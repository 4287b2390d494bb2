using Custodian.Protocol;

namespace Custodian.Client.Tests;

/// <summary>A device that dies during a change of the secret from "old" to "new". Finds the secrets that work afterwards.</summary>
internal static class DyingDevice
{
    /// <summary>The key that is enrolled.</summary>
    internal static byte[] Key { get; } = RepeatableBytes.Of("private key", 64);

    /// <summary>The new key for a change of the key.</summary>
    internal static byte[] NewerKey { get; } = RepeatableBytes.Of("newer private key", 64);

    /// <summary>The call of a step takes effect at this many nodes, the first ones. No later call takes effect.</summary>
    private static void DieAt(this ScriptedSet set, string step, int calls)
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

    internal static void Heal(this ScriptedSet set)
    {
        foreach (ScriptedNode node in set.Nodes)
        {
            node.Script.Before = (_, _) => Task.CompletedTask;
        }
    }

    /// <summary>
    /// Enrols the key with the secret "old". Then the device dies during the change to "new". Afterwards all nodes work again.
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
    ) => await StartingPoint.ReachAsync(set, $"die after {calls} of {step}: {name}", async own =>
        {
            (await own.EnrolAsync(Key, secret)).Dispose();
            own.DieAt(step, calls);
            await own.ChangeOnADyingDeviceAsync(change);
            return [];
        });

    private static async Task ChangeOnADyingDeviceAsync(this ScriptedSet set, Func<CustodianClient, Task<EnrollResult>> change)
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
        CustodianClient client = set.NewClient();
        foreach (string secret in secrets)
        {
            try
            {
                using RecoverResult recovered = await client.RecoverAsync(secret);
                await recovered.Settlement;
                Assert.True(recovered.PrivateKey.FixedTimeEquals(Key));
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
