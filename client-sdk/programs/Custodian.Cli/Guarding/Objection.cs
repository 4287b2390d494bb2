using System.Text.RegularExpressions;

namespace Custodian.Cli.Guarding;

/// <summary>A reason to stop a command before it loses or leaks something. <see cref="Objections"/> has them all.</summary>
/// <param name="Name">Its name in <c>--json</c>, and for <c>--allow</c>.</param>
/// <param name="Message">What is wrong. A word in braces stands for a fact that <see cref="About"/> fills in.</param>
/// <param name="SafeWay">How to go on without the risk, in the same form.</param>
/// <param name="Option">The option with which the caller accepts the risk; null if nobody can.</param>
/// <param name="Condition">When it is right to accept the risk.</param>
/// <param name="IsAsked">Whether a person at a terminal may accept the risk by answering a question.</param>
/// <param name="Outcome">What holds after the refusal.</param>
internal sealed partial record Objection(
    string Name,
    string Message,
    string SafeWay,
    string? Option = Objection.AllowName,
    string Condition = "if you mean it",
    bool IsAsked = false,
    int ExitStatus = ExitCode.Conflict,
    string Outcome = "nothing was changed"
)
{
    internal const string AllowName = "--allow";

    /// <summary>What the caller adds to the command line to accept the risk; null if nobody can.</summary>
    internal string? Waiver => Option == AllowName ? $"{AllowName} {Name}" : Option;

    /// <summary>The failure because of which a needed answer is missing. The refusal then has its error and its exit status.</summary>
    internal CommandFailedException? Cause { get; private init; }

    /// <summary>Further members of the <c>--json</c> object.</summary>
    internal ImmutableArray<KeyValuePair<string, JsonNode?>> Details { get; init; } = [];

    /// <summary>The safe way first, and the waiver last.</summary>
    internal string Hint => Waiver is null ? SafeWay : $"{SafeWay}; {Condition}, add {Waiver}";

    /// <summary>Fills in the facts, in the order in which their words first appear.</summary>
    internal Objection About(params object[] facts)
    {
        List<string> words = [.. Placeholder().Matches(Message + SafeWay).Select(word => word.Value).Distinct()];
        return this with { Message = Fill(Message), SafeWay = Fill(SafeWay) };

        string Fill(string text) => Placeholder().Replace(text, word => $"{facts[words.IndexOf(word.Value)]}");
    }

    /// <summary>The same objection, with the failure that has led to it.</summary>
    internal Objection Because(CommandFailedException cause) =>
        this with
        {
            Cause = cause,
            Message = $"{Message}: {cause.Message}",
            SafeWay = cause.Hint ?? SafeWay,
        };

    /// <summary>The failure that ends the command.</summary>
    /// <param name="others">Further objections that were found together with this one.</param>
    internal CommandFailedException Refusal(params Objection[] others) =>
        new(Cause?.ExitCode ?? ExitStatus, Cause?.Code ?? Name, $"{Outcome}: {Message}", Hint)
        {
            Details = [new("objections", new JsonArray([.. others.Prepend(this).Select(each => (JsonNode)each.Name)])), .. Details],
        };

    [GeneratedRegex(@"\{\w+\}")]
    private static partial Regex Placeholder();
}
