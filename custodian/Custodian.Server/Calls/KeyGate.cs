using System.Security.Cryptography;
using Custodian.Server.Limits;
using Custodian.Server.Tokens;

namespace Custodian.Server.Calls;

/// <summary>Checks a token that a key has signed in place of a login (sheets.md section 4). Thread-safe.</summary>
/// <remarks>
/// Any stranger can send such a token. So the key is looked up before any work on the curve, and only one lookup runs at a time: strangers
/// occupy at most one connection of the database. No address can take all slots in the queue for it.
/// </remarks>
/// <param name="keys">Null if the service takes no such tokens.</param>
internal sealed class KeyGate(
    FailureReading failures,
    ServiceProfile service,
    BoundedCallLog log,
    CallMetrics metrics,
    TimeProvider time,
    ILogger<KeyGate> logger,
    IKeyDirectory? keys = null
) : IDisposable
{
    private const int MostWaiting = 1024;

    /// <summary>More than the Reads that a vault takes of one account at once.</summary>
    private const int MostWaitingOfAddress = 128;

    private readonly KeyedSlots _waiting = new(MostWaiting, MostWaitingOfAddress, freeForEachHeld: 3);
    private readonly SemaphoreSlim _turn = new(1);

    /// <summary>The refusal of an unknown key and of a bad signature. It has no field, like that of a malformed token.</summary>
    internal static Refusal Unknown { get; } = new(RefusalReason.TokenRejected) { Note = "no key that this server knows has signed it" };

    /// <summary>The call's token, if it is a well-formed one of a key. Any other token goes to the check of logins.</summary>
    internal KeyToken? TokenOf(HttpContext context) =>
        keys is not null && TokenAccess.BearerOf(context) is { } text ? KeyToken.Read(text, keys.TokenType) : null;

    /// <summary>Never throws for anything a caller sent.</summary>
    internal async ValueTask<AccessDecision> CheckAsync(KeyToken token, HttpContext context, string method)
    {
        (KeyHolder? holder, Refusal? failure) = await LookUpAsync(waiting => FindInTurnAsync(token, waiting), context, method);
        if (holder is null || !token.IsSigned())
        {
            return new AccessDecision(null, failure ?? Unknown);
        }

        if (RefusalOf(token, method) is { } refusal)
        {
            return new AccessDecision(null, refusal);
        }

        (Caller? caller, failure) = await LookUpAsync(waiting => keys!.FindCallerAsync(holder, waiting), context, method);
        return new AccessDecision(caller, failure) { Login = SHA256.HashData(token.PublicKey), Holder = holder };
    }

    public void Dispose() => _turn.Dispose();

    private Refusal? RefusalOf(KeyToken token, string method) =>
        token.Audience != keys!.Audience
            ? new Refusal(RefusalReason.TokenRejected, new FieldFault("aud", $"{keys.Audience} and nothing else"))
            : LoginRules.RefusalOf(token.Issued, token.Expires, time.GetUtcNow())
                ?? (keys.Allows(method) ? null : new Refusal(RefusalReason.ScopeMissing, new FieldFault("typ", "that of a login")));

    private async ValueTask<(T? Found, Refusal? Failure)> LookUpAsync<T>(
        Func<CancellationToken, Task<T>> find,
        HttpContext context,
        string method
    )
        where T : class?
    {
        UInt128 address = ClientAddress.KeyOf(context.Connection.RemoteIpAddress);
        if (_waiting.TryTake(address) != SlotLimit.None)
        {
            metrics.Overloaded("key_lookups");
            return (null, Overload.Refusal);
        }

        try
        {
            using var limit = new CancellationTokenSource(service.LongestWait, time);
            using var waiting = CancellationTokenSource.CreateLinkedTokenSource(limit.Token, context.RequestAborted);
            return (await find(waiting.Token), null);
        }
        catch (Exception failure)
        {
            return (null, Read(failure, method));
        }
        finally
        {
            _waiting.GiveBack(address);
        }
    }

    private async Task<KeyHolder?> FindInTurnAsync(KeyToken token, CancellationToken waiting)
    {
        await _turn.WaitAsync(waiting);
        try
        {
            return await keys!.FindAsync(token, waiting);
        }
        finally
        {
            _turn.Release();
        }
    }

    /// <summary>Turns every exception into what a stranger may know of it.</summary>
    private Refusal Read(Exception failure, string method)
    {
        using var scope = new CallScope(RequestId.Draw(), CancellationToken.None);
        Refusal? refusal = failure switch
        {
            OperationCanceledException => Overload.Refusal,
            RefusedException refused => refused.Refusal,

            // The stop did not wait any longer for this call, and has closed the database.
            ObjectDisposedException => new Refusal(RefusalReason.StorageUnavailable),
            _ => failures(failure, method, scope),
        };
        if (refusal is null)
        {
            CallLog.Faulted(log.For(logger, scope), failure, method, scope.RequestId);
        }

        return refusal ?? new Refusal(RefusalReason.StorageUnavailable);
    }
}
