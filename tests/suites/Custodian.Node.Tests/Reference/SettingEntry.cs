using System.Globalization;
using Custodian.Server.Settings;

namespace Custodian.Node.Tests.Reference;

/// <summary>One setting on its page: its comment, and what the servers' reading of it shows.</summary>
internal sealed class SettingEntry(string name, SettingComment comment, AskedSettings[] readings)
{
    private readonly AskedSettings[] _asking = [.. readings.Where(reading => reading.Forms.ContainsKey(name))];

    private SettingForm Form => _asking[0].Forms[name];

    /// <summary>"node" or "vault"; null if both have the setting.</summary>
    internal string? OnlyServer => _asking.Select(reading => reading.Server).Distinct().ToArray() is [var only] ? only : null;

    internal string Write(bool namesServer)
    {
        string? server = namesServer && OnlyServer is { } only ? $"Only at a {only}" : null;
        string?[] facts = [Form.IsList ? "A list" : null, Form.IsRequired ? "Required" : Default(), Range(), server, Choice()];
        return $"- **`{name}`**: {comment.Meaning}{string.Concat(facts.OfType<string>().Select(fact => $" {fact}."))}";
    }

    private static string? Show(object? value) =>
        value switch
        {
            bool flag => flag ? "`true`" : "`false`",
            string text => Markdown.Code(text),
            int number => number.ToString(CultureInfo.InvariantCulture),
            _ => null,
        };

    private static string? Show((int Lowest, int Highest)? range) =>
        range is var (lowest, highest) ? $"{lowest} {(highest == int.MaxValue ? "or more" : $"to {highest}")}" : null;

    private string? Default() => (comment.Default ?? WithExceptions(form => Show(form.Default))) is { } text ? $"Default: {text}" : null;

    private string? Range() =>
        (comment.Range ?? WithExceptions(form => Show(form.Range))) is { } range ? $"Range: {range}"
        : Form.Words is { } words ? $"Values: {string.Join(", ", words.Select(Markdown.Code))}"
        : null;

    /// <summary>A value, and then each server or choice with which it is another.</summary>
    private string? WithExceptions(Func<SettingForm, string?> show) =>
        show(Form) is { } usual
            ? usual
                + string.Concat(
                    from reading in _asking
                    let value = show(reading.Forms[name])
                    let first = _asking.First(other => other.Server == reading.Server)
                    where value != (reading == first ? usual : show(first.Forms[name]))
                    group reading by reading.Choice is var (setting, word)
                        ? $"; {value} if `{setting}` is `{word}`"
                        : $"; {value} at a vault" into exception
                    select exception.Key
                )
            : null;

    /// <summary>The words of a choice with which the setting exists, if it does not exist with all of them.</summary>
    private string? Choice()
    {
        AskedSettings[] ofServer = [.. readings.Where(reading => reading.Server == _asking[0].Server)];
        bool isUsual = _asking.Contains(ofServer[0]);
        if (ofServer.FirstOrDefault(reading => _asking.Contains(reading) != isUsual)?.Choice?.Name is not { } choice)
        {
            return null;
        }

        IEnumerable<string> words = ofServer[0]
            .Forms[choice]
            .Words!.Where((word, index) => index == 0 ? isUsual : _asking.Any(reading => reading.Choice == (choice, word)));
        return $"Only if `{choice}` is {string.Join(" or ", words.Select(Markdown.Code))}";
    }
}
