using System.Text.Json;
using System.Text.RegularExpressions;

namespace Custodian.Client.Tests.Readme;

/// <summary>Checks that everything that the pages name exists. If a file moves, the pages must change, too.</summary>
public sealed partial class PagesTests
{
    private static readonly string[] s_pages =
    [
        .. Directory.GetFiles(Repository.PathOf(""), "*.md"),
        Repository.PathOf("client-sdk/README.md"),
        .. Directory.GetFiles(Repository.PathOf("docs"), "*.md", SearchOption.AllDirectories),
    ];

    private static readonly string[] s_sourceKinds = [".cs", ".proto", ".py", ".mjs", ".sh", ".yml", ".yaml"];
    private static readonly string[] s_builtFolders = ["bin", "obj", "node_modules"];

    [Fact]
    public void Links_OfEveryPage_LeadToAFileAndItsHeading()
    {
        (string Page, Match Link)[] links =
        [
            .. s_pages.SelectMany(page => Link().Matches(File.ReadAllText(page)).Select(link => (page, link))),
        ];

        Assert.NotEmpty(links);
        Assert.Empty(
            links.Where(l => !Leads(l.Page, l.Link.Groups[1].Value, l.Link.Groups[2].Value)).Select(l => $"{l.Page}: {l.Link.Value}")
        );
    }

    [Fact]
    public void Pages_ThatMessagesCommentsAndAlertsName_AreThereWithTheirHeadings()
    {
        (string File, Match Name)[] names =
        [
            .. new[] { "client-sdk", "custodian", "deploy", "tests" }
                .SelectMany(folder => Sources(Repository.PathOf(folder)))
                .SelectMany(file => PageName().Matches(File.ReadAllText(file)).Select(name => (file, name))),
        ];

        Assert.NotEmpty(names);
        Assert.Empty(
            names
                .Where(n => !Leads(Repository.PathOf("README.md"), n.Name.Groups[1].Value, n.Name.Groups[2].Value))
                .Select(n => $"{n.File}: {n.Name.Value}")
        );
    }

    [Theory]
    [InlineData("docs/architecture.md")]
    [InlineData("docs/audit.md")]
    [InlineData("docs/tests.md")]
    [InlineData("client-sdk/README.md")]
    public void Paths_OfAPage_AreThere(string page)
    {
        string[] paths = [.. RepositoryPath().Matches(Repository.Read(page)).Select(m => m.Groups[1].Value)];

        Assert.NotEmpty(paths);
        Assert.All(paths, path => Assert.True(Path.Exists(Repository.PathOf(path)), path));
    }

    /// <summary>These pages name the web's files from its own folder on. A bare name of a TypeScript file fails.</summary>
    [Theory]
    [InlineData("docs/architecture.md")]
    [InlineData("docs/web-code.md")]
    public void TypeScriptPaths_OfAPage_AreThere(string page)
    {
        string[] paths = [.. WebPath().Matches(Repository.Read(page)).Select(m => m.Groups[1].Value)];

        Assert.NotEmpty(paths);
        Assert.All(paths, path => Assert.True(Path.Exists(Repository.PathOf($"client-sdk/web/{path}")), path));
    }

    /// <summary>The appendix of the threat model has an index of its own.</summary>
    [Fact]
    public void Pages_AllOfThem_AreInAnIndex()
    {
        string[] indexes = [Repository.PathOf("docs/README.md"), Repository.PathOf("docs/threats/README.md")];
        IEnumerable<string> listed = indexes.SelectMany(index =>
            Link().Matches(File.ReadAllText(index)).Select(link => Path.GetFullPath(link.Groups[1].Value, Path.GetDirectoryName(index)!))
        );

        Assert.Empty(s_pages.Except(listed).Except([indexes[0]]));
    }

