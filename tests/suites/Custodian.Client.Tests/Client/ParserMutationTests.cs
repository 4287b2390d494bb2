using Custodian.Client.Access;
using Custodian.Client.Accounts;
using Custodian.Client.Recovery;
using Custodian.Client.Transport;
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
    private static IEnumerable<int> Rounds => Effort.Rounds(2_000, 20_000);

    [Fact]
    [Trait("Stage", "client")]
    public void Describe_MutatedAnswer_IsReadOrFaulty()
    {
        var set = CustodianSet.Parse(SampleSet.Json(set => set["set_id"] = ScriptedSet.Id.Value).ToJsonString());
        byte[] good = GoodDescription();
        List<bool> wasRead = [];

        foreach (DescribeResponse response in Parsed(DescribeResponse.Parser, Mutations(good, Rounds, "answers to Describe")))
        {
            wasRead.Add(DescribeAnswerCheck.TryRead(response, SampleRecord.Node(1), set, SampleRecord.Account, out NodeView? view, out _));
            Assert.All(view?.Live ?? [], s => Assert.InRange(s.AttemptsRemaining, 0, s.Header.MaxAttempts));
        }

        Assert.True(
            DescribeAnswerCheck.TryRead(
                DescribeResponse.Parser.ParseFrom(good),
                SampleRecord.Node(1),
                set,
                SampleRecord.Account,
                out _,
                out _
            )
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
        foreach (
            EvaluateResponse answer in Parsed(EvaluateResponse.Parser, Mutations(good, Effort.Rounds(500, 5_000), "answers to Evaluate"))
        )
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
        foreach (byte[] mutated in Mutations(good, Rounds, "details of a refusal"))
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
        foreach (string mutated in Mutants.OfText(good, Rounds, "tokens"))
        {
            TokenClaims? read = TokenClaims.Read(mutated);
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
        DescribeResponse response = new() { NodeId = "node-1", SetId = ScriptedSet.Id.Value };
        response.Records.Add(first.Status(Protocol.Wire.RecordState.Superseded));
        response.Records.Add(second.Status(Protocol.Wire.RecordState.Active));
        return response.ToByteArray();
    }

    private static byte[] GoodAnswer(SampleRecord record)
    {
        byte[] masked = Draws.Bytes("masked", 32);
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

    /// <summary>First flips one bit in each byte. So every field is changed alone, whatever the length of a new signature is.</summary>
    private static IEnumerable<byte[]> Mutations(byte[] good, IEnumerable<int> rounds, string purpose) =>
        good.Select(byte[] (value, place) => [.. good[..place], (byte)(value ^ 1), .. good[(place + 1)..]])
            .Concat(Mutants.Of(good, rounds, purpose));
}
