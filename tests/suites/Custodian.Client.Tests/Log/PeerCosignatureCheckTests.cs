using System.Text.Json;
using Custodian.Client.History;
using Custodian.Protocol.Log;

namespace Custodian.Client.Tests.Log;

/// <summary>Five nodes witness one another. One of them shows a user something else.</summary>
public sealed class PeerCosignatureCheckTests
{
    private const long Now = 1_790_000_000;

    private static readonly NodeId[] Nodes = [.. "abcde".Select(name => NodeId.Parse($"node-{name}"))];

    private static readonly CustodianLogKeys Keys = CustodianLogKeys.Parse(
        JsonSerializer.Serialize(Nodes.ToDictionary(node => node.Value, node => new[] { KeyOf(node).ToString() }))
    );

    [Fact]
    public void Witnessed_LogThatMostOthersSigned_IsWitnessed() =>
        Assert.Equal([Nodes[0], Nodes[1]], Witnessed(LogOf(Nodes[0], Now, Now, Now), LogOf(Nodes[1], Now, Now, Now, Now)));

    [Fact]
    public void Witnessed_LogThatTooFewOthersSigned_IsNot() =>
        Assert.Equal([Nodes[0]], Witnessed(LogOf(Nodes[0], Now, Now, Now), LogOf(Nodes[1], Now, Now)));

    [Fact]
    public void Witnessed_SignaturesOfAnotherLog_DoNotCount()
    {
        AccountLog signed = LogOf(Nodes[0], Now, Now, Now, Now);
        AccountLog forked = signed with { Checkpoint = signed.Checkpoint.Replace("\n7\n", "\n8\n", StringComparison.Ordinal) };

        Assert.Empty(Witnessed(forked));
    }

    /// <summary>A node that shows an old log hides the newest events.</summary>
    [Fact]
    public void Witnessed_OlderLogThatAllSignedThen_IsNot() =>
        Assert.Equal([Nodes[0]], Witnessed(LogOf(Nodes[0], Now, Now, Now), LogOf(Nodes[1], Now - 400, Now - 400, Now - 400, Now - 400)));

    /// <summary>One node lies about the time when it signed.</summary>
    [Theory]
    [InlineData(0)]
    [InlineData(long.MaxValue)]
    public void Witnessed_OneSignatureWithAFalseTime_ChangesNothing(long time) =>
        Assert.Equal([Nodes[0], Nodes[1]], Witnessed(LogOf(Nodes[0], Now, Now, Now), LogOf(Nodes[1], Now, time, Now, Now)));

    [Fact]
    public void Witnessed_OwnSignature_DoesNotCount()
    {
        AccountLog log = LogOf(Nodes[0], Now, Now);

        Assert.Empty(Witnessed(log with { Checkpoint = log.Checkpoint + Cosign(Nodes[0], TextOf(Nodes[0]), Now) }));
    }

    /// <summary>
    /// The third node went away. The first has a new entry since, and the second still shows the log that both others signed.
    /// </summary>
    [Fact]
    public void Witnessed_OneOfThreeIsAway_AccusesNobody() =>
        Assert.Empty(WitnessedOfThree(LogOf(Nodes[0], Now), LogOf(Nodes[1], Now, Now - 120)));

    /// <summary>The clock of the first node is ahead, or it lies about the time in one signature.</summary>
    [Theory]
    [InlineData(Now + 360, Now + 360)]
    [InlineData(4_102_444_800, Now)]
    [InlineData(Now - 360, Now - 360)]
    public void Witnessed_OneClockOfThreeIsWrong_AccusesNobody(long second, long third) =>
        Assert.Equal(Nodes[..3], WitnessedOfThree(LogOf(Nodes[0], Now, Now), LogOf(Nodes[1], second, Now), LogOf(Nodes[2], third, Now)));

    [Fact]
    public void Witnessed_OneOfThreeShowsAnotherLog_IsNot() =>
        Assert.Equal(Nodes[..2], WitnessedOfThree(LogOf(Nodes[0], Now, Now), LogOf(Nodes[1], Now, Now), LogOf(Nodes[2], Now)));

    /// <summary>The keys of retired nodes stay in the file, but these nodes sign nothing.</summary>
    [Fact]
    public void Witnessed_TwoOfFiveKeysAreOfRetiredNodes_AccusesNobodyOffline()
    {
        AccountLog[] logs =
        [
            LogOf(Nodes[0], Now, Now),
            LogOf(Nodes[1], Now, Now),
            LogOf(Nodes[2], Now, Now),
            LogOf(Nodes[3], Now, Now, Now),
        ];

        Assert.Empty(Witnessed(logs));
        Assert.Equal(Nodes[..4], WitnessedOfThree(logs));
    }

    private static NodeId[] Witnessed(params AccountLog[] logs) => Witnessed(Nodes.Length, logs);

    private static NodeId[] WitnessedOfThree(params AccountLog[] logs) => Witnessed(3, logs);

    private static NodeId[] Witnessed(int custodians, AccountLog[] logs) =>
        [.. new PeerCosignatureCheck(Keys, custodians, DateTimeOffset.FromUnixTimeSeconds(Now)).Witnessed(logs)];

    /// <summary>A log that other nodes signed at these times.</summary>
    private static AccountLog LogOf(NodeId node, params long[] times)
    {
        string text = TextOf(node);
        IEnumerable<string> lines = Nodes.Where(other => other != node).Zip(times, (other, time) => Cosign(other, text, time));
        return new AccountLog(node, default, [], [], $"{text}\n{string.Concat(lines)}", default);
    }

    private static string TextOf(NodeId node) => new Checkpoint($"{node}/log/0", 7, new byte[32]).Text;

    private static string Cosign(NodeId node, string text, long time) =>
        NoteKey.Cosign(LogOrigin.WitnessName(node), SeedOf(node), text, time).Line;

    private static NoteKey KeyOf(NodeId node) =>
        NoteKey.Create(LogOrigin.WitnessName(node), NoteKeyType.Cosignature, NoteKey.PublicKeyOf(SeedOf(node)))!;

    private static byte[] SeedOf(NodeId node) => SHA256.HashData(Encoding.UTF8.GetBytes(node.Value));
}
