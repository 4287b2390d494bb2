using System.Globalization;

namespace Custodian.Node.Commands;

/// <summary><c>custodian audit</c>: prints the audit log.</summary>
internal static class AuditCommand
{
    private sealed record Line(
        long Id,
        string Time,
        string Event,
        string Account,
        string Record,
        ulong Generation,
        string? Attempt,
        uint AttemptsUsed,
        bool Authentic
    );

    internal static Command Build()
    {
        var common = new CommonOptions();
        var account = new AccountOptions(required: false);
        var from = new Option<long?>("--from")
        {
            Description = "the number of the first entry to print (default: the oldest)",
            CustomParser = given => WholeNumber.Parse<long>(given),
        };
        return common.Build(
            "audit",
            """
            Prints the audit log, oldest entry first. --set, --issuer and --subject select one user. --json prints one object a line.
            The log names accounts by a code that only this node can compute from issuer and subject.
            Exit status 1: somebody changed or removed entries.
            """,
            [.. account.All, from],
            (parsed, configuration, cancellation) => RunAsync(common, account, from, parsed, configuration, cancellation)
        );
    }

    private static async Task<int> RunAsync(
        CommonOptions common,
        AccountOptions options,
        Option<long?> from,
        ParseResult parsed,
        NodeConfiguration configuration,
        CancellationToken cancellation
    )
    {
        AccountId? account = options.AreGiven(parsed) ? options.Read(parsed, configuration).Id : null;
        await using NodeRuntime runtime = await NodeRuntime.OpenAsync(configuration, cancellation);

        // A bare null would be converted to an empty row name.
        ReadOnlyMemory<byte>? row = account is { } known ? runtime.Store.RowOf(known) : default(ReadOnlyMemory<byte>?);
        bool authentic = true;
        long first = parsed.GetValue(from) ?? RowKeys.Lowest;
        await foreach (AuditRow entry in runtime.Store.Log.ReadAsync(runtime.Store.Database, first, row, cancellation))
        {
            Line line = LineOf(entry);
            authentic &= line.Authentic;
            Terminal.Print(parsed.GetValue(common.Json), line, text => Write(line, text));
        }

        if (!authentic)
        {
            Terminal.Error("an entry marked ALTERED was changed or moved, or entries before it were removed");
        }

        return authentic ? ExitCode.Done : ExitCode.Failed;
    }

    private static Line LineOf(AuditRow row) =>
        row.Entry is { } entry
            ? new Line(
                row.Id,
                UnixTime.FromMs(entry.Ms).ToString("yyyy-MM-dd'T'HH:mm:ss.fff'Z'", CultureInfo.InvariantCulture),
                entry.Event.Kind.ToString(),
                Convert.ToHexStringLower(entry.AccountRow.Span[..8]),
                entry.Event.Record.ToString(),
                entry.Event.Generation,
                entry.Event.Attempt?.ToString(),
                entry.Event.AttemptsUsed,
                row.IsAuthentic
            )
            : new Line(row.Id, "", "unreadable", "", "", 0, null, 0, Authentic: false);

    private static void Write(Line line, TextWriter text) =>
        text.WriteLine(
            $"{line.Id, 8}  {line.Time}  {(line.Authentic ? "" : "ALTERED ")}{line.Event, -12}  account {line.Account}  record {line.Record}  "
                + $"generation {line.Generation}  used {line.AttemptsUsed}{(line.Attempt is null ? "" : $"  attempt {line.Attempt}")}"
        );
}
