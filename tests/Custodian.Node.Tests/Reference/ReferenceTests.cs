using System.Data.Common;
using System.Security.Cryptography.X509Certificates;
using System.Text.RegularExpressions;
using Custodian.Node.Commands;
using Custodian.Node.Tests.Host;

namespace Custodian.Node.Tests.Reference;

/// <summary>Compares what operators see of <c>custodian</c> with the files in this folder.</summary>
public sealed partial class ReferenceTests
{
    private const string Text = """(?<text>"(?:[^"\\]|\\.)*")""";

    private readonly ServerProgram _program = new("custodian", CustodianCommand.RunAsync);

    [Fact]
    public async Task Help_OfEveryCommand_IsAsRecorded() =>
        Recorded("help").AssertIs(await _program.ReadHelpAsync(CustodianCommand.Build()));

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
        Recorded("log-events").AssertIs(Find(LogEvent(), found => $"{found.Groups["level"]} {found.Groups["id"]}"));

    [Fact]
    public void Metrics_OfNodeAndVault_AreAsRecorded() =>
        Recorded("metrics").AssertIs(Find(Metric(), found => $"{found.Groups["name"]} {found.Groups["kind"]}"));

    private static ReferenceFile Recorded(string name) => new($"tests/Custodian.Node.Tests/Reference/{name}.txt");

    /// <summary>Searches the source of both servers, because no run reaches every event. Gives a heading and the texts of each find.</summary>
    private static IEnumerable<string> Find(Regex pattern, Func<Match, string> heading) =>
        Directory
            .EnumerateFiles(Repository.PathOf("custodian"), "*.cs", SearchOption.AllDirectories)
            .Where(file => !file.Contains("/obj/", StringComparison.Ordinal))
            .SelectMany(file => pattern.Matches(Joined(File.ReadAllText(file))))
            .Select(found => string.Join(' ', [heading(found), .. found.Groups["text"].Captures.Select(text => text.Value)]))
            .Distinct()
            .Order(StringComparer.Ordinal);

    /// <summary>Joins the parts of each text. One log event has a part from a constant.</summary>
    private static string Joined(string source) =>
        Continuation().Replace(source, "").Replace("\" + IsMissing + \"", Server.Tokens.SubjectClaims.IsMissing, StringComparison.Ordinal);

    [GeneratedRegex("\"\\s+\\+ \\$?\"")]
    private static partial Regex Continuation();

    [GeneratedRegex($$"""\[LoggerMessage\(\s*(?<id>\d+),\s*LogLevel\.(?<level>\w+),\s*{{Text}}""")]
    private static partial Regex LogEvent();

    [GeneratedRegex($$"""(?:Create|new )(?<kind>\w+)[<>\w]*\(\s*(?:meter,\s*)?"(?<name>custodian\.[\w.]+)"(?:[^";]*{{Text}})+""")]
    private static partial Regex Metric();
}
