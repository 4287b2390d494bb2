using Custodian.Server.Restore;

namespace Custodian.Node.Commands;

/// <summary><c>custodian account throttle</c>.</summary>
internal static class ThrottleCommand
{
    /// <param name="Until">Null if the account is not throttled.</param>
    internal sealed record Throttled(string Name, string? Until);

    internal static Command Build()
    {
        var common = new CommonOptions();
        var name = new Option<string>("--name")
        {
            Description = "the account's name in the log line about the heaviest accounts",
            Required = true,
        };
        var hours = new Option<string>("--hours")
        {
            Description = "for how long, at most 168; 0 ends the throttle",
            DefaultValueFactory = _ => "24",
        };
        return common.Build(
            "throttle",
            """
            Serves the calls of an account last, and only a few at once. A running node follows within five seconds.
            The account can still stop recovery sheets, end logins and confirm attempts, and it still gets its warnings.
            Exit status 3: with --hours 0, the account was not throttled.
            """,
            [name, hours],
            (parsed, configuration, cancellation) =>
                RunAsync(
                    configuration,
                    ReadName(parsed.GetValue(name)!),
                    ReadTime(parsed.GetValue(hours)!),
                    parsed.GetValue(common.Json),
                    cancellation
                )
        );
    }

    /// <summary>The throttles in force, for <c>status</c>. Null if there are none.</summary>
    internal static async Task<Throttled[]?> ReadAllAsync(NodeStore store, CancellationToken cancellation) =>
        await store.Database.ReadAsync(sql => ThrottleList.Read(sql, store), cancellation) is { Count: > 0 } all
            ? [.. all.Select(one => new Throttled(one.Key, Restoration.FormatTime(one.Value)))]
            : null;

    private static string ReadName(string typed) =>
        typed.Trim().ToLowerInvariant() is { Length: ThrottleList.NameLength } name && name.All(char.IsAsciiHexDigit)
            ? name
            : throw new OperatorException($"--name must be {ThrottleList.NameLength} hexadecimal digits, as in the log", ExitCode.Usage);

    private static TimeSpan ReadTime(string typed) =>
        byte.TryParse(typed, out byte hours) && TimeSpan.FromHours(hours) is var time && time <= ThrottleList.Longest
            ? time
            : throw new OperatorException("--hours must be a whole number from 0 to 168, which is a week", ExitCode.Usage);

    private static async Task<int> RunAsync(
        NodeConfiguration configuration,
        string name,
        TimeSpan time,
        bool json,
        CancellationToken cancellation
    )
    {
        await using NodeRuntime runtime = await NodeRuntime.OpenAsync(configuration, cancellation);
        NodeStore store = runtime.Store;
        long untilMs = store.NowMs() + (long)time.TotalMilliseconds;
        bool wasThrottled = await store.Database.WriteApartAsync(sql => ThrottleList.Write(sql, store, name, untilMs), cancellation);
        if (time == TimeSpan.Zero && !wasThrottled)
        {
            throw new OperatorException($"{name} is not throttled; 'custodian status' lists the accounts that are", ExitCode.NotFound);
        }

        var result = new Throttled(name, time > TimeSpan.Zero ? Restoration.FormatTime(untilMs) : null);
        Terminal.Print(json, result, text =>
            text.WriteLine(result.Until is null ? $"{name} is no longer throttled" : $"{name} is throttled until {result.Until}")
        );
        return ExitCode.Done;
    }
}
