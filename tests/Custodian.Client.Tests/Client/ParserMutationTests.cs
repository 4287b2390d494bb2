using Custodian.Client.Access;
using Custodian.Client.Accounts;
using Custodian.Client.Recovery;
using Custodian.Client.Transport;
using Custodian.Protocol;
using Custodian.Protocol.Wire;
using Google.Protobuf;
using Grpc.Core;
using Status = Grpc.Core.Status;

namespace Custodian.Client.Tests;

/// <summary>
/// Changes all inputs of the client in thousands of ways. Each must be parsed or refused without an unexpected exception.
/// </summary>
public sealed class ParserMutationTests
{
    private static int Rounds => Effort.Times(2_000, 20_000);

    [Fact]
    public void Describe_MutatedAnswer_IsReadOrFaulty()
    {
        CustodianSet set = CustodianSet.Create(
            SampleRecord.Set,
            3,
            Enumerable
                .Range(1, 5)
                .Select(i => new CustodianNode
                {
                    Id = SampleRecord.Node(i),
                    Region = $"{i}",
                    Operator = $"{i}",
                    Address = new Uri($"https://node-{i}:1"),
                })
        );
        byte[] good = GoodDescription();
        List<bool> wasRead = [];

        foreach (DescribeResponse response in Parsed(DescribeResponse.Parser, Mutations(good)))
        {
            wasRead.Add(ViewReading.TryRead(response, SampleRecord.Node(1), set, SampleRecord.Account, out NodeView? view, out _));
            Assert.All(view?.Live ?? [], s => Assert.InRange(s.AttemptsRemaining, 0, s.Header.MaxAttempts));
        }

        Assert.True(
            ViewReading.TryRead(DescribeResponse.Parser.ParseFrom(good), SampleRecord.Node(1), set, SampleRecord.Account, out _, out _)
        );
        AssertSomeReadAndSomeRefused(wasRead);
    }

    [Fact]
    public void Evaluate_MutatedAnswer_IsFaultyUnlessOnlyTheEvaluationChanged()
    {
        SampleRecord record = SampleRecord.Create(1);
        byte[] good = GoodAnswer(record);
        Assert.Null(
            AnswerCheck.WhyFaulty(EvaluateResponse.Parser.ParseFrom(good), record.Header, SampleRecord.Node(1), SampleRecord.Account)
        );
        EvaluateResponse honest = EvaluateResponse.Parser.ParseFrom(good);
        List<bool> wasRead = [];
        foreach (EvaluateResponse answer in Parsed(EvaluateResponse.Parser, Mutations(good).Take(good.Length + (Rounds / 4))))
        {
            wasRead.Add(AnswerCheck.WhyFaulty(answer, record.Header, SampleRecord.Node(1), SampleRecord.Account) is null);
            if (wasRead[^1])
            {
                Assert.Equal(honest.MaskedShare, answer.MaskedShare);
                Assert.Equal(honest.Envelope, answer.Envelope);
            }
        }

        AssertSomeReadAndSomeRefused(wasRead);
    }

    [Fact]
    public void Refusal_MutatedDetails_IsReadOrNone()
    {
        RpcException refusal = RefusedCall.Because(RefusalReason.InvalidRequest, TimeSpan.FromSeconds(3), "header.kdf", "present");
        byte[] good = refusal.Trailers.GetValueBytes("grpc-status-details-bin")!;
        Assert.Equal(
            "INVALID_REQUEST: header.kdf should be present, again in 3 s (request r-1)",
            FailureReading.ReadRefusal(refusal)!.ToString()
        );
        List<bool> wasRead = [];
        foreach (byte[] mutated in Mutations(good))
        {
            RpcException broken = new(new Status(StatusCode.InvalidArgument, ""), new Metadata { { "grpc-status-details-bin", mutated } });
            NodeRefusal? read = FailureReading.ReadRefusal(broken);
            Assert.True(read?.RetryAfter is null || read.RetryAfter >= TimeSpan.Zero);
            Assert.False(read?.ToString().Any(char.IsControl) ?? false);
            Assert.NotNull(FailureReading.Outcome(broken));
            wasRead.Add(read is not null);
        }

        AssertSomeReadAndSomeRefused(wasRead);
    }

