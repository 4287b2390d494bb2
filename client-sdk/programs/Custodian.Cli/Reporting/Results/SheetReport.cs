namespace Custodian.Cli.Reporting.Results;

/// <summary>The owner's recovery sheets, as text and JSON.</summary>
internal static class SheetReport
{
    /// <summary>The sheets that some custodian still has, also the remains of deleted ones.</summary>
    internal static SheetSummary[] Stored(SheetOverview? overview) => [.. overview?.Sheets.Where(s => s.State != SheetState.Deleted) ?? []];

    /// <summary>The sheets that are not deleted.</summary>
    internal static SheetSummary[] Live(SheetOverview? overview) => [.. Stored(overview).Where(s => !s.IsDeletedInEffect)];

    /// <summary>Some sheets in a sentence: <c>recovery sheets 1 and 3</c>.</summary>
    internal static string Names(IEnumerable<SheetSummary> sheets) => Names(sheets.Select(sheet => sheet.Number));

    internal static string Names(IEnumerable<int> numbers) =>
        numbers.Distinct().ToArray() is [_, _, ..] several
            ? $"recovery sheets {string.Join(", ", several[..^1])} and {several[^1]}"
            : $"recovery sheet {numbers.First()}";

    internal static string Kind(SheetKind kind) => kind == SheetKind.Drawer ? "for the drawer" : "for a trusted person";

    internal static string Margin(int margin) =>
        margin == 0 ? "it cannot lose another custodian" : $"it can lose {margin} more {(margin == 1 ? "custodian" : "custodians")}";

    internal static string? Iso(DateTimeOffset? time) => time is { } known ? Wording.Iso(known) : null;

    internal static string Text(SheetSummary sheet) =>
        sheet is { Kind: { } kind, Wait: { } wait, Created: { } made }
            ? $"{sheet.Number}  {State(sheet)}\n   {Kind(kind)}, with a wait of {Wording.Duration(wait)}; made on {Wording.Time(made)}\n{Remarks(sheet)}"
            : $"{sheet.Number}  deleted\n{Remarks(sheet)}";

    internal static JsonArray ToJson(IEnumerable<SheetSummary> sheets) => [.. sheets.Select(sheet => (JsonNode)ToJson(sheet))];

    internal static JsonObject ToJson(SheetSummary sheet) =>
        new()
        {
            ["number"] = sheet.Number,
            ["label"] = sheet.SheetLabel,
            ["state"] = NodeReport.Name(sheet.State),
            ["kind"] = sheet.Kind is { } kind ? NodeReport.Name(kind) : null,
            ["wait_seconds"] = (long?)sheet.Wait?.TotalSeconds,
            ["created"] = Iso(sheet.Created),
            ["claimed"] = Iso(sheet.Claimed),
            ["opens"] = Iso(sheet.Opens),
            ["closes"] = Iso(sheet.Closes),
            ["opened_by_holder"] = Iso(sheet.OpenedByHolder),
            ["opened_by_login"] = Iso(sheet.OpenedByLogin),
            ["holds_key"] = sheet.HoldsKey,
            ["usable"] = sheet.Margin >= sheet.UnknownNodes.Length,
            ["margin"] = sheet.Margin,
            ["should_be_replaced"] = sheet.ShouldBeReplaced,
            ["successor"] = sheet.Successor,
            ["nodes_disagree"] = sheet.NodesDisagree,
            ["missing_at"] = RecordReport.Names(sheet.MissingAt),
        };

    private static string State(SheetSummary sheet) =>
        sheet switch
        {
            { IsDeletedInEffect: true } => $"deleted, unless a custodian cheats: still at {NodeReport.Join(sheet.AtNodes.Keys)}",
            { State: SheetState.Waiting, Opens: { } opens } => $"CLAIMED: it opens on {Wording.Time(opens)} at the earliest",
            { State: SheetState.Open, Closes: { } closes } => $"OPEN until {Wording.Time(closes)}",
            { State: SheetState.Stopped } => "stopped",
            { IsStoppedInEffect: true } => $"stopped, unless a custodian cheats: not stopped at {NodeReport.Join(sheet.NotStoppedAt)}",
            { CannotBeHeld: true } => "does not work: too few custodians have it",
            _ when sheet.Margin < sheet.UnknownNodes.Length => "cannot be checked: this device knows too few of its custodians",
            _ => "ready",
        };

    private static string Remarks(SheetSummary sheet)
    {
        NodeId[] stopped = [.. sheet.AtNodes.Where(at => at.Value == SheetState.Stopped).Select(at => at.Key)];
        string?[] remarks =
        [
            sheet.SheetLabel is { } label ? $"label: {Wording.Line(label)}" : null,
            sheet.OpenedByHolder is { } held ? $"opened without your login on {Wording.Time(held)}" : null,
            sheet.OpenedByLogin is { } own ? $"opened with your login on {Wording.Time(own)}" : null,
            sheet is { HoldsKey: false, IsDeletedInEffect: false }
                ? "it holds another key, and may be the only way to a former vault"
                : null,
            stopped.Length > 0 && sheet.State != SheetState.Stopped
                ? $"stopped only at {NodeReport.Join(stopped)}: run custody sheet stop {sheet.Number} or custody sheet resume {sheet.Number}"
                : null,
            sheet.MissingAt.IsEmpty || sheet.State == SheetState.Deleted ? null : $"missing at {NodeReport.Join(sheet.MissingAt)}",
            sheet.UnknownNodes.IsEmpty
                ? null
                : $"your list of custodians lacks {NodeReport.Join(sheet.UnknownNodes)}: before you delete the sheet, get the newest list with custody setup",
            sheet is { Margin: >= 0 and int margin, UnknownNodes.IsEmpty: true } ? Margin(margin) : null,
            sheet.Successor is { } newer
                ? $"sheet {newer} is newer: once that page has replaced this one, run custody sheet delete {sheet.Number}"
                : null,
            sheet is { ShouldBeReplaced: true, Successor: null, IsDeletedInEffect: false }
                ? "it is losing custodians: unless you have done so, print its successor with "
                    + $"custody sheet make sheet.html --like {sheet.Number}"
                : null,
        ];
        return string.Concat(remarks.OfType<string>().Select(remark => $"   {remark}\n"));
    }
}
