using System.Globalization;
using Custodian.Node.Tests.Storage;
using Custodian.Node.Witnessing;
using Custodian.Protocol.Sets;
using Custodian.Server.Log;
using Microsoft.Extensions.Logging;

namespace Custodian.Node.Tests.Witnessing;

/// <summary>A node witnesses another node's log by C2SP tlog-witness, with a real database.</summary>
[Trait("Database", "Both")]
public sealed class WitnessTests : StoreTests
{
    private readonly SketchedLog _log = new();
    private readonly TestClock _clock = new();
    private readonly TestLog _lines = new();
    private readonly LoggerFactory _loggers;
    private readonly NodeStore _store;
    private readonly Witness _witness;

    public WitnessTests()
    {
        _loggers = new LoggerFactory([_lines]);
        _store = _folder.Open();
        File.WriteAllText(_folder.PathOf("log-keys.json"), $$"""{ "{{_log.Node}}": ["{{_log.Key}}", "{{_log.WitnessKey}}"] }""");
        _witness = Start();
    }

    [Fact]
    public async Task Add_ALogThatGrows_IsCosignedOnceItIsDurable()
    {
        long old = 0;
        foreach (int size in (int[])[1, 2, 7, 8, 300])
        {
            _log.Grow(size);

            WitnessReply reply = await AddAsync(_log.Request(old));

            Assert.Equal(200, reply.Status);
            NoteSignature line = NoteSignature.Parse(reply.Text.TrimEnd('\n'))!;
            Assert.Equal(
                _clock.GetUtcNow().ToUnixTimeSeconds(),
                _store.Signing.WitnessKey.CosignedAt(new SignedNote(_log.Checkpoint().Text, [line]))
            );
            Assert.Equal(_log.Checkpoint().Text, await HeldAsync());
            old = size;
        }

        Assert.Equal(200, (await AddAsync(_log.Request(old))).Status);
    }

    [Fact]
    public async Task Add_AfterARestart_GoesOnFromWhatWasKept()
    {
        await AddAsync(_log.Grow(9).Request(0));
        using Witness again = Start();

        Assert.Equal((409, "9\n"), StatusOf(await again.AddAsync(_log.Grow(12).Request(0), CancellationToken.None)));
        Assert.Equal(200, (await again.AddAsync(_log.Request(9), CancellationToken.None)).Status);
    }

    /// <summary>Invalid requests of strangers and peers are refused at once and change nothing.</summary>
    [Fact]
    public async Task Add_WhatIsWrong_GetsItsStatusAndStoresNothing()
    {
        using var stranger = new SketchedLog("node-x.example");
        using var impostor = new SketchedLog();
        string held = _log.Grow(9).Checkpoint().Text;
        await AddAsync(_log.Request(0));
        _log.Grow(20);
        byte[] good = _log.Request(9);
        string huge = $"{new LogOrigin(_log.Node, 5)}\n{long.MaxValue}\n{Convert.ToBase64String(new byte[32])}\n";
        (int Status, byte[] Body)[] wrong =
        [
            (400, "old 9\n"u8.ToArray()),
            (400, [.. good, .. "more"u8]),
            (400, _log.Request(21)),
            (400, Encoding.UTF8.GetBytes($"old 0\n\n{_log.Sign(0)}")),
            (400, Body(9, 64, _log.Sign())),
            (404, stranger.Grow(20).Request(0)),
            (
                404,
                Encoding.UTF8.GetBytes($"old 0\n\n{_log.Sign("node-b.example/log\n20\n" + Convert.ToBase64String(new byte[32]) + "\n")}")
            ),
            (403, impostor.Grow(20).Request(9)),
            (409, _log.Request(8)),
            (409, _log.Request(0)),
            (409, Body(long.MaxValue, 0, _log.Sign(huge))),
            (422, Body(9, 0, _log.Sign())),
            (422, Body(9, 63, _log.Sign())),
            (422, Body(9, 63, _log.Sign(huge))),
        ];

        foreach ((int i, (int status, byte[] body)) in wrong.Index())
        {
            Assert.Equal((i, status), (i, (await AddAsync(body)).Status));
        }

        Assert.Equal(held, await HeldAsync());
        Assert.Equal(1, _folder.Number("SELECT count(*) FROM witnessed_logs"));
        Assert.Empty(await _store.Database.ReadAsync(WitnessTables.ReadForks, CancellationToken.None));
    }