    [Fact]
    public void Token_Mutated_IsReadOrNone()
    {
        string good = TestTokens.For("node-1", "user-1");
        Assert.Equal(new TokenClaims(TestTokens.Issuer, "user-1", "node-1", null, null), TokenClaims.Read(good));
        List<bool> wasRead = [];
        foreach (byte[] mutated in Mutations(System.Text.Encoding.ASCII.GetBytes(good)))
        {
            TokenClaims? read = TokenClaims.Read(System.Text.Encoding.Latin1.GetString(mutated));
            Assert.True(read is null or { Issuer.Length: > 0, Subject.Length: > 0 });
            wasRead.Add(read is not null);
        }

        AssertSomeReadAndSomeRefused(wasRead);
    }

    /// <summary>Otherwise the mutants have not reached the checks, and the test shows nothing.</summary>
    private static void AssertSomeReadAndSomeRefused(List<bool> wasRead) => Assert.Equal([false, true], wasRead.Distinct().Order());

    private static byte[] GoodDescription()
    {
        SampleRecord first = SampleRecord.Create(1);
        SampleRecord second = SampleRecord.Create(2);
        DescribeResponse response = new() { NodeId = "node-1", SetId = SampleRecord.Set.Value };
        response.Records.Add(Status(first, Protocol.Wire.RecordState.Superseded));
        response.Records.Add(Status(second, Protocol.Wire.RecordState.Active));
        return response.ToByteArray();
    }

    private static RecordStatus Status(SampleRecord record, Protocol.Wire.RecordState state) =>
        new()
        {
            Header = ByteString.CopyFrom(record.Header.Bytes.Span),
            State = state,
            AttemptsRemaining = 10,
            RecordId = ByteString.CopyFrom(record.Header.RecordId.ToArray()),
            Generation = record.Header.Generation,
        };

    private static byte[] GoodAnswer(SampleRecord record)
    {
        byte[] masked = RepeatableBytes.Of("masked", 32);
        byte[] body = SignatureBody.Deposit(record.Header.Hash.Span, masked);
        return new EvaluateResponse
        {
            Evaluated = ByteString.CopyFrom(record.Keys.Owner.PublicKey[1..]),
            MaskedShare = ByteString.CopyFrom(masked),
            Envelope = ByteString.CopyFrom(record.Envelope),
            AttemptsRemaining = 9,
            Sequence = 1,
            DepositSignature = ByteString.CopyFrom(
                record.Keys.Owner.Sign(
                    OwnerSignature.Message(
                        SignaturePurpose.Deposit,
                        SampleRecord.Node(1),
                        SampleRecord.Account,
                        record.Header.RecordId,
                        body
                    )
                )
            ),
        }.ToByteArray();
    }

    private static IEnumerable<T> Parsed<T>(MessageParser<T> parser, IEnumerable<byte[]> mutants)
        where T : class, IMessage<T> => mutants.Select(bytes => TryParse(parser, bytes)).OfType<T>();

    private static T? TryParse<T>(MessageParser<T> parser, byte[] bytes)
        where T : class, IMessage<T>
    {
        try
        {
            return parser.ParseFrom(bytes);
        }
        catch (InvalidProtocolBufferException)
        {
            // gRPC would not have passed this message on either.
            return null;
        }
    }

    /// <summary>
    /// First flips one bit in each byte. So every field is changed alone, whatever the length of a new signature is. Then changes, removes
    /// or inserts one to four bytes.
    /// </summary>
    private static IEnumerable<byte[]> Mutations(byte[] good)
    {
        for (int place = 0; place < good.Length; place++)
        {
            yield return [.. good[..place], (byte)(good[place] ^ 1), .. good[(place + 1)..]];
        }

        for (int round = 0; round < Rounds; round++)
        {
            byte[] dice = RepeatableBytes.Of($"mutation {round}", 13);
            List<byte> bytes = [.. good];
            for (int i = 0; i <= dice[12] % 4; i++)
            {
                int place = ((dice[i * 3] << 8) | dice[(i * 3) + 1]) % bytes.Count;
                byte value = dice[(i * 3) + 2];
                switch (value % 3)
                {
                    case 0:
                        bytes[place] = value;
                        break;
                    case 1:
                        bytes.RemoveAt(place);
                        break;
                    default:
                        bytes.Insert(place, value);
                        break;
                }
            }

            yield return [.. bytes];
        }
    }
}
