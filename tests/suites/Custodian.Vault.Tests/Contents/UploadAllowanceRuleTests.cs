using Custodian.Vault.Service.Rules;

namespace Custodian.Vault.Tests.Contents;

/// <summary>The allowance here is a million bytes in 1,000 seconds, so a byte takes a millisecond to come back.</summary>
public sealed class UploadAllowanceRuleTests
{
    private const long Now = 1_800_000_000_000;

    private static readonly UploadAllowance Allowance = new(1_000_000, TimeSpan.FromSeconds(1000));

    [Theory]
    [InlineData(1_000_000, -5, 1_000_000)]
    [InlineData(400_000, 600_000, 1_000_000)]
    [InlineData(1, 0, 4096)]
    [InlineData(5000, 400 * TimeSpan.MillisecondsPerDay, 5000)]
    public void WholeAgainAfter_UploadThatFits_UsesUpItsPart(long size, long usedMs, long afterMs) =>
        Assert.Equal(Now + afterMs, Allowance.WholeAgainAfter(size, Now + usedMs, Now));

    [Theory]
    [InlineData(400_001, 600_000, 1.0)]
    [InlineData(1_000_001, 0, null)]
    public void WholeAgainAfter_UploadThatDoesNotFit_SaysWhenItWillIfItEverDoes(long size, long usedMs, double? waitMs)
    {
        Refusal refusal = Assert.Throws<RefusedException>(() => Allowance.WholeAgainAfter(size, Now + usedMs, Now)).Refusal;

        Assert.Equal((RefusalReason.QuotaExceeded, waitMs), (refusal.Reason, refusal.RetryAfter?.TotalMilliseconds));
    }
}
