using System.CommandLine;
using System.Data.Common;
using System.Globalization;
using System.Text.RegularExpressions;

namespace Custodian.Testing;

/// <summary>
/// Runs the commands of a server in this process, and writes down what they print. It takes over the console, so no other test may run at
/// the same time.
/// </summary>
/// <param name="name">The program's name.</param>
/// <param name="run">Runs a command line, and returns the exit status.</param>
internal sealed partial class ServerProgram(string name, Func<string[], Task<int>> run)
{
    private const string Prompt = "$ ";

    /// <summary>Asserts that each command prints the help that the page was made from. The terminal may break its lines.</summary>
    internal async Task AssertHelpIsAsync(CommandPage page)
    {
        foreach (string[] path in page.Paths)
        {
            string printed = (await RunAsync([.. path, "--help"])).Replace(RootCommand.ExecutableName, name, StringComparison.Ordinal);
            Assert.Equal(Letters($"{page.PrintHelp(path)}exit 0"), Letters(printed));
        }

        static string Letters(string text) => string.Concat(text.Where(letter => !char.IsWhiteSpace(letter)));
    }

    /// <summary>
    /// Runs the lines of a file that begin with <c>$</c>, and gives each with its output. In a command, FOLDER is the folder of the
    /// settings, and WORDS are the words that the last restore asked for. Times, keys and sizes are replaced by their names.
    /// </summary>
    internal async Task<List<string>> ReplayAsync(ReferenceFile file, string settings)
    {
        string folder = Path.GetDirectoryName(settings)!;
        string words = "";
        List<string> lines = [];
        foreach (string line in file.Lines.Where(line => line.StartsWith(Prompt, StringComparison.Ordinal)))
        {
            IEnumerable<string> command = line[Prompt.Length..].Split(' ').Select(w => w.Replace("FOLDER", folder).Replace("WORDS", words));
            string printed = await RunAsync([.. command, "--config", settings]);
            words = AskedWords().Match(printed) is { Success: true } asked ? asked.Groups[1].Value : words;
            lines.AddRange(line, Generalise(printed.Replace(folder, "FOLDER")));
        }

        return lines;
    }

    /// <summary>The settings that an SQLite file keeps, and the text of its tables and indexes.</summary>
    internal static IEnumerable<string> ReadSchema(DbConnection database)
    {
        using DbCommand query = database.CreateCommand();
        query.CommandText = """
            SELECT 'application_id ' || application_id FROM pragma_application_id UNION ALL
            SELECT 'user_version ' || user_version FROM pragma_user_version UNION ALL
            SELECT 'page_size ' || page_size FROM pragma_page_size UNION ALL
            SELECT 'auto_vacuum ' || auto_vacuum FROM pragma_auto_vacuum UNION ALL
            SELECT 'journal_mode ' || journal_mode FROM pragma_journal_mode UNION ALL
            SELECT * FROM (SELECT sql FROM sqlite_schema WHERE sql IS NOT NULL ORDER BY name)
            """;
        using DbDataReader rows = query.ExecuteReader();
        while (rows.Read())
        {
            yield return rows.GetString(0);
        }
    }

    /// <returns>Standard output, the lines of standard error behind a <c>!</c>, and the exit status.</returns>
    private async Task<string> RunAsync(string[] command)
    {
        (TextWriter output, TextWriter error) = (Console.Out, Console.Error);
        using StringWriter printed = new(),
            said = new();
        Console.SetOut(printed);
        Console.SetError(said);
        try
        {
            int status = await run(command);
            IEnumerable<string> messages = said.ToString().Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => $"! {line}\n");
            return string.Create(CultureInfo.InvariantCulture, $"{printed}{string.Concat(messages)}exit {status}\n");
        }
        finally
        {
            Console.SetOut(output);
            Console.SetError(error);
        }
    }

    private static string Generalise(string printed) => Varying().Replace(printed, found => found.Groups.Values.Last(g => g.Success).Name);

    [GeneratedRegex("--accept \"([^\"]+)\"")]
    private static partial Regex AskedWords();

    [GeneratedRegex(
        """
            (?<TIME> \d{4}-\d\d-\d\d[T\ ][\d:.]+Z | \d{8}T\d{6}[\d.]*Z? | (?<=/log/)\d+ )
            | (?<KEY> (?<=\+|\\u002B)[0-9a-f]{8}(\+|\\u002B)[\w+/\\=]{40,} | [\w+/]{43}= )
            | (?<VERSION> (?<=\bis\ |"Version":"|"Message":"custodian(-vault)?\ ) \d+\.\d+\.\d+ ((\+|\\u002B) [0-9a-f]+)? )
            | (?<HEX> \b[0-9a-f]{16,}\b )
            | (?<SIZE> \d+(?=\ (bytes|free$)) | (?<=bytes":)\d+ )
            """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture | RegexOptions.Multiline
    )]
    private static partial Regex Varying();
}
