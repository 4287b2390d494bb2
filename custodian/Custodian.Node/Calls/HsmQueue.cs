using Custodian.Server.Calls;
using Custodian.Server.Limits;

namespace Custodian.Node.Calls;

/// <summary>An admission to the HSM that counts for its user until it is disposed.</summary>
internal sealed class HsmUserSlot(HsmAdmission admission, Action leave) : IDisposable
{
    internal HsmAdmission Admission => admission;

    public void Dispose()
    {
        admission.Dispose();
        leave();
    }
}

/// <summary>
/// Admits calls to the HSM. The HSM does not know users, so one user with many calls could block the
/// others. Therefore each user gets only a part of the HSM's slots. Their other calls wait in a queue of their own. One access token gets
/// only a part of what its user has, so whoever has another token of the user cannot keep the user's own devices out. In the common queue,
/// <see cref="HsmTurnRule"/> gives the order.
/// </summary>
/// <remarks>Counts by user and not by account, because a user can have many accounts: one for each set_id.</remarks>
internal sealed class HsmQueue(IHsm hsm, HsmLimits limits, CallMetrics metrics, TimeProvider time)
{
    private const int RememberedUsers = 65_536;

    private readonly Buckets _recent = new(HsmTurnRule.Recent, RememberedUsers, time);
    private readonly AccountQueues<UInt128> _users = new(limits.PlacesOfAccount, limits.CallsOfAccount);
    private readonly AccountQueues<UInt128> _logins = new(limits.PlacesOfLogin, limits.CallsOfLogin);

    /// <summary>Waits for a slot.</summary>
    /// <exception cref="RefusedException">OVERLOADED: there is none in time. The call has changed nothing.</exception>
    internal async ValueTask<HsmUserSlot> EnterAsync(CallScope scope, HsmPurpose purpose)
    {
        (_, UInt128 user, UInt128 login) = scope.Origin;
        if (!await EnterOwnQueuesAsync(user, login, scope.Waiting))
        {
            throw NoPlace("account_hsm_calls");
        }

        try
        {
            HsmTurn turn = HsmTurnRule.Decide(purpose, _recent.TakenOf(user), scope.Origin.IsThrottled, limits.HeavyPlaces);
            HsmAdmission admission = await hsm.AdmitAsync(turn, scope.Waiting) ?? throw NoPlace("hsm");

            // A refused call does not count, so nobody becomes heavy by trying again.
            _recent.Take(user);
            return new HsmUserSlot(admission, Leave);
        }
        catch
        {
            Leave();
            throw;
        }

        void Leave()
        {
            _users.Leave(user);
            _logins.Leave(login);
        }
    }

    private async ValueTask<bool> EnterOwnQueuesAsync(UInt128 user, UInt128 login, CancellationToken waiting)
    {
        using var limit = new CancellationTokenSource(limits.Wait, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(waiting, limit.Token);
        try
        {
            return await _logins.EnterAsync(login, either.Token) && await EnterQueueOfAsync(user, login, either.Token);
        }
        catch (OperationCanceledException) when (!waiting.IsCancellationRequested)
        {
            return false;
        }
    }

    private async ValueTask<bool> EnterQueueOfAsync(UInt128 user, UInt128 login, CancellationToken waiting)
    {
        bool isIn = false;
        try
        {
            return isIn = await _users.EnterAsync(user, waiting);
        }
        finally
        {
            if (!isIn)
            {
                _logins.Leave(login);
            }
        }
    }

    private RefusedException NoPlace(string limit)
    {
        metrics.Overloaded(limit);
        return new RefusedException(Overload.Refusal);
    }
}
