using System.Text.Json.Nodes;
using Custodian.Testing;

namespace Custodian.Benchmarks;

/// <summary>Counts the calls that reach KMS during one Evaluate. KMS is moto on loopback, so no time is measured.</summary>
internal static class KmsBenchmark
{
    private const int Rounds = 200;

    internal static IEnumerable<Row> Run() => [RunAsync().GetAwaiter().GetResult()];

    private static async Task<Row> RunAsync()
    {
        const string Name = "kms: evaluate";
        if (Requirement.MissingOf("moto_server") is { } missing)
        {
            return new Comparison(Name, "", "", "") { Note = missing };
        }

        using var moto = new Moto();
        await using Realm realm = await Realm.StartAsync(1, settings: Unlimited.Settings, hsm: _ => On(moto));
        using Callers caller = await Callers.EnrolAsync(realm, realm.Nodes[0], count: 1);
        var row = new Statement(Name, "calls", "calls to KMS during one Evaluate", AtMost: 1);
        List<KmsCall> all = [];
        moto.TakeCalls();
        for (int round = 0; round < Rounds; round++)
        {
            await caller.EvaluateOnceAsync(round);
            List<KmsCall> calls = moto.TakeCalls();
            row.Add(calls.Count);
            all.AddRange(calls);
        }

        // Checkpoints and health checks fall into a few rounds. The median leaves them out, and the note shows them.
        IEnumerable<string> sums = all.CountBy(call => call.Action).Select(sum => $"{sum.Value} {sum.Key}");
        row.Note = $"in all, during {Rounds} Evaluates: {string.Join(", ", sums)}";
        return row;
    }

    private static OtherHsm On(Moto moto) =>
        new(_ => new JsonObject
        {
            ["kind"] = "aws_kms",
            ["region"] = Moto.Region,
            ["endpoint"] = moto.Endpoint,
        })
        {
            Environment = moto.Environment,
        };
}
