using System.Buffers.Binary;
using Custodian.Hsm.Frames;
using Custodian.Hsm.Operations;

namespace Custodian.Hsm.Tests.Isolation;

/// <summary>
/// Tests the frames between node and host: every valid frame is read as it was written, every other one is refused, and buffers are zeroed.
/// </summary>
public sealed class FrameTests
{
    private static readonly byte[] Bytes = [.. Enumerable.Range(0, 40).Select(i => (byte)i)];
    private static readonly byte[] Point = [4, .. new byte[64]];
    private static readonly byte[] Signature = [.. Enumerable.Range(0, 64).Select(i => (byte)i)];
    private static readonly TokenKey[] Used =
    [
        new(KeyPurpose.Seal, 3, "00ff"),
        new(KeyPurpose.Wrap, 2, ""),
        new(KeyPurpose.Audit, 4, Convert.ToHexStringLower(Point)),
    ];

    private static readonly KeyInventory Keys = new([new(KeyPurpose.Seal, 1, "aa"), .. Used], Used)
    {
        Unused = [new("custodian/seal/9", "because")],
    };

    [Fact]
    public void Read_ManyFramesInSmallPieces_GivesEachAsItWas()
    {
        var draws = new Draws("frames in pieces");
        byte[][] payloads = [.. Enumerable.Range(0, 200).Select(i => draws.Bytes(i % 20 == 19 ? draws.Next(200_000) : draws.Next(600)))];
        using var stream = new Pieces(payloads.SelectMany((p, i) => FrameOf(FrameKind.Sign, (ulong)i, p)).ToArray(), draws);
        using var input = new FrameInput(stream);

        for (var i = 0; i < payloads.Length; i++)
        {
            Assert.True(input.TryRead(out var frame));
            Assert.Equal((FrameKind.Sign, (ulong)i), (frame.Kind, frame.Id));
            Assert.Equal(payloads[i], frame.Payload.ToArray());
        }

        Assert.False(input.TryRead(out _));
    }

    [Fact]
    public void Read_NextFrame_ZeroesTheOneBefore()
    {
        var first = FrameOf(FrameKind.Seal, 1, Bytes);
        using var stream = new MemoryStream([.. first, .. FrameOf(FrameKind.Probe, 2, [])]);
        using var input = new FrameInput(stream);
        Assert.True(input.TryRead(out var frame));
        var payload = frame.Payload;
        Assert.Equal(Bytes, payload.ToArray());

        Assert.True(input.TryRead(out _));

        Assert.Equal(new byte[Bytes.Length], payload.ToArray());
    }

    [Fact]
    public void Buffer_GivenBack_IsZero()
    {
        var buffer = new FrameBuffer(FrameKind.Seal).Bytes(Bytes);
        var memory = buffer.Payload;

        buffer.Dispose();
        buffer.Dispose();

        Assert.Equal(new byte[4 + Bytes.Length], memory.ToArray());
        Assert.Throws<ObjectDisposedException>(() => buffer.Span.Length);
    }

    [Fact]
    public void Buffer_Grown_IsCompleteAndLeavesZeros()
    {
        var secret = RandomNumberGenerator.GetBytes(9000);
        using var buffer = new FrameBuffer(FrameKind.Seal).Bytes(secret);
        var former = buffer.Payload;

        buffer.Bytes(secret);

        Assert.Equal(new byte[4 + secret.Length], former.ToArray());
        var fields = new FrameReader(buffer.Payload);
        Assert.Equal(secret, fields.Bytes().ToArray());
        Assert.Equal(secret, fields.Bytes().ToArray());
        fields.End();
    }

    [Theory]
    [InlineData(0u)]
    [InlineData(8u)]
    [InlineData(FrameFormat.MaxSize - FrameFormat.LengthSize + 1u)]
    [InlineData(uint.MaxValue)]
    public void Read_LengthOutOfBounds_IsRefusedBeforeAnyOfItIsRead(uint length)
    {
        var header = new byte[FrameFormat.HeadSize];
        BinaryPrimitives.WriteUInt32BigEndian(header, length);
        header[FrameFormat.LengthSize] = (byte)FrameKind.Probe;
        using var input = new FrameInput(new MemoryStream(header));

        Assert.Throws<MalformedFrameException>(() => input.TryRead(out _));
    }

    [Fact]
    public void Read_LongestFrame_IsRead()
    {
        var payload = RandomNumberGenerator.GetBytes(FrameFormat.MaxPayload);
        using var input = new FrameInput(new MemoryStream([.. FrameOf(FrameKind.Probe, 0, []), .. FrameOf(FrameKind.Sign, 1, payload)]));

        Assert.True(input.TryRead(out _));
        Assert.True(input.TryRead(out var frame));

        Assert.Equal(payload, frame.Payload.ToArray());
    }

