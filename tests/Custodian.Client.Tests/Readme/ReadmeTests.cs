namespace Custodian.Client.Tests.Readme;

/// <summary>Checks that the example with real nodes in docs/apps/custody.md is the code that is compiled here.</summary>
public sealed class ReadmeTests
{
    [Fact]
    public void TwentyLines_OnTheAppsPage_AreTheCompiledOnes() =>
        Assert.Contains(
            $"```csharp\n{Excerpt.Of("tests/Custodian.Client.Tests/Readme/TwentyLines.cs", "page")}\n```",
            Repository.Read("docs/apps/custody.md"),
            StringComparison.Ordinal
        );
}
