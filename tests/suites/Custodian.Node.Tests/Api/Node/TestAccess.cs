using System.Globalization;
using Custodian.Server;
using Microsoft.AspNetCore.Http;

namespace Custodian.Node.Tests.Api.Node;

/// <summary>
/// Accepts any bearer token and uses its first word as the subject's name. A last word <c>iat=N</c> gives its time.
/// Other tests check the rules for tokens.
/// </summary>
internal sealed class TestAccess
{
    internal const string WithoutScope = "without-scope";

    internal const string Expired = "expired";

    private const string Bearer = "Bearer ";

    private int _checks;

    /// <summary>How many tokens were checked.</summary>
    internal int Checks => _checks;

    /// <summary>A check that takes the place of this one; null for none.</summary>
    internal AccessCheck? Instead { get; set; }

    internal ValueTask<AccessDecision> CheckAsync(HttpContext context)
    {
        Interlocked.Increment(ref _checks);
        if (Instead is { } check)
        {
            return check(context);
        }

        string header = context.Request.Headers.Authorization.ToString();
        AccessDecision decision = header switch
        {
            Bearer + WithoutScope => new(null, new Refusal(RefusalReason.ScopeMissing)),
            Bearer + Expired => new(null, new Refusal(RefusalReason.TokenRejected, new FieldFault("exp", "in the future"))),
            _ when header.StartsWith(Bearer, StringComparison.Ordinal) => new(
                new Caller(ClientRecord.Issuer, header[Bearer.Length..].Split(' ')[0]),
                null
            )
            {
                Login = SHA256.HashData(Encoding.UTF8.GetBytes(header)),
                Issued = TimeIn(header, "iat") ?? 0,
                Authenticated = TimeIn(header, "auth_time"),
            },
            _ => new(null, new Refusal(RefusalReason.TokenRejected)),
        };
        return ValueTask.FromResult(decision);
    }

    private static long? TimeIn(string header, string claim) =>
        header.Split($" {claim}=") is [_, var rest] ? long.Parse(rest.Split(' ')[0], CultureInfo.InvariantCulture) : null;
}