    [Fact]
    public async Task Add_SameSizeWithAnotherRoot_IsEvidenceThatIsKeptForGood()
    {
        await AddAsync(_log.Grow(9).Request(0));
        SignedNote one = _log.Sign();
        _log.Grow(9, from: 5, mark: "other");

        Assert.Equal((409, "9\n"), StatusOf(await AddAsync(_log.Request(9))));
        Assert.Equal((409, "9\n"), StatusOf(await AddAsync(_log.Request(0))));

        LogFork fork = Assert.Single(await _store.Database.ReadAsync(WitnessTables.ReadForks, CancellationToken.None));
        Assert.Equal((_log.Node, Text(one.ToString()), _log.Checkpoint().Text), (fork.Node, Text(fork.One), Text(fork.Other)));
        Assert.Contains("forked its audit log or was restored", Assert.Single(_lines.TakeWarnings()), StringComparison.Ordinal);
        Assert.Equal(one.Text, await HeldAsync());
    }

    [Fact]
    public async Task Add_AnotherEpoch_IsTakenIfItIsHigherAndNotFarAhead()
    {
        long now = _clock.GetUtcNow().ToUnixTimeMilliseconds();
        await AddAsync(_log.Grow(9).Request(0));

        _log.Epoch = now + (long)TimeSpan.FromDays(1).TotalMilliseconds + 1;
        Assert.Equal(404, (await AddAsync(_log.Request(0))).Status);
        _log.Epoch = now;
        Assert.Equal((409, "0\n"), StatusOf(await AddAsync(_log.Request(9))));
        Assert.Equal(200, (await AddAsync(_log.Grow(4, from: 0, mark: "new").Request(0))).Status);
        Assert.Contains(_lines.Lines, line => line.Contains("in a new epoch", StringComparison.Ordinal));
        _log.Epoch = 5;
        Assert.Equal((409, "4\n"), StatusOf(await AddAsync(_log.Grow(30).Request(9))));
    }

    [Fact]
    public async Task Add_ALongerLogThatStaysUnproven_IsReportedAfterFiveMinutes()
    {
        await AddAsync(_log.Grow(9).Request(0));
        Assert.Equal(422, (await AddAsync(Body(9, 0, _log.Grow(12).Sign()))).Status);
        _clock.Advance(TimeSpan.FromMinutes(4));
        Assert.Empty(_lines.TakeWarnings());

        _clock.Advance(TimeSpan.FromMinutes(2));
        Assert.Contains("without a proof", Assert.Single(_lines.TakeWarnings()), StringComparison.Ordinal);

        Assert.Equal(200, (await AddAsync(_log.Request(9))).Status);
        _clock.Advance(TimeSpan.FromMinutes(10));
        Assert.Empty(_lines.TakeWarnings());
    }

    /// <summary>Users get old checkpoints, so anybody can send one.</summary>
    [Fact]
    public async Task Add_CheckpointsOfAFormerEpoch_AreNeverReportedAsUnproven()
    {
        await AddAsync(_log.Grow(9).Request(0));
        byte[] unproven = Body(9, 0, _log.Grow(12).Sign());
        Assert.Equal(422, (await AddAsync(unproven)).Status);
        _log.Epoch++;
        Assert.Equal(200, (await AddAsync(_log.Grow(4, from: 0, mark: "new").Request(0))).Status);

        Assert.Equal(409, (await AddAsync(unproven)).Status);

        _clock.Advance(TimeSpan.FromMinutes(10));
        Assert.Empty(_lines.TakeWarnings());
    }

    [Fact]
    public async Task Newest_OfANode_IsGivenToThatNodeAlone()
    {
        byte[] proof = Encoding.UTF8.GetBytes(_log.Sign(0).ToString());
        Assert.Equal(404, (await NewestAsync(proof)).Status);
        await AddAsync(_log.Grow(9).Request(0));
        using var impostor = new SketchedLog();
        using var stranger = new SketchedLog("node-x.example");

        Assert.Equal((200, _log.Sign().Text), (await NewestAsync(proof) is var shown ? (shown.Status, Text(shown.Text)) : default));
        Assert.Equal(403, (await NewestAsync(Encoding.UTF8.GetBytes(impostor.Sign(0).ToString()))).Status);
        Assert.Equal(403, (await NewestAsync(Encoding.UTF8.GetBytes(stranger.Sign(0).ToString()))).Status);
        Assert.Equal(400, (await NewestAsync(Encoding.UTF8.GetBytes(_log.Sign().ToString()))).Status);
        Assert.Equal(400, (await NewestAsync("x"u8.ToArray())).Status);
    }

    public override void Dispose()
    {
        _witness.Dispose();
        _store.DisposeAsync().AsTask().GetAwaiter().GetResult();
        _loggers.Dispose();
        _log.Dispose();
        base.Dispose();
        _lines.Dispose();
    }

