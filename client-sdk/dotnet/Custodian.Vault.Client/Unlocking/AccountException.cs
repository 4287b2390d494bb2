using Custodian.Client;

namespace Custodian.Vault;

/// <summary>Why an account refuses a step. More may be added.</summary>
public enum AccountProblem
{
    /// <summary>The user has a key or a vault already.</summary>
    NotNew,

    /// <summary>The given or recovered key is not the key of the user's vault or account.</summary>
    OtherKey,

    /// <summary>A key of fewer than 32 bytes opens no vault.</summary>
    ShortKey,

    /// <summary>This sheet is not the user's own, or its key does not open their vault.</summary>
    OtherSheet,

    /// <summary>The user's key is not with the service, or may not be stored there.</summary>
    NotAtService,

    /// <summary>The service's nodes failed.</summary>
    ServiceFails,

    /// <summary>The key has no secret, because the service or the user keeps it instead of custodians.</summary>
    NoSecret,

    /// <summary>The call needs the user's secret. Call <see cref="UnlockedAccount.ConfirmAsync"/> first.</summary>
    NeedsSecret,

    /// <summary>
    /// The forgotten secret cannot be changed, because the record's owner key is not stored. Offer to enrol the key again under a new
    /// secret.
    /// </summary>
    NeedsFreshStart,

    /// <summary>The user cannot make another fresh start, because all numbers for further enrolments are taken.</summary>
    NoFreeStart,

    /// <summary>Some custodians do not answer, and a deletion needs all of them.</summary>
    NodesMissing,

    /// <summary>The key stays, because it opens a vault that a reset has set aside.</summary>
    KeyStillNeeded,

    /// <summary>An earlier try has stored the key under another secret. Repeating the call with that secret finishes the try.</summary>
    EarlierSecret,
}

/// <summary>An account refuses a step. Servers fail with <see cref="CustodyException"/> or <see cref="VaultException"/>.</summary>
public sealed class AccountException : Exception
{
    internal AccountException(AccountProblem problem, Exception? cause = null)
        : base(Explain(problem), cause) => Problem = problem;

    /// <summary>Why the account has refused the step.</summary>
    public AccountProblem Problem { get; }

    internal static void ThrowIf(bool isRefused, AccountProblem problem)
    {
        if (isRefused)
        {
            throw new AccountException(problem);
        }
    }

    /// <summary>
    /// Wraps a failure of the service's nodes, so that the app does not show a message about custodians or a secret to a user who has
    /// neither. A rejected token is not wrapped.
    /// </summary>
    internal static Exception OfService(CustodyException failure) =>
        failure is TokenRejectedException ? failure : new AccountException(AccountProblem.ServiceFails, failure);

    private static string Explain(AccountProblem problem) =>
        problem switch
        {
            AccountProblem.NotNew => "the user has a key or a vault already; unlock it",
            AccountProblem.OtherKey => "this is another key than that of the user's vault or account",
            AccountProblem.ShortKey => "a key of fewer than 32 bytes opens no vault",
            AccountProblem.OtherSheet => "this sheet is not the user's own, or its key does not open their vault",
            AccountProblem.NotAtService => "the service must not keep or give this user's key",
            AccountProblem.ServiceFails => "the service's nodes failed; the inner exception says how",
            AccountProblem.NoSecret => "this key has no secret; to give the user one, call ReplaceKeyAsync with the goal Move",
            AccountProblem.NeedsSecret => "this needs the user's secret; call ConfirmAsync first",
            AccountProblem.NeedsFreshStart =>
                "no stored owner key can change this secret; if this is the user's present key, offer FreshStartAsync",
            AccountProblem.NoFreeStart => "the custodians keep a key under every number",
            AccountProblem.NodesMissing => "a deletion needs every custodian; nothing was deleted",
            AccountProblem.EarlierSecret => "an earlier try has stored the key under another secret; repeat the call with that secret",
            _ => "the key stays, because it opens a vault that a reset has set aside",
        };
}

internal static class ServiceFailures
{
    /// <inheritdoc cref="AccountException.OfService"/>
    internal static async Task<T> AtServiceAsync<T>(this Task<T> call)
    {
        try
        {
            return await call.ConfigureAwait(false);
        }
        catch (CustodyException failure) when (failure is not TokenRejectedException)
        {
            throw AccountException.OfService(failure);
        }
    }
}
