using Custodian.Protocol.Wire;
using Wire = Custodian.Protocol.Wire;

namespace Custodian.Client.Testing;

/// <content>Recovery sheets (sheets.md sections 4 and 5). The node sends no notices.</content>
internal sealed partial class NodeRules
{
    private const int ClockSkewSeconds = 60;

    private readonly List<SheetAtNode> _sheets = [];
    private TimeSpan _passed;
    private DateTimeOffset _started;

    internal TimeSpan ShortestWait { get; set; } = TimeSpan.FromDays(1);

    private NodeTime SheetTime => new(TimeProvider.System.GetUtcNow() + _passed, _started);

    internal void LetTimePass(TimeSpan time)
    {
        lock (_lock)
        {
            _passed += time;
        }
    }

    internal void NoteStart()
    {
        lock (_lock)
        {
            _started = SheetTime.Now;
        }
    }

    internal void NoteStop()
    {
        lock (_lock)
        {
            _sheets.ForEach(sheet => sheet.Advance(SheetTime));
        }
    }

    /// <summary>Forgets all sheets, as a node that was restored from a backup made before them.</summary>
    internal void ForgetSheets()
    {
        lock (_lock)
        {
            _sheets.ForEach(sheet => _accounts.Remove(sheet.Header.AccountId));
            _sheets.Clear();
        }
    }

    /// <summary>The sheet of a token. Only a token with a known key and a good signature learns why it is refused.</summary>
    internal SheetAtNode Admit(KeyToken token)
    {
        if (SheetOf(token.PublicKey) is not { } sheet || !token.IsSigned())
        {
            throw RefusedCall.Because(RefusalReason.TokenRejected);
        }

        DateTimeOffset now = TimeProvider.System.GetUtcNow();
        long seconds = now.ToUnixTimeSeconds();
        return token.Audience != node.Value ? throw RefusedCall.Because(RefusalReason.TokenRejected, field: "aud", expected: node.Value)
            : token.Expires - token.Issued is < 1 or > LoginToken.LongestLifeSeconds
                ? throw RefusedCall.Because(RefusalReason.TokenRejected, field: "exp", expected: "1 to 600 s after iat")
            : token.Issued > seconds + ClockSkewSeconds || token.Expires < seconds - ClockSkewSeconds
                ? throw RefusedCall.Because(RefusalReason.TokenRejected, field: "iat", expected: "the present", serverTime: now)
            : sheet;
    }

    internal SheetsResponse Sheets(SetId set, TestTokens.Claims login)
    {
        IEnumerable<DescribeResponse> accounts = Enumerable
            .Range(1, SetId.MaxSheets)
            .Select(number => set.Sheet(number) ?? throw Invalid("set_id", "the set's own name"))
            .Select(name => Describe(AccountId.Derive(name, login.Issuer, login.Subject), new DescribeRequest { SetId = name.Value }));
        return new SheetsResponse
        {
            Accounts = { accounts.Where(a => a.Records.Count > 0) },
            ShortestWaitS = (uint)ShortestWait.TotalSeconds,
        };
    }

    internal DescribeResponse Describe(SheetAtNode sheet, DescribeRequest request)
    {
        DescribeResponse all = Describe(sheet.Header.AccountId, request);
        return new DescribeResponse
        {
            NodeId = all.NodeId,
            SetId = all.SetId,
            Records = { all.Records.Where(record => RecordId.Read(record.RecordId.Span) == sheet.Header.RecordId) },
        };
    }

    internal SheetStatus Claim(SheetAtNode sheet, SheetRequest request) =>
        Change(Own(sheet, request.RecordId).Header.AccountId, request, live => live.Claim(SheetTime));

    internal SheetStatus Stop(AccountId id, SheetRequest request) => Change(id, request, sheet => sheet.Stop());

    internal SheetStatus Resume(AccountId id, SheetRequest request) => Change(id, request, sheet => sheet.Resume(SheetTime.Now));

    internal EvaluateResponse Evaluate(SheetAtNode sheet, EvaluateRequest request) =>
        EvaluateSheet(Own(sheet, request.RecordId), request, isByToken: true);

    private static Grpc.Core.RpcException Invalid(string field, string expected) =>
        RefusedCall.Because(RefusalReason.InvalidRequest, field: field, expected: expected);

    private static void RefuseClaimSignature(ByteString signature)
    {
        if (!signature.IsEmpty)
        {
            throw Invalid("claim_signature", "absent, unless the record is a sheet");
        }
    }

