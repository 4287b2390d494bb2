using System.Globalization;
using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Requests;

/// <summary>The options with which a command line answers the questions of a request.</summary>
internal sealed class AnswerOptions
{
    private readonly Option<string[]> _stored = New("--answer", "N=NAME", "answer question N with an item in your vault");
    private readonly Option<string[]> _text = New("--text", "N=TEXT", "answer question N with a new fact");
    private readonly Option<string[]> _file = New("--file", "N=FILE", "answer question N with a new file");

    private Option<string[]>[] All => [_stored, _text, _file];

    internal void AddTo(Command command)
    {
        Array.ForEach(All, command.Add);
        command.RefuseIf(
            result => (result.GetValue(_file) ?? []).Any(answer => answer.Split('=', 2) is [_, "-"]),
            $"{_file.Name} cannot read standard input; if you mean a file that is called -, write N=./-"
        );
    }

    /// <summary>
    /// Takes the answers of the command line, and proposes an item for each other question that needs one. An optional question gets no
    /// proposal: a business could guess the names of items at no risk, and get whatever the user overlooks.
    /// </summary>
    /// <param name="showsFacts">Whether the sheet is for a screen, and so has the texts of stored facts.</param>
    /// <exception cref="CommandFailedException">An option does not fit the request.</exception>
    internal async Task FillAsync(VaultCommandContext call, AnswerDraft sheet, bool showsFacts, CancellationToken cancellation)
    {
        Dictionary<int, (Option<string[]> Option, string Value)> given = Read(call.Parsed, sheet);
        IReadOnlyList<VaultItem> items = call.List();
        foreach ((int index, RequestQuestion question) in sheet.Questions.Index())
        {
            (Option<string[]>? option, string value) = given.GetValueOrDefault(index);
            VaultItem? item =
                option is null && !question.IsOptional ? RequestKinds.Propose(question.Kind, items)
                : option == _stored ? call.Find(value)
                : null;
            sheet.Answers[index] =
                item is not null
                    ? ChosenAnswer.OfItem(
                        call.AsReaderSees(item),
                        showsFacts ? await AnswerDialogue.PreviewAsync(call, item, cancellation) : null
                    )
                : option == _text ? ChosenAnswer.OfText($"{_text.Name} for question {index + 1}", value)
                : option == _file ? ChosenAnswer.OfFile(value)
                : null;
        }
    }

    private Dictionary<int, (Option<string[]>, string)> Read(ParseResult parsed, AnswerDraft sheet)
    {
        Dictionary<int, (Option<string[]>, string)> given = [];
        foreach (Option<string[]> option in All)
        {
            foreach (string word in parsed.GetValue(option) ?? [])
            {
                string[] parts = word.Split('=', 2);
                int index =
                    parts.Length == 2 ? IndexOf(sheet, option, parts[0]) : throw Wrong(sheet, $"{option.Name} takes {option.HelpName}");
                if (!given.TryAdd(index, (option, parts[1])))
                {
                    throw Wrong(sheet, $"question {index + 1} is answered twice");
                }
            }
        }

        return given;
    }

    /// <summary>
    /// A number always means the question at that place, even if the business has given another one this number as its kind.
    /// </summary>
    private static int IndexOf(AnswerDraft sheet, Option<string[]> option, string typed)
    {
        bool isNumber = int.TryParse(typed, CultureInfo.InvariantCulture, out int number);
        int[] meant =
        [
            .. from question in sheet.Questions.Index()
            where isNumber ? question.Index + 1 == number : question.Item.Kind.Equals(typed.Trim(), StringComparison.OrdinalIgnoreCase)
            select question.Index,
        ];
        return meant is [var one] ? one : throw Wrong(sheet, $"{option.Name} names no single question with \"{Wording.Line(typed)}\"");
    }

    private static CommandFailedException Wrong(AnswerDraft sheet, string message) =>
        CommandFailedException.Usage(
            $"nothing is shared: {message}",
            $"the questions are: {string.Join(", ", sheet.Questions.Select((_, index) => $"{index + 1} {sheet.Label(index)}"))}"
        );

    private static Option<string[]> New(string name, string value, string description) =>
        new(name) { Description = description, HelpName = value };
}
