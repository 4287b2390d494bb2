using System.Xml.Linq;

namespace Custodian.Client.Tests;

/// <summary>Checks that the references between the repository's folders point one way, as docs/architecture.md shows them.</summary>
public sealed class ProjectReferencesTests
{
    /// <summary>Each argument is the beginning of a path.</summary>
    [Theory]
    [InlineData("client-sdk/", "client-sdk/protocol/", "client-sdk/dotnet/")]
    [InlineData("client-sdk/protocol/", "client-sdk/protocol/")]
    [InlineData("custodian/", "client-sdk/protocol/", "client-sdk/dotnet/", "custodian/")]
    [InlineData("custodian/Custodian.", "client-sdk/protocol/", "custodian/Custodian.")]
    public void Projects_OfAFolder_ReferenceOnlyTheAllowedOnes(string folder, params string[] allowed)
    {
        (string Project, string Used)[] references =
        [
            .. Includes("ProjectReference").Where(reference => reference.Project.StartsWith(folder, StringComparison.Ordinal)),
        ];

        Assert.NotEmpty(references);
        Assert.All(references, reference => Assert.Contains(allowed, path => reference.Used.StartsWith(path, StringComparison.Ordinal)));
    }

    [Fact]
    public void Platform_References_AreNoProjectOfOurs() =>
        Assert.DoesNotContain(Includes("ProjectReference"), reference =>
            reference.Project.Contains("/Custodian.Platform/", StringComparison.Ordinal)
        );

    /// <summary>A linked file would be a reference that the tests above miss. Tests share their helpers in Custodian.Testing.</summary>
    [Fact]
    public void Projects_OfTheSolution_LinkNoSourceFile() => Assert.Empty(Includes("Compile"));

    /// <summary>The items of one kind in all projects of the solution, with paths from the repository's root.</summary>
    private static IEnumerable<(string Project, string Used)> Includes(string kind) =>
        from project in Repository.Read("Custodian.sln").Replace('\\', '/').Split('"')
        where project.EndsWith(".csproj", StringComparison.Ordinal)
        let file = Repository.PathOf(project)
        from include in XDocument.Load(file).Descendants(kind).Attributes("Include")
        let used = Path.GetFullPath(include.Value.Replace('\\', '/'), Path.GetDirectoryName(file)!)
        select (project, Path.GetRelativePath(Repository.Root, used));
}
