using System.Collections.Concurrent;

namespace Custodian.EndToEnd.Tests.Hostile;

/// <summary>Sends changed versions of valid messages to every call of a real node.</summary>
[Trait("Stage", "endtoend-hostile")]
public sealed class MutatedCallsTests(AttackedNode attacked, ITestOutputHelper output) : IClassFixture<AttackedNode>
{
    public static TheoryData<string> Names => [.. ValidCall.Names];

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Call_MutatedMessage_IsAnsweredOrRefusedAsDocumented(string name)
    {
        // A limit on the rate would keep most messages from the node's checks.
        (Realm realm, NodeProcess node) = (attacked.Realm, attacked.Node);
        node.SetEnvironment("CUSTODIAN_LIMITS__ADDRESS_RATE", "0");
        await node.KillAsync();
        await node.StartAsync();
        var mutator = new Mutator(new Draws($"hostile/{name}"));
        var reasons = new ConcurrentDictionary<string, int>();

        // Each round stays within the rate of its own account. It also has its own connection, because Kestrel resets new streams while
        // it waits for the end of 200 refused ones.
        foreach (int round in Effort.Rounds(1, 84))
        {
            using RawCaller caller = attacked.CallerFor($"mutant {round} of {name}");
            using SoloRecord record = await SoloRecord.EnrolAsync(caller, realm.SetId, node.NodeId, realm.Issuer.Name, caller.Subject!);
            IEnumerable<Mutation> mutations = Enumerable.Repeat(ValidCall.Of(name, record, realm.SetId), 60).Select(mutator.Mutate);
            await Parallel.ForEachAsync(mutations, new ParallelOptions { MaxDegreeOfParallelism = 8 }, async (mutation, _) =>
                reasons.AddOrUpdate(await SendAsync(caller, name, mutation), 1, (_, n) => n + 1)
            );
        }

        output.WriteLine($"seed {Effort.Seed}: {string.Join(", ", reasons.OrderBy(r => r.Key).Select(r => $"{r.Value} {r.Key}"))}");
        Assert.Contains("INVALID_REQUEST", reasons.Keys);
        Assert.DoesNotContain("OVERLOADED", reasons.Keys);
        await attacked.RecoverAsync();
    }

    /// <summary>Sends a message. Returns the reason of the refusal, or OK.</summary>
    private static async Task<string> SendAsync(RawCaller caller, string name, Mutation mutation)
    {
        try
        {
            await caller.CallAsync("custodian.v1.Custody", name, mutation.Bytes);
            return "OK";
        }
        catch (RpcException refused)
        {
            return Documented.Refusal(
                refused.StatusCode,
                refused.Trailers.GetValueBytes("grpc-status-details-bin"),
                $"seed {Effort.Seed}, {name}, {mutation}: {refused.Status.Detail}"
            );
        }
    }
}
