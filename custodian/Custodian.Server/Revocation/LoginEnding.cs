using Custodian.Server.Calls;
using Custodian.Server.Data;
using Custodian.Server.Log;
using Custodian.Server.Tokens;

namespace Custodian.Server.Revocation;

/// <summary>
/// The part of EndLogins that node and vault share (login.md, "Ending logins"). It is one transaction. After a crash, the same call
/// succeeds if it is repeated.
/// </summary>
/// <remarks>The call does not count among the account's writes, because a thief could use those up. It needs no such limit: only a newer
/// login makes it write.</remarks>
internal sealed class LoginEnding(ServerStore store, EndedLogins ended)
{
    /// <summary>How long the answer waits for the other replicas.</summary>
    private static readonly TimeSpan SpreadTime = 4 * EndedLoginWatch.Interval;

    /// <summary>Registers this, and what refuses the ended logins. The server must register ServerStore.</summary>
    internal static void Add(IServiceCollection services)
    {
        services.AddSingleton(provider => new EndedLogins(provider.GetRequiredService<ServerStore>().NameOf));
        services.AddLoop<EndedLoginWatch>();
        services.AddSingleton<LoginEnding>();
    }

    /// <summary>Ends the caller's older logins.</summary>
    /// <param name="answer">Makes the answer in the same transaction, and may write too.</param>
    /// <exception cref="StorageException">Nothing was written, or the outcome is unknown.</exception>
    internal async Task<T> EndAsync<T>(Caller caller, CallScope scope, Func<Sql, Written<T>> answer)
    {
        byte[] person = store.NameOf(caller);
        T result = await store.Database.WriteAsync(sql => Write(sql, person, scope, answer), WriteTurn.Patient, scope.Waiting);
        ended.Add(person, scope.Issued);
        if (scope.Authenticated is { } authenticated)
        {
            ended.AddAuthentication(person, authenticated);
        }

        if (store.Database.Options.IsShared)
        {
            // The ending is stored, so no deadline may turn this wait into a refusal.
            await Task.Delay(SpreadTime, TimeProvider.System, CancellationToken.None);
        }

        return result;
    }

    private Written<T> Write<T>(Sql sql, byte[] person, CallScope scope, Func<Sql, Written<T>> answer)
    {
        Written<T> written = answer(sql);
        long nowMs = store.Database.Options.Clock.GetUtcNow().ToUnixTimeMilliseconds();
        bool isChanged = EndedLoginTable.TryAdd(sql, person, scope.Issued, nowMs);
        isChanged |= scope.Authenticated is { } time && EndedLoginTable.TryAddAuthentication(sql, person, time, nowMs);
        return isChanged ? written with { Effect = WriteEffect.Changed } : written;
    }
}
