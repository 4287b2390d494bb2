using System.Net;
using Custodian.Server;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Custodian.Node.Tests.Host;

public sealed class BackgroundLoopTests : IDisposable
{
    private readonly TestLog _log = new();

    [Fact]
    [Trait("Stage", "node")]
    public async Task Turn_FailsTwiceInAnUnforeseenWay_IsLoggedOnceAndTheNextFollows()
    {
        var third = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        int turns = 0;
        await using Loop loop = new Loop(
            async stop =>
            {
                if (++turns < 3)
                {
                    throw new InvalidCastException("a column holds a value of another type");
                }

                third.TrySetResult();
                await Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, stop);
            },
            _log.CreateLogger("loop")
        ).Started();

        await third.Task.WaitAsync(Patience.Limit);

        Assert.Contains("another type", Assert.Single(_log.TakeWarnings()), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Dispose_AfterAStopThatGaveUp_WaitsForTheTurn()
    {
        var turn = new TaskCompletionSource();
        Loop loop = new Loop(_ => turn.Task, _log.CreateLogger("loop")).Started();
        await loop.StopAsync(new CancellationToken(canceled: true));

        Task disposed = loop.DisposeAsync().AsTask();

        Assert.False(disposed.IsCompleted);
        turn.SetResult();
        await disposed.WaitAsync(Patience.Limit);
    }

    /// <summary>The last calls still write entries, which a loop must sign.</summary>
    [Fact]
    public async Task Host_StoppedDuringACall_RunsTheLoopUntilTheCallEnds()
    {
        CancellationToken turn = default;
        TaskCompletionSource called = new(TaskCreationOptions.RunContinuationsAsynchronously),
            answer = new();
        WebApplicationBuilder builder = BareServer.CreateBuilder();
        builder.WebHost.ConfigureKestrel(Patient.Kestrel).ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        builder.Services.Configure<HostOptions>(host => host.ShutdownTimeout = Patience.Limit);
        builder.Services.AddLoop(_ => new Loop(
            stop => Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, turn = stop),
            _log.CreateLogger("loop")
        ));
        await using WebApplication app = builder.Build();
        app.Run(context =>
        {
            context
                .Features.GetRequiredFeature<IConnectionLifetimeNotificationFeature>()
                .ConnectionClosedRequested.Register(answer.SetResult);
            called.SetResult();
            return AnswerAsync(context);
        });
        await app.StartAsync();
        Assert.True(turn.CanBeCanceled);
        using HttpClient http = Patient.Http(new SocketsHttpHandler { UseProxy = false });
        Task<string> call = http.GetStringAsync(new Uri(BareServer.AddressOf(app)));
        await called.Task.WaitAsync(Patience.Limit);

        await app.StopAsync();

        Assert.Equal("running", await call);
        Assert.True(turn.IsCancellationRequested);

        async Task AnswerAsync(HttpContext context)
        {
            await answer.Task;
            await context.Response.WriteAsync(turn.IsCancellationRequested ? "stopped" : "running");
        }
    }

    public void Dispose() => _log.Dispose();

    private sealed class Loop(Func<CancellationToken, Task> turn, ILogger logger) : BackgroundLoop(logger)
    {
        protected override Task TurnAsync(CancellationToken stop) => turn(stop);
    }
}
