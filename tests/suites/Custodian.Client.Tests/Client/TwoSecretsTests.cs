namespace Custodian.Client.Tests;

/// <summary>
/// A change of the secret was interrupted, so the nodes hold two records. One opens with the new secret, the other with the old one. Each
/// record can be open, delayed after three wrong secrets, or out of attempts. For every combination, the tables have the state before the
/// secret is typed, and the results of a recovery with the new, the old and another secret.
/// </summary>
[Trait("Stage", "client")]
public sealed class TwoSecretsTests
{
    private static readonly string[] Locks = ["open", "30 s", "none"];
    private static readonly string[] Secrets = ["new", "old", "other"];

    /// <summary>The new record is ACTIVE and the old one SUPERSEDED. Only the Retires are missing.</summary>
    [Fact]
    public Task Recover_NewRecordIsInEffect_FollowsTheTable() =>
        AssertTableAsync(
            "Retire",
            """
            new  | old  | shown           | new secret              | old secret              | another secret
            open | open | 10 left         | opens                   | opens, older            | wrong, 9 left
            open | 30 s | 10 left         | opens                   | wrong or locked, 9 left | wrong or locked, 9 left
            open | none | 10 left         | opens                   | wrong or locked, 9 left | wrong or locked, 9 left
            30 s | open | 10 left         | locked 30 s, 7 left     | opens, older            | locked 30 s, 7 left
            30 s | 30 s | 7 left in 30 s  | locked 30 s, 7 left     | locked 30 s, 7 left     | locked 30 s, 7 left
            30 s | none | 7 left in 30 s  | locked 30 s, 7 left     | locked 30 s, 7 left     | locked 30 s, 7 left
            none | open | 10 left         | wrong or locked, 9 left | opens, older            | wrong or locked, 9 left
            none | 30 s | 7 left in 30 s  | locked 30 s, 7 left     | locked 30 s, 7 left     | locked 30 s, 7 left
            none | none | none            | exhausted               | exhausted               | exhausted
            """
        );

    /// <summary>The new record is PENDING and the old one ACTIVE, because the Activates were lost.</summary>
    [Fact]
    public Task Recover_NewRecordIsPending_FollowsTheTable() =>
        AssertTableAsync(
            "Activate",
            """
            new  | old  | shown           | new secret              | old secret              | another secret
            open | open | 10 left         | opens                   | opens                   | wrong, 9 left
            open | 30 s | 10 left         | opens                   | locked 30 s, 7 left     | locked 30 s, 7 left
            open | none | 10 left         | opens                   | wrong or locked, 9 left | wrong or locked, 9 left
            30 s | open | 10 left         | locked 30 s, 7 left     | opens                   | locked 30 s, 7 left
            30 s | 30 s | 7 left in 30 s  | locked 30 s, 7 left     | locked 30 s, 7 left     | locked 30 s, 7 left
            30 s | none | 7 left in 30 s  | locked 30 s, 7 left     | locked 30 s, 7 left     | locked 30 s, 7 left
            none | open | 10 left         | wrong or locked, 9 left | opens                   | wrong or locked, 9 left
            none | 30 s | 7 left in 30 s  | locked 30 s, 7 left     | locked 30 s, 7 left     | locked 30 s, 7 left
            none | none | none            | exhausted               | exhausted               | exhausted
            """
        );

    /// <summary>
    /// A change of the key was interrupted. The secret did not change, so it opens both records, and each has its own key.
    /// </summary>
    [Theory]
    [InlineData("Retire")]
    [InlineData("Activate")]
    public async Task Recover_BothRecordsHaveOneSecret_FollowsTheTable(string step)
    {
        const string expected = """
            new  | old  | the secret gives               | a change after that
            open | open | both keys                      | done
            open | 30 s | the newer key                  | locked 30 s, 7 left
            open | none | the newer key                  | refused
            30 s | open | the older key, new locked 30 s | locked 30 s, 7 left
            30 s | 30 s | locked 30 s, 7 left            | -
            30 s | none | locked 30 s, 7 left            | -
            none | open | the older key                  | refused
            none | 30 s | locked 30 s, 7 left            | -
            none | none | exhausted                      | -
            """;
        await using ScriptedSet set = await ScriptedSet.StartAsync(nodes: 3, threshold: 2);
        set.ExpectedWarnings.Add("Attempts at record");
        await set.EnrolAndDieInAKeyChangeAsync(step, 0);
        HeldState state = new(set);
        CustodianClient client = set.NewClient();
        List<string> lines = ["new  | old  | the secret gives               | a change after that"];
        foreach ((string newLock, string oldLock) in Locks.SelectMany(_ => Locks, (newLock, oldLock) => (newLock, oldLock)))
        {
            state.Restore(newLock, oldLock);
            (string gives, string change) = await RecoverAndChangeAsync(client);
            lines.Add($"{newLock} | {oldLock} | {gives, -30} | {change}");
        }

        AssertSame(expected, lines);
    }

