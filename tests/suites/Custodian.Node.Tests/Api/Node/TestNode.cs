using System.Collections.Frozen;
using System.Diagnostics.Metrics;
using System.Net;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Custodian.Node.Calls;
using Custodian.Node.Witnessing;
using Custodian.Server;
using Custodian.Server.Calls;
using Custodian.Server.Health;
using Custodian.Server.Limits;
using Custodian.Server.Log;
using Grpc.AspNetCore.Server;
using Grpc.Net.Client;
using Grpc.Net.Client.Web;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace Custodian.Node.Tests.Api.Node;

/// <summary>
/// A node in this process, shared by a test class. It has Kestrel with TLS 1.3 on a free loopback port, a SoftHSM token and the
/// database of this pass. Each test uses its own subjects.
/// </summary>
public sealed class TestNode : IAsyncLifetime
{
    /// <summary>The web page that may call it.</summary>
    internal const string Origin = "https://app.example";

    private readonly Dictionary<Carrier, GrpcChannel> _channels = [];
    private readonly string _folder = Directory.CreateTempSubdirectory("custodian-api-").FullName;
    private readonly X509Certificate2 _certificate = OwnCertificate.Make("node-a.example", TimeSpan.FromDays(1));
    private SoftHsmToken? _token;
    private WebApplication? _app;

    /// <summary>Whether it is a replica as <c>serve</c> makes one: on PostgreSQL in every pass, and with the database's time.</summary>
    internal bool IsReplica { get; init; }

    /// <summary>The replica whose database and token it shares; null if it makes its own.</summary>
    internal TestNode? Beside { get; init; }

    /// <summary>The maximum size of the database in pages; 0 for no limit.</summary>
    internal int MaxPages { get; init; }

    /// <summary>How many calls may wait for the database's writer.</summary>
    internal int StoreQueue { get; init; } = 1024;

    /// <summary>The limits for calls. By default there are none.</summary>
    internal CallLimits Limits { get; init; } = new();

    /// <summary>The share of the HSM that one account may use. By default there is no limit.</summary>
    internal HsmLimits HsmLimits { get; init; } = new();

    /// <summary>The nodes whose logs it witnesses, and the witnesses of its own log. By default there are none.</summary>
    internal WitnessSettings Witnesses { get; init; } = WitnessSettings.None;

    /// <summary>Why the audit key does not sign from the start on. By default it does.</summary>
    internal Exception? SignFailure { get; init; }

    internal string DatabaseFile => Path.Combine(_folder, "custodian.db");

    internal TestClock Clock { get; } = new();

    internal TestLog Log { get; } = new();

    internal CuedHsm Hsm { get; private set; } = null!;

    internal NodeStore Store { get; private set; } = null!;

    /// <summary>How its users call it, unless a test says otherwise.</summary>
    internal Carrier Carrier { get; init; }

    internal GrpcChannel Channel => _channels[Carrier.Grpc];

    /// <summary>Sends HTTP requests without gRPC, for bytes that no gRPC client sends.</summary>
    internal HttpClient Http { get; private set; } = null!;

    internal TestAccess Access { get; } = new();

    internal RequestTap Tap { get; } = new();

    internal Readiness Readiness => _app!.Services.GetRequiredService<Readiness>();

    internal CheckpointLoop Checkpoints => _app!.Services.GetRequiredService<CheckpointLoop>();

    internal IServiceProvider Services => _app!.Services;

    /// <summary>Creates a user whose account no other test uses.</summary>
    internal TestUser NewUser(Carrier? carrier = null) =>
        new(this, _channels[carrier ?? Carrier], RandomNumberGenerator.GetHexString(12, lowercase: true));

    /// <summary>Creates a user and enrols them.</summary>
    internal async Task<(TestUser User, ClientRecord Record)> EnrolAsync(Carrier? carrier = null)
    {
        TestUser user = NewUser(carrier);
        return (user, await user.EnrolAsync());
    }

    public async ValueTask InitializeAsync()
    {
        DatabaseOptions options = Patient.Store((Beside ?? this).DatabaseFile) with { MaxPageCount = MaxPages, QueueLength = StoreQueue };
        options = IsReplica ? options.OnPostgres() : options.OfThisPass();
        Hsm = new CuedHsm(Beside?.Hsm ?? await MakeAsync(options));
        Hsm.SignFailure = SignFailure;
        _app = Build(options);
        Store = _app.Services.GetRequiredService<NodeStore>();
        await _app.StartAsync();
        foreach (Carrier carrier in Enum.GetValues<Carrier>())
        {
            _channels[carrier] = ChannelOver(Handler(), carrier);
        }

        Http = Patient.Http(Handler());
        Http.BaseAddress = new Uri(Address);
        Http.DefaultRequestVersion = HttpVersion.Version20;
        Http.DefaultVersionPolicy = HttpVersionPolicy.RequestVersionExact;
        if (SignFailure is null && Witnesses.Answers == 0 && Beside is null)
        {
            // The node signs its first checkpoint in the background. Until then it refuses History.
            await Eventually.HoldsAsync(() => Checkpoints.Newest is not null);
        }
    }

