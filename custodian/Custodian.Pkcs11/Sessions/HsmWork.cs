namespace Custodian.Pkcs11.Sessions;

/// <summary>Work for a session, in the pool's queue.</summary>
internal interface IHsmWork
{
    /// <summary>
    /// Does the work and tells the caller. An exception from here ends the process, so that the node knows that nothing was answered.
    /// </summary>
    void Execute(SessionLease lease);
}

/// <summary>An operation whose caller waits for its result.</summary>
internal sealed class HsmWork<T>(Func<SessionLease, T> operation)
    : TaskCompletionSource<T>(TaskCreationOptions.RunContinuationsAsynchronously),
        IHsmWork
{
    public void Execute(SessionLease lease)
    {
        try
        {
            SetResult(operation(lease));
        }
        catch (Exception e)
        {
            SetException(e);
        }
    }
}
