using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using System.Net.Http.Headers;
using System.Net.Sockets;
using System.Text.RegularExpressions;
using JsonNode = System.Text.Json.Nodes.JsonNode;
using JsonObject = System.Text.Json.Nodes.JsonObject;

namespace Custodian.Testing;

/// <summary>A request to KMS, such as <c>Decrypt</c> with its JSON.</summary>
internal sealed record KmsCall(string Action, JsonNode Request);

/// <summary>An answer that the proxy gives in place of moto.</summary>
internal sealed record KmsFault(int Status, string Code)
{
    internal static KmsFault Throttled { get; } = new(400, "ThrottlingException");

    internal static KmsFault Denied { get; } = new(400, "AccessDeniedException");

    internal static KmsFault NotFound { get; } = new(400, "NotFoundException");

    internal static KmsFault Internal { get; } = new(500, "KMSInternalException");

    /// <summary>No answer at all.</summary>
    internal static KmsFault Silence { get; } = new(0, "");
}

/// <summary>An empty AWS account in moto, behind a proxy on loopback that records requests and can fail them.</summary>
/// <remarks>
/// The proxy stands in for AWS where moto differs from AWS's documentation. It refuses to use a key that is disabled or waits for deletion.
/// It gives aliases in pages. It also signs with keys of its own, because moto hashes a digest again. Neither of them checks IAM policies.
/// </remarks>
internal sealed partial class Moto : IDisposable
{
    internal const string Region = "eu-west-1";

    private const string JsonType = "application/x-amz-json-1.1";

    private static readonly HttpClient Http = new(new SocketsHttpHandler { UseProxy = false }) { Timeout = Patience.Limit };
    private static readonly Lazy<(Process Process, string Address)> Server = new(StartServer);

    private readonly string _account = RandomNumberGenerator.GetString("123456789", 12);
    private readonly ConcurrentDictionary<string, string> _refusals = [];
    private readonly ConcurrentDictionary<string, ECParameters> _signers = [];
    private readonly ConcurrentQueue<KmsCall> _calls = [];
    private readonly HttpListener _listener;

    internal Moto()
    {
        _ = Server.Value;
        (_listener, Endpoint) = Listen();
        _ = Task.Run(ServeAsync);
    }

    internal string Endpoint { get; }

    /// <summary>Variables that give the AWS SDK made-up credentials, and keep it from all other sources and addresses.</summary>
    internal Dictionary<string, string> Environment =>
        new()
        {
            ["AWS_ACCESS_KEY_ID"] = "made-up",
            ["AWS_SECRET_ACCESS_KEY"] = "made-up",
            ["AWS_SESSION_TOKEN"] = "",
            ["AWS_EC2_METADATA_DISABLED"] = "true",
            ["AWS_CONFIG_FILE"] = "/dev/null",
            ["AWS_SHARED_CREDENTIALS_FILE"] = "/dev/null",
            ["AWS_PROFILE"] = "",
            ["AWS_WEB_IDENTITY_TOKEN_FILE"] = "",
            ["AWS_CONTAINER_CREDENTIALS_RELATIVE_URI"] = "",
            ["AWS_CONTAINER_CREDENTIALS_FULL_URI"] = "",
            ["AWS_REGION"] = Region,
            ["AWS_ENDPOINT_URL"] = Endpoint,
            ["AWS_ENDPOINT_URL_STS"] = Endpoint,
        };

    /// <summary>Chooses the requests that fail.</summary>
    internal Func<KmsCall, KmsFault?> Fault { get; set; } = _ => null;

    /// <summary>The most aliases in one answer.</summary>
    internal int PageSize { get; set; } = 100;

    /// <summary>Returns the requests since the last call of this method. Those of <see cref="AdministerAsync"/> do not count.</summary>
    internal List<KmsCall> TakeCalls()
    {
        List<KmsCall> taken = [];
        while (_calls.TryDequeue(out KmsCall? call))
        {
            taken.Add(call);
        }

        return taken;
    }

    /// <summary>Sends a request as the account's administrator.</summary>
    internal async Task<JsonNode> AdministerAsync(string action, object request)
    {
        (int status, string answer) = await AnswerAsync(new KmsCall(action, System.Text.Json.JsonSerializer.SerializeToNode(request)!));
        Assert.True(status == 200, answer);
        return JsonNode.Parse(answer)!;
    }

    internal async Task<string> KeyIdAsync(string alias) =>
        (string)(await AdministerAsync("DescribeKey", new { KeyId = alias }))["KeyMetadata"]!["KeyId"]!;

    public void Dispose() => _listener.Close();

    /// <summary>All accounts share one server. Its shell ends it when this process ends, because its input then closes.</summary>
    private static (Process, string) StartServer()
    {
        string program = Installed.Find("moto_server") ?? throw new FileNotFoundException("this test needs the moto of tests/run.sh --all");
        var start = new ProcessStartInfo("/bin/sh", ["-c", "\"$0\" -H 127.0.0.1 -p 0 2>&1 & exec >&-; read -r _; kill $!", program])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            Environment = { ["AWS_EC2_METADATA_DISABLED"] = "true" },
        };
        var process = Process.Start(start)!;
        var said = new StringBuilder();
        while (process.StandardOutput.ReadLine() is { } line)
        {
            said.AppendLine(line);
            if (Address().Match(line) is { Success: true } address)
            {
                _ = process.StandardOutput.BaseStream.CopyToAsync(Stream.Null);
                return (process, address.Value);
            }
        }

