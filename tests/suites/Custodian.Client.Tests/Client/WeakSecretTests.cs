namespace Custodian.Client.Tests;

public sealed class WeakSecretTests
{
    private const string Weak = "123456";

    [Fact]
    public async Task Client_ByDefault_RefusesWeakNewSecretsAndSendsNothing()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync(nodes: 3, threshold: 2);
        using SecretBytes ownerKey = await set.EnrolAsync(ScriptedSet.Key, Weak);
        CustodianClient client = UsualClient(set);
        using RecoverResult recovered = await client.RecoverAsync(Weak);
        await recovered.Settlement;
        int[] calls = Calls(set);

        Assert.Throws<UnsupportedSecretException>(() => Forget(client.EnrollAsync(ScriptedSet.Key, Weak)));
        Assert.Throws<UnsupportedSecretException>(() => Forget(client.ChangeSecretAsync(Weak, "654321")));
        Assert.Throws<UnsupportedSecretException>(() => Forget(client.ReplaceAsync(ownerKey, ScriptedSet.Key, "iloveyou")));
        await Assert.ThrowsAsync<UnsupportedSecretException>(() => client.ReplaceAsync(recovered, ScriptedSet.Key, "short"));

        Assert.Equal(calls, Calls(set));
        (await client.ChangeSecretAsync(Weak, "four words make sense")).Dispose();
    }

    [Theory]
    [InlineData("renew")]
    [InlineData("replace")]
    [InlineData("change")]
    public async Task NewRecord_UnderThePresentWeakSecret_IsMade(string how)
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync(nodes: 3, threshold: 2);
        (await set.EnrolAsync(ScriptedSet.Key, Weak)).Dispose();
        CustodianClient client = set.NewClient(o => o.AllowWeakSecret = false);
        using RecoverResult recovered = await client.RecoverAsync(Weak);
        await recovered.Settlement;

        using EnrollResult made = await (
            how switch
            {
                "renew" => client.RenewAsync(recovered, Weak),
                "replace" => client.ReplaceAsync(recovered, "another key"u8, Weak),
                _ => client.ChangeSecretAsync(Weak, Weak, new EnrollOptions { Label = "another label" }),
            }
        );

        Assert.True(made.IsComplete);
    }

    private static CustodianClient UsualClient(ScriptedSet set) =>
        set.NewClient(o => o.AllowWeakSecret = new CustodianClientOptions().AllowWeakSecret);

    private static int[] Calls(ScriptedSet set) => [.. set.Nodes.Select(n => n.Script.Calls.Count)];

    /// <summary>Ignores the task. A weak secret must be refused before a task exists.</summary>
    private static void Forget(Task task) => Assert.NotNull(task);
}
