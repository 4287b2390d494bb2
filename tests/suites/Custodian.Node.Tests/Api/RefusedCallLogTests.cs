using Custodian.Node.Tests.Api.Node;
using Custodian.Server.Limits;
using Grpc.Core;

namespace Custodian.Node.Tests.Api;

/// <summary>Tests the log lines about refused calls. Many refused calls must not cause as many lines.</summary>
public sealed class RefusedCallLogTests
{
    [Fact]
    public async Task Log_ManyCallsRefused_HasALineASecondThatCountsThem()
    {
        await using Limited limited = await Limited.StartAsync(new CallLimits { Account = new Rate(1, 1) });
        TestUser user = limited.Node.NewUser();
        await user.DescribeAsync();
        for (int i = 0; i < 10; i++)
        {
            await Refused.ByAsync(user.Node.DescribeAsync(ClientRequests.Describe(), user.Token));
        }

        limited.Node.Clock.Advance(TimeSpan.FromSeconds(1));
        await user.DescribeAsync();
        await Refused.ByAsync(user.Node.DescribeAsync(ClientRequests.Describe(), user.Token));

        string[] lines = [.. limited.Node.Log.Lines.Where(l => l.Contains("refused: OVERLOADED", StringComparison.Ordinal))];
        Assert.Equal(2, lines.Length);
        Assert.Contains("; 9 more since the last such line", lines[1], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(null, "TOKEN_REJECTED")]
    [InlineData($"Bearer {TestAccess.WithoutScope}", "SCOPE_MISSING")]
    public async Task Log_ManyCallsWithoutAUsableToken_HasALineASecondThatCountsThem(string? authorization, string reason)
    {
        await using Limited limited = await Limited.StartAsync(new CallLimits());
        TestUser user = limited.Node.NewUser();
        Metadata headers = authorization is null ? [] : new Metadata { { "authorization", authorization } };
        for (int i = 0; i < 11; i++)
        {
            await Refused.ByAsync(user.Node.DescribeAsync(ClientRequests.Describe(), headers));
        }

        limited.Node.Clock.Advance(TimeSpan.FromSeconds(1));
        await Refused.ByAsync(user.Node.DescribeAsync(ClientRequests.Describe(), headers));

        string[] lines = [.. limited.Node.Log.Lines.Where(l => l.Contains($"refused: {reason}", StringComparison.Ordinal))];
        Assert.Equal(2, lines.Length);
        Assert.Contains("; 10 more since the last such line", lines[1], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Log_PagesOfAnOriginThatIsNotListed_HasALineASecondWithOriginAndSetting()
    {
        await using Limited limited = await Limited.StartAsync(new CallLimits());
        async Task AskAsync(string origin) => (await limited.Node.Http.SendAsync(BrowserCallTests.Preflight(origin))).Dispose();

        await AskAsync(TestNode.Origin);
        await AskAsync("https://forgotten.example");
        await AskAsync("https://forgotten.example");
        limited.Node.Clock.Advance(TimeSpan.FromSeconds(1));
        await AskAsync("a'\t" + new string('b', 1000));

        Assert.Collection(
            limited.Node.Log.Lines.Where(line => line.Contains("'web:origins'", StringComparison.Ordinal)),
            first => Assert.Contains("origin 'https://forgotten.example'; 0 more", first, StringComparison.Ordinal),
            second => Assert.Contains($"origin 'a??{new string('b', 197)}'; 1 more", second, StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task Log_ExpiredTokenAmidForgedOnes_HasALineThatSaysWhatIsWrong()
    {
        await using Limited limited = await Limited.StartAsync(new CallLimits());
        TestUser user = limited.Node.NewUser();
        await Refused.ByAsync(user.Node.DescribeAsync(ClientRequests.Describe(), []));

        await Refused.ByAsync(
            user.Node.DescribeAsync(ClientRequests.Describe(), new Metadata { { "authorization", $"Bearer {TestAccess.Expired}" } })
        );

        Assert.Single(limited.Node.Log.Lines, l =>
            l.Contains("refused: TOKEN_REJECTED, exp should be in the future; 0 more", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task Log_OneUserIsRefusedOverAndOver_WritesAHundredLinesAndThoseOfOthers()
    {
        await using Limited limited = await Limited.StartAsync(new CallLimits());
        TestUser flooding = limited.Node.NewUser();
        ClientRecord unknown = flooding.NewRecord();
        for (int i = 0; i < 150; i++)
        {
            await Refused.ByAsync(flooding.Node.EvaluateAsync(unknown.Evaluate(AttemptId.Draw()), flooding.Token));
        }

        TestUser other = limited.Node.NewUser();
        Refused refused = await Refused.ByAsync(other.Node.EvaluateAsync(other.NewRecord().Evaluate(AttemptId.Draw()), other.Token));

        string[] lines = [.. limited.Node.Log.Lines.Where(l => l.Contains("refused: RECORD_NOT_FOUND", StringComparison.Ordinal))];
        Assert.Equal(101, lines.Length);
        Assert.Contains(refused.RequestId, lines[^1], StringComparison.Ordinal);
        Assert.Single(limited.Node.Log.Lines, l => l.Contains("log lines about calls", StringComparison.Ordinal));
    }
}
