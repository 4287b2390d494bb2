using Custodian.Server.Tokens;

namespace Custodian.Node.Host;

/// <summary>Guards a database that has accounts but no <see cref="SubjectClaims"/>. All its accounts are named by <c>sub</c>.</summary>
internal static class FirstSubjectClaim
{
    private const string First = "sub";

    /// <exception cref="OperatorException">The database has such accounts, and an issuer has another claim.</exception>
    /// <exception cref="StorageException">The database cannot be read.</exception>
    internal static async Task RequireAsync(NodeRuntime runtime, CancellationToken cancellation)
    {
        DatabaseOptions database = runtime.Store.Database.Options;

        // A copy that was restored has no such file beside it, whatever its claims are.
        if (
            runtime.Configuration.Issuers.Any(issuer => issuer.Tokens.SubjectClaim != First)
            && KeptClaims.Read(database) is null
            && await runtime.Store.ReadStatusAsync(cancellation) is { Accounts: > 0, Restoration: null }
        )
        {
            throw new OperatorException(
                $"{KeptClaims.PlaceOf(database)} is {(database.IsShared ? "empty" : "missing")}, and the database has accounts of a version that named all users by '{First}'; start the node once with the "
                    + $"issuers that it had, each with subject_claim '{First}'; then add new issuers with a claim of their own"
            );
        }
    }
}
