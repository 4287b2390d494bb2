using Custodian.Server.Limits;

namespace Custodian.Server.Calls;

/// <summary>
/// Lets the pages of <see cref="WebOrigins"/> call the service (CORS), and turns other pages away. It stands in front of gRPC-web, which
/// hands a call on to <see cref="CallGate"/> like any other. A request without an origin comes from no page, and passes.
/// </summary>
internal sealed class BrowserGate(
    WebOrigins origins,
    ServiceProfile service,
    CallRates rates,
    TimeProvider time,
    ILogger<BrowserGate> logger
)
{
    private const string AllowedHeaders = "authorization, content-type, grpc-timeout, x-grpc-web, x-user-agent";
    private const string ExposedHeaders = $"grpc-status, grpc-message, {RefusalStatus.DetailsTrailer}, {RequestId.Trailer}";

    /// <summary>Chromium remembers a preflight no longer than this.</summary>
    private const string PreflightSeconds = "7200";

    private readonly PathString _methods = new($"/{service.Name}");
    private readonly Throttle _strangers = new(time);

    internal Task InvokeAsync(HttpContext context, RequestDelegate next)
    {
        if (!context.Request.Path.StartsWithSegments(_methods))
        {
            return next(context);
        }

        string? origin = context.Request.Headers.Origin;
        bool isListed = origin is not null && origins.Contains(origin);
        if (isListed)
        {
            Admit(context.Response, origin);
        }
        else if (origin is not null && _strangers.Take() is { } suppressed)
        {
            // The browser hides this refusal from the page, so only the log can explain it.
            CallLog.OriginRefused(logger, SafeText.Quote(origin), suppressed);
        }

        if (origin is not null && !isListed && HttpMethods.IsGet(context.Request.Method))
        {
            // No call is a GET. By this empty refusal, a page can tell an unlisted origin from a load balancer's error page.
            context.Response.Headers.AccessControlAllowOrigin = "*";
        }

        if (OwnAnswer(context.Request, isStranger: origin is not null && !isListed) is not { } status)
        {
            return next(context);
        }

        // This request never reaches CallGate, so it counts here.
        Answer(
            context.Response,
            rates.ByAddress(context.Connection.RemoteIpAddress) is null ? status : StatusCodes.Status429TooManyRequests
        );
        return Task.CompletedTask;
    }

    /// <returns>The HTTP status for a request that is no call; else null.</returns>
    private static int? OwnAnswer(HttpRequest request, bool isStranger) =>
        isStranger ? StatusCodes.Status403Forbidden
        : HttpMethods.IsOptions(request.Method) ? StatusCodes.Status204NoContent
        : IsBase64(request.ContentType) || IsBase64(request.Headers.Accept) ? StatusCodes.Status415UnsupportedMediaType
        : null;

    // The text form of gRPC-web would copy key material into buffers that nobody zeroes. No browser of today needs it.
    private static bool IsBase64(string? mediaTypes) =>
        mediaTypes?.Contains("application/grpc-web-text", StringComparison.OrdinalIgnoreCase) == true;

    /// <summary>Lets a page of this origin read the answer.</summary>
    internal static void Admit(HttpResponse response, string? origin)
    {
        response.Headers.AccessControlAllowOrigin = origin;
        response.Headers.AccessControlExposeHeaders = ExposedHeaders;
        response.Headers.Vary = "Origin";
    }

    /// <summary>Answers a request that is no call. The status 204 answers a preflight.</summary>
    internal static void Answer(HttpResponse response, int status)
    {
        response.StatusCode = status;
        if (status == StatusCodes.Status204NoContent)
        {
            response.Headers.AccessControlAllowMethods = HttpMethods.Post;
            response.Headers.AccessControlAllowHeaders = AllowedHeaders;
            response.Headers.AccessControlMaxAge = PreflightSeconds;
        }
    }
}
