using System.Diagnostics.Metrics;
using Custodian.Vault.Service.Contents;

namespace Custodian.Vault.Service.Calls;

/// <summary>Counts the failures of the bucket. Thread-safe.</summary>
internal sealed class BucketMetrics
{
    private const string Unreachable = "unreachable";
    private const string Refused = "refused";

    private readonly CountsByCause _failures;

    public BucketMetrics(IMeterFactory meters)
    {
        Meter meter = meters.Create(VaultServices.MeterName);
        _failures = new CountsByCause(
            meter,
            "custodian.contents.failures",
            "{failure}",
            "Calls and runs of the housekeeping that failed at S3. unreachable: the store did not answer, or failed. refused: a "
                + "setting or a permission is wrong, or an object is lost, and the log names it. Labels: cause.",
            [Unreachable, Refused]
        );
    }

    internal void Failed(BucketException failure) => _failures.Add(failure.IsAway ? Unreachable : Refused);
}
