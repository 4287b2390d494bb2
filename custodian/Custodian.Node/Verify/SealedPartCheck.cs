using System.Security.Cryptography;

namespace Custodian.Node.Verify;

/// <summary>
/// Has the HSM open every sealed part, as an Evaluate would. It evaluates a public point, so the results are no secret; they are zeroed.
/// This takes a few operations for each record, so it runs only if the operator asks for it.
/// </summary>
internal sealed class SealedPartCheck(NodeId node, IHsm hsm)
{
    private const long AtOnce = 8;

    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(100);

    /// <summary>Whether the part opens as that of this account and record.</summary>
    /// <exception cref="HsmException">The HSM failed for another reason than the part.</exception>
    internal async Task<bool> OpensAsync(byte[] row, RecordId record, byte[] part, CancellationToken cancellationToken)
    {
        for (bool hasLooked = false; ; hasLooked = true)
        {
            try
            {
                await OpenAsync(row, record, part, cancellationToken);
                return true;
            }
            catch (HsmException failure) when (failure.IsOfMissingKey && !hasLooked)
            {
                // The part may be under a key that was made since this process read the token.
                await hsm.RefreshKeysAsync();
            }
            catch (HsmException failure) when (failure.Class == HsmErrorClass.Data)
            {
                return false;
            }
        }
    }

    /// <summary>Opens the sealed parts of all records.</summary>
    /// <exception cref="HsmException">The HSM failed for another reason than a part.</exception>
    internal async Task RunAsync(
        DatabaseOptions options,
        VerificationReport report,
        VerificationProgress progress,
        CancellationToken cancellationToken
    )
    {
        using Sql sql = options.OpenReader();
        long all = sql.Number("SELECT count(*) FROM records");
        for (long? next = RowKeys.Lowest; next is { } from && KeyTables.ReadParts(sql, from, AtOnce) is { Count: > 0 } page; )
        {
            bool[] opened = await Task.WhenAll(page.Select(p => OpensAsync(p.Row, p.Record, p.Part, cancellationToken)));
            report.SealedParts += opened.LongCount(o => o);
            foreach (StoredPart refused in page.Where((_, i) => !opened[i]))
            {
                report.Add(
                    new Finding(
                        "record",
                        Convert.ToHexStringLower(refused.Row.AsSpan(0, 8)),
                        refused.Record.ToString(),
                        "the HSM does not open the record's sealed part: it is another record's, damaged, or under a key that this HSM's token does not have",
                        FindingAdvice.Account
                    )
                );
            }

            progress.Count("sealed parts", report.SealedParts, all);
            next = RowKeys.After(page[^1].Id);
        }
    }

    private async Task OpenAsync(byte[] row, RecordId record, byte[] part, CancellationToken cancellationToken)
    {
        using HsmAdmission admission = await AdmitAsync(cancellationToken);
        Evaluation evaluation = await hsm.EvaluateAsync(admission, part, SealedContext.OfRecord(node, row, record), BasePoint.Uncompressed);
        CryptographicOperations.ZeroMemory(evaluation.Evaluated);
        CryptographicOperations.ZeroMemory(evaluation.MaskedShare);
    }

    /// <summary>A slow HSM refuses a caller that would wait long. No user waits for this check, so it asks again.</summary>
    private async Task<HsmAdmission> AdmitAsync(CancellationToken cancellationToken)
    {
        HsmAdmission? admission;
        while ((admission = await hsm.AdmitAsync(cancellationToken)) is null)
        {
            await Task.Delay(RetryDelay, TimeProvider.System, cancellationToken);
        }

        return admission;
    }
}
