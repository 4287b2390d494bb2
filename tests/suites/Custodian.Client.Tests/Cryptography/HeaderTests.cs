using Custodian.Protocol.Wire;
using Google.Protobuf;

namespace Custodian.Cryptography.Tests;

public sealed class HeaderTests
{
    /// <summary>Changes that make a valid header wrong, each with the field that the refusal names.</summary>
    private static readonly Dictionary<string, (string Field, Action<RecordHeader> Change)> Faults = new()
    {
        ["version 0"] = ("version", h => h.Version = 0),
        ["version 2"] = ("version", h => h.Version = 2),
        ["no set_id"] = ("set_id", h => h.SetId = ""),
        ["set_id in upper case"] = ("set_id", h => h.SetId = "Acme"),
        ["set_id of 64 characters"] = ("set_id", h => h.SetId = new string('a', 64)),
        ["account_id of 31 bytes"] = ("account_id", h => h.AccountId = Zeros(31)),
        ["account_id of 33 bytes"] = ("account_id", h => h.AccountId = Zeros(33)),
        ["record_id of 15 bytes"] = ("record_id", h => h.RecordId = Zeros(15)),
        ["no record_id"] = ("record_id", h => h.RecordId = ByteString.Empty),
        ["generation 0"] = ("generation", h => h.Generation = 0),
        ["generation above 2^62"] = ("generation", h => h.Generation = (1UL << 62) + 1),
        ["threshold 0"] = ("threshold", h => h.Threshold = 0),
        ["threshold of half"] = ("threshold", h => (h.Threshold, _) = (2, h.Participants.Remove(h.Participants[4]))),
        ["threshold above n"] = ("threshold", h => h.Threshold = 6),
        ["threshold of 2^31 + 3"] = ("threshold", h => h.Threshold = (1U << 31) + 3),
        ["threshold of 2^32 - 1"] = ("threshold", h => h.Threshold = uint.MaxValue),
        ["no participants"] = ("participants", h => h.Participants.Clear()),
        ["17 participants"] = ("participants", h => Resize(h, 17)),
        ["node_id empty"] = ("participants.node_id", h => h.Participants[2].NodeId = ""),
        ["node_id twice"] = ("participants.node_id", h => h.Participants[2].NodeId = h.Participants[0].NodeId),
        ["node_id with a space"] = ("participants.node_id", h => h.Participants[4].NodeId = "node 5"),
        ["index 0"] = ("participants.index", h => h.Participants[3].Index = 0),
        ["index 256"] = ("participants.index", h => h.Participants[3].Index = 256),
        ["index of 2^32 - 1"] = ("participants.index", h => h.Participants[4].Index = uint.MaxValue),
        ["index twice"] = ("participants.index", h => h.Participants[4].Index = 1),
        ["no kdf"] = ("kdf", h => h.Kdf = null),
        ["salt of 15 bytes"] = ("kdf.salt", h => h.Kdf.Salt = Zeros(15)),
        ["salt of 65 bytes"] = ("kdf.salt", h => h.Kdf.Salt = Zeros(65)),
        ["memory 19455"] = ("kdf.memory_kib", h => h.Kdf.MemoryKib = 19455),
        ["memory 1048577"] = ("kdf.memory_kib", h => h.Kdf.MemoryKib = 1048577),
        ["memory of 2^32 - 1"] = ("kdf.memory_kib", h => h.Kdf.MemoryKib = uint.MaxValue),
        ["iterations 0"] = ("kdf.iterations", h => h.Kdf.Iterations = 0),
        ["iterations 17"] = ("kdf.iterations", h => h.Kdf.Iterations = 17),
        ["parallelism 0"] = ("kdf.parallelism", h => h.Kdf.Parallelism = 0),
        ["parallelism 17"] = ("kdf.parallelism", h => h.Kdf.Parallelism = 17),
        ["commitment of 31 bytes"] = ("commitment", h => h.Commitment = Zeros(31)),
        ["envelope_digest of 33 bytes"] = ("envelope_digest", h => h.EnvelopeDigest = Zeros(33)),
        ["owner key off the curve"] = ("owner_public_key", h => h.OwnerPublicKey = OffTheCurve),
        ["owner key uncompressed"] = ("owner_public_key", h =>
            h.OwnerPublicKey = ByteString.CopyFrom(ReferenceCurve.Generator.Uncompressed())
        ),
        ["no owner key"] = ("owner_public_key", h => h.OwnerPublicKey = ByteString.Empty),
        ["confirm key off the curve"] = ("confirm_public_key", h => h.ConfirmPublicKey = OffTheCurve),
        ["confirm key of 32 bytes"] = ("confirm_public_key", h => h.ConfirmPublicKey = Zeros(32)),
        ["max_attempts 0"] = ("max_attempts", h => h.MaxAttempts = 0),
        ["max_attempts 101"] = ("max_attempts", h => h.MaxAttempts = 101),
        ["sheet in an ordinary account"] = ("sheet", h => h.Sheet = new()),
        ["claim key off the curve"] = ("sheet.claim_public_key", h => MakeSheet(h).ClaimPublicKey = OffTheCurve),
        ["no pass"] = ("sheet.pass_public_key", h => MakeSheet(h).PassPublicKey = ByteString.Empty),
        ["no wait"] = ("sheet.wait_s", h => MakeSheet(h).WaitS = 0),
        ["wait above 90 days"] = ("sheet.wait_s", h => MakeSheet(h).WaitS++),
        ["no kind of sheet"] = ("sheet.kind", h => MakeSheet(h).Kind = 0),
    };

