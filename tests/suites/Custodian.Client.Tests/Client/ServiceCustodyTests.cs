using System.Reflection;

namespace Custodian.Client.Tests.Client;

/// <summary>A service keeps a key under the public secret of keys.md.</summary>
public sealed class ServiceCustodyTests : IAsyncLifetime
{
    private const string PublicSecret = "custodian/v1 the service keeps this key";

    private ScriptedSet _set = null!;
    private ServiceCustody _service = null!;

    public async ValueTask InitializeAsync()
    {
        _set = await ScriptedSet.StartAsync(nodes: 3, threshold: 2);
        CustodianClientOptions options = TestCustodians.OptionsFor(_set.Subject);
        (options.Stretching, options.MaxAttempts, options.AllowWeakSecret) = (StretchingCost.Default, 3, false);
        _service = new ServiceCustody(_set.Custodians(), options);
    }

    public async ValueTask DisposeAsync()
    {
        await _service.DisposeAsync();
        await _set.DisposeAsync();
    }

    [Fact]
    public void Methods_OfTheService_TakeNoSecret()
    {
        IEnumerable<string?> parameters = typeof(ServiceCustody)
            .GetMembers(BindingFlags.Public | BindingFlags.Instance | BindingFlags.Static | BindingFlags.DeclaredOnly)
            .OfType<MethodBase>()
            .SelectMany(method => method.GetParameters().Select(parameter => parameter.Name));

        Assert.Equal(["cancellation", "key", "options", "progress", "service"], parameters.Distinct().Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task Enroll_WhateverTheOptionsSay_MakesTheRecordOfTheSpecification()
    {
        using EnrollResult enrolled = await _service.EnrollAsync(ScriptedSet.Key);

        using RecoverResult recovered = await _service.RecoverAsync();
        await recovered.Settlement;
        Assert.Equal((100, new StretchingCost(19456, 1, 1)), (recovered.Record.MaxAttempts, StretchingCost.Of(recovered.Header.Kdf)));
        await _set.AssertRecoversAsync(PublicSecret);
        await Assert.ThrowsAsync<AlreadyEnrolledException>(() => _service.EnrollAsync([1]));
    }

    [Fact]
    public async Task Recover_AfterAnInterruptedChange_GivesBothKeysAndDeleteDestroysBoth()
    {
        byte[] next = Draws.Bytes("next key", 64);
        using EnrollResult first = await _service.EnrollAsync(ScriptedSet.Key);
        using (RecoverResult former = await _service.RecoverAsync())
        {
            CustodianClient app = _service.Client;
            using EnrollResult second = await app.ReplaceAsync(former, next, PublicSecret, new EnrollOptions { KeepFormerRecord = true });
        }

        using RecoverResult both = await _service.RecoverAsync();
        await both.Settlement;

        Assert.True(both.PrivateKey.FixedTimeEquals(next));
        Assert.True(Assert.Single(both.OtherKeys).PrivateKey.FixedTimeEquals(ScriptedSet.Key));
        Assert.True((await _service.DeleteAsync()).IsComplete);
        Assert.All((await _service.DescribeAsync()).AtNodes.Values, records => Assert.Empty(records));
        await Assert.ThrowsAsync<RecordNotFoundException>(() => _service.RecoverAsync());
    }

    [Theory]
    [InlineData(PublicSecret)]
    [InlineData($"\uFEFF{PublicSecret}")]
    public async Task Enroll_AtCustodiansWithThePublicSecret_IsRefusedEvenIfWeakSecretsAreAllowed(string secret)
    {
        CustodianClient client = _set.NewClient(options => options.AllowWeakSecret = true);

        var refused = await Assert.ThrowsAsync<UnsupportedSecretException>(() => client.EnrollAsync(ScriptedSet.Key, secret));

        Assert.Equal((SecretProblem.Public, false), (refused.Problem, refused.IsWeak));
        await Assert.ThrowsAsync<UnsupportedSecretException>(() => client.ChangeSecretAsync("secret", secret));
        Assert.Empty(_set[0].Script.Calls);
    }
}
