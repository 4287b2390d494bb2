namespace Custodian.Core.Rules;

/// <summary>The further parts of a sheet's Deposit.</summary>
/// <param name="ClaimSignature">64 bytes, r || s.</param>
/// <param name="Owner">The main account of the caller's login.</param>
/// <param name="ShortestWait">The shortest wait that this node takes.</param>
internal sealed record SheetDeposit(ReadOnlyMemory<byte> ClaimSignature, AccountId Owner, TimeSpan ShortestWait);

/// <summary>What <see cref="DepositRule"/> checks further for a sheet (sheets.md section 5, "Deposit").</summary>
internal static class SheetDepositRule
{
    /// <summary>Checks the wait and the claim key's signature. Returns null if both are right.</summary>
    internal static Refusal? Verify(Deposit deposit, SheetDeposit sheet, SignatureTarget place)
    {
        Header header = deposit.Header;
        if (header.Sheet!.Wait < sheet.ShortestWait)
        {
            return Refusal.Invalid("header.sheet.wait_s", $"at least {(long)sheet.ShortestWait.TotalSeconds}");
        }

        byte[] body = SignatureBody.Deposit(header.Hash.Span, deposit.MaskedShare.Span);
        return place.IsSigned(SignaturePurpose.Sheet, header.Sheet.ClaimPublicKey, body, sheet.ClaimSignature)
            ? null
            : new Refusal(RefusalReason.BadSignature);
    }

    /// <summary>
    /// Nothing replaces a sheet, and a claim key is taken once. This sees only one account. The store refuses the key of a sheet in
    /// another.
    /// </summary>
    internal static Refusal? Check(Account account, Header header) =>
        !account.Records.IsEmpty ? new Refusal(RefusalReason.WrongState)
        : account.FindSheet(header.Sheet!.ClaimPublicKey.Span) is not null ? new Refusal(RefusalReason.RecordConflict)
        : null;
}
