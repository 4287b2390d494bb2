using Custodian.Server;

namespace Custodian.Node.Tests.Host;

[Trait("Database", "Both")]
public sealed class ThrottleCommandTests : IDisposable
{
    private const string Name = "0123456789abcdef";

    private readonly NodeOnDisk _node = new();

    [Fact]
    public async Task Throttle_WithANameInAnyCase_IsInTheStatusUntilItIsEnded()
    {
        Assert.Equal(ExitCode.Done, (await _node.RunAsync("init")).Status);

        Assert.Equal(ExitCode.Done, (await ThrottleAsync($" {Name.ToUpperInvariant()}", "168")).Status);

        Assert.Contains($"throttled {Name}, until 20", (await _node.RunAsync("status")).Said, StringComparison.Ordinal);
        Assert.Equal(ExitCode.Done, (await ThrottleAsync(Name, "0")).Status);
        Assert.DoesNotContain("throttled", (await _node.RunAsync("status")).Said, StringComparison.Ordinal);
        Assert.Equal(ExitCode.NotFound, (await ThrottleAsync(Name, "0")).Status);
    }

    [Theory]
    [InlineData("anna", "1", "--name")]
    [InlineData("0123456789abcdeg", "1", "--name")]
    [InlineData(Name, "169", "--hours")]
    [InlineData(Name, "1d", "--hours")]
    public async Task Throttle_WithAWrongValue_NamesItsOption(string name, string hours, string option)
    {
        (int status, string said) = await ThrottleAsync(name, hours);

        Assert.Equal(ExitCode.Usage, status);
        Assert.Contains($"{option} must be", said, StringComparison.Ordinal);
    }

    public void Dispose() => _node.Dispose();

    private Task<(int Status, string Said)> ThrottleAsync(string name, string hours) =>
        _node.RunAsync("account", "throttle", "--name", name, "--hours", hours);
}
