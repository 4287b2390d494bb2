using System.Text.RegularExpressions;

namespace Custodian.Client.Tests.Readme;

/// <summary>
/// A test that names a file of the system directly would find it on a machine that has more than the test's tier installs. So tests find
/// programs on the PATH, and other files through <see cref="Installed"/>.
/// </summary>
public sealed partial class InstalledFilesTests
{
    private static readonly string[] s_tested = ["tests/lib", "tests/suites"];

    [Fact]
    public void Tests_OfEveryProject_NameNoFileOfTheSystemDirectly()
    {
        string[] sources =
        [
            .. s_tested
                .SelectMany(folder => Directory.GetFiles(Repository.PathOf(folder), "*.cs", SearchOption.AllDirectories))
                .Where(file => Path.GetFileName(file) != $"{nameof(InstalledFilesTests)}.cs"),
        ];

        Assert.NotEmpty(sources);
        Assert.Empty(sources.SelectMany(file => DirectPath().Matches(File.ReadAllText(file)).Select(path => $"{file}: {path}")));
    }

    [Theory]
    [InlineData("Start(\"/usr/bin/zbarimg\")", true)]
    [InlineData("Start(\"/bin/zbarimg\")", true)]
    [InlineData("Directory.Exists($\"/usr/lib/python3/{name}\")", true)]
    [InlineData("Installed.Has($\"/usr/lib/python3/{name}\")", false)]
    [InlineData("Installed.Require(\"/usr/bin/python3\")", false)]
    [InlineData("Start(\"/bin/sh\")", false)]
    public void Line_WithAPath_IsFoundUnlessItAsksInstalled(string line, bool isFound) => Assert.Equal(isFound, DirectPath().IsMatch(line));

    /// <summary>Every Debian has the four programs, and every tier has SoftHSM.</summary>
    [GeneratedRegex("""(?<!Installed\.(Has|Require)\(\$?)"/(?!bin/(sh|true|cat|sleep)"|usr/lib/softhsm/)(usr|s?bin)/[^"]*""")]
    private static partial Regex DirectPath();
}
