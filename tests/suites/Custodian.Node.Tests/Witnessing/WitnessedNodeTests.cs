using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using Custodian.Node.Tests.Api.Node;
using Custodian.Node.Tests.Storage;
using Custodian.Protocol.Sets;
using Custodian.Server.Health;
using Custodian.Server.Limits;
using Custodian.Server.Log;
using Microsoft.Extensions.DependencyInjection;

namespace Custodian.Node.Tests.Witnessing;

/// <summary>A node with one peer, over TLS on the node's own port.</summary>
public sealed class WitnessedNodeTests : IDisposable
{
    private static readonly Uri Add = new("witness/add-checkpoint", UriKind.Relative);

    private readonly SketchedLog _log = new();
    private readonly string _keys = Path.GetTempFileName();

    /// <summary>The peer's address. It accepts connections but never answers.</summary>
    private readonly TcpListener _silent = new(IPAddress.Loopback, 0);

    public WitnessedNodeTests()
    {
        _silent.Start();
        File.WriteAllText(_keys, $$"""{ "{{_log.Node}}": ["{{_log.Key}}", "{{_log.WitnessKey}}"] }""");
    }

    [Fact]
    public async Task Witness_OnTheNodesPort_AnswersWithinItsLimits()
    {
        await using Limited limited = await Limited.StartAsync(
            new TestNode
            {
                Witnesses = Of(answers: 0),
                Limits = new CallLimits { Address = new Rate(1, 4) },
            }
        );

        Assert.Equal(HttpStatusCode.OK, await PostAsync(limited.Node, _log.Grow(3).Request(0)));
        Assert.Equal(HttpStatusCode.BadRequest, await PostAsync(limited.Node, [1, 2, 3]));
        Assert.Equal(HttpStatusCode.RequestEntityTooLarge, await PostAsync(limited.Node, new byte[WitnessRequest.MaxBytes + 1]));
        Assert.Equal(HttpStatusCode.Conflict, await PostAsync(limited.Node, _log.Request(0)));
        Assert.Equal(HttpStatusCode.TooManyRequests, await PostAsync(limited.Node, _log.Request(3)));
    }

    [Fact]
    public async Task Witness_WithoutSettings_IsNotThere()
    {
        await using Limited limited = await Limited.StartAsync(new TestNode());

        Assert.Equal(HttpStatusCode.NotFound, await PostAsync(limited.Node, _log.Grow(3).Request(0)));
    }

    [Fact]
    public async Task Start_PeerDoesNotAnswer_RefusesEvaluateAndPrepareAndNamesThePeer()
    {
        await using Limited limited = await Limited.StartAsync(new TestNode { Witnesses = Of(answers: 1) });
        TestUser user = limited.Node.NewUser();

        ClientRecord record = user.NewRecord();
        Refused evaluate = await Refused.ByAsync(user.Node.EvaluateAsync(record.Evaluate(AttemptId.Draw()), user.Token));
        Refused prepare = await Refused.ByAsync(user.Node.PrepareAsync(record.Prepare(), user.Token));

        Assert.Equal(("STORAGE_UNAVAILABLE", "STORAGE_UNAVAILABLE"), (evaluate.Reason, prepare.Reason));
        Assert.Contains(_log.Node.Value, limited.Node.Readiness.Current.Faults[ReadinessPart.Log], StringComparison.Ordinal);
    }

    /// <summary>An operator starts a node this way once, if no peer can vouch for its log.</summary>
    [Fact]
    public async Task Start_PeerDoesNotAnswerAndNoAnswersAreNeeded_AnswersEvaluate()
    {
        await using Limited limited = await Limited.StartAsync(new TestNode { Witnesses = Of(answers: 0) });
        (TestUser user, ClientRecord record) = await limited.Node.EnrolAsync();

        EvaluateResponse answer = await user.EvaluateAsync(record, AttemptId.Draw());

        Assert.Equal(record.MaskedShare, answer.MaskedShare.ToByteArray());
    }

    [Fact]
    public async Task Start_AuditKeyDoesNotSign_BlamesTheLogAndNotThePeer()
    {
        await using Limited limited = await Limited.StartAsync(
            new TestNode
            {
                Witnesses = Of(answers: 1),
                SignFailure = new HsmException(HsmErrorClass.Fatal, 5, "C_Sign", "The key is disabled."),
            }
        );
        TestNode node = limited.Node;
        AccountId account = node.NewUser().Account;
        await node.Store.AddAsync(account, Samples.Record(account));

        await Eventually.HoldsAsync(() =>
        {
            node.Clock.Advance(TimeSpan.FromSeconds(1));
            return node.Log.Lines.Any(line => line.Contains("audit key: The key is disabled", StringComparison.Ordinal))
                && node.Readiness.Current.Faults.TryGetValue(ReadinessPart.Log, out string? fault)
                && fault.StartsWith("the audit log cannot be read or signed", StringComparison.Ordinal);
        });

        Assert.Single(node.Log.TakeWarnings());
    }

    /// <summary>Somebody who cuts a node off from its peers must not hide that by restarting it.</summary>
    [Fact]
    [Trait("Database", "Both")]
    public async Task Age_RestartedEveryMinuteWhileThePeerIsSilent_GoesOnCounting()
    {
        await using var node = new TestNode { Witnesses = Of(answers: 1) };
        await node.InitializeAsync();
        await node.Store.Database.WriteAsync(
            sql => LogTable.WriteSafe(sql, CosignedAt(node.Clock.GetUtcNow())),
            WriteTurn.Patient,
            CancellationToken.None
        );
        TimeSpan age = TimeSpan.Zero;
        for (int minute = 1; minute <= 6; minute++)
        {
            await using WitnessedLog started = ActivatorUtilities.CreateInstance<WitnessedLog>(node.Services).Started();
            node.Clock.Advance(TimeSpan.FromMinutes(1));
            await Eventually.HoldsAsync(() => started.Age >= TimeSpan.FromMinutes(minute));
            age = started.Age;
        }

        Assert.InRange(age, TimeSpan.FromMinutes(6), TimeSpan.FromMinutes(6) + TimeSpan.FromSeconds(1));
    }

    public void Dispose()
    {
        _silent.Dispose();
        _log.Dispose();
        File.Delete(_keys);
    }

    private WitnessSettings Of(int answers) =>
        new()
        {
            Peers = [new NodeDraft { Id = _log.Node, Address = new Uri($"https://{_silent.LocalEndpoint}") }],
            KeysFile = _keys,
            Answers = answers,
        };

    /// <summary>A checkpoint that the peer cosigned. The node has verified it before, so its signature is not checked again.</summary>
    private string CosignedAt(DateTimeOffset time)
    {
        byte[] value = new byte[sizeof(long) + 64];
        BinaryPrimitives.WriteInt64BigEndian(value, time.ToUnixTimeSeconds());
        return new SignedNote(_log.Grow(1).Checkpoint().Text, [new NoteSignature(_log.WitnessKey.Name, 1, value)]).ToString();
    }

    private static async Task<HttpStatusCode> PostAsync(TestNode node, byte[] body)
    {
        using var content = new ByteArrayContent(body);
        using HttpResponseMessage answer = await node.Http.PostAsync(Add, content);
        return answer.StatusCode;
    }
}
