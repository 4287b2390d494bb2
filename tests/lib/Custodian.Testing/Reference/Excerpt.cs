namespace Custodian.Client.Tests.Readme;

/// <summary>The lines of a source file that a documentation page shows. This way the examples are compiled.</summary>
internal static class Excerpt
{
    /// <summary>The lines between the comments <c>NAME: begin</c> and <c>NAME: end</c> in a method.</summary>
    internal static string Of(string sourceFile, string name)
    {
        string[] source = File.ReadAllLines(Repository.PathOf(sourceFile));
        int begin = Array.FindIndex(source, l => l.Trim() == $"// {name}: begin") + 1;
        int end = Array.FindIndex(source, l => l.Trim() == $"// {name}: end");
        return string.Join('\n', source[begin..end].Select(l => l.Length > 8 ? l[8..] : "")).Trim();
    }
}
