using System.Text.RegularExpressions;

namespace Custodian.Node.Tests.Reference;

/// <summary>The source of node and vault. Tests search it, because no run reaches every log event and metric.</summary>
internal static partial class ServerSource
{
    /// <summary>Matches a string literal with its quotes.</summary>
    internal const string Text = """(?<text>"(?:[^"\\]|\\.)*")""";

    /// <summary>Each file with its path below <c>custodian/</c>. The parts of each text are joined.</summary>
    internal static IEnumerable<(string Path, string Code)> Files =>
        Directory
            .EnumerateFiles(Repository.PathOf("custodian"), "*.cs", SearchOption.AllDirectories)
            .Select(file => (File: file, Path: Path.GetRelativePath(Repository.PathOf("custodian"), file)))
            .Where(one => !one.Path.Contains("/obj/", StringComparison.Ordinal))
            .Where(one => !one.Path.StartsWith("testing/", StringComparison.Ordinal))
            .Select(one => (one.Path, Joined(File.ReadAllText(one.File))));

    /// <summary>One log event has a part from a constant.</summary>
    private static string Joined(string source) =>
        Continuation().Replace(source, "").Replace("\" + IsMissing + \"", Server.Tokens.SubjectClaims.IsMissing, StringComparison.Ordinal);

    [GeneratedRegex("\"\\s+\\+ \\$?\"")]
    private static partial Regex Continuation();
}
