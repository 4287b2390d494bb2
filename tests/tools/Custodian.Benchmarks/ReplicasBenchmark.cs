using System.Text.Json.Nodes;
using Grpc.Core;

namespace Custodian.Benchmarks;

/// <summary>
/// Compares Evaluate on PostgreSQL with Evaluate on SQLite, and two replicas with one. The database runs on the same processors and disk,
/// is reached over TLS, and has no standby.
/// </summary>
internal static class ReplicasBenchmark
{
    private const int People = 64;
    private const int WarmUp = 300;
    private const int IdleCalls = 1500;
    private const int BusyRounds = 7;
    private const int AttemptsEach = 50;

    internal static IEnumerable<Row> Run() => RunAsync().GetAwaiter().GetResult();

    private static async Task<IEnumerable<Row>> RunAsync()
    {
        var idle = new Comparison(
            "replicas: evaluate, idle",
            "µs",
            "one Evaluate on PostgreSQL",
            "one on SQLite + three round trips with one synchronous commit",
            Reach: 1
        )
        {
            CallsPerRound = 50,
        };
        var one = new Comparison(
            "replicas: evaluate, saturated: from one to the next",
            "µs",
            $"one replica, {People} callers",
            "the same on SQLite",
            Reach: 1 / 0.7
        );
        var two = new Comparison(
            "replicas: two against one: from one to the next",
            "µs",
            $"two replicas, {People} callers each",
            $"one replica, {2 * People} callers",
            Reach: 1 / 0.9
        );
        if (Environment.GetEnvironmentVariable("TESTS_POSTGRES") is not { } server)
        {
            idle.Note = one.Note = two.Note = "PostgreSQL is missing";
            return [idle, one, two];
        }

        await using Realm realm = await Realm.StartAsync(1);
        NodeProcess onFile = realm.Nodes[0];
        await Unlimited.RestartAsync(onFile);
        string schema = $"bench_{Guid.NewGuid():n}";
        await using NodeProcess first = Replica(onFile, server, schema),
            second = Replica(onFile, server, schema);
        Expect.Success(await first.RunAsync("init", "--reuse-keys"));
        await Unlimited.StartAsync(first);
        await MeasureIdleAsync(idle, realm, first, onFile, server);

        using Callers ofFile = await Callers.EnrolAsync(realm, onFile, People),
            ofFirst = await Callers.EnrolAsync(realm, first, People);
        await InTurnsAsync(one, [ofFirst], [ofFile]);

        await Unlimited.StartAsync(second);
        using Callers more = await Callers.EnrolAsync(realm, first, People),
            ofSecond = await Callers.EnrolAsync(realm, second, People);
        try
        {
            await InTurnsAsync(two, [ofFirst, ofSecond], [ofFirst, more]);
        }
        catch (RpcException refused)
        {
            two.Miss = two.Note = $"a call was refused with {refused.Status.Detail}";
        }

        foreach (string line in first.Complaints.Concat(second.Complaints))
        {
            await Console.Error.WriteLineAsync(line);
        }

        return [idle, one, two];
    }

    private static NodeProcess Replica(NodeProcess node, string server, string schema) =>
        node.Twin(settings =>
        {
            settings["data"] = Path.Combine(node.Folder, $"{Guid.NewGuid():n}");
            settings["database"] = new JsonObject
            {
                ["postgres"] = new JsonObject
                {
                    ["hosts"] = $"127.0.0.1:{File.ReadAllText(Path.Combine(server, "port"))}",
                    ["database"] = "custodian",
                    ["user"] = "custodian",
                    ["schema"] = schema,
                    ["password_file"] = Path.Combine(server, "password"),
                    ["ca_file"] = Path.Combine(server, "ca.pem"),
                    ["accept_unnoticed_rollback"] = true,
                },
            };
        });

    private static async Task MeasureIdleAsync(Comparison idle, Realm realm, NodeProcess replica, NodeProcess onFile, string server)
    {
        using var bare = new BareRoundTrips(server);
        using Callers ours = await Callers.EnrolAsync(realm, replica, 1),
            theirs = await Callers.EnrolAsync(realm, onFile, 1);
        Sample file = new(),
            trips = new();
        for (int call = -WarmUp; call < IdleCalls; call++)
        {
            double[] times =
            [
                await ours.EvaluateOnceAsync(call + WarmUp),
                await theirs.EvaluateOnceAsync(call + WarmUp),
                Clock.Time(bare.Commit),
            ];
            if (call >= 0)
            {
                file.Add(times[1]);
                trips.Add(times[2]);
                idle.Add(times[0], times[1] + times[2]);
            }
        }

        idle.Note = FormattableString.Invariant($"the parts {file.Median:0} and {trips.Median:0} µs");
    }

    private static async Task InTurnsAsync(Comparison comparison, Callers[] ours, Callers[] theirs)
    {
        for (int round = -2; round < BusyRounds; round++)
        {
            (double measured, double against) = (await EvaluateAsync(ours), await EvaluateAsync(theirs));
            if (round >= 0)
            {
                comparison.Add(measured, against);
            }
        }
    }

    /// <summary>The groups call at the same time. Returns the time from one Evaluate to the next, until the slower group is done.</summary>
    private static async Task<double> EvaluateAsync(Callers[] groups) =>
        (await Task.WhenAll(groups.Select(group => Task.Run(() => group.EvaluateAsync(AttemptsEach, () => 0))))).Max(group => group.Time)
        / groups.Length;
}