    [Theory]
    [InlineData("docs/architecture.md", "client-sdk", "custodian")]
    [InlineData("docs/audit.md", "client-sdk", "custodian")]
    [InlineData("docs/database.md", "custodian")]
    [InlineData("docs/tests.md", "tests")]
    public void Types_InStepsAndTablesOfAPage_HaveFilesOfTheirNames(string page, params string[] folders)
    {
        HashSet<string> files =
        [
            .. folders
                .SelectMany(folder => Directory.EnumerateFiles(Repository.PathOf(folder), "*.cs", SearchOption.AllDirectories))
                .Select(file => Path.GetFileNameWithoutExtension(file)),
        ];
        string[] types =
        [
            .. StepOrRow().Matches(Repository.Read(page)).SelectMany(line => TypeName().Matches(line.Value)).Select(m => m.Groups[1].Value),
        ];

        Assert.NotEmpty(types);
        Assert.All(types, type => Assert.Contains(type, files));
    }

    /// <summary>The packages find their settings by themselves. A relative path would start in a folder of root, and fail.</summary>
    [Fact]
    public void Commands_OfTheOperatorsPages_NameNoRelativeSettings() =>
        Assert.All(Directory.GetFiles(Repository.PathOf("docs/operators")), page =>
            Assert.DoesNotMatch(@"--config[ =]\w", File.ReadAllText(page))
        );

    /// <summary>The operators' page must describe each field of the set file, and its example must be valid.</summary>
    [Fact]
    public void SetFile_OfTheOperatorsPage_IsAUsableSetAndHasEveryFieldDescribed()
    {
        string page = Repository.Read("docs/operators/appendix/sets.md").Split("\n## The set file\n")[1].Split("\n## ")[0];
        Assert.Equal(3, CustodianSet.Parse(page.Split("```json")[1].Split("```")[0]).Nodes.Length);
        using var schema = JsonDocument.Parse(CustodianSet.Schema);
        JsonElement set = schema.RootElement;
        JsonElement node = set.GetProperty("$defs").GetProperty("node");

        Assert.All(new[] { set, node }.SelectMany(of => of.GetProperty("properties").EnumerateObject()), field =>
            Assert.Contains($"| `{field.Name}` |", page, StringComparison.Ordinal)
        );
    }

    private static IEnumerable<string> Sources(string folder) =>
        Directory
            .EnumerateFiles(folder)
            .Where(file => s_sourceKinds.Contains(Path.GetExtension(file)))
            .Concat(Directory.EnumerateDirectories(folder).Where(d => !s_builtFolders.Contains(Path.GetFileName(d))).SelectMany(Sources));

    private static bool Leads(string page, string path, string heading)
    {
        string target = path.Length == 0 ? page : Path.Combine(Path.GetDirectoryName(page)!, path);
        return Path.Exists(target)
            && (heading.Length == 0 || File.ReadLines(target).Where(line => line.StartsWith('#')).Select(Anchor).Contains(heading));
    }

    /// <summary>The anchor that GitHub gives to a heading.</summary>
    private static string Anchor(string heading) =>
        NotInAnchors().Replace(heading.TrimStart('#').Trim().ToLowerInvariant(), "").Replace(' ', '-');

    [GeneratedRegex(@"\]\((?!https?:)([^)#\s\[]*)(?:#([\w-]+))?\)")]
    private static partial Regex Link();

    [GeneratedRegex(@"(?<![\w/.-])(docs/[\w/-]+\.md)(?:#([\w-]+))?")]
    private static partial Regex PageName();

    [GeneratedRegex(@"[^\w\- ]")]
    private static partial Regex NotInAnchors();

    [GeneratedRegex(@"`((?:client-sdk|custodian|tests|docs|deploy)/[^` ]*)[^`]*`")]
    private static partial Regex RepositoryPath();

    [GeneratedRegex(@"`((?:sdk|app|demo)/[^` ]*|[^` ]+\.tsx?)`")]
    private static partial Regex WebPath();

    [GeneratedRegex(@"^(?:\d+\.|\|) .*$", RegexOptions.Multiline)]
    private static partial Regex StepOrRow();

    /// <summary>A type name, with or without its folder or a member.</summary>
    [GeneratedRegex(@"`(?:\w+/)?(?!Custodian\.)([A-Z]\w+)(?:\.\w+)?`")]
    private static partial Regex TypeName();
}
