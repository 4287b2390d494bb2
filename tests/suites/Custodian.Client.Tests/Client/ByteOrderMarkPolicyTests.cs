using System.Globalization;
using Custodian.Client.Recovery;

namespace Custodian.Client.Tests.Client;

/// <summary>A secret from a file with a byte-order mark can be read in two ways. Tests whether the attempts left allow both.</summary>
public sealed class ByteOrderMarkPolicyTests
{
    private const string Before = "2026-12-18T23:59:59Z";
    private const string Since = "2026-12-19T00:00:00Z";

    /// <summary>
    /// Both readings are allowed only if half of the attempts are left after the first wrong one, and the next attempt waits at most 2
    /// minutes.
    /// </summary>
    [Theory]
    [InlineData(10, 10, Before, nameof(SecretReading.Both))]
    [InlineData(10, 6, Before, nameof(SecretReading.Both))]
    [InlineData(10, 6, Since, nameof(SecretReading.Both))]
    [InlineData(10, 5, Before, nameof(SecretReading.AsGiven))]
    [InlineData(10, 5, Since, nameof(SecretReading.WithoutMark))]
    [InlineData(10, 1, Before, nameof(SecretReading.AsGiven))]
    [InlineData(10, 1, Since, nameof(SecretReading.WithoutMark))]
    [InlineData(10, 1, null, nameof(SecretReading.WithoutMark))]
    [InlineData(2, 2, Since, nameof(SecretReading.Both))]
    [InlineData(1, 1, Before, nameof(SecretReading.AsGiven))]
    [InlineData(20, 16, Before, nameof(SecretReading.Both))]
    [InlineData(20, 15, Before, nameof(SecretReading.AsGiven))]
    [InlineData(100, 1, Before, nameof(SecretReading.AsGiven))]
    public void Choose_OneRecord_GoesByAttemptsAndThenByAge(int maxAttempts, int left, string? created, string expected)
    {
        DateTimeOffset? date = created is null ? null : DateTimeOffset.Parse(created, CultureInfo.InvariantCulture);

        Assert.Equal(expected, ByteOrderMarkPolicy.Choose([Attempts(maxAttempts, left)], date).ToString());
    }

    [Fact]
    public void Choose_AnotherRecordHasFewAttempts_IsOneReading() =>
        Assert.Equal(SecretReading.WithoutMark, ByteOrderMarkPolicy.Choose([Attempts(10, 10), Attempts(10, 1)], created: null));

    private static RecordAttempts Attempts(int maxAttempts, int left) =>
        new(new RecordSummary(default, 1, null, 2, maxAttempts, []), left, TimeSpan.Zero, IsExhausted: false);
}
