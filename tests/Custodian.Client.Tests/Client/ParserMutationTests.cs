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
    private static int Rounds => Effort.Times(2_000, 20_000);

    [Fact]
    public void Describe_MutatedAnswer_IsReadOrFaulty()
    {
        var set = CustodianSet.Parse(SampleSet.Json(set => set["set_id"] = ScriptedSet.Id.Value).ToJsonString());
        byte[] good = GoodDescription();
        int read = 0;
        foreach (byte[] mutated in Mutants.Of(good, Rounds, "answers to Describe"))
        {
            if (
                TryParse(DescribeResponse.Parser, mutated) is { } response
                && ViewReading.TryRead(response, SampleRecord.Node(1), set, SampleRecord.Account, out NodeView? view, out _)
            )
            {
                read++;
                Assert.All(view.Live, s => Assert.InRange(s.AttemptsRemaining, 0, s.Header.MaxAttempts));
            }
        }

        Assert.True(
            ViewReading.TryRead(DescribeResponse.Parser.ParseFrom(good), SampleRecord.Node(1), set, SampleRecord.Account, out _, out _)
        );
        Assert.InRange(read, 0, Rounds - 1);
    }

    [Fact]
    public void Evaluate_MutatedAnswer_IsFaultyUnlessOnlyTheEvaluationChanged()
    {
        SampleRecord record = SampleRecord.Create(1);
        byte[] good = GoodAnswer(record);
        Assert.Null(
            AnswerCheck.WhyFaulty(EvaluateResponse.Parser.ParseFrom(good), record.Header, SampleRecord.Node(1), SampleRecord.Account)
        );
        foreach (byte[] mutated in Mutants.Of(good, Rounds / 4, "answers to Evaluate"))
        {
            if (
                TryParse(EvaluateResponse.Parser, mutated) is { } answer
                && AnswerCheck.WhyFaulty(answer, record.Header, SampleRecord.Node(1), SampleRecord.Account) is null
            )
            {
                EvaluateResponse honest = EvaluateResponse.Parser.ParseFrom(good);
                Assert.Equal(honest.MaskedShare, answer.MaskedShare);
                Assert.Equal(honest.Envelope, answer.Envelope);
            }
        }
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
        foreach (byte[] mutated in Mutants.Of(good, Rounds, "details of a refusal"))
        {
            RpcException broken = new(new Status(StatusCode.InvalidArgument, ""), new Metadata { { "grpc-status-details-bin", mutated } });
            NodeRefusal? read = FailureReading.ReadRefusal(broken);
            Assert.True(read?.RetryAfter is null || read.RetryAfter >= TimeSpan.Zero);
            Assert.False(read?.ToString().Any(char.IsControl) ?? false);
            Assert.NotNull(FailureReading.Outcome(broken));
        }
    }

    [Fact]
    public void Token_Mutated_IsReadOrNone()
    {
        string good = TestTokens.For("node-1", "user-1");
        Assert.Equal(new TokenClaims(TestTokens.Issuer, "user-1", "node-1", null, null), TokenClaims.Read(good));
        foreach (string mutated in Mutants.OfText(good, Rounds, "tokens"))
        {
            TokenClaims? read = TokenClaims.Read(mutated);
            Assert.True(read is null or { Issuer.Length: > 0, Subject.Length: > 0 });
        }
    }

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
}
