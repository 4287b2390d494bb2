using System.Collections.Concurrent;

namespace Custodian.Client.Testing;

/// <summary>The logins that one server refuses after EndLogins (login.md, "Ending logins"). Thread-safe.</summary>
internal sealed class EndedLogins
{
    private readonly ConcurrentDictionary<(string Issuer, string Subject), long> _oldestTaken = [];

    /// <summary>Ends the logins of this person that are older than this one.</summary>
    internal void EndBefore(TestTokens.Claims login) =>
        _oldestTaken.AddOrUpdate((login.Issuer, login.Subject), login.Issued, (_, former) => Math.Max(former, login.Issued));

    /// <summary>Throws the refusal of a real server if this login was ended.</summary>
    internal void RefuseIfEnded(TestTokens.Claims login)
    {
        if (login.Issued < _oldestTaken.GetValueOrDefault((login.Issuer, login.Subject)))
        {
            throw RefusedCall.Because(
                RefusalReason.TokenRejected,
                field: LoginFaults.Ended,
                expected: "at least as new as the login that ended the others; log in again"
            );
        }
    }
}
