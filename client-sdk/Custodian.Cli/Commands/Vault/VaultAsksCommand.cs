using System.Globalization;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault;

/// <summary><c>custody vault asks</c>.</summary>
internal static class VaultAsksCommand
{
    private const string Details = """
        Only your contacts can ask. An ask changes nothing: answer it with custody vault share NAME --ask N, or leave it. It is gone after
        90 days. This device remembers which ones it has answered, and does not show them.
        """;

    internal static Command Build(CommandEnvironment environment)
    {
        Option<bool> all = new("--all") { Description = "show those that this device has answered too" };
        DocumentedCommand command = new("asks", "what your contacts ask you for", Details) { all };
        VaultCommandRunner.Attach(command, environment, async (call, cancellation) =>
        {
            // They are in the order of their arrival, so their numbers stay while new ones come, whatever the askers' clocks say.
            (int Index, VaultAsk Ask)[] asks = [.. (await call.Client.AsksAsync(cancellation)).Index()];
            (int Index, VaultAsk Ask)[] shown = call.Parsed.GetValue(all) ? asks : [.. asks.Where(ask => !ask.Ask.IsAnswered)];
            ContactAdvice.WarnIfUnconfirmed(call, shown.Select(ask => ask.Ask.From));
            call.Reporter.Result(
                new JsonObject { ["asks"] = VaultReport.List(shown, ToJson) },
                Text(shown, asks.Length, call.ReadContacts())
            );
        });
        return command;
    }

    private static string Text((int Index, VaultAsk Ask)[] shown, int count, ContactNames contacts)
    {
        if (shown.Length == 0)
        {
            return count == 0 ? "nobody asks you for anything\n" : "you have answered everything; custody vault asks --all shows it\n";
        }

        StringBuilder text = new();
        foreach ((int i, VaultAsk ask) in shown)
        {
            string from = contacts.Of(ask.From);
            string answered = ask.IsAnswered ? " (answered)" : "";
            text.Append(CultureInfo.InvariantCulture, $"{i + 1}  {from} asks for: {VaultWording.Words(ask.Kind)}{answered}\n");
            text.Append(CultureInfo.InvariantCulture, $"   what for: {VaultWording.Words(ask.Consent.Purpose)}\n");
        }

        return text.Append("to answer, custody vault share NAME --ask N --until 30d; it shows the whole consent first\n").ToString();
    }

    private static JsonObject ToJson((int Index, VaultAsk Ask) shown) =>
        new()
        {
            ["number"] = shown.Index + 1,
            ["from"] = VaultReport.ToJson(shown.Ask.From),
            ["what"] = shown.Ask.Kind,
            ["time"] = Wording.Iso(shown.Ask.Time),
            ["answered"] = shown.Ask.IsAnswered,
            ["consent"] = VaultReport.ToJson(shown.Ask.Consent),
        };
}
