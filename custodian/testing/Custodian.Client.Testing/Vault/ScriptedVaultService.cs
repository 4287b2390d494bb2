using Custodian.Vault.Protocol;
using Custodian.Vault.Protocol.Wire;
using Grpc.Core;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using NoticeState = Custodian.Protocol.Wire.NoticeState;

namespace Custodian.Client.Testing.Vault;

/// <summary>The gRPC face of a <see cref="MemoryVault"/>.</summary>
internal sealed class ScriptedVaultService(MemoryVault vault, VaultScript script) : Custodian.Vault.Protocol.Wire.Vault.VaultBase
{
    private const int PartSize = 256 * 1024;

    public override async Task Open(OpenRequest request, IServerStreamWriter<OpenResponse> responseStream, ServerCallContext context)
    {
        if (script.OpensLeft-- <= 0)
        {
            throw RefusedCall.Because(RefusalReason.Overloaded);
        }

        foreach (OpenResponse message in AnswerAlsoPass(context, (caller, pass) => script.Open(Open(request, caller, pass)).ToList()))
        {
            message.State?.Quota = request.GrantsAfter == 0 ? script.Quota : null;
            await responseStream.WriteAsync(message);
        }
    }

    public override Task<GetKeysResponse> GetKeys(GetKeysRequest request, ServerCallContext context) => Task.FromResult(Answer(context, _ =>
            {
                MemoryAccount account = Find(request.Iss, request.Sub);
                return new GetKeysResponse
                {
                    Keys = script.Keys(account.SignedKeys!),
                    HybridKey = script.HybridKey(account.Slots.HybridKey),
                };
            }));

    public override async Task<UploadResponse> Upload(IAsyncStreamReader<UploadRequest> requestStream, ServerCallContext context)
    {
        if (script.WrongUploadFields.TryDequeue(out string? field))
        {
            throw RefusedCall.Because(RefusalReason.InvalidRequest, field: field, expected: "another");
        }

        if (!await requestStream.MoveNext(context.CancellationToken) || requestStream.Current.Start is not { } start)
        {
            throw RefusedCall.Because(RefusalReason.InvalidRequest, field: "start", expected: "in the first message");
        }

        if (script.RefuseUploads.TryDequeue(out RefusalReason reason))
        {
            throw RefusedCall.Because(reason);
        }

        ObjectHash.TryRead(start.Sha256.Span, out ObjectHash hash);
        long received = Answer(context, _ => vault.Received(hash));
        if (received != (long)start.Offset)
        {
            return new UploadResponse { Received = (ulong)received };
        }

        long end = script.BreakUploads.TryDequeue(out int after) ? received + after : long.MaxValue;
        while (received < (long)start.Size && await requestStream.MoveNext(context.CancellationToken))
        {
            ByteString data = requestStream.Current.Data;
            received = Answer(context, _ => vault.Append(hash, data.Span, (long)start.Size));
            script.Uploaded += data.Length;
            if (received >= end)
            {
                context.GetHttpContext().Abort();
            }
        }

        return new UploadResponse { Received = (ulong)received };
    }

    public override Task<ChangeResponse> Change(ChangeRequest request, ServerCallContext context)
    {
        ChangeResponse applied = Answer(context, caller => new ChangeResponse { Counter = (ulong)vault.Change(caller, request) });
        script.AppliedChanges++;
        if (script.LostChanges > 0)
        {
            script.LostChanges--;
            context.GetHttpContext().Abort();
        }

        return Task.FromResult(applied);
    }

    public override async Task Read(ReadRequest request, IServerStreamWriter<ReadResponse> responseStream, ServerCallContext context)
    {
        await script.BeforeRead();
        (ReadStart start, byte[] content) = AnswerAlsoPass(context, (caller, pass) => Read(request, caller, pass));
        content = script.Read(start, content);
        await responseStream.WriteAsync(new ReadResponse { Start = start });
        int end = script.BreakReads.TryDequeue(out int after) ? (int)request.Offset + after : int.MaxValue;
        for (int sent = (int)request.Offset; sent < content.Length; sent += PartSize)
        {
            if (sent >= end)
            {
                context.GetHttpContext().Abort();
            }

            ByteString data = ByteString.CopyFrom(content, sent, Math.Min(PartSize, content.Length - sent));
            await responseStream.WriteAsync(new ReadResponse { Data = data });
        }
    }

