using System.Collections.Concurrent;
using Xunit.Abstractions;

namespace Custodian.EndToEnd.Tests.Hostile;

/// <summary>Sends changed versions of valid messages to every call of a real node.</summary>
[Collection(AttackedNode.Collection)]
[Trait("Stage", "endtoend-hostile")]
public sealed class MutatedCallsTests(AttackedNode attacked, ITestOutputHelper output)
{
    public static TheoryData<string> Names => [.. ValidCall.Names];

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Call_MutatedMessage_IsAnsweredOrRefusedAsDocumented(string name)
    {
        using RawCaller caller = attacked.CallerFor($"a mutant of {name}");
        using SoloRecord record = await SoloRecord.EnrolAsync(
            caller,
            attacked.Realm.SetId,
            attacked.Node.NodeId,
            attacked.Realm.Issuer.Name,
            caller.Subject!
        );
        IMessage valid = ValidCall.Of(name, record, attacked.Realm.SetId);
        var mutator = new Mutator(new Draws($"hostile/{name}"));
        IEnumerable<Mutation> mutations = Effort.Rounds(60, 5000).Select(_ => mutator.Mutate(valid));
        var reasons = new ConcurrentDictionary<string, int>();

        await Parallel.ForEachAsync(mutations, new ParallelOptions { MaxDegreeOfParallelism = 8 }, async (mutation, _) =>
            reasons.AddOrUpdate(await SendAsync(caller, name, mutation), 1, (_, n) => n + 1)
        );

        output.WriteLine($"seed {Effort.Seed}: {string.Join(", ", reasons.OrderBy(r => r.Key).Select(r => $"{r.Value} {r.Key}"))}");
        Assert.Contains("INVALID_REQUEST", reasons.Keys);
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
                $"seed {Effort.Seed}, {name}, {mutation}"
            );
        }
    }
}
