namespace Custodian.Vault.Service.Rules;

/// <summary>
/// How much a person may upload to a bucket. A deleted content stays there for weeks and counts against no quota, so without this limit one
/// login could fill the bucket. An upload uses up a part of the allowance, which comes back evenly.
/// </summary>
/// <param name="Bytes">The whole allowance.</param>
/// <param name="Time">How long it takes to come back from nothing: the time for which deleted contents stay.</param>
internal sealed record UploadAllowance(long Bytes, TimeSpan Time)
{
    /// <summary>The bucket and the database have a cost for each object, however small it is.</summary>
    private const long LeastCounted = 4096;

    /// <summary>Returns when the allowance will be whole again after this upload, in Unix ms.</summary>
    /// <param name="wholeMs">The same time before this upload.</param>
    /// <exception cref="RefusedException">QUOTA_EXCEEDED, with the time until the upload fits.</exception>
    internal long WholeAgainAfter(long size, long wholeMs, long nowMs)
    {
        if (size > Bytes)
        {
            throw new RefusedException(RefusalReason.QuotaExceeded);
        }

        long latestMs = nowMs + (long)Time.TotalMilliseconds;

        // A time far beyond the latest was stored while the clock was wrong.
        long fromMs = wholeMs > latestMs + TimeSpan.MillisecondsPerDay ? nowMs : Math.Max(wholeMs, nowMs);
        long nextMs = fromMs + (long)(Time.TotalMilliseconds * Math.Max(size, LeastCounted) / Bytes);
        if (nextMs > latestMs)
        {
            var fault = new FieldFault("start.size", "within what the account may still upload for now; deleting does not help");
            throw new RefusedException(new Refusal(RefusalReason.QuotaExceeded, fault, TimeSpan.FromMilliseconds(nextMs - latestMs)));
        }

        return nextMs;
    }
}