    public override Task<AskResponse> Ask(AskRequest request, ServerCallContext context) =>
        Task.FromResult(Answer(context, _ => new AskResponse { AskId = vault.Ask(Find(request.Iss, request.Sub).Account, request.Ask) }));

    public override Task<ResetResponse> Reset(ResetRequest request, ServerCallContext context) =>
        Task.FromResult(Answer(context, caller => new ResetResponse { ResetMs = vault.Reset(caller) }));

    public override Task<HistoryResponse> History(HistoryRequest request, ServerCallContext context)
    {
        HistoryResponse page = Answer(context, caller => vault.History(caller, request.Before));
        script.History(page);
        return Task.FromResult(page);
    }

    public override async Task Received(
        ReceivedRequest request,
        IServerStreamWriter<ReceivedResponse> responseStream,
        ServerCallContext context
    )
    {
        CancellationToken stopping = context
            .GetHttpContext()
            .RequestServices.GetRequiredService<IHostApplicationLifetime>()
            .ApplicationStopping;
        var wait = TimeSpan.FromMilliseconds(Math.Min(request.WaitMs, ReceivedCursor.LongestWait.TotalMilliseconds));
        using var over = new CancellationTokenSource(wait, vault.Time);
        using var end = CancellationTokenSource.CreateLinkedTokenSource(over.Token, stopping, context.CancellationToken);
        (List<ReceivedResponse> answer, Task next) = ReadEvents();
        while (answer is [{ Start.Restored: false }, { Event: null }] && !end.IsCancellationRequested)
        {
            await next.WaitAsync(end.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            (answer, next) = ReadEvents();
        }

        foreach (ReceivedResponse message in script.Received(answer))
        {
            await responseStream.WriteAsync(message);
        }

        (List<ReceivedResponse>, Task) ReadEvents() =>
            Answer(context, caller => (vault.Grants.Read(caller, request.Cursor), vault.Grants.NextChange));
    }

    public override Task<GetGrantResponse> GetGrant(GetGrantRequest request, ServerCallContext context)
    {
        GetGrantResponse grant = Answer(context, caller => vault.GetGrant(caller, request));
        script.Grant(grant);
        return Task.FromResult(grant);
    }

    public override Task<DismissResponse> Dismiss(DismissRequest request, ServerCallContext context) =>
        Task.FromResult(Answer(context, caller => vault.Dismiss(caller, request.Dismissal)));

    public override Task<PutSlotResponse> PutSlot(PutSlotRequest request, ServerCallContext context) =>
        Task.FromResult(Answer(context, caller =>
            {
                MemoryAccount account = Find(caller.Issuer, caller.Subject);
                var slot = Slot.Verify(request.Slot, caller, account.Signing!);
                account.Slots.Put(slot, request.Slot, account.LastChange);
                return new PutSlotResponse();
            }));

    public override Task<RemoveSlotResponse> RemoveSlot(RemoveSlotRequest request, ServerCallContext context) =>
        Task.FromResult(Answer(context, caller =>
            {
                MemoryAccount account = Find(caller.Issuer, caller.Subject);
                account.Slots.Remove(SlotRemoval.Verify(request.Removal, caller, account.Signing!).Slot);
                return new RemoveSlotResponse();
            }));

    public override Task<GetSlotsResponse> GetSlots(GetSlotsRequest request, ServerCallContext context) =>
        Task.FromResult(Answer(context, caller => vault.Account(caller).Slots.Read()));

    public override Task<GetIndexResponse> GetIndex(GetIndexRequest request, ServerCallContext context) =>
        Task.FromResult(AnswerAlsoPass(context, (caller, pass) => vault.GetIndex(caller, request.Known, pass)));

    public override Task<PutIndexResponse> PutIndex(PutIndexRequest request, ServerCallContext context) =>
        Task.FromResult(Answer(context, caller => vault.PutIndex(caller, request)));

    public override Task<EndLoginsResponse> EndLogins(EndLoginsRequest request, ServerCallContext context) =>
        Task.FromResult(Answer(context, caller =>
            {
                vault.EndedLogins.EndBefore(LoginOf(context));
                return new EndLoginsResponse { Paused = vault.Account(caller).PauseIfTwoRoots() };
            }));

    public override Task<NoticeState> GetNotices(GetNoticesRequest request, ServerCallContext context) =>
        Task.FromResult(Answer(context, _ => vault.Notices.Get(LoginOf(context))));

    public override Task<NoticeState> SetAddresses(SetAddressesRequest request, ServerCallContext context) =>
        Task.FromResult(Answer(context, _ => vault.Notices.Set(LoginOf(context), request.Addresses, request.Language)));

    public override Task<NoticeState> SendTestMail(SendTestMailRequest request, ServerCallContext context) =>
        Task.FromResult(Answer(context, _ => vault.Notices.Get(LoginOf(context))));

    private static TestTokens.Claims LoginOf(ServerCallContext context) => TestTokens.Read(TokenOf(context))!;

    private static string TokenOf(ServerCallContext context) => context.RequestHeaders.GetValue("authorization")?["Bearer ".Length..] ?? "";

    private MemoryAccount Find(string issuer, string subject) =>
        vault.Account(new VaultAccount(vault.Id, issuer, subject)) is { SignedKeys: not null } known
            ? known
            : throw RefusedCall.Because(RefusalReason.RecordNotFound);

    private IEnumerable<OpenResponse> Open(OpenRequest request, VaultAccount caller, ObjectHash? pass)
    {
        IEnumerable<OpenResponse> all = vault.Open(caller, (long)request.Since, request.WithoutGrants);
        if (pass is { } key)
        {
            vault.NotePassUse(caller, key, itemId: null, version: 0);
        }

        if (pass is null && request is { GrantsAfter: > 0, WithoutGrants: true })
        {
            return all.Take(1);
        }

        return all.Where(message => pass is null || message.State is not null || message.Change is not null);
    }

    private (ReadStart, byte[]) Read(ReadRequest request, VaultAccount caller, ObjectHash? pass)
    {
        var found =
            pass is null || request.Read.Length == 0 ? vault.Read(caller, request) : throw RefusedCall.Because(RefusalReason.ScopeMissing);
        if (pass is { } key && AttributeId.TryRead(request.Attribute.Span, out AttributeId itemId))
        {
            vault.NotePassUse(caller, key, itemId, request.Version);
        }

        return found;
    }

    /// <summary>Does a call that the token of a pass allows too. The call gets the hash of that pass's key, or null for a login.</summary>
    private T AnswerAlsoPass<T>(ServerCallContext context, Func<VaultAccount, ObjectHash?, T> call)
    {
        if (KeyToken.Read(TokenOf(context), KeyToken.PassType) is not { Owner: var (issuer, subject) } token)
        {
            return Answer(context, caller => call(caller, null));
        }

        var owner = new VaultAccount(vault.Id, issuer, subject);
        ObjectHash pass = ObjectHash.Of(token.PublicKey);
        lock (vault)
        {
            return vault.Account(owner).Slots.HasPass(pass) && token.IsSigned() && token.Audience == vault.Id.Value
                ? call(owner, pass)
                : throw RefusedCall.Because(RefusalReason.TokenRejected);
        }
    }

    /// <summary>Does a call for the account that the token names, one call at a time.</summary>
    private T Answer<T>(ServerCallContext context, Func<VaultAccount, T> call)
    {
        string method = context.Method.Split('/')[^1];
        script.Calls.Enqueue(method);
        if (script.Failures.TryGetValue(method, out Exception? failure))
        {
            throw failure;
        }

        string token = TokenOf(context);
        if (KeyToken.Read(token, KeyToken.PassType) is not null)
        {
            throw AnswerAlsoPass(context, (_, _) => RefusedCall.Because(RefusalReason.ScopeMissing));
        }

        if (TestTokens.Read(token) is not { } claims || claims.Audience != vault.Id.Value || !script.Accepts(token))
        {
            throw RefusedCall.Because(RefusalReason.TokenRejected);
        }

        if (script.IsOverloaded)
        {
            throw RefusedCall.Because(RefusalReason.Overloaded);
        }

        vault.EndedLogins.RefuseIfEnded(claims);
        try
        {
            lock (vault)
            {
                return call(new VaultAccount(vault.Id, claims.Issuer, claims.Subject));
            }
        }
        catch (VaultFormatException wrong)
        {
            throw RefusedCall.Because(
                wrong.IsSignature ? RefusalReason.BadSignature : RefusalReason.InvalidRequest,
                field: wrong.Fault.Field,
                expected: wrong.Fault.Expected
            );
        }
    }
}
