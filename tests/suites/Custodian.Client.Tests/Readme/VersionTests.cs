using System.Text.RegularExpressions;

namespace Custodian.Client.Tests.Readme;

/// <summary>The version stands in Directory.Build.props. Some files cannot read it there, and have a copy.</summary>
public sealed class VersionTests
{
    private static readonly string s_version = VersionsIn("Directory.Build.props", "<Version>(.*)</Version>").Single();

    [Theory]
    [InlineData("client-sdk/web/sdk/package.json", "\"version\": \"(.*)\"")]
    [InlineData("client-sdk/web/package-lock.json", "\"name\": \"@custodian/client\",\\s*\"version\": \"(.*)\"")]
    [InlineData("client-sdk/samples/Bank/Bank.csproj", "Include=\"Custodian[.\\w]*\" Version=\"(.*)\"")]
    [InlineData("deploy/kubernetes.yaml", "image: REGISTRY/custodian.*:(.*)")]
    [InlineData("deploy/kubernetes-replicas.yaml", "image: REGISTRY/custodian.*:(.*)")]
    [InlineData("deploy/kubernetes-vault-replicas.yaml", "image: REGISTRY/custodian.*:(.*)")]
    [InlineData("docs/operators/upgrading.md", @"\| (\S+), this version \|")]
    public void Copy_OfTheVersion_IsThatOfTheBuild(string file, string pattern) => Assert.Equal([s_version], VersionsIn(file, pattern));

    [Fact]
    public void Pages_InTheNameOfAPackage_HaveNoVersion() =>
        Assert.All(Directory.GetFiles(Repository.PathOf("docs"), "*.md", SearchOption.AllDirectories), page =>
            Assert.DoesNotMatch(@"\bcustod[a-z-]+[_-]\d+\.\d+\.\d+", File.ReadAllText(page))
        );

    private static IEnumerable<string> VersionsIn(string file, string pattern) =>
        Regex.Matches(Repository.Read(file), pattern).Select(match => match.Groups[1].Value).Distinct();
}
