using System.Data.Common;
using System.Security.Cryptography.X509Certificates;
using System.Text.RegularExpressions;
using Custodian.Node.Commands;
using Custodian.Node.Host;
using Custodian.Node.Tests.Host;

namespace Custodian.Node.Tests.Reference;

/// <summary>Compares what operators see of <c>custodian</c> with the files in this folder and in docs/reference.</summary>
public sealed partial class ReferenceTests
{
    private readonly ServerProgram _program = new("custodian", CustodianCommand.RunAsync);

    [Fact]
    public async Task Help_OfEveryCommand_IsAsOnItsPage()
    {
        var page = new CommandPage("custodian", "node", CustodianCommand.Build);

        page.AssertIsRecorded();
        await _program.AssertHelpIsAsync(page);
    }

    [Fact]
    public async Task Commands_OfANewNode_PrintAndStoreAsRecorded()
    {
        using NodeOnDisk node = new();
        using X509Certificate2 certificate = OwnCertificate.Make("node-1", TimeSpan.FromDays(400.5));
        OwnCertificate.Write(certificate, node["."]);

        Recorded("output").AssertIs(await _program.ReplayAsync(Recorded("output"), node["node.json"]));

        using DbConnection database = Patient.Connect(node["data/custodian.db"]);
        Recorded("schema").AssertIs(ServerProgram.ReadSchema(database));
    }

    /// <summary>A line's category is the name of a class, and may change.</summary>
    [Fact]
    public void LogEvents_OfNodeAndVault_AreAsRecorded() =>
        Recorded("log-events")
            .AssertIs(
                ServerSource
                    .Files.SelectMany(file => LogEvent().Matches(file.Code))
                    .Select(found => $"{found.Groups["level"]} {found.Groups["id"]} {found.Groups["text"]}")
                    .Distinct()
                    .Order(StringComparer.Ordinal)
            );

    [Fact]
    public void Metrics_OfNodeAndVault_AreAsOnTheirPage() => new ReferenceFile("docs/reference/metrics.md").AssertIs(MetricsPage.Write());

    [Fact]
    public void Metrics_OfEachFile_NameTheLabelsOfItsCode()
    {
        ILookup<string, Metric> metrics = Metric.All.ToLookup(metric => metric.File);

        Assert.All(ServerSource.Files.Where(file => metrics.Contains(file.Path)), file =>
            Assert.Equal(Metric.LabelsIn(file.Code).ToHashSet(), metrics[file.Path].SelectMany(metric => metric.Labels).ToHashSet())
        );
    }

    [Fact]
    public void Metrics_OfTheAlerts_HaveTheNamesOfThePage()
    {
        string[] alerted = [.. PrometheusName().Matches(Repository.Read("deploy/alerts.yml")).Select(found => found.Value)];

        Assert.NotEmpty(alerted);
        Assert.Empty(alerted.Except(Metric.All.Select(metric => metric.PrometheusName)));
    }

    [Fact]
    public void Settings_OfNodeAndVault_HaveOneCommentEachAndAreAsOnTheirPage()
    {
        (AskedSettings[] readings, SettingComment[] comments) = (AskedSettings.All, SettingComment.All);
        string[] names = SettingsPage.NamesIn(readings);

        Assert.All(names, name => Assert.True(comments.Count(comment => comment.IsOf(name)) == 1, $"{name} needs one <setting> tag"));
        Assert.All(comments, comment => Assert.True(names.Any(comment.IsOf), $"no server reads {comment.Name}"));
        new ReferenceFile("docs/reference/settings.md").AssertIs(SettingsPage.Write(readings, comments));
    }

    /// <summary>Words can differ from the code. So they replace only values that depend on the machine or on the peers.</summary>
    [Fact]
    public void Settings_WithAValueInTheCode_HaveWordsForItOnlyIfItVaries()
    {
        SettingComment[] worded = [.. SettingComment.All.Where(comment => (comment.Default ?? comment.Range) is not null)];
        IEnumerable<string> replaced =
            from setting in AskedSettings.All.SelectMany(reading => reading.Forms)
            where setting.Value.Default is not null && worded.Any(comment => comment.IsOf(setting.Key))
            select setting.Key;

        Assert.Equal(
            ["hsm:max_admitted", "hsm:sessions", "limits:account_hsm_places", "witness:answers"],
            replaced.Distinct().Order(StringComparer.Ordinal)
        );
    }

    [Theory]
    [InlineData("1", 16, 4)]
    [InlineData("9", 128, 32)]
    [InlineData("200", 200, 50)]
    public void Defaults_ThatFollowTheSessions_AreAsThePageSays(string sessions, int admitted, int places)
    {
        using SettingsFolder folder = new();

        NodeConfiguration node = folder.Load($"hsm:sessions={sessions}");

        Assert.Equal((admitted, places), (node.Hsm.MaxAdmitted, node.HsmLimits.PlacesOfAccount));
        Assert.Equal(Math.Min(2 * Environment.ProcessorCount, 256), folder.Load().Hsm.Sessions);
    }

    private static ReferenceFile Recorded(string name) => new($"tests/suites/Custodian.Node.Tests/Reference/{name}.txt");

    [GeneratedRegex($$"""\[LoggerMessage\(\s*(?<id>\d+),\s*LogLevel\.(?<level>\w+),\s*{{ServerSource.Text}}""")]
    private static partial Regex LogEvent();

    [GeneratedRegex(@"\bcustodian_\w+")]
    private static partial Regex PrometheusName();
}
