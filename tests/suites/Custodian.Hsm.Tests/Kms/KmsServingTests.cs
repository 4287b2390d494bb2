using Custodian.Hsm.Kms;
using Custodian.Hsm.Tests.Isolation;
using Microsoft.Extensions.Time.Testing;

namespace Custodian.Hsm.Tests.Kms;

/// <summary>Tests the requests of an open KMS, and its failures. The faults come from the proxy in front of moto.</summary>
[Trait("Stage", "hsm-rest")]
public sealed class KmsServingTests : IAsyncLifetime
{
    private static readonly byte[] Aad = "record of anna@example.org"u8.ToArray();
    private static readonly byte[] Share = [.. Enumerable.Range(1, 32).Select(i => (byte)i)];

    private readonly KmsAccount account = new();
    private readonly FakeTimeProvider clock = new();
    private LocalHsm hsm = null!;
    private byte[] record = [];

    public async ValueTask InitializeAsync()
    {
        await account.CreateKeysAsync();
        hsm = await LocalHsm.OpenAsync(account.Options with { TimeProvider = clock }, CancellationToken.None);
        record = await EnrolAsync();
        account.TakeActions();
    }

    public async ValueTask DisposeAsync()
    {
        await hsm.DisposeAsync();
        account.Dispose();
    }

    [Fact]
    public async Task Evaluate_Record_IsOneDecryptThatNamesTheKeysArn()
    {
        await EvaluateAsync(hsm);

        var call = Assert.Single(account.Moto.TakeCalls());
        Assert.Equal("Decrypt", call.Action);
        Assert.Matches($"^arn:aws:kms:.*:key/{Guid.Parse(account.Authorised[0].Identity)}$", (string?)call.Request["KeyId"]);
    }

    [Fact]
    public async Task Requests_OfAUser_NameKeysByArnAndShowOnlyDigests()
    {
        await EnrolAsync();
        await hsm.SignAsync(Aad);

        var calls = account.Moto.TakeCalls();
        Assert.Equal(["Encrypt", "Decrypt", "Encrypt", "Sign"], calls.Select(call => call.Action));
        Assert.All(calls, call => Assert.Matches("^arn:aws:kms:.*:key/", (string?)call.Request["KeyId"]));
        Assert.All(calls[..3], call =>
            Assert.Matches("""^{"custodian":"[0-9a-f]{64}"}$""", call.Request["EncryptionContext"]!.ToJsonString())
        );
        Assert.Equal(Convert.ToBase64String(SHA256.HashData(Aad)), (string?)calls[3].Request["Message"]);
    }

    /// <summary>About one signature in 128 has a number that DER writes in fewer than 32 bytes.</summary>
    [Fact]
    public async Task Sign_ManyMessages_AllVerify()
    {
        var signatures = await Task.WhenAll(Enumerable.Range(0, Effort.Times(300, 2000)).Select(_ => hsm.SignAsync(Aad).AsTask()));

        Assert.All(signatures, signature => Assert.True(P256.Verifies(hsm.Keys.SigningPoint, signature, Aad)));
    }

    /// <summary>The manual's cost rests on these numbers.</summary>
    [Fact]
    public async Task RefreshAndProbe_EveryFiveSecondsOfAnIdleMinute_SendEighteenRequests()
    {
        for (var turn = 0; turn < 12; turn++)
        {
            clock.Advance(TimeSpan.FromSeconds(5));
            await hsm.RefreshKeysAsync([.. account.Authorised]);
            await hsm.ProbeAsync(CancellationToken.None);
        }

        var counts = account.TakeActions().CountBy(action => action).Select(count => $"{count.Value} {count.Key}");
        Assert.Equal(["12 ListAliases", "2 Decrypt", "2 DescribeKey", "2 Encrypt"], counts.Order(StringComparer.Ordinal));
    }

    [Theory]
    [InlineData(400, "ThrottlingException", "KMS throttles kms:Decrypt")]
    [InlineData(500, "KMSInternalException", "KMS has a fault of its own at kms:Decrypt")]
    [InlineData(400, "AccessDeniedException", "lack the right kms:Decrypt")]
    [InlineData(400, "ExpiredTokenException", "KMS refuses kms:Decrypt with ExpiredTokenException")]
    public async Task Evaluate_KmsFails_NamesTheCauseAndWorksAfterwards(int status, string code, string words)
    {
        account.Moto.Fault = call => call.Action == "Decrypt" ? new KmsFault(status, code) : null;

        await AssertUnavailableAsync(words, () => EvaluateAsync(hsm));

        account.Moto.Fault = _ => null;
        Assert.Equal(Share, (await EvaluateAsync(hsm)).MaskedShare);
    }

    [Fact]
    public async Task Evaluate_RightMissingForAMoment_IsNotData()
    {
        var refusals = 1;
        account.Moto.Fault = call => call.Action == "Decrypt" && refusals-- > 0 ? KmsFault.Denied : null;

        Assert.Equal(Share, (await EvaluateAsync(hsm)).MaskedShare);
    }

    [Fact]
    public async Task Evaluate_KmsIsGone_SaysSo()
    {
        account.Moto.Dispose();

        await AssertUnavailableAsync("KMS cannot be reached for kms:Decrypt", () => EvaluateAsync(hsm));
    }