    [Fact]
    public void Read_StreamThatEndsWithinAFrame_IsRefused()
    {
        var whole = FrameOf(FrameKind.Sign, 1, Bytes);
        for (var length = 1; length < whole.Length; length++)
        {
            using var input = new FrameInput(new MemoryStream(whole[..length]));
            Assert.Throws<MalformedFrameException>(() => input.TryRead(out _));
        }
    }

    [Fact]
    public void Read_EveryKindOfByte_IsAKnownOneOrRefused()
    {
        for (var kind = 0; kind <= byte.MaxValue; kind++)
        {
            var bytes = FrameOf(FrameKind.Probe, 1, []);
            bytes[FrameFormat.LengthSize] = (byte)kind;
            using var input = new FrameInput(new MemoryStream(bytes));
            if (Enum.IsDefined((FrameKind)kind))
            {
                Assert.True(input.TryRead(out _));
            }
            else
            {
                Assert.Throws<MalformedFrameException>(() => input.TryRead(out _));
            }
        }
    }

    [Fact]
    public void Open_Options_AreReadAsWritten()
    {
        using var pin = new HsmPin("1234"u8);
        var options = new Pkcs11HsmOptions
        {
            ModulePath = "/a/module.so",
            TokenLabel = "tökén",
            ModuleParameters = "configdir='sql:/d'",
            Sessions = 256,
            Pin = pin,
            Evaluation = EvaluationMode.Memory,
            Authorised = [new(KeyPurpose.Wrap, uint.MaxValue, "00ff"), new(KeyPurpose.Audit, 2, "")],
        };

        var read = (Pkcs11HsmOptions)OpenRequest.Read(PayloadOf(new OpenRequest(options, options.Authorised, pin).ToFrame()));

        Assert.Equal(
            (options.ModulePath, options.TokenLabel, null, options.ModuleParameters, 256),
            (read.ModulePath, read.TokenLabel, read.TokenSerial, read.ModuleParameters, read.Sessions)
        );
        Assert.Equal(options.Authorised, read.Authorised);
        Assert.Equal("1234"u8.ToArray(), read.Pin.Bytes.ToArray());
        Assert.Equal(EvaluationMode.Memory, read.Evaluation);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(3)]
    [InlineData(255)]
    public void Open_EvaluationInNoKnownPlace_IsMalformed(byte mode)
    {
        using var pin = new HsmPin("1234"u8);
        var options = new Pkcs11HsmOptions
        {
            ModulePath = "/m",
            TokenLabel = "t",
            Pin = pin,
        };
        var payload = PayloadOf(new OpenRequest(options, [], pin).ToFrame()).ToArray();
        Assert.Equal((byte)EvaluationMode.Hsm, payload[^14]);
        payload[^14] = mode;

        Assert.Throws<MalformedFrameException>(() => OpenRequest.Read(payload));
    }

    [Fact]
    public void Answers_Everything_ReadAsWritten()
    {
        var token = new TokenDescription("label", "serial", "maker", "model", true);
        using var pin = new HsmPin("1234"u8);
        var ready = Read(OpenRequest.Answer(new HostReady(token, Keys)), new OpenRequest(null!, null, pin));
        Assert.Equal(token, ready.Token);
        AssertSame(Keys, ready.Keys);
        AssertSame(Keys, AsRead(new RefreshOperation(null), Keys));
        var signed = AsRead(new SignOperation(Bytes, 0), new HsmSignature(7, Signature));
        Assert.Equal((7U, Convert.ToHexString(Signature)), (signed.KeyVersion, Convert.ToHexString(signed.Value)));
        var prepared = AsRead(new PrepareOperation(Point, 0, Bytes), new PreparedKey(Bytes[..32], Bytes));
        Assert.Equal(Bytes[..32], prepared.Evaluated);
        Assert.Equal(Bytes, prepared.SealedKey);
        var evaluated = AsRead(new EvaluateOperation(Bytes, Bytes, Point), new Evaluation(Bytes[..32], Bytes[8..]));
        Assert.Equal(Bytes[..32], evaluated.Evaluated);
        Assert.Equal(Bytes[8..], evaluated.MaskedShare);
        var adopt = new AdoptOperation(Bytes, 0, Bytes, Bytes, Bytes);
        Assert.Equal(new AdoptedKey(AdoptOutcome.Expired, null), AsRead(adopt, new(AdoptOutcome.Expired, null)));
        Assert.Equal(Bytes, AsRead(adopt, new(AdoptOutcome.Adopted, Bytes)).SealedRecord);
        Assert.Equal(Bytes, AsRead(new OpenOperation(Bytes, Bytes), Bytes));
        Assert.Equal(Bytes, AsRead(new SealOperation(Bytes, Bytes), Bytes));
        Assert.Equal(Bytes, AsRead(new ResealOperation(Bytes, Bytes), Bytes));
        Assert.True(AsRead(new ProbeOperation(), true));
    }

