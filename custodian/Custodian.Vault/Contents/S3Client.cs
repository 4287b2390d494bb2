using System.Diagnostics;
using Amazon.Runtime;
using Amazon.Runtime.Internal;
using Amazon.S3;
using Custodian.Platform.Connecting;
using Custodian.Server.Settings;

namespace Custodian.Vault.Service.Contents;

/// <summary>
/// Amazon's client, bound to the settings. By itself, it would take credentials and addresses from variables, from files in the home
/// folder and from the machine's metadata service.
/// </summary>
internal sealed class S3Client : AmazonS3Client
{
    /// <summary>The header with the SHA-256 of a request's body. Amazon's S3 refuses any other bytes; not every store does.</summary>
    internal const string HashHeader = "x-amz-content-sha256";

    /// <summary>The limit for the XML of a bucket's lifecycle rules, in bytes. Amazon's S3 allows 1,000 rules.</summary>
    private const int LongestRules = 4 << 20;

    private readonly Connections _connections;

    private S3Client(AWSCredentials credentials, S3Settings settings, Connections connections)
        : base(credentials, Configure(settings, connections)) => _connections = connections;

    /// <summary>Reads the files that the settings name. Sends nothing yet.</summary>
    /// <exception cref="OperatorException">One of the files cannot be used.</exception>
    internal static S3Client Open(S3Settings settings)
    {
        // The SDK has no other switches for these. They change only .NET's copy of the variables.
        Environment.SetEnvironmentVariable("AWS_EC2_METADATA_DISABLED", "true");
        Environment.SetEnvironmentVariable("AWS_CSM_ENABLED", "false");
        Environment.SetEnvironmentVariable("AWS_CONFIG_FILE", "/dev/null");
        Environment.SetEnvironmentVariable("AWS_SHARED_CREDENTIALS_FILE", "/dev/null");
        Environment.SetEnvironmentVariable("AWS_PROFILE", null);
        string secret = settings.SecretKey?.Read()
            ?? throw new OperatorException(
                $"no secret key for S3: name a file as {S3Settings.Section}:secret_key_file, or load the systemd credential '{S3Settings.Credential}'"
            );
        return new S3Client(new BasicAWSCredentials(settings.AccessKeyId, secret), settings, new Connections(settings));
    }

    protected override void CustomizeRuntimePipeline(RuntimePipeline pipeline)
    {
        base.CustomizeRuntimePipeline(pipeline);
        pipeline.AddHandlerAfter<Marshaller>(new KnownHash());
    }

    protected override void Dispose(bool disposing)
    {
        base.Dispose(disposing);
        _connections.Dispose();
    }

    private static AmazonS3Config Configure(S3Settings settings, Connections connections) =>
        new()
        {
            DefaultConfigurationMode = DefaultConfigurationMode.Standard,
            ServiceURL = settings.Endpoint.AbsoluteUri,
            AuthenticationRegion = settings.Region,
            ForcePathStyle = true,
            UseDualstackEndpoint = false,
            UseFIPSEndpoint = false,
            DisableS3ExpressSessionAuth = true,
            HttpClientFactory = connections,
            AllowAutoRedirect = false,

            // Many stores refuse the newer checksums. The signature covers the SHA-256 of each content.
            RequestChecksumCalculation = RequestChecksumCalculation.WHEN_REQUIRED,
            ResponseChecksumValidation = ResponseChecksumValidation.WHEN_REQUIRED,

            // S3 fails a request now and then. After a second failure, the device sends its call again.
            RetryMode = RequestRetryMode.Standard,
            MaxErrorRetry = 1,
            BufferSize = 256 * 1024,
        };

    /// <summary>Makes the SDK sign the hash in <see cref="HashHeader"/>. It would read the whole file to compute that hash again.</summary>
    private sealed class KnownHash : PipelineHandler
    {
        public override Task<T> InvokeAsync<T>(IExecutionContext executionContext)
        {
            IRequest request = executionContext.RequestContext.Request;
            if (request.Headers.TryGetValue(HashHeader, out string? hash))
            {
                request.PrecomputedContentSha256 = hash;
            }

            return base.InvokeAsync<T>(executionContext);
        }
    }

    private sealed class Connections(S3Settings settings) : HttpClientFactory, IDisposable
    {
        private readonly HttpClient _http = OutgoingHttp.NewServerClient(
            OneAddress.Connect(settings),
            Timeout.InfiniteTimeSpan,
            longestAnswer: null,
            filter: new OneAddress(settings)
        );

        public override HttpClient CreateHttpClient(IClientConfig clientConfig) => _http;

        public override bool UseSDKHttpClientCaching(IClientConfig clientConfig) => false;

        public override bool DisposeHttpClientsAfterUse(IClientConfig clientConfig) => false;

        public void Dispose() => _http.Dispose();
    }

    /// <summary>Sends requests only to the endpoint. The SDK would follow the store's redirect to any address, with a signature.</summary>
    private sealed class OneAddress(S3Settings settings) : DelegatingHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            HttpResponseMessage answer = settings.Endpoint.IsBaseOf(request.RequestUri!)
                ? await base.SendAsync(request, cancellationToken)
                : throw new IOException("it redirects to another address");
            if (request.RequestUri!.Query.StartsWith("?lifecycle", StringComparison.Ordinal))
            {
                // The SDK's XML reader has no limit of its own.
                await answer.Content.LoadIntoBufferAsync(LongestRules, cancellationToken);
            }

            return answer;
        }

        internal static SocketsHttpHandler Connect(S3Settings settings) =>
            new()
            {
                SslOptions =
                {
                    CertificateChainPolicy = settings.CaFile is { } file
                        ? new AuthorityFile($"{S3Settings.Section}:ca_file", file).Read()
                        : null,
                },
                AllowAutoRedirect = false,
                ActivityHeadersPropagator = DistributedContextPropagator.CreateNoOutputPropagator(),
                ConnectTimeout = settings.Silence,

                // HTTPS_PROXY is for identity providers.
                UseProxy = false,

                // A store's name can point to other machines later.
                PooledConnectionLifetime = TimeSpan.FromMinutes(5),
            };
    }
}
