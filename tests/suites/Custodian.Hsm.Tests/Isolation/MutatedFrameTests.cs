using Custodian.Hsm.Frames;
using Custodian.Hsm.Isolation.Host;
using Custodian.Hsm.Operations;

namespace Custodian.Hsm.Tests.Isolation;

/// <summary>
/// Changes random bytes of frames. A reader must return valid values or refuse the frame by name; no other exception may occur.
/// </summary>
public sealed class MutatedFrameTests
{
    private static readonly byte[] Bytes = [.. Enumerable.Range(0, 40).Select(i => (byte)i)];
    private static readonly byte[] Point = [4, .. new byte[64]];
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

    private static readonly PrepareOperation Prepare = new(Point, 7, Bytes);
    private static readonly AdoptOperation Adopt = new(Bytes, 7, Bytes, Bytes.AsMemory(0, 32), Bytes);
    private static readonly EvaluateOperation Evaluate = new(Bytes, Bytes, Point);
    private static readonly SealOperation Seal = new(Bytes, Bytes);
    private static readonly OpenOperation Unseal = new(Bytes, Bytes);
    private static readonly ResealOperation Reseal = new(Bytes, Bytes);
    private static readonly SignOperation Sign = new(Bytes, 0);
    private static readonly ProbeOperation Probe = new();
    private static readonly RefreshOperation Refresh = new([new(KeyPurpose.Seal, 2, "ab")]);
    private static readonly HsmPin Pin = new("1234"u8);
    private static readonly OpenRequest Open = new(
        new Pkcs11HsmOptions
        {
            ModulePath = "/m",
            TokenLabel = "t",
            Pin = Pin,
        },
        [new(KeyPurpose.Seal, 2, "ab")],
        Pin
    );

    [Fact]
    public void Requests_Mutated_AreOperationsOrRefused() =>
        Mutate(
            "requests",
            [
                Prepare.ToFrame(),
                Adopt.ToFrame(),
                Evaluate.ToFrame(),
                Seal.ToFrame(),
                Unseal.ToFrame(),
                Sign.ToFrame(),
                Probe.ToFrame(),
                Reseal.ToFrame(),
                Refresh.ToFrame(),
            ],
            frame => HostWork.Parse(frame.Kind, frame.Payload)
        );

    [Fact]
    public void Answers_Mutated_AreReadOrRefused() =>
        Mutate(
            "answers",
            [
                Prepare.WriteAnswer(new FrameBuffer(FrameKind.Done), new(Bytes[..32], Bytes)),
                Evaluate.WriteAnswer(new FrameBuffer(FrameKind.Done), new(Bytes[..32], Bytes[..32])),
                Adopt.WriteAnswer(new FrameBuffer(FrameKind.Done), new(AdoptOutcome.Adopted, Bytes)),
                Seal.WriteAnswer(new FrameBuffer(FrameKind.Done), Bytes),
                FailureFrame.Of(new(HsmErrorClass.Data, 1, "f", "m")),
                OpenRequest.Answer(new(new("l", "s", "m", "m", true), Keys)),
                Open.ToFrame(),
                Refresh.WriteAnswer(new FrameBuffer(FrameKind.Done), Keys),
                Sign.WriteAnswer(new FrameBuffer(FrameKind.Done), new HsmSignature(1, new byte[64])),
                new FrameBuffer(FrameKind.Done),
            ],
            frame => ReadWhole(frame, Prepare),
            frame => ReadWhole(frame, Evaluate),
            frame => ReadWhole(frame, Adopt),
            frame => ReadWhole(frame, Seal),
            frame => ReadWhole(frame, Unseal),
            frame => ReadWhole(frame, Reseal),
            frame => ReadWhole(frame, Probe),
            frame => ReadWhole(frame, Refresh),
            frame => ReadWhole(frame, Sign),
            frame => ReadWhole(frame, Open),
            frame => FailureFrame.Read(new(frame.Payload)),
            frame => OpenRequest.Read(frame.Payload).Pin.Dispose()
        );

    private static void ReadWhole<T>(Frame frame, Request<T> request)
    {
        var fields = new FrameReader(frame.Payload);
        request.ReadAnswer(ref fields);
        fields.End();
    }

    // Every reader reads every frame. Each must take some mutants and refuse some, or the mutants have not reached its checks.
    private static void Mutate(string purpose, FrameBuffer[] frames, params Action<Frame>[] readers)
    {
        var draws = new Draws("mutated " + purpose);
        HashSet<(int Reader, bool IsRead)> outcomes = [];
        foreach (var _ in Effort.Rounds(3000, 300_000))
        {
            var frameAsSent = draws.Pick(frames);
            frameAsSent.Number(1);
            var bytes = frameAsSent.Span.ToArray();
            for (var flips = draws.Between(1, 4); flips > 0; flips--)
            {
                bytes[draws.Next(bytes.Length)] = (byte)draws.Next(256);
            }
            using var input = new FrameInput(new MemoryStream(bytes));
            while (TryRead(input, out var frame))
            {
                (int, bool)[] ofFrame = [.. readers.Select((read, index) => (index, IsRead(() => read(frame))))];

                // A change of the frame's head alone does not count, unless the frame has nothing else.
                if (frame.Payload.IsEmpty || !frame.Payload.Span.SequenceEqual(frameAsSent.Payload.Span))
                {
                    outcomes.UnionWith(ofFrame);
                }
            }
        }
        Assert.Equal(Enumerable.Range(0, readers.Length).SelectMany(reader => new[] { (reader, false), (reader, true) }), outcomes.Order());
    }

    private static bool TryRead(FrameInput input, out Frame frame)
    {
        var (isRead, next) = (false, default(Frame));
        var isWhole = IsRead(() => isRead = input.TryRead(out next));
        frame = next;
        return isWhole && isRead;
    }

    private static bool IsRead(Action read)
    {
        try
        {
            read();
            return true;
        }
        catch (MalformedFrameException)
        {
            // The reader refused the frame by name. Any other exception fails the test.
            return false;
        }
    }
}
