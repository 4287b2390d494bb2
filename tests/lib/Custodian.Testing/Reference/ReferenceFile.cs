namespace Custodian.Testing;

/// <summary>
/// A file with text that operators and their scripts rely on. After a deliberate change, run its test with <c>TESTS_RECORD=1</c>, and read
/// the difference before you commit it.
/// </summary>
/// <param name="name">Its path in the repository.</param>
internal sealed class ReferenceFile(string name)
{
    internal string[] Lines => File.ReadAllLines(Repository.PathOf(name));

    internal void AssertIs(IEnumerable<string> lines)
    {
        string text = string.Join('\n', lines).TrimEnd() + "\n";
        if (Environment.GetEnvironmentVariable("TESTS_RECORD") == "1")
        {
            File.WriteAllText(Repository.PathOf(name), text);
        }

        Assert.Equal(Repository.Read(name), text);
    }
}
