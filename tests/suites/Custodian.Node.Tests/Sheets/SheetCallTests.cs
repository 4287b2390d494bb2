using Custodian.Node.Tests.Api.Node;
using Custodian.Node.Tests.Notices;
using Custodian.Node.Tests.Storage;
using Google.Protobuf;
using static Custodian.Node.Tests.Sheets.TestSheet;

namespace Custodian.Node.Tests.Sheets;

/// <summary>The calls of sheets.md section 5, at a node with an HSM.</summary>
[Trait("Database", "Both")]
public sealed class SheetCallTests(TestNode node) : NoticedNodeTests(node)
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Sheet_ClaimedAndWaitedFor_GivesItsShareToTheToken_AndKeepsThatOnItsTombstone(bool overWeb)
    {
        TestUser user = _node.NewUser(overWeb ? Carrier.WebOverHttp1 : Carrier.Grpc);
        TestSheet sheet = await Of(_node, user, days: 1).DepositAsync();
        Assert.Equal(new SheetStatus { State = SheetState.Idle }, (await sheet.DescribeAsync()).Sheet);
        Assert.Equal("WRONG_STATE", await ResultAsync(sheet.EvaluateByToken()));

        var waiting = new SheetStatus
        {
            State = SheetState.Waiting,
            ClaimedUnixMs = NowMs,
            UntilUnixMs = NowMs + Days(1),
        };
        Assert.Equal(waiting, await sheet.Claim());
        Pass(days: 0.75);
        Assert.Equal(waiting, await sheet.Claim());
        Refused early = await Refused.ByAsync(sheet.EvaluateByToken());
        Assert.Equal(("DELAYED", TimeSpan.FromHours(6)), (early.Reason, early.RetryAfter));
        Pass(days: 0.25);
        EvaluateResponse answer = await sheet.EvaluateByToken();
        Assert.Equal(sheet.Sheet.Record.MaskedShare, answer.MaskedShare);
        Assert.Equal((100u, 1UL), (answer.AttemptsRemaining, answer.Sequence));

        await sheet.Delete();
        await Of(_node, user, generation: 2).DepositAsync();
        RecordStatus gone = await sheet.DescribeAsync();
        var kept = new SheetStatus
        {
            TokenEvaluatedUnixMs = NowMs,
            Commitment = ByteString.CopyFrom(sheet.Sheet.Record.Header.Commitment.Span),
        };
        Assert.Equal((RecordState.Destroyed, kept), (gone.State, gone.Sheet));
        Assert.Equal("RECORD_DESTROYED", await ResultAsync(sheet.Claim()));
    }

    [Fact]
    public async Task Sheets_ShowsEachAccountWithARecordOrATombstone_AsDescribeDoes_AndOnlyToItsOwner()
    {
        await _user.EnrolAsync();
        TestSheet last = await Of(_node, _user, number: 9).DepositAsync();
        TestSheet first = await Of(_node, _user, number: 1).DepositAsync();
        await first.Delete();
        await last.Claim();
        var request = new SheetsRequest { SetId = ClientRecord.Set.Value };

        SheetsResponse all = await _user.Node.SheetsAsync(request, _user.Token);

        Assert.Equal([await first.Describe(_user.Token), await last.Describe(_user.Token)], all.Accounts);
        Assert.Equal((SheetState.Waiting, 86_400u), (all.Accounts[1].Records[0].Sheet.State, all.ShortestWaitS));
        Assert.Null(Assert.Single((await _user.DescribeAsync()).Records).Sheet);
        TestUser other = _node.NewUser();
        Assert.Empty((await other.Node.SheetsAsync(request, other.Token)).Accounts);
        Assert.Equal("RECORD_NOT_FOUND", await ResultAsync(other.Node.StopAsync(last.Request, other.Token)));
    }

    [Fact]
    public async Task Deposit_OfASheetWithAFault_IsRefusedAndStoresNothing()
    {
        TestSheet sheet = Of(_node, _user);
        DepositRequest good = await sheet.PrepareAsync();
        ByteString id = sheet.Request.RecordId;
        (string Result, Action<DepositRequest> Edit)[] faults =
        [
            ("INVALID_REQUEST claim_signature", m => m.ClaimSignature = ByteString.Empty),
            ("INVALID_REQUEST claim_signature", m => m.ClaimSignature = ByteString.CopyFrom(new byte[63])),
            ("BAD_SIGNATURE", m => m.ClaimSignature = ByteString.CopyFrom(sheet.Sheet.ClaimSignature(sheet.Sheet.Record.Owner))),
            ("BAD_SIGNATURE", m => m.ClaimSignature = ByteString.CopyFrom(sheet.Sheet.ClaimSignature(purpose: SignaturePurpose.Deposit))),
            ("BAD_SIGNATURE", m => m.DepositSignature = m.ClaimSignature),
            ("INVALID_REQUEST replace_signature", m => (m.ReplaceSignature, m.ReplacesRecordId) = (m.DepositSignature, id)),
            ("INVALID_REQUEST replaces_pending", m => m.ReplacesPending = id),
            ("INVALID_REQUEST header.sheet", m =>
                m.Header = ByteString.CopyFrom(_user.NewRecordIn(sheet.Sheet.Name.Set).Header.Bytes.Span)
            ),
            ("INVALID_REQUEST header.set_id", m => m.SetId = ClientRecord.Set.Value),
            ("INVALID_REQUEST set_id", m => m.SetId = $"{Again}.sheet-3"),
        ];

        foreach ((string result, Action<DepositRequest> edit) in faults)
        {
            DepositRequest request = good.Clone();
            edit(request);
            Assert.Equal(result, await ResultAsync(_user.Node.DepositAsync(request, _user.Token)));
        }

        Assert.Equal("INVALID_REQUEST header.sheet.wait_s", await Of(_node, _user, days: 0.5).TryDepositAsync());
        Assert.Empty((await sheet.Describe(_user.Token)).Records);
    }

    [Fact]
    public async Task OrdinaryAccount_TakesNoSheetsHeader_NoClaimSignature_AndNoCallOfSheets()
    {
        ClientRecord record = await _user.EnrolAsync();
        DepositRequest deposit = record.DepositMessage(ByteString.CopyFrom(1));
        EvaluateRequest evaluate = record.Evaluate(AttemptId.Draw());
        deposit.ClaimSignature = evaluate.ClaimSignature = deposit.DepositSignature;
        var named = new SheetRequest { SetId = deposit.SetId, RecordId = evaluate.RecordId };

        Assert.Equal("INVALID_REQUEST claim_signature", await ResultAsync(_user.Node.DepositAsync(deposit, _user.Token)));
        Assert.Equal("INVALID_REQUEST claim_signature", await ResultAsync(_user.Node.EvaluateAsync(evaluate, _user.Token)));
        Assert.Equal("INVALID_REQUEST set_id", await ResultAsync(_user.Node.StopAsync(named, _user.Token)));
        Assert.Equal("INVALID_REQUEST set_id", await ResultAsync(_user.Node.ResumeAsync(named, _user.Token)));
        Assert.Equal("INVALID_REQUEST set_id", await ResultAsync(_user.Node.SheetsAsync(new() { SetId = Again.Value }, _user.Token)));
        deposit.Header = (record.Fields with { Sheet = new ClientSheet().Record.Fields.Sheet }).ToMessage().ToByteString();
        Assert.Equal("INVALID_REQUEST header.sheet", await ResultAsync(_user.Node.DepositAsync(deposit, _user.Token)));
    }

    [Fact]
    public async Task Deposit_WithAClaimKeyThatAnotherAccountHas_IsAConflict_AlsoAfterItsDelete()
    {
        TestSheet sheet = await (await Of(_node, _user).DepositAsync()).DepositAsync();
        TestSheet copy = Of(_node, _node.NewUser(), claimKey: sheet.Sheet.ClaimKey);

        Assert.Equal("WRONG_STATE", await Of(_node, _user, generation: 2).TryDepositAsync());
        Assert.Equal("RECORD_CONFLICT", await copy.TryDepositAsync());
        await sheet.Delete();
        Assert.Equal("RECORD_CONFLICT", await copy.TryDepositAsync());
        Assert.Equal(sheet.Request.RecordId, (await copy.DescribeAsync()).RecordId);
    }

    [Fact]
    public async Task Sheet_HasNoActivateConfirmOrRetire()
    {
        TestSheet sheet = await Of(_node, _user, SheetKind.Drawer).DepositAsync();
        ClientRecord record = sheet.Sheet.Record;
        (ActivateRequest activate, RetireRequest retire) = (record.ActivateMessage(), record.RetireMessage(record));
        ConfirmRequest confirm = record.ConfirmMessage(AttemptId.Draw(), (await sheet.EvaluateByLogin()).Sequence);
        activate.SetId = retire.SetId = confirm.SetId = sheet.Set;

        Assert.Equal("WRONG_STATE", await ResultAsync(_user.Node.ActivateAsync(activate, _user.Token)));
        Assert.Equal("WRONG_STATE", await ResultAsync(_user.Node.ConfirmAsync(confirm, _user.Token)));
        Assert.Equal("WRONG_STATE", await ResultAsync(_user.Node.RetireAsync(retire, _user.Token)));
    }

    [Fact]
    public async Task Evaluate_OfTheDrawerByTheLogin_NeedsTheClaimSignature_AndIsNeverDelayed()
    {
        TestSheet sheet = await Of(_node, _user, SheetKind.Drawer).DepositAsync();

        Assert.Equal("BAD_SIGNATURE", await ResultAsync(_user.Node.EvaluateAsync(sheet.Evaluation(), _user.Token)));
        for (int i = 0; i < 5; i++)
        {
            Assert.Equal(sheet.Sheet.Record.MaskedShare, (await sheet.EvaluateByLogin()).MaskedShare);
        }

        RecordStatus status = await sheet.DescribeAsync();
        Assert.Equal((new SheetStatus { State = SheetState.Idle, LoginEvaluatedUnixMs = NowMs }, 0u), (status.Sheet, status.AttemptsUsed));
    }

    [Fact]
    public async Task Evaluate_WhileTheHsmFails_HasStoredItsTimeEntryAndNotice()
    {
        TestSheet sheet = await Of(_node, _user, days: 1).DepositAsync();
        await sheet.Claim();
        Pass(days: 1);
        _node.Hsm.FailNext(new HsmException(HsmErrorClass.Fatal, 0x30, "C_DeriveKey", "broken"));

        Assert.Equal("HSM_UNAVAILABLE", await ResultAsync(sheet.EvaluateByToken()));

        Assert.Single(_node.Log.TakeWarnings());
        Assert.Equal(NowMs, (await sheet.DescribeAsync()).Sheet.TokenEvaluatedUnixMs);
        Assert.Equal(["sheet.made", "sheet.claimed", "sheet.evaluated"], await _node.Store.TakeWebhookTypesAsync());
        AuditEntry entry = (await _node.Store.ReadAuditAsync(sheet.Sheet.Name.Id))[^1].Entry!;
        Assert.Equal(AuditKind.SheetEvaluatedByToken, entry.Event.Kind);
        Assert.Equal(SHA256.HashData(sheet.Sheet.ClaimKey.PublicKey.ToArray()), entry.Links!.Login.ToArray());
        Assert.Equal(SHA256.HashData(ClientRequests.Blinded.Span), entry.Links.Blinded.ToArray());
    }
}