    /// <summary>A retired node still serves old records. It refuses Evaluate after a restart until its witnesses have answered.</summary>
    [Fact]
    public async Task Newest_NodeThatWasRetiredSince_GetsItsCheckpoint()
    {
        await AddAsync(_log.Grow(9).Request(0));
        using Witness again = Start(new WitnessSettings { Retired = [_log.Node], KeysFile = _folder.PathOf("log-keys.json") });

        WitnessReply reply = await again.NewestAsync(Encoding.UTF8.GetBytes(_log.Sign(0).ToString()), CancellationToken.None);

        Assert.Equal((200, _log.Sign().Text), (reply.Status, Text(reply.Text)));
    }

    /// <summary>The operator of a vault sends a key under a node's name, too, and signs a log for that node.</summary>
    [Fact]
    public async Task Add_LogOfANodeSignedByAKeyFromTheVaultsFile_IsRefused()
    {
        using var forged = new SketchedLog(_log.Node.Value);
        string file = _folder.PathOf("vault-keys.json");
        File.WriteAllText(file, $$"""{ "vault.example": ["{{forged.Key}}"], "{{_log.Node}}": ["{{forged.Key}}"] }""");
        var settings = new WitnessSettings
        {
            Peers = [new NodeDraft { Id = _log.Node }],
            Logs = [NodeId.Parse("vault.example")],
            KeysFile = _folder.PathOf("log-keys.json"),
            LogKeysFile = file,
        };
        using Witness witness = Start(settings);

        Assert.Equal(403, (await witness.AddAsync(forged.Grow(9).Request(0), CancellationToken.None)).Status);
        Assert.Equal(200, (await witness.AddAsync(_log.Grow(9).Request(0), CancellationToken.None)).Status);
    }

    /// <summary>The operator writes > in place of >> and so has the keys of one other node only.</summary>
    [Fact]
    public async Task Add_TheKeysFileLostThePeer_CosignsWithTheFormerKeysAndLogsWhy()
    {
        await AddAsync(_log.Grow(9).Request(0));
        using var other = new SketchedLog("node-x.example");

        File.WriteAllText(_folder.PathOf("log-keys.json"), $$"""{ "{{other.Node}}": ["{{other.Key}}", "{{other.WitnessKey}}"] }""");

        Assert.Equal(200, (await AddAsync(_log.Grow(12).Request(9))).Status);
        Assert.Contains("it lacks keys of node-b.example", Assert.Single(_lines.TakeWarnings()), StringComparison.Ordinal);
    }

    /// <summary>Some editors put a mark before the text.</summary>
    [Fact]
    public async Task Add_TheKeysFileBeginsWithAByteOrderMark_Cosigns()
    {
        string file = _folder.PathOf("log-keys.json");
        File.WriteAllText(file, File.ReadAllText(file), new UTF8Encoding(encoderShouldEmitUTF8Identifier: true));

        Assert.Equal(200, (await AddAsync(_log.Grow(9).Request(0))).Status);
    }

    private Witness Start(WitnessSettings? given = null)
    {
        WitnessSettings settings = given
            ?? new WitnessSettings { Peers = [new NodeDraft { Id = _log.Node }], KeysFile = _folder.PathOf("log-keys.json") };
        return new Witness(
            settings,
            new PeerKeys(settings, _loggers.CreateLogger<PeerKeys>()),
            _store,
            _clock,
            _loggers.CreateLogger<Witness>()
        );
    }

    private static (int, string) StatusOf(WitnessReply reply) => (reply.Status, reply.Text);

    /// <summary>A request with a proof of zeros.</summary>
    private static byte[] Body(long old, int hashes, SignedNote note)
    {
        string proof = string.Concat(Enumerable.Repeat(Convert.ToBase64String(new byte[32]) + "\n", hashes));
        return Encoding.UTF8.GetBytes(string.Create(CultureInfo.InvariantCulture, $"old {old}\n{proof}\n{note}"));
    }

    private static string Text(string note) => SignedNote.TryParse(Encoding.UTF8.GetBytes(note), out SignedNote? read) ? read.Text : "";

    private Task<WitnessReply> AddAsync(byte[] body) => _witness.AddAsync(body, CancellationToken.None);

    private Task<WitnessReply> NewestAsync(byte[] body) => _witness.NewestAsync(body, CancellationToken.None);

    private async Task<string> HeldAsync() =>
        Text((await _store.Database.ReadAsync(sql => WitnessTables.ReadCheckpoint(sql, _log.Node), CancellationToken.None))!);
}
