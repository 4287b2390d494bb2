using Google.Protobuf;
using Wire = Custodian.Protocol.Wire;

namespace Custodian.Client.Tests;

/// <summary>One of five nodes lies in a single field. The client must still recover the key, and must name the node.</summary>
public sealed class LiarTests
{
    private const int Liar = 1;

    private static readonly Dictionary<string, Action<Wire.EvaluateResponse>> EvaluateLies = new()
    {
        ["evaluated is another point"] = answer => answer.Evaluated = AnotherPoint(),
        ["evaluated is no point"] = answer => answer.Evaluated = NoPoint,
        ["evaluated is empty"] = answer => answer.Evaluated = ByteString.Empty,
        ["masked share"] = answer => answer.MaskedShare = Flipped(answer.MaskedShare),
        ["masked share of another length"] = answer => answer.MaskedShare = ByteString.CopyFrom(new byte[31]),
        ["deposit signature"] = answer => answer.DepositSignature = Flipped(answer.DepositSignature),
        ["envelope"] = answer => answer.Envelope = Flipped(answer.Envelope),
        ["envelope is empty"] = answer => answer.Envelope = ByteString.Empty,
        ["attempts: no charge"] = answer => answer.AttemptsRemaining = 10,
        ["attempts: more than there are"] = answer => answer.AttemptsRemaining = uint.MaxValue,
        ["reserved field 10"] = answer => answer.MergeFrom(new byte[] { (10 << 3) | 0, 1 }),
        ["reserved field 12"] = answer => answer.MergeFrom(new byte[] { (12 << 3) | 2, 1, 0 }),
    };

    private static readonly Dictionary<string, Action<Wire.DescribeResponse, Wire.RecordStatus>> DescribeLies = new()
    {
        ["header: other salt"] = (_, record) => Edit(record, h => h.Kdf.Salt = ByteString.CopyFrom(new byte[16])),
        ["header: other account"] = (_, record) => Edit(record, h => h.AccountId = ByteString.CopyFrom(new byte[32])),
        ["header: not a header"] = (_, record) => record.Header = ByteString.CopyFromUtf8("header"),
        ["header: unknown field"] = (_, record) => record.Header = ByteString.CopyFrom([.. record.Header.Span, (15 << 3) | 0, 1]),
        ["header: without this node"] = (_, record) => Edit(record, h => h.Participants[Liar].NodeId = "node-9"),
        ["header: threshold below the set's"] = (_, record) => Edit(record, h => Shrink(h, threshold: 2, ..3)),
        ["state: none"] = (_, record) => record.State = (Wire.RecordState)7,
        ["state: destroyed"] = (_, record) => record.State = Wire.RecordState.Destroyed,
        ["attempts"] = (_, record) => record.AttemptsRemaining = 11,
        ["delay"] = (_, record) => record.RetryAfterMs = -1,
        ["record_id"] = (_, record) => record.RecordId = ByteString.CopyFrom(new byte[16]),
        ["generation beside the header"] = (_, record) => record.Generation = 5,
        ["generation far away"] = (answer, _) => answer.Records.Add(Tombstone(ulong.MaxValue)),
        ["node_id"] = (answer, _) => answer.NodeId = "node-3",
        ["set_id"] = (answer, _) => answer.SetId = "other-set",
        ["record twice"] = (answer, record) => answer.Records.Add(record.Clone()),
        ["forged record: threshold 1"] = (_, record) => Forge(record, h => Shrink(h, threshold: 1, Liar..(Liar + 1))),
        ["forged record: foreign nodes"] = (_, record) => Forge(record, RenameOthers),
        ["forged record: weak stretching"] = (_, record) => Forge(record, h => (h.Kdf.MemoryKib, h.Kdf.Iterations) = (8, 1)),
        ["forged record: endless stretching"] = (_, record) =>
            Forge(record, h => (h.Kdf.MemoryKib, h.Kdf.Iterations) = (uint.MaxValue, uint.MaxValue)),
    };

    private static readonly Dictionary<string, Action<NodeScript>> Lockouts = new()
    {
        ["describe: none left"] = script => script.Describe = answer => answer.Records[0].AttemptsRemaining = 0,
        ["describe: delayed"] = script => script.Describe = answer => answer.Records[0].RetryAfterMs = long.MaxValue,
        ["evaluate: none left"] = script => script.Evaluate = (_, answer) => answer.AttemptsRemaining = 0,
        ["evaluate: exhausted"] = script => script.Refuse(RefusedCall.Because(RefusalReason.AttemptsExhausted), "Evaluate"),
        ["evaluate: delayed"] = script => script.Refuse(RefusedCall.Because(RefusalReason.Delayed, TimeSpan.FromDays(3650)), "Evaluate"),
    };

