namespace Custodian.Server.Restore;

/// <summary>
/// Asks the operator to accept that a restored copy lacks changes. The operator must type a whole sentence, because people type "yes"
/// without thinking.
/// </summary>
internal static class RestoreAcceptanceQuestion
{
    /// <summary>Checks the sentence from the command line, or asks for it.</summary>
    /// <exception cref="OperatorException">The sentence is missing or wrong.</exception>
    internal static void Require(string? given, Restoration restoration)
    {
        string consequence = restoration.Texts.Consequence;
        string time = Restoration.FormatTime(restoration.BehindMs);
        string made = restoration.CopiedMs == 0 ? "" : $" was made at {Restoration.FormatTime(restoration.CopiedMs)}, and";
        if (given is null && !Console.IsInputRedirected)
        {
            Console.Error.WriteLine($"This copy{made} has forgotten everything that happened after its newest entry, at {time}.");
            Console.Error.WriteLine($"{char.ToUpperInvariant(consequence[0])}{consequence[1..]}. To accept that, type:");
            Console.Error.WriteLine($"  {restoration.Words}");
            Console.Error.Write("> ");
            given = Console.In.ReadLine()?.Trim();
        }

        if (given != restoration.Words)
        {
            throw new OperatorException(
                $"{(given is null ? "the restore needs your acceptance" : "the acceptance has other words")}, and nothing was changed; "
                    + $"this copy{made} has forgotten everything that happened after its newest entry, at {time}, so {consequence}; "
                    + $"to accept that, add --accept \"{restoration.Words}\"",
                ExitCode.Usage
            );
        }
    }
}
