using Custodian.Protocol.Wire;
using Custodian.Testing;
using Grpc.Core;

namespace Custodian.Benchmarks;

/// <summary>Five logins with all their sheets flood a node whose TPM is slow. Meanwhile other people recover, and stop claimed sheets.</summary>
internal static class CrowdBenchmark
{
    private const int Flooders = 5;
    private const int Others = 20;

    /// <summary>The tries begin once the flood's ten users have had about eight operations each. Before that, they are not heavy.</summary>
    private const int AnswersBeforeTries = 80;

    /// <summary>On loopback everybody has one address. Real flooders have addresses of their own, so those limits do not stop them.</summary>
    private static readonly string[] Settings = ["sheets:shortest_wait_s=1", "limits:address_rate=0", "limits:address_calls=0"];

    internal static IEnumerable<Row> Run() =>
        Requirement.MissingOf("swtpm") is { } missing
            ? [new Comparison("crowd", "", "", "") { Note = missing }]
            : RunAsync().GetAwaiter().GetResult();

    private static async Task<Row[]> RunAsync()
    {
        using Swtpm tpm = await Swtpm.StartAsync();
        await using Realm realm = await Realm.StartAsync(1, settings: Settings, hsm: _ => TpmNode.On(tpm.Tcti));
        realm.Expected.Add("waited too long");
        realm.Expected.Add("use this only for trials");
        NodeProcess node = realm.Nodes[0];
        CrowdPerson[] people = [.. Enumerable.Range(0, Flooders + Others).Select(_ => new CrowdPerson(realm, node))];
        try
        {
            foreach ((int index, CrowdPerson person) in people.Index())
            {
                await (
                    index < Flooders
                        ? person.EnrolAsync(SetId.MaxSheets, TimeSpan.FromSeconds(1))
                        : person.EnrolAsync(1, TimeSpan.FromDays(7))
                );
            }

            // People recover long after they have enrolled, so the node must not remember those operations.
            await node.StopAsync();
            await node.StartAsync(Settings);
            SlowTpmBenchmark.Slow(tpm);
            return await MeasureAsync(people[..Flooders], people[Flooders..]);
        }
        finally
        {
            Array.ForEach(people, person => person.Dispose());
        }
    }

    private static async Task<Row[]> MeasureAsync(CrowdPerson[] flooders, CrowdPerson[] others)
    {
        var recovery = new Comparison("crowd: a recovery", "ms", "during the flood", "on the idle node", Reach: 3)
        {
            CallsPerRound = Others,
        };
        var visits = others.Select(person => (Login: person.Login(), Sheet: person.Sheets()[0].Record)).ToArray();
        List<double> idle = [];
        foreach (var visit in visits)
        {
            await visit.Login.Record.StatusAsync();
            idle.Add(await Clock.TimeAsync(() => RecoverAsync(visit.Login.Record)) / 1000);
        }

        await using var flood = new CrowdFlood(flooders);
        await Eventually.HoldsAsync(() => flood.Answers >= AnswersBeforeTries);
        (int refused, double longestStop) = (0, 0);
        foreach ((int index, var visit) in visits.Index())
        {
            (RawCaller login, SoloRecord record) = visit.Login;
            recovery.Add(await TryAsync(() => RecoverAsync(record)), idle[index]);
            SheetRequest stop = CrowdPerson.RequestFor(visit.Sheet);
            longestStop = Math.Max(longestStop, await TryAsync(() => login.Client.StopAsync(stop, login.Headers).ResponseAsync));
        }

        var stops = new Statement("crowd: a Stop", "ms", $"the longest of {Others}", AtMost: 1000);
        var refusals = new Statement("crowd: refusals", "times", $"of {Others} recoveries and {Others} Stops, each sent once", AtMost: 0)
        {
            Note = $"the flood got {flood.Answers} answers and {flood.Refusals} refusals",
        };
        stops.Add(longestStop);
        refusals.Add(refused);
        recovery.Miss = refused > 0 ? "some calls were refused" : null;
        return [recovery, stops, refusals];

        async Task<double> TryAsync(Func<Task> call) =>
            await Clock.TimeAsync(async () =>
            {
                try
                {
                    await call();
                }
                catch (RpcException)
                {
                    refused++;
                }
            }) / 1000;
    }

    private static async Task RecoverAsync(SoloRecord record)
    {
        await record.StatusAsync();
        SoloRecord.Attempt attempt = record.NewAttempt();
        await record.ConfirmAsync(attempt, (await record.EvaluateAsync(attempt)).Sequence);
    }
}
