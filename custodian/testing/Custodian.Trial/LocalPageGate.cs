using Custodian.Server.Calls;

namespace Custodian.Trial;

/// <summary>Lets programs and pages of this machine call a trial (CORS), and refuses every other site that the developer visits.</summary>
internal static class LocalPageGate
{
    internal static Task InvokeAsync(HttpContext context, RequestDelegate next)
    {
        string? origin = context.Request.Headers.Origin;
        context.Response.Headers.CacheControl = "no-store";

        // A site can point its own name at 127.0.0.1, so the request's host must be local too.
        if (new[] { origin, $"http://{context.Request.Headers.Host}" }.OfType<string>().FirstOrDefault(IsForeign) is { } stranger)
        {
            Terminal.Note($"refused {SafeText.Quote(stranger)}: a trial serves only localhost");
            BrowserGate.Answer(context.Response, StatusCodes.Status403Forbidden);
            return Task.CompletedTask;
        }

        BrowserGate.Admit(context.Response, origin);
        if (HttpMethods.IsOptions(context.Request.Method))
        {
            BrowserGate.Answer(context.Response, StatusCodes.Status204NoContent);
            return Task.CompletedTask;
        }

        return next(context);
    }

    private static bool IsForeign(string origin) => PageOrigin.Of(origin) is not { } valid || !PageOrigin.IsLocal(new Uri(valid));
}
