using Custodian.Protocol.Wire;

namespace Custodian.Client.Testing;

/// <content>When a node takes a new record.</content>
internal sealed partial class NodeRules
{
    internal DepositResponse Deposit(AccountId id, DepositRequest request)
    {
        AccountAtNode account = Account(id);
        lock (_lock)
        {
            Header header = Header.TryParse(request.Header.Span, out Header? parsed, out FieldFault? fault)
                ? parsed
                : throw RefusedCall.Because(RefusalReason.InvalidRequest, field: fault.Field, expected: fault.Expected);
            if (account.Find(header.RecordId) is { } known)
            {
                return known.Deposit.Header.Equals(request.Header) && known.Deposit.MaskedShare.Equals(request.MaskedShare)
                    ? new DepositResponse { State = known.State }
                    : throw RefusedCall.Because(RefusalReason.RecordConflict);
            }

            SheetAtNode? sheet = CheckSheet(account, id, header, request);
            CheckDeposit(account, id, header, request);
            if (account.In(Protocol.Wire.RecordState.Pending) is { } displaced)
            {
                account.Destroy(displaced);
            }

            StoredAtNode stored = new()
            {
                Header = header,
                Key = _prepared[request.SealedKey],
                Deposit = request,
                Stored = Now(),
            };
            account.Records.Add(stored);
            if (sheet is not null)
            {
                _sheets.Add(sheet);
                stored.State = Protocol.Wire.RecordState.Active;
            }

            return new DepositResponse { State = stored.State };
        }
    }

    private void CheckDeposit(AccountAtNode account, AccountId id, Header header, DepositRequest request)
    {
        if (header.CheckFor(SetId.Parse(request.SetId), id, null, node) is { } fault)
        {
            throw RefusedCall.Because(RefusalReason.InvalidRequest, field: fault.Field, expected: fault.Expected);
        }

        if (!_prepared.ContainsKey(request.SealedKey))
        {
            throw RefusedCall.Because(RefusalReason.SealedKeyRejected);
        }

        byte[] body = SignatureBody.Deposit(header.Hash.Span, request.MaskedShare.Span);
        Check(id, header.RecordId, request.DepositSignature, SignaturePurpose.Deposit, body, header.OwnerPublicKey);
        StoredAtNode[] settled = [.. account.Records.Where(r => r.State != Protocol.Wire.RecordState.Pending)];
        if (settled.Length > 0)
        {
            StoredAtNode? replaced = settled.FirstOrDefault(r => request.ReplacesRecordId.Span.SequenceEqual(r.Header.RecordId.ToArray()));
            Check(
                id,
                header.RecordId,
                request.ReplaceSignature,
                SignaturePurpose.Replace,
                SignatureBody.Replace(header.Hash.Span),
                replaced?.Header.OwnerPublicKey ?? default
            );
            if (settled.Any(r => r.Header.Generation >= header.Generation))
            {
                throw RefusedCall.Because(RefusalReason.StaleGeneration);
            }
        }

        if (
            account.In(Protocol.Wire.RecordState.Pending) is { } pending
            && (!request.ReplacesPending.Span.SequenceEqual(pending.Header.RecordId.ToArray()) || Now() - pending.Stored < PendingHold)
        )
        {
            throw RefusedCall.Because(RefusalReason.PendingExists, PendingHold - (Now() - pending.Stored));
        }
    }
}
