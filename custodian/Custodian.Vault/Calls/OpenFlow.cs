using Custodian.Server.Limits;
using Custodian.Vault.Protocol.Wire;

namespace Custodian.Vault.Service.Calls;

/// <summary>
/// Handles Open: returns the Changes since a counter, the grants that others gave the caller, and their questions. Changes nothing,
/// except that the use of a pass is logged.
/// </summary>
/// <remarks>
/// One transaction reads the whole answer, so that all of it shows the same moment. A slow device must not keep this transaction open. So
/// the answer is first read completely, into memory or, if it is long, into a temporary file.
/// </remarks>
internal sealed class OpenFlow(
    VaultProfile profile,
    VaultStore store,
    LongReadLimit reads,
    FailoverGuard failover,
    PassAccess passes,
    CallLimits limits,
    TimeProvider time
)
{
    /// <summary>How many Opens one caller can make at once.</summary>
    private const int CallsOfCaller = 3;

    private const int CallsAtOnce = 256;

    private readonly WaitingCalls _calls = new(CallsAtOnce, CallsOfCaller, limits);

    internal Task<Outcome<Sent>> ExecuteAsync(OpenRequest wire, Caller caller, CallScope scope, AnswerStream<OpenResponse> answer)
    {
        var watched = new WatchedAnswer<OpenResponse>(answer, time);
        return _calls.RunAsync(scope, end => AnswerAsync(wire, caller, scope, watched, end), watched.Gone, () => watched.GoesOn);
    }

    private async Task<Outcome<Sent>> AnswerAsync(
        OpenRequest wire,
        Caller caller,
        CallScope scope,
        WatchedAnswer<OpenResponse> answer,
        CancellationToken end
    )
    {
        byte[] row = store.Rows.Of(profile.AccountOf(caller, wire.VaultId));
        if (wire.Since > long.MaxValue)
        {
            throw RefusedException.Invalid("since", "the counter of a Change");
        }

        var holder = scope.Holder as PassHolder;
        if (holder is not null)
        {
            await passes.NoteOpenAsync(holder, scope);
        }

        // Answers may use half of the disk's reserve: the owner of an account must be able to open it on a full disk, to delete something.
        using var spool = new Spool(store.Contents, profile.Quotas.ReserveBytes / 2);
        using var waiting = CancellationTokenSource.CreateLinkedTokenSource(scope.Waiting, end);
        UnreplicatedEntry? newest = await reads.ReadAsync(
            caller,
            sql => holder is null ? Write(sql, row, wire, spool) : WriteOwn(sql, holder, wire, spool),
            waiting.Token
        );
        await failover.SecureAsync(newest, waiting.Token);
        foreach (OpenResponse message in spool.Read(OpenResponse.Parser))
        {
            await answer.SendAsync(message, end);
        }

        return Sent.All;
    }

    private UnreplicatedEntry? Write(Sql sql, byte[] row, OpenRequest wire, Spool spool)
    {
        AccountHead head = AccountTable.Find(sql, row);
        var open = new OpenAnswer(sql, head, profile.Quotas, spool.Add) { HasGrants = !wire.WithoutGrants };
        if (wire.GrantsAfter == 0)
        {
            open.Write((long)wire.Since, time.GetUtcNow().ToUnixTimeMilliseconds());
        }
        else
        {
            open.WriteMoreGrants(wire.GrantsAfter);
        }

        return head.Counter > (long)wire.Since ? failover.Note(sql, row) : null;
    }

    private UnreplicatedEntry? WriteOwn(Sql sql, PassHolder holder, OpenRequest wire, Spool spool)
    {
        var open = new OpenAnswer(sql, PassAccess.AccountOf(sql, holder), profile.Quotas, spool.Add) { HasGrants = false };
        open.WriteOwn((long)wire.Since, time.GetUtcNow().ToUnixTimeMilliseconds());
        return failover.Note(sql, holder.Row);
    }
}