    [Fact]
    public async Task Evaluate_KmsIsSilent_FailsAtTheTimeLimit()
    {
        await using var isolated = await account.OpenIsolatedAsync(options: account.Options with { TimeLimitMs = 200 });
        account.Moto.Fault = _ => KmsFault.Silence;

        await AssertUnavailableAsync("did not answer kms:Decrypt in time", () => EvaluateAsync(isolated));
    }

    [Fact]
    public async Task Evaluate_BurstOfThrottling_KeepsTheProcess()
    {
        var events = new SeenEvents();
        await using var isolated = await account.OpenIsolatedAsync(events.See);
        account.Moto.Fault = _ => KmsFault.Throttled;

        await Task.WhenAll(Enumerable.Range(0, 3).Select(_ => AssertUnavailableAsync("throttles", () => EvaluateAsync(isolated))));
        await events.NextAsync<HostPassedCanary>();

        account.Moto.Fault = _ => null;
        Assert.Equal(Share, (await EvaluateAsync(isolated)).MaskedShare);
        Assert.Empty(events.Of<HostFailed>());
    }

    [Fact]
    public async Task Probe_ThrottlingThatLasts_Fails()
    {
        account.Moto.Fault = _ => KmsFault.Throttled;
        clock.Advance(KmsConnection.HealthLife);
        await hsm.ProbeAsync(CancellationToken.None);

        clock.Advance(KmsConnection.Forbearance);

        await AssertUnavailableAsync("throttles kms:Encrypt", async () => await hsm.ProbeAsync(CancellationToken.None));
    }

    [Theory]
    [InlineData("DisableKey", "disabled")]
    [InlineData("ScheduleKeyDeletion", "waits for deletion")]
    public async Task Refresh_OlderKeyIsOff_ReportsItAndItsRecordsComeBack(string action, string words)
    {
        await account.RotateAsync(KeyPurpose.Seal);
        await hsm.RefreshKeysAsync(account.Authorised);
        await account.ChangeAsync(action, "seal/1");

        await AssertUnavailableAsync("KMS refuses", () => EvaluateAsync(hsm));
        var unused = Assert.Single((await hsm.RefreshKeysAsync()).Unused);
        await AssertUnavailableAsync(words, () => EvaluateAsync(hsm));
        await hsm.ProbeAsync(CancellationToken.None);

        Assert.Equal("custodian/seal/1", unused.Label);
        Assert.Contains(words, unused.Why, StringComparison.Ordinal);
        await account.ChangeAsync("CancelKeyDeletion", "seal/1");
        await account.ChangeAsync("EnableKey", "seal/1");
        Assert.Empty((await hsm.RefreshKeysAsync()).Unused);
        Assert.Equal(Share, (await EvaluateAsync(hsm)).MaskedShare);
    }

    [Fact]
    public async Task ProbeAndRefresh_OnlySealKeyIsDisabledAtAnIdleNode_Fail()
    {
        await account.ChangeAsync("DisableKey", "seal/1");
        clock.Advance(KmsConnection.StateLife);

        await AssertUnavailableAsync("disabled", async () => await hsm.RefreshKeysAsync());
        await AssertUnavailableAsync("disabled", async () => await hsm.ProbeAsync(CancellationToken.None));
        await AssertUnavailableAsync("disabled", () => LocalHsm.OpenAsync(account.Options with { Authorised = null }, default));
    }

    [Fact]
    public async Task Refresh_AliasPointsToAnotherKey_KeepsTheAuthorisedKeyAndWarns()
    {
        var other = await account.Moto.AdministerAsync("CreateKey", new { });
        var alias = new { AliasName = KmsAccount.Alias("seal/1"), TargetKeyId = (string?)other["KeyMetadata"]!["KeyId"] };
        await account.Moto.AdministerAsync("DeleteAlias", alias);
        await account.Moto.AdministerAsync("CreateAlias", alias);

        var keys = await hsm.RefreshKeysAsync();

        Assert.Equal(account.Authorised, keys.Fit);
        Assert.Contains(alias.AliasName, Assert.Single(keys.Unused).Why, StringComparison.Ordinal);
        Assert.Equal(Share, (await EvaluateAsync(hsm)).MaskedShare);
        await AssertUnavailableAsync("no usable seal key that is authorised", () => LocalHsm.OpenAsync(account.Options, default));
    }

    private static async Task AssertUnavailableAsync(string words, Func<Task> operation)
    {
        var failure = await Assert.ThrowsAsync<HsmException>(operation);
        Assert.Contains(words, failure.Message, StringComparison.Ordinal);
        Assert.NotEqual(HsmErrorClass.Data, failure.Class);
        Assert.False(failure.IsOfMissingKey);
    }

    private async Task<byte[]> EnrolAsync()
    {
        var prepared = await hsm.AdmittedAsync(admission => hsm.PrepareAsync(admission, P256.Generator, 1, Aad));
        return (await hsm.AdmittedAsync(admission => hsm.AdoptAsync(admission, prepared.SealedKey, 0, Aad, Share, Aad))).SealedRecord!;
    }

    private Task<Evaluation> EvaluateAsync(IHsm at) =>
        at.AdmittedAsync(admission => at.EvaluateAsync(admission, record, Aad, P256.Generator));
}
