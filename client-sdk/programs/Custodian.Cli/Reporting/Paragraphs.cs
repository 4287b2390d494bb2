namespace Custodian.Cli.Reporting;

/// <summary>Breaks help texts between words. A terminal breaks lines within words.</summary>
internal static class Paragraphs
{
    private const string Gap = "  ";

    /// <summary>
    /// Fits a text to a width. Lines that follow each other are one paragraph. A line that begins with blanks stands for itself: it is a
    /// row of a table, and goes on below its last column.
    /// </summary>
    internal static string Wrap(string text, int width)
    {
        List<string> paragraphs = [];
        foreach (string line in text.Split('\n'))
        {
            bool goesOn = paragraphs.Count > 0 && IsText(paragraphs[^1]) && IsText(line);
            if (goesOn)
            {
                paragraphs[^1] += $" {line}";
            }
            else
            {
                paragraphs.Add(line);
            }
        }

        return string.Join('\n', paragraphs.Select(paragraph => Fold(paragraph, width)));
    }

    private static bool IsText(string line) => line.Length > 0 && line[0] != ' ';

    private static string Fold(string paragraph, int width)
    {
        int column = paragraph.StartsWith(' ') ? paragraph.LastIndexOf(Gap, StringComparison.Ordinal) + Gap.Length : 0;
        StringBuilder folded = new(paragraph[..column]);
        int length = column;
        foreach (string word in paragraph[column..].Split(' '))
        {
            if (length > column && length + 1 + word.Length > width)
            {
                folded.Append('\n').Append(' ', column);
                length = column;
            }
            else if (length > column)
            {
                folded.Append(' ');
                length++;
            }

            folded.Append(word);
            length += word.Length;
        }

        return folded.ToString();
    }
}