    private SheetAtNode? SheetOf(AccountId account, RecordId record) =>
        _sheets.Find(sheet => sheet.Header.AccountId == account && sheet.Header.RecordId == record);

    private SheetAtNode? SheetOf(ReadOnlyMemory<byte> claimKey)
    {
        lock (_lock)
        {
            return _sheets.Find(sheet => sheet.Header.Sheet!.ClaimPublicKey.Span.SequenceEqual(claimKey.Span));
        }
    }

    private StoredAtNode Own(SheetAtNode sheet, ByteString record) =>
        RecordId.Read(record.Span) == sheet.Header.RecordId
            ? Find(sheet.Header.AccountId, record)
            : throw RefusedCall.Because(RefusalReason.ScopeMissing);

    private SheetStatus Change(AccountId id, SheetRequest request, Action<SheetAtNode> change)
    {
        if (SetId.Parse(request.SetId).SheetOf is null)
        {
            throw Invalid("set_id", "the name of a sheet");
        }

        lock (_lock)
        {
            SheetAtNode sheet = SheetOf(id, Find(id, request.RecordId).Header.RecordId)!;
            change(sheet);
            return sheet.Status(SheetTime);
        }
    }

    private EvaluateResponse EvaluateSheet(StoredAtNode record, EvaluateRequest request, bool isByToken)
    {
        Header header = record.Header;
        if (!isByToken)
        {
            byte[] body = SignatureBody.Evaluate(AttemptId.Read(request.AttemptId.Span), request.Blinded.Span);
            Check(header.AccountId, header.RecordId, request.ClaimSignature, SignaturePurpose.Evaluate, body, header.Sheet!.ClaimPublicKey);
        }

        lock (_lock)
        {
            NodeTime time = SheetTime;
            SheetAtNode sheet = SheetOf(header.AccountId, header.RecordId)!;
            SheetStatus status = sheet.Status(time);
            switch (isByToken, status.State, header.Sheet!.Kind)
            {
                case (true, Wire.SheetState.Open, _):
                    sheet.EvaluatedByToken = time.Now;
                    break;
                case (false, not Wire.SheetState.Stopped, Wire.SheetKind.Drawer):
                    sheet.EvaluatedByLogin = time.Now;
                    break;
                case (true, Wire.SheetState.Waiting, _):
                    throw RefusedCall.Because(RefusalReason.Delayed, UnixTime.FromMs(status.UntilUnixMs) - time.Now);
                default:
                    throw RefusedCall.Because(RefusalReason.WrongState);
            }

            return Evaluated(record, request, ++record.LastSequence);
        }
    }

    /// <summary>The checks of a Deposit that concern sheets. Returns the new sheet; null for an ordinary record.</summary>
    private SheetAtNode? CheckSheet(AccountAtNode account, AccountId id, Header header, DepositRequest request)
    {
        if (SetId.Parse(request.SetId).SheetOf is null)
        {
            RefuseClaimSignature(request.ClaimSignature);
            return null;
        }

        SheetFields terms = header.Sheet ?? throw Invalid("header.sheet", "present in the account of a sheet");
        Exception? invalid =
            terms.Wait < ShortestWait ? Invalid("header.sheet.wait_s", $"at least {ShortestWait.TotalSeconds}")
            : request.ClaimSignature.Length != OwnerSignature.Size ? Invalid("claim_signature", "64 bytes")
            : !request.ReplaceSignature.IsEmpty || !request.ReplacesRecordId.IsEmpty || !request.ReplacesPending.IsEmpty
                ? Invalid("replaces_record_id", "absent: nothing replaces a sheet")
            : null;
        if (invalid is not null)
        {
            throw invalid;
        }

        byte[] body = SignatureBody.Deposit(header.Hash.Span, request.MaskedShare.Span);
        Check(id, header.RecordId, request.ClaimSignature, SignaturePurpose.Sheet, body, terms.ClaimPublicKey);
        return account.Records.Count > 0 ? throw RefusedCall.Because(RefusalReason.WrongState)
            : SheetOf(terms.ClaimPublicKey) is not null ? throw RefusedCall.Because(RefusalReason.RecordConflict)
            : account.Tombstones.Any(t => t.Generation >= header.Generation) ? throw RefusedCall.Because(RefusalReason.StaleGeneration)
            : new SheetAtNode(header);
    }
}
