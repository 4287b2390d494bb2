using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text;
using Duende.IdentityModel.OidcClient.Browser;

namespace Custodian.Client.Access;

/// <summary>
/// The system's browser, which brings the provider's answer back to a port of this machine (RFC 8252 section 7.3). An embedded browser
/// could read the password, so there is none.
/// <para>
/// Other users of the machine can read the arguments of the program that opens the browser. If the provider's address were among them,
/// another user could log in there first, and this device would be logged in as that user. So the browser gets an address of this port, where
/// browsers of other users are turned away, if the system tells whose they are. The first browser that opens the address gets a cookie, and
/// only a browser with the cookie is sent on to the provider.
/// </para>
/// </summary>
internal sealed class LoopbackBrowser : IBrowser, IDisposable
{
    /// <summary>The error if another browser opened the login first.</summary>
    internal const string TwoBrowsers = "two browsers opened the login";

    private const int Tries = 10;
    private const string Start = "/login";
    private const string CookieName = "custodian-login";

    private const string Page = """
        <!doctype html><meta charset="utf-8"><title>Custodian</title><p>Done here. You can close this page and go back.
        """;

    private const string OtherPage = """
        <!doctype html><meta charset="utf-8"><title>Custodian</title><p>Another browser has opened this login already,
        so it is ended. Log in again, and open the address in one browser only.
        """;

    private const string ForeignPage = """
        <!doctype html><meta charset="utf-8"><title>Custodian</title><p>Another user of this machine has begun this login.
        Open the address in a browser of that user.
        """;

    private readonly string _cookie = RandomNumberGenerator.GetHexString(32, lowercase: true);
    private readonly Action<Uri> _open;
    private readonly Func<int, int, bool> _isForeign;
    private readonly HttpListener _listener;

    /// <summary>Begins to listen.</summary>
    /// <param name="open">Shows an address to the user.</param>
    /// <param name="isForeign">See <see cref="LoopbackOwnerCheck.IsOfAnotherUser(int, int)"/>, which is the default.</param>
    /// <param name="ports">It listens at the first of these that is free. Without them, at any free port.</param>
    /// <exception cref="LoginException">No port is free.</exception>
    internal LoopbackBrowser(Action<Uri> open, Func<int, int, bool>? isForeign = null, IReadOnlyList<int>? ports = null)
    {
        (_open, _isForeign) = (open, isForeign ?? LoopbackOwnerCheck.IsOfAnotherUser);
        (_listener, RedirectUri) = Listen(ports ?? []);
    }

    /// <summary>The address to which the provider sends the browser.</summary>
    internal string RedirectUri { get; }

    /// <summary>The redirect address with this port.</summary>
    internal static string AddressAt(int port) => $"http://127.0.0.1:{port}/";

    /// <summary>Takes the user to the provider's address, and gives the query with which the browser came back.</summary>
    /// <exception cref="LoginException">Another browser opened the login first.</exception>
    internal async Task<string> BrowseAsync(string start, CancellationToken cancellation)
    {
        BrowserResult result = await InvokeAsync(new BrowserOptions(start, RedirectUri), cancellation).ConfigureAwait(false);
        return result.IsError
            ? throw new LoginException(
                "another browser opened this login first, so it was ended; open the address in one browser only",
                isEnded: true
            )
            : result.Response;
    }

    public async Task<BrowserResult> InvokeAsync(BrowserOptions options, CancellationToken cancellationToken = default)
    {
        _open(new Uri(RedirectUri.TrimEnd('/') + Start));
        bool isOpened = false;
        while (true)
        {
            HttpListenerContext context = await _listener.GetContextAsync().WaitAsync(cancellationToken).ConfigureAwait(false);
            HttpListenerRequest request = context.Request;
            bool isKnown = request.Cookies[CookieName]?.Value == _cookie;
            if (_isForeign(request.LocalEndPoint.Port, request.RemoteEndPoint.Port))
            {
                context.Response.StatusCode = (int)HttpStatusCode.Forbidden;
                await AnswerAsync(context.Response, ForeignPage).ConfigureAwait(false);
            }
            else if (request.Url?.AbsolutePath == Start && (isKnown || !isOpened))
            {
                isOpened = true;
                context.Response.Headers.Add("Set-Cookie", $"{CookieName}={_cookie}; HttpOnly; SameSite=Lax; Path=/");
                context.Response.Redirect(options.StartUrl);
                await AnswerAsync(context.Response, "").ConfigureAwait(false);
            }
            else if (request.Url?.AbsolutePath == Start)
            {
                await AnswerAsync(context.Response, OtherPage).ConfigureAwait(false);
                return new BrowserResult { ResultType = BrowserResultType.UnknownError, Error = TwoBrowsers };
            }
            else if (isKnown && request.Url?.AbsolutePath == "/" && request.QueryString["state"] is not null)
            {
                await AnswerAsync(context.Response, Page).ConfigureAwait(false);
                return new BrowserResult { ResultType = BrowserResultType.Success, Response = request.Url.Query };
            }
            else
            {
                // Browsers ask for an icon too.
                context.Response.StatusCode = 404;
                await AnswerAsync(context.Response, "").ConfigureAwait(false);
            }
        }
    }

    /// <summary>Stops listening.</summary>
    public void Dispose() => _listener.Close();

    private static async Task AnswerAsync(HttpListenerResponse response, string page)
    {
        try
        {
            byte[] content = Encoding.UTF8.GetBytes(page);
            response.ContentType = "text/html";

            // Without a length the answer would end in a chunk, which a browser can take for the start of the next one.
            response.ContentLength64 = content.Length;
            await response.OutputStream.WriteAsync(content).ConfigureAwait(false);
            response.Close();
        }
        catch (Exception error) when (error is HttpListenerException or IOException)
        {
            // The browser has gone; its question was read.
        }
    }

    /// <summary>HttpListener cannot choose a free port, and another program may take the one that was free.</summary>
    private static (HttpListener Listener, string Address) Listen(IReadOnlyList<int> ports)
    {
        foreach (int port in ports.Count > 0 ? ports : Enumerable.Range(0, Tries).Select(_ => FreePort()))
        {
            HttpListener listener = new() { Prefixes = { AddressAt(port) } };
            try
            {
                listener.Start();
                return (listener, AddressAt(port));
            }
            catch (HttpListenerException)
            {
                listener.Abort();
            }
        }

        string needed = ports.Count > 0 ? $"port {string.Join(" or ", ports)}" : "a port";
        throw new LoginException(
            $"the login needs {needed} of this device, which is in use; end other logins that are waiting",
            isEnded: true
        );
    }

    private static int FreePort()
    {
        using TcpListener port = new(IPAddress.Loopback, 0);
        port.Start();
        return ((IPEndPoint)port.LocalEndpoint).Port;
    }
}