    /// <summary>Changes after which a header is still valid.</summary>
    private static readonly Dictionary<string, Action<RecordHeader>> Bounds = new()
    {
        ["generation 1"] = h => h.Generation = 1,
        ["generation 2^62"] = h => h.Generation = 1UL << 62,
        ["max_attempts 1"] = h => h.MaxAttempts = 1,
        ["max_attempts 100"] = h => h.MaxAttempts = 100,
        ["threshold n"] = h => h.Threshold = 5,
        ["1 of 1"] = h => Resize(h, 1),
        ["16 participants"] = h => Resize(h, 16),
        ["index 255"] = h => h.Participants[3].Index = 255,
        ["salt of 16 bytes"] = h => h.Kdf.Salt = Zeros(16),
        ["salt of 64 bytes"] = h => h.Kdf.Salt = Zeros(64),
        ["memory 19456"] = h => h.Kdf.MemoryKib = 19456,
        ["memory 1048576"] = h => h.Kdf.MemoryKib = 1048576,
        ["iterations 1"] = h => h.Kdf.Iterations = 1,
        ["iterations 16"] = h => h.Kdf.Iterations = 16,
        ["parallelism 1"] = h => h.Kdf.Parallelism = 1,
        ["parallelism 16"] = h => h.Kdf.Parallelism = 16,
        ["set_id of 63 characters"] = h => h.SetId = new string('a', 63),
        ["created before 1970"] = h => h.CreatedUnixMs = -1,
        ["wait of 1 s"] = h => MakeSheet(h).WaitS = 1,
        ["wait of 90 days"] = h => MakeSheet(h),
    };

    public static TheoryData<string> FaultNames => [.. Faults.Keys];

    public static TheoryData<string> BoundNames => [.. Bounds.Keys];

    private static ByteString OffTheCurve => ByteString.CopyFrom([2, .. ReferenceCurve.Bytes(1)]);

    [Fact]
    public void TryParse_EveryVector_ReadsItsValuesAndKeepsItsBytes()
    {
        foreach (VectorCase c in Vectors.Cases)
        {
            Header header = c.Header();
            StretchParameters kdf = c.Kdf;

            Assert.Equal(c.Hex("header"), header.Bytes);
            Assert.Equal(c.Hex("header_hash"), header.Hash);
            Assert.Equal(c.Hex("account_id"), header.AccountId.ToArray());
            Assert.Equal((c.SetId, c.RecordId, c.Generation), (header.SetId, header.RecordId, header.Generation));
            Assert.Equal((c.Threshold, c.MaxAttempts, c.CreatedUnixMs), (header.Threshold, header.MaxAttempts, header.CreatedUnixMs));
            Assert.Equal(c.Participants.Select(p => new HeaderParticipant(p.NodeId, p.Index)), header.Participants);
            Assert.Equal(kdf.Salt.ToArray(), header.Kdf.Salt.ToArray());
            Assert.Equal(kdf, header.Kdf with { Salt = kdf.Salt });
            Assert.Equal(c.Hex("commitment"), header.Commitment);
            Assert.Equal(c.Hex("owner_public_key"), header.OwnerPublicKey);
            Assert.Equal(c.Hex("confirm_public_key"), header.ConfirmPublicKey);
            Assert.Equal(SHA256.HashData(c.Hex("envelope")), header.EnvelopeDigest);
        }
    }

