namespace Custodian.Cli.Commands.Notices;

/// <summary>Shows which servers will tell the person of events, and why a change of addresses failed.</summary>
internal static class NoticeReport
{
    /// <exception cref="CommandFailedException">No server answered.</exception>
    internal static void Show(Reporter reporter, NoticeOverview overview)
    {
        if (overview.Failed.Count == overview.Servers.Count)
        {
            throw Failure(overview, "no server has shown your addresses");
        }

        if (overview.Failed.Count > 0)
        {
            reporter.Warn($"your addresses at {Names(overview.Failed)} are unknown", Advice(overview.Failed).Hint);
        }

        Result(reporter, overview);
        if (overview.Servers.Any(LacksAddress))
        {
            reporter.Step("next: custody notices add ADDRESS, with a mailbox that a thief of your login cannot open");
        }
    }

    /// <exception cref="CommandFailedException">A server failed, or the change cannot have any effect.</exception>
    internal static void Changed(Reporter reporter, AddressChange change, NoticeOverview overview)
    {
        ServerNotices[] done = [.. overview.Servers.Where(server => server is { SendsMail: true, Problem: NoticeProblem.None })];
        if (overview.Failed.Count > 0)
        {
            string rest = done.Length > 0 ? $"; it is done at {Names(done)}" : "";
            throw Failure(overview, $"the change failed at {Names(overview.Failed)}{rest}");
        }

        if (change.Add.Count > 0 && done.Length == 0)
        {
            throw new CommandFailedException(
                ExitCode.Failed,
                "no_mail",
                "nothing was changed: none of your servers sends mail",
                "ask the makers of the app for it"
            )
            {
                Details = [new("servers", ToJson(overview))],
            };
        }

        KeptAddress[] kept = [.. done.SelectMany(server => server.Addresses)];
        if (change.Remove.Except(kept.Select(one => one.Address)).ToArray() is { Length: > 0 } unknown)
        {
            throw new CommandFailedException(
                ExitCode.NoRecord,
                "not_found",
                $"no server has {string.Join(" or ", unknown)}",
                "custody notices shows your addresses"
            )
            {
                Details = [new("servers", ToJson(overview))],
            };
        }

        Result(reporter, overview);
        if (kept.FirstOrDefault(one => change.Add.Contains(one.Address) && one.Language != change.Language) is { } other)
        {
            reporter.Step($"{other.Address} keeps the language with which it was first added: {other.Language}");
        }

        reporter.Step(
            change.Add.Count > 0
                ? "a new address gets a mail within 15 minutes; if none arrives within a day, check the spelling and your spam folder"
                : "a removed address gets mail for 30 more days, so that a thief cannot turn your mails off"
        );
    }

    /// <summary>Whether the server could send mail, but has no present address.</summary>
    internal static bool LacksAddress(ServerNotices server) => server.SendsMail && server.Addresses.All(kept => kept.IsRemoved);

    private static void Result(Reporter reporter, NoticeOverview overview)
    {
        int width = overview.Servers.Max(server => Name(server).Length);
        IEnumerable<string> lines = overview.Servers.SelectMany(server =>
            Lines(server).Select((line, index) => $"{(index == 0 ? Name(server) : "").PadRight(width)}  {line}\n")
        );
        reporter.Result(new JsonObject { ["servers"] = ToJson(overview) }, string.Concat(lines));
    }

    private static IEnumerable<string> Lines(ServerNotices server)
    {
        IEnumerable<string> mail =
            server.Problem != NoticeProblem.None ? [Explain(server)]
            : !server.SendsMail ? ["sends no mail"]
            : server.Addresses.Count == 0 ? ["can send mail, but has no address of yours"]
            : server.Addresses.Select(Line);
        return server.HasWebhook ? mail.Append("tells the app") : mail;
    }

    private static string Line(KeptAddress kept) =>
        $"mails {kept.Address}"
        + (kept.Ends is { } end ? $" until {Wording.Time(end)}" : "")
        + (
            kept.IsRemoved ? " (removed)"
            : kept.Ends is null ? ""
            : " (you keep nothing there)"
        );

    private static string Explain(ServerNotices server) =>
        server.Problem switch
        {
            NoticeProblem.TwoAddresses =>
                $"has no room beside {string.Join(" and ", server.Addresses.Where(kept => !kept.IsRemoved).Select(kept => kept.Address))}",
            NoticeProblem.FourAddresses when server.Addresses.Min(kept => kept.Ends) is { } end =>
                $"takes no more than four addresses, with the removed ones; the next one ends on {Wording.Time(end)}",
            NoticeProblem.Delayed when server.Outcome.Refusal?.RetryAfter is { } wait =>
                $"takes this address again in {Wording.Duration(wait)}, because too many accounts have added it",
            _ => server.Outcome.Explanation,
        };

    private static CommandFailedException Failure(NoticeOverview overview, string message)
    {
        (int exit, string code, string hint) = Advice(overview.Failed);
        return new CommandFailedException(exit, code, message, hint)
        {
            Nodes = [.. overview.Failed.Select(server => new NodeLine(server.Name, NodeReport.Name(server.Problem), Explain(server)))],
            Details = [new("servers", ToJson(overview))],
        };
    }

    /// <summary>Problems that the person can solve come first.</summary>
    private static (int Exit, string Code, string Hint) Advice(IReadOnlyList<ServerNotices> failed)
    {
        bool Any(NoticeProblem problem) => failed.Any(server => server.Problem == problem);

        return Any(NoticeProblem.TwoAddresses)
                ? (
                    ExitCode.Conflict,
                    "two_addresses",
                    "a server keeps two addresses: run custody notices remove ADDRESS first, or add --remove-others"
                )
            : Any(NoticeProblem.FourAddresses)
                ? (ExitCode.Conflict, "four_addresses", "add one of the addresses that custody notices shows, or wait until one ends")
            : Any(NoticeProblem.Delayed) ? (ExitCode.Locked, "address_delayed", "run it again later, or use another address")
            : failed.Any(server => Failures.IsTokenFailure(server.Outcome))
                ? (
                    ExitCode.TokenRefused,
                    "token_refused",
                    "log in again with custody login, or name new token files with --tokens, one for each server"
                )
            : (ExitCode.TooFewNodes, "servers_failed", "run it again in a few minutes; if it keeps failing, tell the makers of the app");
    }

    private static string Name(ServerNotices server) => server.Role == ServerRole.Vault ? "your vault" : server.Name;

    private static string Names(IEnumerable<ServerNotices> servers) => string.Join(", ", servers.Select(Name));

    private static JsonArray ToJson(NoticeOverview overview) => [.. overview.Servers.Select(ToJson)];

    private static JsonNode ToJson(ServerNotices server) =>
        new JsonObject
        {
            ["name"] = server.Name,
            ["role"] = NodeReport.Name(server.Role),
            ["mail"] = server.SendsMail,
            ["webhook"] = server.HasWebhook,
            ["addresses"] = new JsonArray([.. server.Addresses.Select(ToJson)]),
            ["problem"] = server.Problem == NoticeProblem.None ? null : NodeReport.Name(server.Problem),
            ["explanation"] = server.Problem == NoticeProblem.None ? null : Explain(server),
        };

    private static JsonNode ToJson(KeptAddress kept) =>
        new JsonObject
        {
            ["address"] = kept.Address.Value,
            ["language"] = kept.Language,
            ["removed"] = kept.IsRemoved,
            ["ends"] = kept.Ends is { } end ? Wording.Iso(end) : null,
        };
}