    public async ValueTask DisposeAsync()
    {
        _channels.Values.ToList().ForEach(channel => channel.Dispose());
        Http.Dispose();
        await _app!.DisposeAsync();
        if (Beside is null)
        {
            await Hsm.DisposeAsync();
        }

        _token?.Dispose();
        _certificate.Dispose();
        Log.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    /// <summary>Makes the token and the database, and returns the open HSM.</summary>
    private async Task<IHsm> MakeAsync(DatabaseOptions options)
    {
        _token = new SoftHsmToken();
        await _token.CreateKeysAsync();
        LocalHsm hsm = await LocalHsm.OpenAsync(_token.Options(sessions: 4), CancellationToken.None);
        await NodeDatabase.CreateAsync(options, ClientRecord.Node, hsm, Clock);
        return hsm;
    }

    private WebApplication Build(DatabaseOptions options)
    {
        WebApplicationBuilder builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders().AddProvider(Log).SetMinimumLevel(LogLevel.Debug);
        builder.WebHost.UseKestrelHttpsConfiguration();
        builder.WebHost.ConfigureKestrel(Patient.Kestrel);
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0, listen => listen.UseHttps(https =>
                {
                    https.ServerCertificate = _certificate;
                    https.SslProtocols = SslProtocols.Tls13;
                })));
        builder.Services.AddSingleton<TimeProvider>(Clock);
        builder.Services.AddSingleton<AccessCheck>(Access.CheckAsync);
        builder.Services.AddSingleton<IHsm>(Hsm);
        builder.Services.AddSingleton<NodeStore>(services =>
            NodeStore
                .OpenAsync(
                    options,
                    Hsm,
                    new StoreMetrics(services.GetRequiredService<IMeterFactory>().Create(NodeMeter.Name)),
                    IsReplica ? options.Clock : Clock,
                    NullLogger<NodeStore>.Instance
                )
                .GetAwaiter()
                .GetResult()
        );

        builder.Services.AddSingleton<ServerStore>(services => services.GetRequiredService<NodeStore>());
        SetId[] sets = [ClientRecord.Set, SetId.Parse("acme-test")];
        builder.Services.AddSingleton(Limits);
        builder.Services.AddSingleton(new WebOrigins([Origin]));
        builder.Services.AddSingleton(HsmLimits);
        builder.Services.AddSingleton(Witnesses);
        builder.Services.AddCustodyService(new NodeProfile(ClientRecord.Node, sets.ToFrozenSet(), new AttemptPolicy()));
        builder.Services.AddSingleton(Tap);
        builder.Services.Configure<GrpcServiceOptions>(options => options.Interceptors.Add<RequestTap>());
        WebApplication app = builder.Build();
        app.MapCustodyService();
        app.MapWitness();
        app.MapLog();
        return app;
    }

    /// <summary>Opens a channel from another client address.</summary>
    internal GrpcChannel ChannelFrom(IPAddress client)
    {
        SocketsHttpHandler handler = Handler();
        handler.ConnectCallback = async (context, cancellation) =>
        {
            var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
            socket.Bind(new IPEndPoint(client, 0));
            await socket.ConnectAsync(context.DnsEndPoint, cancellation);
            return new NetworkStream(socket, ownsSocket: true);
        };
        return ChannelOver(handler, Carrier.Grpc);
    }

    private string Address => _app!.Urls.Single();

    private GrpcChannel ChannelOver(SocketsHttpHandler handler, Carrier carrier) =>
        GrpcChannel.ForAddress(
            Address,
            new GrpcChannelOptions
            {
                HttpHandler = carrier == Carrier.Grpc ? handler : new GrpcWebHandler(GrpcWebMode.GrpcWeb, handler),
                HttpVersion = carrier == Carrier.WebOverHttp1 ? HttpVersion.Version11 : HttpVersion.Version20,
                HttpVersionPolicy = HttpVersionPolicy.RequestVersionExact,
                DisposeHttpClient = true,
            }
        );

    private SocketsHttpHandler Handler()
    {
        string thumbprint = _certificate.Thumbprint;
        var handler = new SocketsHttpHandler();
        handler.SslOptions.RemoteCertificateValidationCallback = (_, certificate, _, _) =>
            ((X509Certificate2)certificate!).Thumbprint == thumbprint;
        return handler;
    }
}
