using Custodian.Vault.Service.Host;
using Custodian.Vault.Tests.Client;
using Custodian.Vault.Tests.Service;

namespace Custodian.Vault.Tests.Contents;

/// <summary>One login stores and removes contents again and again, while the bucket keeps them.</summary>
[Trait("Stage", "vault")]
public sealed class UploadAllowanceTests : SharedBucketTests
{
    [Fact]
    public async Task Put_StoredAndRemovedTenTimes_IsRefusedAfterThreeQuotas_AlsoInANewAccount_UntilTimeHasPassed()
    {
        ServedVault vault = await StartSecondAsync("quota:account_mib=1");
        using VaultClient ben = await OpenAsync(vault, "ben");
        List<VaultException> refusals = [];
        for (int round = 0; round < 10; round++)
        {
            try
            {
                await ben.RemoveAsync((await PutAsync(ben)).Id);
            }
            catch (VaultException refused)
            {
                refusals.Add(refused);
            }
        }

        Assert.Equal(3, (await ListAsync()).Count);
        Assert.Equal(Enumerable.Repeat(VaultCause.UploadLimit, 7), refusals.Select(refused => refused.Cause));
        Assert.Matches("this upload fits in [0-9]{2,3} h", refusals[0].Message);
        await PutAsync(ben, kib: 100);
        using VaultClient carla = await OpenAsync(vault, "carla");
        await PutAsync(carla);

        await ben.DeleteAccountAsync();
        await Get<Housekeeping>(_first).TidyAsync();
        using VaultClient again = await OpenAsync(vault, "ben");
        Assert.Equal(VaultCause.UploadLimit, (await Assert.ThrowsAsync<VaultException>(() => PutAsync(again))).Cause);
        _folder.Edit($"UPDATE reads SET logged_ms = logged_ms - {7 * TimeSpan.MillisecondsPerDay}");
        await PutAsync(again);
    }

    [Fact]
    public async Task Upload_ThatNoChangeNames_CountsOnce_AlsoIfItIsResumed()
    {
        Device anna = AnnaAt(await StartSecondAsync("quota:account_mib=1", "contents:s3:upload_quotas=1"));

        await anna.UploadAsync(_content, until: 200_000);
        await anna.UploadAsync(_content, offset: 200_000);

        Assert.Equal("QUOTA_EXCEEDED", (await Device.RefusalOf(() => anna.UploadAsync(_content[1..]))).Split(' ', ':')[0]);
    }

    [Fact]
    public async Task Uploads_BegunWhileEachStillFits_AreStoredOnlyAsFarAsTheAllowanceReaches()
    {
        Device anna = AnnaAt(await StartSecondAsync("quota:account_mib=1", "contents:s3:upload_quotas=1"));
        await anna.UploadAsync(_content, until: 0);
        await anna.UploadAsync(_content[1..], until: 0);

        await anna.UploadAsync(_content);

        // The second try shows that the refusal has not marked the upload as counted.
        Assert.StartsWith("QUOTA_EXCEEDED", await Device.RefusalOf(() => anna.UploadAsync(_content[1..])), StringComparison.Ordinal);
        Assert.StartsWith("QUOTA_EXCEEDED", await Device.RefusalOf(() => anna.UploadRestAsync(_content[1..])), StringComparison.Ordinal);
        Assert.Single(await ListAsync());
    }

    private static Task<VaultClient> OpenAsync(ServedVault vault, string user) =>
        VaultClient.OpenAsync(People.RootOf(user), vault.OptionsFor(user));

    private static Task<VaultItem> PutAsync(VaultClient device, int kib = 850) =>
        device.PutAsync(new MemoryStream(new byte[kib * 1024]), new VaultCard("Scan"));
}
