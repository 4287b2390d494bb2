using Custodian.Server.Calls;
using Custodian.Server.Tokens;

namespace Custodian.Trial;

/// <summary>Checks each call's token with a real server's code. The test service behind this gate believes any login.</summary>
/// <param name="keyTokenType">The type of a recovery sheet's tokens. The service verifies these, because it has their keys.</param>
internal sealed class TokenGate(string server, TokenAccess access, string keyTokenType)
{
    internal async Task InvokeAsync(HttpContext context, RequestDelegate next)
    {
        if (TokenAccess.BearerOf(context) is { } token && KeyToken.Read(token, keyTokenType) is not null)
        {
            await PassOnAsync(token);
            return;
        }

        AccessDecision decision = await access.CheckAsync(context);
        if (decision.Caller is { } caller)
        {
            await PassOnAsync(TestTokens.For(server, caller.Subject, caller.Issuer, issued: decision.Issued));
            return;
        }

        // The answer hides the cause unless the issuer has signed the token. So the developer needs this line.
        Refusal refusal = decision.Refusal!;
        string? cause = refusal.Fault?.ToString() ?? refusal.Note?.Replace("the setting 'issuers'", "--issuer", StringComparison.Ordinal);
        Terminal.Note($"{server} refused a token: {cause}");
        await RefusalStatus.WriteAsync(context.Response, RefusedCall.Of(refusal), context.TraceIdentifier);

        Task PassOnAsync(string bearer)
        {
            context.Request.Headers.Authorization = $"Bearer {bearer}";
            return next(context);
        }
    }
}