    private static readonly ByteString ForgedId = ByteString.CopyFrom(Enumerable.Repeat((byte)0x5a, RecordId.Size).ToArray());
    private static readonly ByteString NoPoint = ByteString.CopyFrom(Enumerable.Repeat((byte)0xff, 32).ToArray());

    public static TheoryData<string> EvaluateLieNames => [.. EvaluateLies.Keys];

    public static TheoryData<string> DescribeLieNames => [.. DescribeLies.Keys];

    public static TheoryData<string> LockoutNames => [.. Lockouts.Keys];

    [Theory]
    [MemberData(nameof(EvaluateLieNames))]
    public async Task Recover_OneNodeLiesInEvaluate_NamesIt(string lie)
    {
        await using ScriptedSet set = await ScriptedSet.EnrolledAsync();
        set.ExpectedWarnings.Add("node-2 is faulty");
        TaskCompletionSource liarAnswered = new();
        set[Liar].Script.Evaluate = (_, answer) =>
        {
            EvaluateLies[lie](answer);
            liarAnswered.TrySetResult();
        };
        foreach (ScriptedNode honest in set.Nodes.Where(n => n != set[Liar]))
        {
            honest.Script.Before = (method, _) => method == "Evaluate" ? liarAnswered.Task : Task.CompletedTask;
        }

        using RecoverResult recovered = await set.NewClient().RecoverAsync("secret");

        SettlementReport settled = await recovered.Settlement;
        Assert.True(recovered.PrivateKey.FixedTimeEquals(ScriptedSet.Key));
        Assert.Equal([set[Liar].Id], settled.Faulty.ToArray());
        Assert.Equal(NodeCondition.Faulty, settled.Nodes[set[Liar].Id].Condition);
        Assert.Equal(5, settled.Confirmed.Length);
        Assert.Equal(1, set[Liar].Script.Count("Confirm"));
    }

    [Theory]
    [Trait("Stage", "client")]
    [MemberData(nameof(DescribeLieNames))]
    public async Task Recover_OneNodeLiesInDescribe_NamesIt(string lie)
    {
        await using ScriptedSet set = await ScriptedSet.EnrolledAsync();
        set.ExpectedWarnings.Add("node-2 is faulty");

        // An honest node shows the same to a device with an old set file.
        NodeCondition named = lie == "forged record: foreign nodes" ? NodeCondition.OutdatedSet : NodeCondition.Faulty;
        set[Liar].Script.Describe = answer => DescribeLies[lie](answer, answer.Records[0]);

        CustodianClient client = set.NewClient();
        AccountDescription described = await client.DescribeAsync();
        using RecoverResult recovered = await client.RecoverAsync("secret");

        Assert.Equal(5, (await recovered.Settlement).Confirmed.Length);
        Assert.True(recovered.PrivateKey.FixedTimeEquals(ScriptedSet.Key));
        Assert.Equal([set[Liar].Id], described.Nodes.Where(n => n.Value.Condition == named).Select(n => n.Key));
        Assert.Empty(described.UnknownNodes);
        Assert.Equal((1UL, 10), (described.Record!.Generation, described.AttemptsLeft));

        // The client tries no secret at a forged record, also not at the node that shows it.
        Assert.Equal(1, set[Liar].Script.Count("Evaluate"));
    }

    /// <summary>In the most similar existing system, one lying node could make a client report a locked record.</summary>
    [Theory]
    [Trait("Stage", "client")]
    [MemberData(nameof(LockoutNames))]
    public async Task Prepare_OneNodeAnnouncesALockout_IsNotBelieved(string lie)
    {
        await using ScriptedSet set = await ScriptedSet.EnrolledAsync();
        set.ExpectedWarnings.Add("Attempts at record");
        Lockouts[lie](set[Liar].Script);

        using RecoverySession session = await set.NewClient().PrepareRecoveryAsync();
        Assert.Equal((10, TimeSpan.Zero), (session.AttemptsLeft, session.Delay));
        WrongSecretException wrong = await Assert.ThrowsAsync<WrongSecretException>(() => session.RecoverAsync("guess"));
        using RecoverResult recovered = await session.RecoverAsync("secret");

        await recovered.Settlement;
        Assert.Equal((9, TimeSpan.Zero), (wrong.AttemptsLeft, wrong.Delay));
    }