    private static async Task<(string Gives, string Change)> RecoverAndChangeAsync(CustodianClient client)
    {
        try
        {
            using RecoverResult recovered = await client.RecoverAsync("secret");
            string key =
                recovered.OtherKeys.Length > 0 ? "both keys"
                : recovered.PrivateKey.FixedTimeEquals(DyingDevice.NewerKey) ? "the newer key"
                : "the older key";
            return (key + OfNewer(recovered), await ChangeAsync(client, recovered));
        }
        catch (LockedException locked)
        {
            return (Text(locked), "-");
        }
    }

    private static async Task<string> ChangeAsync(CustodianClient client, RecoverResult recovered)
    {
        try
        {
            using EnrollResult changed = await client.ReplaceAsync(recovered, ScriptedSet.Key, "secret");
            return changed.IsComplete ? "done" : "incomplete";
        }
        catch (LockedException locked)
        {
            Assert.True(locked.IsOfNewerRecord);
            return Text(locked);
        }
        catch (SeveralKeysException)
        {
            return "refused";
        }
    }

    private static string OfNewer(RecoverResult recovered) =>
        recovered.NewerRecordError is LockedException { Delay: { } wait } ? $", new locked {wait.TotalSeconds} s" : "";

    private static string Text(LockedException locked) =>
        locked.Delay is { } wait ? $"locked {wait.TotalSeconds} s, {locked.AttemptsLeft} left" : "exhausted";

    private static void AssertSame(string expected, List<string> lines)
    {
        string actual = string.Join(Environment.NewLine, lines);
        Assert.True(expected == actual, $"the table is now:{Environment.NewLine}{actual}");
    }

    private static async Task AssertTableAsync(string step, string expected)
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync(nodes: 3, threshold: 2);
        set.ExpectedWarnings.Add("Attempts at record");
        await set.EnrolAndDieInAChangeAsync(step, 0);
        HeldState state = new(set);
        CustodianClient client = set.NewClient();
        List<string> lines = ["new  | old  | shown           | new secret              | old secret              | another secret"];
        foreach (string newLock in Locks)
        {
            foreach (string oldLock in Locks)
            {
                string[] results = new string[Secrets.Length];
                string shown = "";
                for (int i = 0; i < Secrets.Length; i++)
                {
                    state.Restore(newLock, oldLock);
                    using RecoverySession session = await client.PrepareRecoveryAsync();
                    shown = session.Delay is { } wait ? $"{session.AttemptsLeft} left{(wait > TimeSpan.Zero ? " in 30 s" : "")}" : "none";
                    results[i] = await RecoverAsync(session, Secrets[i]);
                }

                lines.Add($"{newLock} | {oldLock} | {shown, -15} | {results[0], -23} | {results[1], -23} | {results[2]}");
            }
        }

        AssertSame(expected, lines);
    }

    private static async Task<string> RecoverAsync(RecoverySession session, string secret)
    {
        try
        {
            using RecoverResult recovered = await session.RecoverAsync(secret);
            await recovered.Settlement;
            return $"opens{(recovered.IsOlderRecord ? ", older" : "")}";
        }
        catch (WrongSecretException wrong)
        {
            Assert.Equal((TimeSpan.Zero, !wrong.MayBeLocked), (wrong.Delay, wrong.IsCertain));
            return $"wrong{(wrong.MayBeLocked ? " or locked" : "")}, {wrong.AttemptsLeft} left";
        }
        catch (LockedException locked)
        {
            return Text(locked);
        }
    }

    /// <summary>The nodes' records after the interruption. They are restored after each recovery.</summary>
    private sealed class HeldState(ScriptedSet set)
    {
        private readonly Account[] _held = [.. set.Nodes.Select((_, i) => set.At(i))];

        internal void Restore(string newLock, string oldLock)
        {
            foreach ((int node, Account account) in _held.Index())
            {
                set[node].Store.Change(set.Account, _ => account);
                foreach (StoredRecord record in account.Records)
                {
                    Lock(node, record with { Charges = [] }, record.Header.Generation == 2 ? newLock : oldLock);
                }
            }
        }

        private void Lock(int node, StoredRecord record, string kind)
        {
            if (kind == "30 s")
            {
                set.Delay(node, record, TimeSpan.FromSeconds(30));
            }
            else
            {
                set.UseAttempts(node, record, kind == "none" ? record.Header.MaxAttempts : 0);
            }
        }
    }
}
