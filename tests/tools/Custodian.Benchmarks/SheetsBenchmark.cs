using Custodian.Protocol.Wire;
using Google.Protobuf;
using Grpc.Core;

namespace Custodian.Benchmarks;

/// <summary>
/// Compares a Claim among a million recovery sheets with one among a thousand, and a made-up token of a sheet with a forged one of a login.
/// </summary>
internal static class SheetsBenchmark
{
    private const int Few = 1_000;
    private const int Many = 1_000_000;

    /// <summary>Only the first Claim of a sheet writes. The warm-up repeats those of this many sheets, and each round takes another.</summary>
    private const int WarmSheets = 200;

    internal static IEnumerable<Row> Run() => RunAsync().GetAwaiter().GetResult();

    private static async Task<IEnumerable<Row>> RunAsync()
    {
        var claim = new Comparison("claim, idle, many sheets", "µs", $"one of {Many:#,##0} sheets", $"one of {Few:#,##0}", Reach: 1.5)
        {
            CallsPerRound = 50,
        };
        var stranger = new Comparison("refusal of a stranger", "µs", "a sheet's token of an unknown key", "a forged access token", Reach: 1)
        {
            CallsPerRound = 50,
        };
        await using Realm realm = await Realm.StartAsync(2);
        (NodeProcess small, NodeProcess large) = (realm.Nodes[0], realm.Nodes[1]);
        await Task.WhenAll(realm.Nodes.Select(n => n.StopAsync()));
        await SeededAccounts.SeedAsync(realm, small, Few, areSheets: true);
        await SeededAccounts.SeedAsync(realm, large, Many, areSheets: true);
        await Task.WhenAll(realm.Nodes.Select(Unlimited.StartAsync));
        using RawCaller few = new(small.Address, realm.CaFile, () => null),
            all = new(large.Address, realm.CaFile, () => null);
        for (int round = -EvaluateBenchmark.WarmUp; round < Few - WarmSheets; round++)
        {
            int number = round < 0 ? -round % WarmSheets : WarmSheets + round;
            double ofFew = await ClaimAsync(realm, small, few, number),
                ofMany = await ClaimAsync(realm, large, all, number * (Many / Few));
            double madeUp = await RefuseAsync(realm, all, TokenOf(large, Many + EvaluateBenchmark.WarmUp + round)),
                forged = await RefuseAsync(realm, all, Forge(realm, large));
            if (round >= 0)
            {
                claim.Add(ofMany, ofFew);
                stranger.Add(madeUp, forged);
            }
        }

        return [claim, stranger];
    }

    private static Task<double> ClaimAsync(Realm realm, NodeProcess node, RawCaller caller, int number)
    {
        RecordId record = SeededAccounts.NamesOf(realm, SeededAccounts.SubjectOf(number)).Record;
        var request = new SheetRequest { RecordId = ByteString.CopyFrom(record.ToArray()), SetId = SeededAccounts.SheetSetOf(realm).Value };
        Metadata token = Bearer(TokenOf(node, number));
        return Clock.TimeAsync(async () => await caller.Client.ClaimAsync(request, token));
    }

    /// <summary>The time includes the client's own exception, for both kinds of token.</summary>
    private static Task<double> RefuseAsync(Realm realm, RawCaller caller, string token) =>
        Clock.TimeAsync(async () =>
        {
            try
            {
                await caller.Client.DescribeAsync(new DescribeRequest { SetId = realm.SetId }, Bearer(token));
                throw new InvalidOperationException("the node took a stranger's token");
            }
            catch (RpcException refusal) when (refusal.StatusCode == StatusCode.Unauthenticated)
            {
                // This is the expected end.
            }
        });

    private static string TokenOf(NodeProcess node, int number)
    {
        using SigningKey key = SeededAccounts.ClaimKeyOf(number);
        return KeyToken.Sign(key, node.NodeId, TimeProvider.System.GetUtcNow());
    }

    /// <summary>A token with the signature of another, so that the node must check it.</summary>
    private static string Forge(Realm realm, NodeProcess node)
    {
        string[] own = realm.Issuer.TokenFor(node.NodeId, "stranger").Split('.');
        return $"{own[0]}.{own[1]}.{realm.Issuer.TokenFor(node.NodeId, "another").Split('.')[2]}";
    }

    private static Metadata Bearer(string token) => new() { { "authorization", $"Bearer {token}" } };
}
