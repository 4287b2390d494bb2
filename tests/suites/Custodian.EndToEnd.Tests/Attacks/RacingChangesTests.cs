using Custodian.Client;
using Custodian.EndToEnd.Tests.Faults;
using Custodian.Protocol.Wire;
using WireState = Custodian.Protocol.Wire.RecordState;

namespace Custodian.EndToEnd.Tests.Attacks;

/// <summary>
/// Two devices change the secret at the same time, and one node answers each of them as it likes. A secret that was reported as in effect
/// must still work, and one secret must always recover.
/// </summary>
[Collection(AttackedNodes.Collection)]
[Trait("Stage", "endtoend-attacks")]
public sealed class RacingChangesTests(AttackedNodes nodes, ITestOutputHelper output)
{
    private const int Liar = 2;

    private enum Treatment
    {
        Honest,
        AnswerLost,
        Refused,
        AcknowledgedWithoutDoing,
        ShowsNothing,
    }

    private Realm Realm => nodes.Realm;

    [Fact]
    public async Task ChangeSecret_TwoDevicesAtOnceAndOneLiarBetween_ASecretThatWasPromisedRecovers()
    {
        foreach (int round in Effort.Rounds(2, 60))
        {
            List<string> script = [$"seed {Effort.Seed}, round {round}"];
            try
            {
                await RaceAsync(round, script);
            }
            catch (Exception failure)
            {
                Assert.Fail($"{string.Join('\n', script)}\n{failure}");
            }

            output.WriteLine(script[^1]);
        }
    }

    /// <summary>
    /// Runs one race. If both devices begin together, both may fail. So in every fourth round, the second begins when the first has stored
    /// its record. The first must then report success.
    /// </summary>
    private async Task RaceAsync(int round, List<string> script)
    {
        await using LyingNode front = await LyingNode.StartAsync(Realm, Realm.Nodes[Liar]);
        string subject = await nodes.EnrolAsync();
        var draws = new Draws($"a race of changes, round {round}");
        front.Add((call, next) => TreatAsync(call, next, draws, script));

        bool hasHeadStart = round % 4 == 0;
        StageSignal reached = new(hasHeadStart ? CustodyStage.Activating : CustodyStage.Describing);
        Task<bool> first = ChangeAsync(subject, "of the first device", reached);
        await reached.ReachedAsync(first);
        bool[] promised = await Task.WhenAll(first, ChangeAsync(subject, "of the second device", null));
        front.BeHonest();
        string? opens = await FirstThatOpensAsync(subject, ["of the first device", "of the second device", AttackedNodes.Secret]);

        script.Add($"round {round}: promised {string.Join(" and ", promised)}, the secret that opens it is {opens ?? "none"}");
        string[] good = promised switch
        {
            [true, true] => ["of the first device", "of the second device"],
            [true, false] => ["of the first device"],
            [false, true] => ["of the second device"],
            _ => ["of the first device", "of the second device", AttackedNodes.Secret],
        };
        Assert.Contains(opens, good);
        Assert.True(promised[0] || !hasHeadStart, "the first device had stored its record, and did not report success");
    }

    /// <summary>Changes the secret. Returns whether the device reported the new one as in effect.</summary>
    private async Task<bool> ChangeAsync(string subject, string secret, StageSignal? progress)
    {
        await using CustodianClient device = Realm.Client(subject, o => (o.AllowPartialEnrolment, o.RetryDelay) = (true, TimeSpan.Zero));
        try
        {
            using EnrollResult changed = await device.ChangeSecretAsync(AttackedNodes.Secret, secret, null, progress);
            return changed.IsInEffect;
        }
        catch (CustodyException)
        {
            return false;
        }
    }

    private async Task<string?> FirstThatOpensAsync(string subject, string[] secrets)
    {
        foreach (string secret in secrets)
        {
            await using CustodianClient device = Realm.Client(subject);
            try
            {
                using RecoverResult recovered = await device.RecoverAsync(secret);
                Assert.True(recovered.PrivateKey.FixedTimeEquals(AttackedNodes.Key), "another key came back");
                return secret;
            }
            catch (WrongSecretException)
            {
                // This secret does not recover. The next one may.
            }
        }

        return null;
    }

    private static async Task<byte[]> TreatAsync(LyingCall call, Func<Task<byte[]>> next, Draws draws, List<string> script)
    {
        Treatment treatment = draws.Pick(Enum.GetValues<Treatment>());
        lock (script)
        {
            script.Add($"{call.Method} {call.Number}: {treatment}");
        }

        return treatment switch
        {
            Treatment.AnswerLost => await LoseAsync(next),
            Treatment.Refused => throw new RpcException(new Grpc.Core.Status(StatusCode.PermissionDenied, "no")),
            Treatment.AcknowledgedWithoutDoing when Acknowledge(call.Method) is { } answer => answer.ToByteArray(),
            Treatment.ShowsNothing when call.Method == CustodyMethod.Describe => Empty(await next()),
            _ => await next(),
        };
    }

    private static async Task<byte[]> LoseAsync(Func<Task<byte[]>> next)
    {
        await next();
        throw new RpcException(new Grpc.Core.Status(StatusCode.Unavailable, "gone"));
    }

    private static IMessage? Acknowledge(CustodyMethod method) =>
        method switch
        {
            CustodyMethod.Deposit => new DepositResponse { State = WireState.Pending },
            CustodyMethod.Activate => new ActivateResponse { State = WireState.Active },
            CustodyMethod.Confirm => new ConfirmResponse { State = WireState.Active, AttemptsRemaining = 10 },
            CustodyMethod.Retire => new RetireResponse(),
            CustodyMethod.Delete => new DeleteResponse(),
            _ => null,
        };

    private static byte[] Empty(byte[] described)
    {
        DescribeResponse answer = DescribeResponse.Parser.ParseFrom(described);
        answer.Records.Clear();
        return answer.ToByteArray();
    }
}