        throw new InvalidOperationException($"moto does not start:\n{said}");
    }

    /// <summary>An HttpListener cannot choose a free port itself.</summary>
    private static (HttpListener, string) Listen()
    {
        for (int tries = 1; ; tries++)
        {
            using var free = new TcpListener(IPAddress.Loopback, 0);
            free.Start();
            string endpoint = $"http://{free.LocalEndpoint}";
            free.Stop();
            var listener = new HttpListener { Prefixes = { $"{endpoint}/" } };
            try
            {
                listener.Start();
                return (listener, endpoint);
            }
            catch (HttpListenerException) when (tries < 10)
            {
                // Another process has taken the port meanwhile.
            }
        }
    }

    private static (int, string) Refusal(int status, string code) =>
        (status, new JsonObject { ["__type"] = code, ["message"] = "the proxy says so" }.ToJsonString());

    private async Task ServeAsync()
    {
        while (_listener.IsListening)
        {
            _ = RespondAsync(await _listener.GetContextAsync());
        }
    }

    private async Task RespondAsync(HttpListenerContext context)
    {
        using var reader = new StreamReader(context.Request.InputStream);
        string body = await reader.ReadToEndAsync();
        string? target = context.Request.Headers["X-Amz-Target"];

        // Only STS sends a form.
        KmsCall call = target is null ? new("sts", body) : new(target.Split('.')[1], JsonNode.Parse(body)!);
        _calls.Enqueue(call);
        KmsFault? fault = Fault(call);
        if (fault == KmsFault.Silence)
        {
            return;
        }

        (int status, string answer) =
            fault is not null ? Refusal(fault.Status, fault.Code)
            : target is null ? await ForwardAsync("sts", null, body)
            : await AnswerAsync(call);
        context.Response.StatusCode = status;
        context.Response.ContentType = target is null ? "text/xml" : JsonType;
        context.Response.Close(Encoding.UTF8.GetBytes(answer), willBlock: false);
    }

    private async Task<(int Status, string Body)> AnswerAsync(KmsCall call)
    {
        string key = ((string?)call.Request["KeyId"] ?? "").Split('/')[^1];
        if (call.Action is "Encrypt" or "Decrypt" or "Sign" or "GetPublicKey" && _refusals.TryGetValue(key, out string? code))
        {
            return Refusal(400, code);
        }

        (int status, string body) = await ForwardAsync("kms", call.Action, call.Request.ToJsonString());
        if (status != 200)
        {
            return (status, body);
        }

        JsonNode answer = JsonNode.Parse(body.StartsWith('{') ? body : "{}")!;
        Amend(call, key, answer);
        return (status, answer.ToJsonString());
    }

    private void Amend(KmsCall call, string key, JsonNode answer)
    {
        switch (call.Action)
        {
            case "DisableKey" or "CancelKeyDeletion":
                _refusals[key] = "DisabledException";
                break;
            case "ScheduleKeyDeletion":
                _refusals[key] = "KMSInvalidStateException";
                break;
            case "EnableKey":
                _refusals.TryRemove(key, out _);
                break;
            case "GetPublicKey":
                answer["PublicKey"] = WithSigner(key, signer => signer.ExportSubjectPublicKeyInfo());
                break;
            case "Sign" when (string?)call.Request["MessageType"] == "DIGEST":
                byte[] digest = Convert.FromBase64String((string)call.Request["Message"]!);
                answer["Signature"] = WithSigner(key, signer => signer.SignHash(digest, DSASignatureFormat.Rfc3279DerSequence));
                break;
            case "ListAliases":
                var aliases = answer["Aliases"]!.AsArray();
                aliases.RemoveRange(0, ((string?)call.Request["Marker"] ?? "").Length);
                if (aliases.Count > PageSize)
                {
                    aliases.RemoveRange(PageSize, aliases.Count - PageSize);
                    (answer["Truncated"], answer["NextMarker"]) = (true, (string?)call.Request["Marker"] + new string('x', PageSize));
                }

                break;
        }
    }

    private string WithSigner(string key, Func<ECDsa, byte[]> use)
    {
        using var signer = ECDsa.Create(_signers.GetOrAdd(key, _ => Draw()));
        return Convert.ToBase64String(use(signer));

        static ECParameters Draw()
        {
            using var drawn = ECDsa.Create(ECCurve.NamedCurves.nistP256);
            return drawn.ExportParameters(includePrivateParameters: true);
        }
    }

    private async Task<(int, string)> ForwardAsync(string service, string? action, string body)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, Server.Value.Address)
        {
            Content = new StringContent(body, new MediaTypeHeaderValue(action is null ? "application/x-www-form-urlencoded" : JsonType)),
        };

        // moto reads the service and the region from this header, and checks no signature.
        request.Headers.TryAddWithoutValidation(
            "Authorization",
            $"AWS4-HMAC-SHA256 Credential=made-up/20260101/{Region}/{service}/aws4_request, SignedHeaders=host, Signature=0"
        );
        request.Headers.Add("x-moto-account-id", _account);
        if (action is not null)
        {
            request.Headers.Add("X-Amz-Target", $"TrentService.{action}");
        }

        using HttpResponseMessage response = await Http.SendAsync(request);
        return ((int)response.StatusCode, await response.Content.ReadAsStringAsync());
    }

    [GeneratedRegex(@"http://127\.0\.0\.1:[1-9]\d*")]
    private static partial Regex Address();
}
