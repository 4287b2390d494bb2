using Custodian.Core.Rules;

namespace Custodian.Core.Requests;

/// <summary>A parsed Deposit.</summary>
/// <param name="Deposit">The record, for the rule.</param>
/// <param name="SealedKey">The key from Prepare, for the HSM. It may be anything: only the HSM can check it.</param>
internal sealed record SealedDeposit(Deposit Deposit, ReadOnlyMemory<byte> SealedKey);

/// <summary>Parses a Deposit (protocol.md section 12).</summary>
internal static class DepositParser
{
    /// <summary>In bytes. Sealed keys of a node have a few hundred.</summary>
    internal const int MaxSealedKeySize = 1024;

    /// <param name="wire">A request whose set_id is valid.</param>
    /// <param name="account">The caller's account in that set.</param>
    internal static SealedDeposit Parse(DepositRequest wire, AccountId account, NodeId node)
    {
        ReadOnlyMemory<byte> sealedKey = Field.Between("sealed_key", wire.SealedKey, 1, MaxSealedKeySize);
        var deposit = new Deposit
        {
            Header = ReadHeader(wire, account, node),
            MaskedShare = Field.Exactly("masked_share", wire.MaskedShare, Limits.ShareSize),
            Envelope = Field.Between("envelope", wire.Envelope, Limits.MinEnvelopeSize, Limits.MaxEnvelopeSize),
            DepositSignature = Field.Exactly("deposit_signature", wire.DepositSignature, OwnerSignature.Size),
            Replacement = ReadReplacement(wire),
            ReplacesPending = Field.OptionalRecord("replaces_pending", wire.ReplacesPending),
        };
        return new SealedDeposit(deposit, sealedKey);
    }

    /// <summary>Reads the further parts of a sheet's Deposit. Null for the Deposit of another record.</summary>
    /// <param name="name">The caller's account. The header is a sheet's exactly if this is a sheet's.</param>
    internal static SheetDeposit? ParseSheet(DepositRequest wire, AccountName name, TimeSpan shortestWait)
    {
        if (!name.IsOfSheet && wire.ClaimSignature.IsEmpty)
        {
            return null;
        }

        ReadOnlyMemory<byte> signature = Field.ClaimSignature(wire.ClaimSignature, name.IsOfSheet);
        string? replacing =
            !wire.ReplaceSignature.IsEmpty ? "replace_signature"
            : !wire.ReplacesPending.IsEmpty ? "replaces_pending"
            : null;
        return replacing is null
            ? new SheetDeposit(signature, name.Main.Id, shortestWait)
            : throw RefusedException.Invalid(replacing, "empty: nothing replaces a sheet");
    }

    private static Header ReadHeader(DepositRequest wire, AccountId account, NodeId node)
    {
        if (!Header.TryParse(wire.Header.Span, out Header? header, out FieldFault? fault))
        {
            throw RefusedException.Invalid(fault.Field, fault.Expected);
        }

        return header.CheckFor(SetId.Parse(wire.SetId), account, record: null, node) is { } foreign
                ? throw RefusedException.Invalid(foreign.Field, foreign.Expected)
            : header is { SetId.SheetOf: not null, Sheet: null } ? throw RefusedException.Invalid("header.sheet", "the terms of a sheet")
            : header;
    }

    private static Replacement? ReadReplacement(DepositRequest wire)
    {
        if (wire.ReplaceSignature.IsEmpty && wire.ReplacesRecordId.IsEmpty)
        {
            return null;
        }

        ReadOnlyMemory<byte> signature = Field.Exactly("replace_signature", wire.ReplaceSignature, OwnerSignature.Size);
        return new Replacement(Field.Record("replaces_record_id", wire.ReplacesRecordId), signature);
    }
}