    [Fact]
    public void Create_ValuesOfEveryVector_GivesItsBytes()
    {
        foreach (VectorCase c in Vectors.Cases)
        {
            Assert.Equal(c.Hex("header"), Header.Create(c.HeaderFields()).Bytes);
        }
    }

    [Fact]
    public void Create_ValueOutOfBounds_IsMisuseThatNamesTheField()
    {
        HeaderFields fields = Vectors.First.HeaderFields() with { Threshold = 2 };

        Assert.Contains(
            "header.threshold",
            Assert.Throws<ArgumentException>(() => Header.Create(fields)).Message,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [MemberData(nameof(FaultNames))]
    public void TryParse_ValueOutOfBounds_NamesTheField(string name)
    {
        (string field, Action<RecordHeader> change) = Faults[name];
        RecordHeader message = RecordHeader.Parser.ParseFrom(Vectors.First.Hex("header"));
        change(message);

        Assert.False(Header.TryParse(message.ToByteArray(), out Header? header, out FieldFault? fault));
        Assert.Null(header);
        Assert.Equal($"header.{field}", fault.Field);
        Assert.NotEmpty(fault.Expected);
    }

    [Fact]
    public void Faults_EveryFieldOfAHeader_HasOne() =>
        Assert.Empty(
            RecordHeader
                .Descriptor.Fields.InDeclarationOrder()
                .Select(f => f.Name)
                .Except(["created_unix_ms", .. Faults.Values.Select(f => f.Field)])
        );

    [Theory]
    [MemberData(nameof(BoundNames))]
    public void TryParse_ValueAtItsBound_IsAccepted(string name)
    {
        RecordHeader message = RecordHeader.Parser.ParseFrom(Vectors.First.Hex("header"));
        Bounds[name](message);

        Assert.True(Header.TryParse(message.ToByteArray(), out Header? header, out FieldFault? fault), fault?.ToString());
        Assert.Equal(message, RecordHeader.Parser.ParseFrom(header.Bytes.Span));
        Assert.Equal(message.Sheet, header.Sheet?.ToMessage());
    }

    /// <summary>The fault that is named is the first one of each row.</summary>
    [Theory]
    [InlineData("version 0", "no set_id", "account_id of 31 bytes", "no record_id", "generation 0")]
    [InlineData("generation 0", "no participants", "threshold 0", "max_attempts 0")]
    [InlineData("max_attempts 0", "node_id twice", "index twice", "no kdf", "commitment of 31 bytes", "sheet in an ordinary account")]
    [InlineData("commitment of 31 bytes", "envelope_digest of 33 bytes", "no owner key", "confirm key of 32 bytes")]
    public void TryParse_SeveralFaults_NamesTheFirst(params string[] names)
    {
        RecordHeader message = RecordHeader.Parser.ParseFrom(Vectors.First.Hex("header"));
        foreach (string name in names.Reverse())
        {
            Faults[name].Change(message);

            Assert.Equal($"header.{Faults[name].Field}", FaultOf(message.ToByteArray()).Field);
        }
    }

    [Fact]
    public void TryParse_SeveralFaultsOfOneParticipantOrSheet_NamesTheFirst()
    {
        RecordHeader message = RecordHeader.Parser.ParseFrom(Vectors.First.Hex("header"));
        SheetTerms sheet = MakeSheet(message);

        (sheet.WaitS, sheet.Kind) = (0, 0);
        Assert.Equal("header.sheet.wait_s", FaultOf(message.ToByteArray()).Field);
        sheet.PassPublicKey = OffTheCurve;
        Assert.Equal("header.sheet.pass_public_key", FaultOf(message.ToByteArray()).Field);
        sheet.ClaimPublicKey = OffTheCurve;
        Assert.Equal("header.sheet.claim_public_key", FaultOf(message.ToByteArray()).Field);
        message.Participants[0] = new Participant();
        Assert.Equal("header.participants.node_id", FaultOf(message.ToByteArray()).Field);
    }

    [Fact]
    public void TryParse_TooLongOrWithAnUnknownField_SaysWhatAHeaderIs()
    {
        FieldFault noHeader = new("header", "a serialised RecordHeader");

        Assert.Equal("header.version", FaultOf(OfLength(Limits.MaxHeaderSize)).Field);
        Assert.Equal(noHeader, FaultOf(OfLength(Limits.MaxHeaderSize + 1)));
        Assert.Contains("without unknown", FaultOf([.. Vectors.First.Hex("header"), 0xf8, 0x07, 1]).Expected, StringComparison.Ordinal);

        // The field's tag and length take three bytes.
        static byte[] OfLength(int length) => new RecordHeader { Commitment = Zeros(length - 3) }.ToByteArray();
    }

    [Fact]
    public void TryParse_EveryFieldAtItsLongest_FitsTheBound()
    {
        RecordHeader message = RecordHeader.Parser.ParseFrom(Vectors.First.Hex("header"));
        MakeLongest(message);
        byte[] bytes = message.ToByteArray();

        Assert.Equal(1478, bytes.Length);
        Assert.True(Header.TryParse(bytes, out _, out _));
    }

    [Fact]
    public void CheckFor_TheRequestTheHeaderIsFor_IsNull()
    {
        VectorCase c = Vectors.First;
        foreach (VectorParticipant p in c.Participants)
        {
            Assert.Null(c.Header().CheckFor(c.SetId, c.AccountId, c.RecordId, p.NodeId));
            Assert.Null(c.Header().CheckFor(c.SetId, c.AccountId, null, p.NodeId));
            Assert.True(c.Header().TryGetIndex(p.NodeId, out byte index));
            Assert.Equal(p.Index, index);
        }
    }

    [Fact]
    public void CheckFor_AnotherSetAccountRecordOrNode_NamesTheField()
    {
        VectorCase c = Vectors.First;
        Header header = c.Header();
        AccountId otherAccount = AccountId.Derive(c.SetId, "https://login.acme.example", "user-0018");

        FieldFault?[] faults =
        [
            header.CheckFor(SetId.Parse("other"), otherAccount, default(RecordId), default),
            header.CheckFor(c.SetId, otherAccount, default(RecordId), default),
            header.CheckFor(c.SetId, c.AccountId, default(RecordId), default),
            header.CheckFor(c.SetId, c.AccountId, c.RecordId, NodeId.Parse("node-9")),
            header.CheckFor(c.SetId, c.AccountId, c.RecordId, default),
        ];

        string[] fields = ["header.set_id", "header.account_id", "header.record_id", "header.participants", "header.participants"];
        Assert.Equal(fields, faults.Select(fault => fault?.Field));
        Assert.All(faults, fault => Assert.NotEmpty(fault!.Expected));
    }

    private static FieldFault FaultOf(byte[] bytes)
    {
        Assert.False(Header.TryParse(bytes, out _, out FieldFault? fault));
        return fault;
    }

    private static void MakeLongest(RecordHeader header)
    {
        Resize(header, 16);
        foreach (Participant participant in header.Participants)
        {
            participant.NodeId = participant.NodeId.PadRight(63, 'x');
            participant.Index += 200;
        }

        header.SetId = new string('a', 63);
        header.Generation = 1UL << 62;
        header.CreatedUnixMs = -1;
        header.MaxAttempts = 100;
        header.Kdf = new KdfParameters
        {
            Salt = Zeros(64),
            MemoryKib = 1048576,
            Iterations = 16,
            Parallelism = 16,
        };
    }

    private static void Resize(RecordHeader header, uint nodes)
    {
        header.Participants.Clear();
        for (uint i = 1; i <= nodes; i++)
        {
            header.Participants.Add(new Participant { NodeId = $"node-{i:d2}", Index = i });
        }

        header.Threshold = nodes;
    }

    private static ByteString Zeros(int length) => ByteString.CopyFrom(new byte[length]);

    /// <summary>Makes it the header of a sheet with the longest wait.</summary>
    private static SheetTerms MakeSheet(RecordHeader header)
    {
        header.SetId = "acme.sheet-1";
        return header.Sheet = new()
        {
            ClaimPublicKey = header.OwnerPublicKey,
            PassPublicKey = header.ConfirmPublicKey,
            WaitS = 90 * 86_400,
            Kind = SheetKind.Drawer,
        };
    }
}
