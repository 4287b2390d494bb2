using System.Security.Cryptography;
using Custodian.Vault;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.Commands.Vault.Requests;

/// <summary>
/// A business's request, with the answers that the user has chosen so far. Nothing is shared before the user has agreed to it.
/// </summary>
internal sealed class AnswerDraft(OpenedRequest request)
{
    /// <summary>128 bits. A business chooses words in the text, and could give two texts the same short code.</summary>
    private const int CodeLength = 32;

    internal OpenedRequest Request => request;

    internal IReadOnlyList<RequestQuestion> Questions { get; } = request.Questions;

    /// <summary>One for each question; null if it has none.</summary>
    internal ChosenAnswer?[] Answers { get; } = new ChosenAnswer?[request.Questions.Count];

    /// <summary>The indexes of the questions that need an answer before the user can agree.</summary>
    internal int[] Missing =>
        [.. Enumerable.Range(0, Answers.Length).Where(index => Answers[index] is null && !Questions[index].IsOptional)];

    /// <summary>The first screen, for a person who has yet to choose answers.</summary>
    internal string Introduction =>
        $"""
            what for: {VaultWording.Words(request.Terms.Purpose)}
            {request.Domain} asks you for: {string.Join(", ", Enumerable.Range(0, Answers.Length).Select(Label))}
            {DomainNote}nothing is stored or shared before you agree

            """;

    /// <summary>
    /// The consent in full. The business's own words come first: however long they are, the domain and the answers stay on the screen.
    /// </summary>
    internal string Text
    {
        get
        {
            VaultConsent terms = request.Terms;
            string kept = terms.KeptUntil is { } end ? $"until {VaultWording.LastDay(end)}" : "not said how long";
            string place = terms.Place is { } where ? $", in {VaultWording.Words(where)}" : "";
            return $"""
                {request.Domain} writes:
                {ForeignText.Quote(terms.Text)}
                  what for     {VaultWording.Words(terms.Purpose)}
                  responsible  {VaultWording.Words(terms.Controller)}
                  kept         {kept}{place}
                  to withdraw  {VaultWording.Words(terms.Withdraw)}

                {request.Domain} will be able to read this for {Wording.Duration(request.ReadFor)}:

                {Rows()}
                {DomainNote}You can end this at any time with custody vault withdraw. {request.Domain} keeps what it has read by then.

                """;
        }
    }

    /// <summary>Stands for this request with these answers and no others, for people without a terminal: they repeat it to agree.</summary>
    internal string Code
    {
        get
        {
            JsonArray all = [.. Answers.Select(answer => (JsonNode?)answer?.Identity), (JsonNode)request.Reference, (JsonNode)Text];
            string round = $"{request.Warnings} {request.EarlierAnswers.Count}";
            return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{round} {all.ToJsonString()}")))[..CodeLength];
        }
    }

    /// <summary>The request for a script that has yet to answer or to agree.</summary>
    internal ImmutableArray<KeyValuePair<string, JsonNode?>> Details =>
        [
            new("domain", (JsonNode)request.Domain),
            new("reference", (JsonNode)request.Reference),
            new("terms", VaultReport.ToJson(request.Terms)),
            new("questions", VaultReport.List(Questions.Index(), question => ToJson(question.Index, question.Item))),
        ];

    private string DomainNote =>
        request.Domain.Contains(':', StringComparison.Ordinal) ? "This is a trial: any program on this computer could be asking.\n"
        : request.Domain.Contains("xn--", StringComparison.Ordinal) ? "With xn--, this domain may imitate another one in a browser.\n"
        : "";

    /// <summary>A question in words.</summary>
    internal string Label(int index) => RequestKinds.NameOf(Questions[index].Kind) + (Questions[index].IsOptional ? " (optional)" : "");

    private string Rows()
    {
        int width = Enumerable.Range(0, Answers.Length).Max(index => Label(index).Length);
        return string.Concat(Answers.Select((answer, i) => $"  {i + 1, 2}  {Label(i).PadRight(width)}  {answer?.Shown ?? "left out"}\n"));
    }

    private JsonObject ToJson(int index, RequestQuestion question) =>
        new()
        {
            ["number"] = index + 1,
            ["kind"] = question.Kind,
            ["optional"] = question.IsOptional,
            ["answer"] = Answers[index]?.Shown,
        };
}
