using System.Globalization;
using Custodian.Cli.Commands.Vault.Items;
using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.Commands.Vault.Sharing;
using Custodian.Cli.Secrets;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Requests;

/// <summary>Has a person at a terminal complete the answers to a request, and agree to all of them at once.</summary>
internal sealed class AnswerDialogue(VaultCommandContext call, Terminal terminal, AnswerDraft sheet)
{
    private const string ListWord = "?";

    /// <summary>The text of a fact; null for any other item.</summary>
    internal static async Task<string?> PreviewAsync(VaultCommandContext call, VaultItem item, CancellationToken cancellation) =>
        Fact.Is(item) ? await Fact.PreviewAsync(call.Client, item, cancellation) : null;

    /// <exception cref="CommandFailedException">The person did not agree.</exception>
    internal async Task RunAsync(CancellationToken cancellation)
    {
        terminal.Write(sheet.Missing.Length > 0 ? sheet.Introduction : "");
        foreach (int index in sheet.Missing)
        {
            sheet.Answers[index] = await ChooseAsync(index, cancellation) ?? throw ConsentQuestion.NotAgreed();
        }

        string question = $"type \"{ConsentQuestion.Word}\" to agree, or a number to change that answer: ";
        while (await terminal.AskAsync($"\n{sheet.Text}\n{question}", cancellation) is var typed && typed != ConsentQuestion.Word)
        {
            if (!int.TryParse(typed, CultureInfo.InvariantCulture, out int number) || number < 1 || number > sheet.Answers.Length)
            {
                throw ConsentQuestion.NotAgreed();
            }

            int index = number - 1;
            sheet.Answers[index] = await ChooseAsync(index, cancellation)
                ?? (sheet.Questions[index].IsOptional ? null : sheet.Answers[index]);
        }
    }

    /// <summary>Asks until the person has named an item. Null for an empty line.</summary>
    private async Task<ChosenAnswer?> ChooseAsync(int index, CancellationToken cancellation)
    {
        string kind = sheet.Questions[index].Kind;
        terminal.Write($"\n{Advice(index)}\n");
        while (await terminal.AskAsync($"{index + 1}. {RequestKinds.NameOf(kind)}: ", cancellation) is { Length: > 0 } typed)
        {
            try
            {
                if (typed != ListWord)
                {
                    return await ReadAsync(kind, typed, cancellation);
                }

                terminal.Write(string.Concat(call.List().Select(item => $"  {Wording.Line(ItemNames.PathOf(item))}\n")));
            }
            catch (CommandFailedException wrong)
            {
                terminal.Write(wrong.Hint is null ? $"{wrong.Message}\n" : $"{wrong.Message}; {wrong.Hint}\n");
            }
        }

        return null;
    }

    private string Advice(int index)
    {
        RequestQuestion question = sheet.Questions[index];
        string what = RequestKinds.IsDocument(question.Kind) ? "name a file" : "type the answer, or name a file";
        string stored = call.List().Count == 0 ? "" : $" or an item in your vault ({ListWord} lists them)";
        string empty =
            question.IsOptional ? "leaves it out"
            : sheet.Answers[index] is null ? "ends without sharing"
            : "keeps your answer";
        return $"{what}{stored}; an empty line {empty}";
    }

    /// <summary>Guesses what the person means. The consent shows the guess before anything is stored.</summary>
    private async Task<ChosenAnswer> ReadAsync(string kind, string typed, CancellationToken cancellation)
    {
        if (ItemNames.Match(call.ListWithTrash(), typed).Length > 0)
        {
            VaultItem item = call.AsReaderSees(call.Find(typed));
            return ChosenAnswer.OfItem(item, await PreviewAsync(call, item, cancellation));
        }

        string path = PathOf(typed);
        return RequestKinds.IsDocument(kind) || File.Exists(path) ? ChosenAnswer.OfFile(path) : ChosenAnswer.OfText("your answer", typed);
    }

    /// <summary>
    /// Reads a file's name as a shell would. A terminal puts quotes or backslashes into the name of a file that is dropped on it.
    /// </summary>
    private string PathOf(string typed) =>
        typed switch
        {
            _ when File.Exists(typed) => typed,
            ['"', .., '"'] or ['\'', .., '\''] => typed[1..^1],
            ['~', '/', ..] when call.Environment.Variable("HOME") is { } home => home + typed[1..],
            _ => typed.Replace("\\ ", " ", StringComparison.Ordinal),
        };
}
