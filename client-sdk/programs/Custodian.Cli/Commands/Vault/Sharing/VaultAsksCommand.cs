using System.Globalization;
using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Sharing;

/// <summary><c>custody vault asks</c>.</summary>
internal static class VaultAsksCommand
{
    private const string Details = """
        Only your contacts can ask. An ask changes nothing: answer it with custody vault share NAME --ask N, decline it, or leave it. It is gone
        after 90 days. An ask that you have answered or declined is gone from your other devices too.
        """;

    internal static Command Build(CommandEnvironment environment)
    {
        Option<bool> all = new("--all") { Description = "show those that this device has answered or declined too" };
        Option<int?> decline = NumberOption("--decline", "end this ask without sharing anything; your contact is not told");
        DocumentedCommand command = new("asks", "what your contacts ask you for", Details) { all, decline };
        VaultCommandRunner.Attach(command, environment, async (call, cancellation) =>
        {
            if (call.Parsed.GetValue(decline) is { } number)
            {
                await DeclineAsync(call, number, cancellation);
                return;
            }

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

    /// <summary>An option that names an ask.</summary>
    internal static Option<int?> NumberOption(string name, string description) =>
        new(name)
        {
            Description = description,
            HelpName = "N",
            CustomParser = OptionRules.Number(1, int.MaxValue, $"{name} must be a number that custody vault asks shows"),
        };

    /// <exception cref="CommandFailedException">There is no such ask.</exception>
    internal static async Task<VaultAsk> FindAsync(VaultCommandContext call, int number, CancellationToken cancellation) =>
        (await call.Client.AsksAsync(cancellation)).ElementAtOrDefault(number - 1)
        ?? throw new CommandFailedException(ExitCode.NoRecord, "not_found", $"there is no ask {number}", "custody vault asks shows them");

    private static async Task DeclineAsync(VaultCommandContext call, int number, CancellationToken cancellation)
    {
        VaultAsk ask = await FindAsync(call, number, cancellation);
        if (ask is { IsAnswered: true, IsDeclined: false })
        {
            throw new CommandFailedException(
                ExitCode.Conflict,
                "conflict",
                $"you have answered ask {number} already",
                "custody vault withdraw NAME ends what you share"
            );
        }

        await call.Client.DeclineAsync(ask, cancellation);
        call.Reporter.Result(
            ToJson((number - 1, ask with { IsAnswered = true, IsDeclined = true })),
            $"you declined what {call.ReadContacts().Of(ask.From)} asked for: {VaultWording.Words(ask.Kind)}\n"
        );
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
            string answered =
                ask.IsDeclined ? " (declined)"
                : ask.IsAnswered ? " (answered)"
                : "";
            text.Append(CultureInfo.InvariantCulture, $"{i + 1}  {from} asks for: {VaultWording.Words(ask.Kind)}{answered}\n");
            text.Append(CultureInfo.InvariantCulture, $"   what for: {VaultWording.Words(ask.Consent.Purpose)}\n");
        }

        text.Append("to answer, custody vault share NAME --ask N --until 30d; it shows the whole consent first\n");
        return text.Append("to decline, custody vault asks --decline N\n").ToString();
    }

    private static JsonObject ToJson((int Index, VaultAsk Ask) shown) =>
        new()
        {
            ["number"] = shown.Index + 1,
            ["from"] = VaultReport.ToJson(shown.Ask.From),
            ["what"] = shown.Ask.Kind,
            ["time"] = Wording.Iso(shown.Ask.Time),
            ["answered"] = shown.Ask.IsAnswered,
            ["declined"] = shown.Ask.IsDeclined,
            ["consent"] = VaultReport.ToJson(shown.Ask.Consent),
        };
}
