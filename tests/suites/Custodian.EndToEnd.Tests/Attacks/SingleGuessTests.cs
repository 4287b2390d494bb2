using Custodian.Client;
using Custodian.Protocol.Wire;

namespace Custodian.EndToEnd.Tests.Attacks;

/// <summary>
/// A node under the attacker's control tests a guess. It makes an answer that is right only if the guess is the user's secret, and then
/// watches the client. The client must discard this answer before it combines shares. So it behaves the same for a right and a wrong guess,
/// whichever other nodes answer.
/// </summary>
[Collection(AttackedNodes.Collection)]
[Trait("Stage", "endtoend-attacks")]
public sealed class SingleGuessTests(AttackedNodes nodes)
{
    private const int Liar = 1;

    private Realm Realm => nodes.Realm;

    public static IEnumerable<object[]> Cases =>
        from test in Enum.GetValues<GuessTest>()
        from honestOthers in new[] { 2, 3, 4 }
        where Effort.IsLong || test == GuessTest.OtherKeyAndMaskedShare || honestOthers == 2
        select new object[] { test, honestOthers };

    /// <summary>The way in which the node tests its guess.</summary>
    public enum GuessTest
    {
        /// <summary>Another key, and a masked share that is right under that key for the guessed secret.</summary>
        OtherKeyAndMaskedShare,

        /// <summary>The same, without the deposit's envelope and signature.</summary>
        OtherKeyAndNoSignature,

        /// <summary>Another key, with the masked share that was deposited.</summary>
        OtherKeyAlone,
    }

    [Theory]
    [MemberData(nameof(Cases))]
    public async Task Recover_OneNodeIsRightForOneGuessOnly_TheClientDoesTheSameForARightAndAWrongGuess(GuessTest test, int honestOthers)
    {
        await using LyingNode front = await LyingNode.StartAsync(Realm, Realm.Nodes[Liar]);
        WholeNode own = WholeNode.TakeOver(front);
        string subject = await nodes.EnrolAsync();

        Seen right = await WatchAsync(front, own, subject, test, honestOthers, guess: AttackedNodes.Secret);
        Seen wrong = await WatchAsync(front, own, subject, test, honestOthers, guess: "another secret");

        Assert.Equal(right, wrong);
        Assert.Equal(honestOthers >= 3, right.WasConfirmed);
        Assert.Equal(honestOthers >= 3, right.Outcome == nameof(RecoverResult));
        Assert.Equal(honestOthers >= 3 || test != GuessTest.OtherKeyAlone, right.IsNamed);
    }

    [Fact]
    public async Task Recover_TheSameNodeHonest_IsAmongThoseThatGiveTheKey()
    {
        await using LyingNode front = await LyingNode.StartAsync(Realm, Realm.Nodes[Liar]);
        WholeNode.TakeOver(front);
        string subject = await nodes.EnrolAsync();
        await using CustodianClient device = Device(subject, honestOthers: 2);

        using RecoverResult recovered = await device.RecoverAsync(AttackedNodes.Secret);

        Assert.True(recovered.PrivateKey.FixedTimeEquals(AttackedNodes.Key));
        Assert.Empty((await recovered.Settlement).Faulty);
    }

    /// <summary>
    /// Runs one recovery with the right secret while the node tests a guess. Returns the observations of the node and of the user.
    /// </summary>
    private async Task<Seen> WatchAsync(LyingNode front, WholeNode own, string subject, GuessTest test, int honestOthers, string guess)
    {
        using var thief = new Thief(Realm, subject);
        Header header = await thief.HeaderAsync(own.Real);
        using SecretBytes stretched = Thief.Stretch(guess, header);
        byte[] otherKey = WholeNode.NewKey();
        byte[] rightForTheGuess = Thief.Xor(
            own.ShareOf(thief.Account, header, stretched),
            own.MaskOf(otherKey, thief.Account, header, stretched)
        );
        int before = front.Calls.Count;
        bool isLying = true;
        front.Alter<EvaluateResponse>(
            (call, answer) =>
            {
                if (isLying)
                {
                    answer.Evaluated = WholeNode.Multiply(otherKey, call.RequestAs<EvaluateRequest>().Blinded);
                    Forge(test, answer, rightForTheGuess);
                }
            }
        );

        (string outcome, bool isNamed) = await RecoverAsync(subject, honestOthers, own.Real).WaitAsync(Patience.Limit, TimeProvider.System);
        isLying = false;
        return new Seen(outcome, isNamed, string.Join(' ', front.Calls.Skip(before).Select(c => c.Method)));
    }

    private static void Forge(GuessTest test, EvaluateResponse answer, byte[] rightForTheGuess)
    {
        if (test != GuessTest.OtherKeyAlone)
        {
            answer.MaskedShare = ByteString.CopyFrom(rightForTheGuess);
        }

        if (test == GuessTest.OtherKeyAndNoSignature)
        {
            answer.DepositSignature = ByteString.Empty;
        }
    }

    private async Task<(string Outcome, bool IsNamed)> RecoverAsync(string subject, int honestOthers, NodeProcess liar)
    {
        await using CustodianClient device = Device(subject, honestOthers);
        NodeId id = NodeId.Parse(liar.NodeId);
        try
        {
            // The session waits for every Describe. So the calls that the node sees do not depend on which node is faster.
            using RecoverySession session = await device.PrepareRecoveryAsync();
            using RecoverResult recovered = await session.RecoverAsync(AttackedNodes.Secret);
            Assert.True(recovered.PrivateKey.FixedTimeEquals(AttackedNodes.Key));
            return (nameof(RecoverResult), (await recovered.Settlement).Faulty.Contains(id));
        }
        catch (CustodyException failure)
        {
            return (failure.GetType().Name, failure.Nodes[id].Condition == NodeCondition.Faulty);
        }
    }

    /// <summary>
    /// A device that has tokens only for the lying node and this many others. Its clock stands still: if it waited for some time after one
    /// of the guesses, it would never return.
    /// </summary>
    private CustodianClient Device(string subject, int honestOthers)
    {
        string[] silent = [.. Realm.Nodes.Where((_, i) => i != Liar).Skip(honestOthers).Select(n => n.NodeId)];
        return Realm.Client(subject, options =>
        {
            options.TimeProvider = new TestClock();
            options.Token = (node, _) =>
                silent.Contains(node.Value)
                    ? throw new InvalidOperationException("no token for this node")
                    : ValueTask.FromResult(Realm.Issuer.TokenFor(node.Value, subject));
        });
    }

    /// <summary>The result of a recovery, and the behaviour that the node could observe.</summary>
    private sealed record Seen(string Outcome, bool IsNamed, string Calls)
    {
        internal bool WasConfirmed => Calls.Contains("Confirm", StringComparison.Ordinal);
    }
}
