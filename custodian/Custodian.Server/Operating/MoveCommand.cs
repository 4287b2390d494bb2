using System.CommandLine;
using Custodian.Server.Data;
using Custodian.Server.Host;

namespace Custodian.Server.Operating;

/// <summary>The command <c>move</c> of both programs.</summary>
internal static class MoveCommand
{
    private const string Postgres = "postgres";
    private const string Sqlite = "sqlite";

    /// <param name="sides">The sentence of the help that says which settings name the two sides.</param>
    /// <param name="flowOf">Makes the program's flow.</param>
    internal static Command Build<T>(ServerOptions<T> options, string sides, Func<T, MoveRequest, MoveFlow> flowOf)
        where T : ServerSettings
    {
        var to = new Option<string>("--to") { Description = "where the data goes", Required = true };
        to.AcceptOnlyFromAmong(Postgres, Sqlite);
        var findings = new Option<bool>("--with-findings") { Description = "move although 'verify' has findings; they stay" };
        return options.Build(
            "move",
            $"""
            Moves all data from SQLite to PostgreSQL, or back. Stop the server, or all its replicas, first.
            {sides}
            The command copies everything, compares and verifies the copy, disables the source, and then enables the target. It never
            overwrites a database that can serve. If it is broken off, run it again.
            Exit status 5: the copy has findings, and the source stays in use.
            """,
            [to, findings],
            async (parsed, configuration, cancellation) =>
            {
                if (!configuration.Database.IsShared)
                {
                    throw new OperatorException(
                        $"{PostgresSettings.Section} is missing; the settings must name both sides of a move, in either direction",
                        ExitCode.Usage
                    );
                }

                var order = new MoveRequest(
                    configuration.Database,
                    parsed.GetValue(to) == Postgres,
                    parsed.GetValue(findings),
                    Terminal.Note
                );
                MoveFlow flow = flowOf(configuration, order);
                Print(order, await flow.RunAsync(cancellation), [.. flow.Advice], parsed.GetValue(options.Json));
                return ExitCode.Done;
            }
        );
    }

    private static void Print(MoveRequest order, long? rows, string[] advice, bool json)
    {
        var moved = new
        {
            From = order.Source.Name,
            To = order.Target.Name,
            Moved = rows is not null,
            Rows = rows,
            Next = advice,
        };
        Terminal.Print(json, moved, text =>
        {
            text.WriteLine(
                rows is { } count
                    ? $"moved     {Quantity.Of(count, "row")} from {moved.From} to {moved.To}"
                    : $"unchanged the data is in {moved.To} already"
            );
            text.WriteLine($"disabled  {moved.From}");
            Array.ForEach(advice, line => text.WriteLine($"next      {line}"));
        });
    }
}