    [Fact]
    public void Failures_OfEveryClass_ReadAsWritten()
    {
        foreach (var errorClass in Enum.GetValues<HsmErrorClass>())
        {
            var failure = FailureFrame.Read(new(PayloadOf(FailureFrame.Of(new(errorClass, 0x30, "C_Sign", new string('é', 9000))))));
            Assert.Equal((errorClass, 0x30UL, "C_Sign"), (failure.Class, failure.ReturnValue, failure.Function));
            Assert.Equal(new string('é', 512), failure.Message);
        }
    }

    [Fact]
    public void Keys_NothingAuthorised_IsNoList()
    {
        using var pin = new HsmPin("1234"u8);
        var options = new Pkcs11HsmOptions
        {
            ModulePath = "/m",
            TokenLabel = "t",
            Pin = pin,
        };

        Assert.Null(OpenRequest.Read(PayloadOf(new OpenRequest(options, null, pin).ToFrame())).Authorised);
        Assert.Empty(OpenRequest.Read(PayloadOf(new OpenRequest(options, [], pin).ToFrame())).Authorised!);
    }

    [Theory]
    [InlineData("00001001", "More keys")]
    [InlineData("FFFFFFFF", "More keys")]
    [InlineData("00000001 04 00000001 00000000", "for nothing known")]
    [InlineData("00000001 01 00000000 00000000", "of no version")]
    [InlineData("00000001 01 00000001 00000001 61", "not hexadecimal")]
    [InlineData("00000001 01 00000001 00000002 4141", "not hexadecimal")]
    [InlineData("00000001 01 00000001 00000002 67 67", "not hexadecimal")]
    public void Keys_ThatNoTokenHas_AreRefused(string fit, string why)
    {
        var refused = Assert.Throws<MalformedFrameException>(() =>
        {
            var fields = new FrameReader(
                (byte[])[.. Convert.FromHexString(fit.Replace(" ", "", StringComparison.Ordinal)), 0, 0, 0, 0, 0, 0, 0, 0]
            );
            InventoryField.Read(ref fields);
        });
        Assert.Contains(why, refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Keys_InUseThatAreNotOneOfEachAndFit_AreRefused()
    {
        foreach (
            var used in (TokenKey[][])
                [
                    Used[..2],
                    [Used[0], Used[1], Used[1]],
                    [.. Used, Used[0]],
                    [Used[0] with { Version = 7 }, Used[1], Used[2]],
                    [Used[0], Used[1], new(KeyPurpose.Audit, 4, "04")],
                ]
        )
        {
            Assert.Throws<MalformedFrameException>(() => AsRead(new RefreshOperation(null), Keys with { InUse = used }));
        }
    }

    private static void AssertSame(KeyInventory expected, KeyInventory read)
    {
        Assert.Equal(expected.Fit, read.Fit);
        Assert.Equal(expected.InUse, read.InUse);
        Assert.Equal(expected.Unused, read.Unused);
    }

    /// <summary>The answer as the node reads it.</summary>
    private static T AsRead<T>(HsmOperation<T> operation, T answer) =>
        Read(operation.WriteAnswer(new FrameBuffer(FrameKind.Done), answer), operation);

    private static T Read<T>(FrameBuffer frame, Request<T> request)
    {
        var fields = new FrameReader(PayloadOf(frame));
        var value = request.ReadAnswer(ref fields);
        fields.End();
        return value;
    }

    private static ReadOnlyMemory<byte> PayloadOf(FrameBuffer frame)
    {
        using (frame)
        {
            return frame.Payload.ToArray();
        }
    }

    private static byte[] FrameOf(FrameKind kind, ulong id, byte[] payload)
    {
        var frame = new byte[FrameFormat.HeadSize + payload.Length];
        BinaryPrimitives.WriteUInt32BigEndian(frame, (uint)(frame.Length - FrameFormat.LengthSize));
        frame[FrameFormat.LengthSize] = (byte)kind;
        BinaryPrimitives.WriteUInt64BigEndian(frame.AsSpan(FrameFormat.LengthSize + 1), id);
        payload.CopyTo(frame, FrameFormat.HeadSize);
        return frame;
    }

    /// <summary>A stream that returns a random number of bytes at a time.</summary>
    private sealed class Pieces(byte[] bytes, Draws draws) : MemoryStream(bytes)
    {
        public override int Read(byte[] buffer, int offset, int count) => base.Read(buffer, offset, Math.Min(count, draws.Between(1, 900)));
    }
}
