using System.Text.RegularExpressions;

namespace Custodian.Client.Tests.Readme;

/// <summary>
/// All tests of the repository. They are read from the source files, because this project does not reference most test projects.
/// </summary>
internal sealed partial class TestsInSource
{
    private readonly List<(string Class, string Method, bool IsTagged)> _tests = [];

    internal TestsInSource(IReadOnlyCollection<string> sources)
    {
        HashSet<string> attributes = Attributes(sources);
        foreach (string source in sources)
        {
            Read(source, attributes);
            bool isTagged = source.StartsWith("// Stage: ", StringComparison.Ordinal);
            _tests.AddRange(TypeScriptTest().Matches(source).Select(test => ("", test.Groups[1].Value, isTagged)));
        }
    }

    /// <summary>
    /// Returns the error in a citation of a test, or null. A citation is Method, Class.Method or Class, and must match exactly one test
    /// method, or a class with tests.
    /// </summary>
    internal string? Fault(string citation)
    {
        string[] parts = citation.Split('.');
        int found = _tests.Count(t => t.Method == parts[^1] && (parts.Length == 1 || t.Class == parts[0]));
        return found switch
        {
            1 => null,
            > 1 => $"{found} tests are called {citation}: name its class too",
            _ when _tests.Any(t => t.Class == citation) => null,
            _ => $"no test is called {citation}",
        };
    }

    /// <summary>Whether the citation names a test that has no tag of a stage, or that the gate lists.</summary>
    internal bool RunsInCi(string citation, IReadOnlyCollection<string> gate)
    {
        string[] parts = citation.Split('.');
        return _tests
            .Where(t => t.Class == citation || (t.Method == parts[^1] && (parts.Length == 1 || t.Class == parts[0])))
            .Any(t => !t.IsTagged || gate.Contains(t.Class) || gate.Contains(t.Method));
    }

    /// <summary>The attributes Fact and Theory, and all that derive from them.</summary>
    private static HashSet<string> Attributes(IEnumerable<string> sources)
    {
        Match[] derived = [.. sources.SelectMany(s => DerivedAttribute().Matches(s))];
        HashSet<string> known = ["Fact", "Theory"];
        while (derived.FirstOrDefault(d => known.Contains(d.Groups[2].Value) && !known.Contains(d.Groups[1].Value)) is { } next)
        {
            known.Add(next.Groups[1].Value);
        }

        return known;
    }

    private void Read(string source, HashSet<string> attributes)
    {
        (string? name, bool isClassTagged, bool isTest, bool isTagged) = (null, false, false, false);
        foreach (string line in source.Split('\n'))
        {
            isTagged |= line.Contains("[Trait(\"Stage\"", StringComparison.Ordinal);
            if (Class().Match(line) is { Success: true } declared)
            {
                (name, isClassTagged, isTagged) = (declared.Groups[1].Value, isTagged, false);
            }
            else if (Attribute().Match(line) is { Success: true } attribute)
            {
                isTest |= attributes.Contains(attribute.Groups[1].Value) && !line.Contains("Skip =", StringComparison.Ordinal);
            }
            else if (Method().Match(line) is { Success: true } method)
            {
                if (isTest && name is not null)
                {
                    _tests.Add((name, method.Groups[1].Value, isTagged || isClassTagged));
                }

                (isTest, isTagged) = (false, false);
            }
        }
    }

    /// <summary>A test of Vitest, alone or with a table. A colon and the case may follow its name.</summary>
    [GeneratedRegex(@"(?:\btest|\))\(\s*""([A-Za-z0-9]+(?:_[A-Za-z0-9]+){2,})(?::[^""]*)?"",\s*(?:async )?\(")]
    private static partial Regex TypeScriptTest();

    [GeneratedRegex(@"\bclass (\w+)Attribute\b[^{]*?: (\w+)Attribute\b")]
    private static partial Regex DerivedAttribute();

    /// <summary>A class in which xunit looks for tests: public and not nested.</summary>
    [GeneratedRegex(@"^public (?:(?:sealed|abstract|partial) )*class (\w+)")]
    private static partial Regex Class();

    [GeneratedRegex(@"^\s+\[(?:\w+\(""\w+"", ""\w+""\), )?(\w+)[\](,]")]
    private static partial Regex Attribute();

    [GeneratedRegex(@"^\s+(?:(?:public|internal|async|virtual|override|unsafe) )+(?:void|Task) (\w+)\(")]
    private static partial Regex Method();
}
