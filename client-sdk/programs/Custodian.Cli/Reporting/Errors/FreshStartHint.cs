using System.Globalization;

namespace Custodian.Cli.Reporting.Errors;

/// <summary>
/// Tells a person whose secret does not work that another key may be meant, one that they enrolled in a fresh start. It is never
/// tried by itself: a thief who enrolled a guess there would learn whether the guess was right.
/// </summary>
internal static class FreshStartHint
{
    private static readonly TimeSpan s_patience = TimeSpan.FromSeconds(5);

    /// <summary>Whether a failure may come from looking for the key in the wrong place.</summary>
    internal static bool MayExplain(Exception error) =>
        error
            is WrongSecretException
                or LockedException
                or RecordNotFoundException
                or RecordLostException
                or CommandFailedException { ExitCode: ExitCode.Locked };

    /// <summary>The same failure, with a hint if the user made a fresh start.</summary>
    /// <param name="client">The client of the set itself.</param>
    internal static async Task<CommandFailedException> ExplainAsync(
        CommandFailedException failure,
        CustodianClient client,
        CommandEnvironment environment,
        CancellationToken cancellation
    )
    {
        ImmutableArray<(int Number, RecordSummary Record)> found = await FindAsync(client, environment, cancellation);
        if (found.IsEmpty)
        {
            return failure;
        }

        return WithHint(
            failure,
            string.Join("; ", found.Select(f => Text(f.Number, f.Record))),
            [new("started_over", new JsonArray([.. found.Select(f => (JsonNode)f.Number)]))]
        );
    }

    /// <summary>The same failure, with the way to the first key: this device remembered that another one is meant.</summary>
    internal static CommandFailedException ExplainRemembered(CommandFailedException failure) =>
        WithHint(failure, "this device uses the key of custody start-over; for your first key, add --started-over 0", []);

    /// <summary>What <c>custody start-over</c> is about to do.</summary>
    /// <param name="copies">How many copies of the key the custodians keep already.</param>
    internal static string Plan(int copies) =>
        copies > 1
            ? $"your custodians keep {copies} copies of the key as they are, and get another one under a new secret"
            : "your custodians keep the first copy of the key as it is, and get a second one under a new secret";

    private static CommandFailedException WithHint(
        CommandFailedException failure,
        string hint,
        ImmutableArray<KeyValuePair<string, JsonNode?>> details
    ) =>
        new(failure.ExitCode, failure.Code, failure.Message, failure.Hint is null ? hint : $"{failure.Hint}; {hint}")
        {
            Nodes = failure.Nodes,
            Details = failure.Details.AddRange(details),
        };

    private static string Text(int number, RecordSummary record) =>
        $"you made a fresh start on {record.Created?.ToString("d MMMM yyyy", CultureInfo.InvariantCulture) ?? "an unknown day"}: if that was you, "
        + $"run the same command with --started-over {number}";

    /// <summary>This is a hint only. So nodes that are slow or fail must not take the place of the failure that it belongs to.</summary>
    private static async Task<ImmutableArray<(int Number, RecordSummary Record)>> FindAsync(
        CustodianClient client,
        CommandEnvironment environment,
        CancellationToken cancellation
    )
    {
        try
        {
            IReadOnlyDictionary<int, AccountDescription> freshStarts = await client
                .DescribeRestartsAsync(cancellation)
                .WaitAsync(environment.Timeouts.For(s_patience), environment.Time, cancellation);
            return [.. freshStarts.Where(r => r.Value.Record is not null).Select(r => (r.Key, r.Value.Record!))];
        }
        catch (Exception error) when (error is CustodyException or OperationCanceledException or TimeoutException)
        {
            return [];
        }
    }
}