    [Fact]
    public async Task Recover_OneNodeHidesAttempts_CountsAsTheOthersDo()
    {
        await using ScriptedSet set = await ScriptedSet.EnrolledAsync();
        set.ExpectedWarnings.Add("node-2 is faulty");
        set[Liar].Script.Evaluate = (_, answer) => answer.AttemptsRemaining = 10;

        WrongSecretException wrong = await Assert.ThrowsAsync<WrongSecretException>(() => set.NewClient().RecoverAsync("guess"));

        Assert.Equal(9, wrong.AttemptsLeft);
        Assert.False(wrong.IsCertain);
        Assert.Equal(NodeCondition.Faulty, wrong.Nodes[set[Liar].Id].Condition);
    }

    [Fact]
    public async Task Recover_OneNodeLiesInConfirm_NamesIt()
    {
        await using ScriptedSet set = await ScriptedSet.EnrolledAsync();
        set.ExpectedWarnings.Add("node-2 is faulty");
        set[Liar].Script.Confirm = answer => answer.State = Wire.RecordState.Pending;

        using RecoverResult recovered = await set.NewClient().RecoverAsync("secret");

        Assert.Equal([set[Liar].Id], (await recovered.Settlement).Faulty.ToArray());
    }

    [Fact]
    public async Task Recover_TwoNodesLieAndAnswerFirst_RecoversFromTheThreeHonestOnes()
    {
        await using ScriptedSet set = await ScriptedSet.EnrolledAsync();
        set.ExpectedWarnings.AddRange(["node-2 is faulty", "node-4 is faulty"]);
        CountdownEvent lied = new(2);
        TaskCompletionSource bothLied = new();
        foreach (ScriptedNode node in set.Nodes)
        {
            bool lies = node == set[1] || node == set[3];
            node.Script.Before = (method, _) => method == "Evaluate" && !lies ? bothLied.Task : Task.CompletedTask;
            node.Script.Evaluate = (_, answer) =>
            {
                if (lies)
                {
                    answer.Evaluated = AnotherPoint();
                    if (lied.Signal())
                    {
                        bothLied.SetResult();
                    }
                }
            };
        }

        using RecoverResult recovered = await set.NewClient().RecoverAsync("secret");

        Assert.True(recovered.PrivateKey.FixedTimeEquals(ScriptedSet.Key));
        Assert.Equal([set[1].Id, set[3].Id], (await recovered.Settlement).Faulty.ToArray());
    }

    [Fact]
    public async Task Enrol_OneNodeEvaluatesToNoPoint_IsRefusedAndTheNodeNamed()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        set[Liar].Script.Prepare = answer => answer.Evaluated = NoPoint;

        var refused = await Assert.ThrowsAsync<EnrollmentRefusedException>(() => set.NewClient().EnrollAsync(ScriptedSet.Key, "secret"));

        Assert.Equal(NodeCondition.Faulty, refused.Nodes[set[Liar].Id].Condition);
        Assert.All(Enumerable.Range(0, 5), i => Assert.Empty(set.At(i).Records));
    }

    private static Wire.RecordStatus Tombstone(ulong generation) =>
        new()
        {
            State = Wire.RecordState.Destroyed,
            RecordId = ByteString.CopyFrom(new byte[16]),
            Generation = generation,
        };

    private static void Edit(Wire.RecordStatus record, Action<Wire.RecordHeader> edit)
    {
        Wire.RecordHeader header = Wire.RecordHeader.Parser.ParseFrom(record.Header);
        edit(header);
        record.Header = header.ToByteString();
    }

    /// <summary>Shows a newer record of the liar's in the place of the real one.</summary>
    private static void Forge(Wire.RecordStatus record, Action<Wire.RecordHeader> edit)
    {
        Edit(record, h => (h.RecordId, h.Generation) = (ForgedId, h.Generation + 1));
        Edit(record, edit);
    }

    private static void Shrink(Wire.RecordHeader header, uint threshold, Range participants)
    {
        Wire.Participant[] kept = header.Participants.ToArray()[participants];
        header.Participants.Clear();
        header.Participants.AddRange(kept);
        header.Threshold = threshold;
    }

    private static void RenameOthers(Wire.RecordHeader header)
    {
        foreach (Wire.Participant other in header.Participants.Where(p => p.NodeId != "node-2"))
        {
            other.NodeId = $"elsewhere-{other.Index}";
        }
    }

    private static ByteString AnotherPoint()
    {
        using ECDsa key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        return ByteString.CopyFrom(key.ExportParameters(false).Q.X!);
    }

    private static ByteString Flipped(ByteString bytes)
    {
        byte[] copy = bytes.ToByteArray();
        copy[0] ^= 1;
        return ByteString.CopyFrom(copy);
    }
}
