using Custodian.Server;
using Microsoft.Extensions.Logging;

namespace Custodian.Node.Tests.Host;

/// <summary>Tests the limits for log lines, both of the framework and of the node itself.</summary>
public sealed class FrameworkLogTests : IDisposable
{
    private readonly TestLog _log = new();
    private readonly TestClock _clock = new();
    private readonly FrameworkLog _framework;

    public FrameworkLogTests() => _framework = new FrameworkLog(_log, _clock);

    [Fact]
    public void Log_ManyLinesOfOneKind_WritesOneASecondThatCountsTheOthers()
    {
        ILogger kestrel = _framework.CreateLogger("Microsoft.AspNetCore.Server.Kestrel");
        for (int i = 0; i < 10; i++)
        {
            kestrel.Log(LogLevel.Critical, 23, "never completed", null, (text, _) => text);
        }

        kestrel.Log(LogLevel.Warning, 22, "heartbeat", null, (text, _) => text);
        _clock.Advance(TimeSpan.FromSeconds(1));
        kestrel.Log(LogLevel.Critical, 23, "never completed", null, (text, _) => text);

        Assert.Equal(["never completed", "heartbeat", "never completed (9 more since the last such line)"], _log.Lines);
    }

    [Theory]
    [InlineData("Custodian.Node.Api.CallPipeline")]
    [InlineData("custodian")]
    public void Log_LinesOfTheNode_AreAllWritten(string category)
    {
        ILogger own = _framework.CreateLogger(category);
        for (int i = 0; i < 10; i++)
        {
            own.Log(LogLevel.Information, 1, "refused", null, (text, _) => text);
        }

        Assert.Equal(10, _log.Lines.Count);
    }

    public void Dispose()
    {
        _framework.Dispose();
        _log.Dispose();
    }
}
