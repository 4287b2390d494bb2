namespace Custodian.Client.Tests;

/// <summary>If a caller passes a disposed secret, the call fails at once and leaves no copy of the other secrets.</summary>
public sealed class DisposedSecretsTests
{
    [Fact]
    public async Task Replace_DisposedOwnerKey_ThrowsAndSendsNothing()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync(nodes: 1, threshold: 1);
        CustodianClient client = set.NewClient();
        SecretBytes owner = new(ScriptedSet.Key.AsSpan(0, 32));
        owner.Dispose();

        Assert.Throws<ObjectDisposedException>(() =>
        {
            _ = client.ReplaceAsync(owner, ScriptedSet.Key, "secret");
        });

        Assert.Empty(set[0].Script.Calls);
    }

    [Fact]
    public void CopyOr_NothingLeftToCopy_ZeroesWhatWasCopiedBefore()
    {
        SecretBytes owner = new([1]);
        SecretBytes key = new([2]),
            secret = new([3]);
        owner.Dispose();

        Assert.Throws<ObjectDisposedException>(() => CustodianClient.CopyOr(() => new SecretBytes(owner.Span), key, secret));

        Assert.Throws<ObjectDisposedException>(() => key.Length);
        Assert.Throws<ObjectDisposedException>(() => secret.Length);
    }
}
