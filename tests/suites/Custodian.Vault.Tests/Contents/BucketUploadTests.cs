using System.Diagnostics.Metrics;
using Custodian.Vault.Service.Calls;
using Custodian.Vault.Service.Host;
using Custodian.Vault.Tests.Client;
using Custodian.Vault.Tests.Service;

namespace Custodian.Vault.Tests.Contents;

/// <summary>Uploads and reads through replicas that share a bucket.</summary>
[Trait("Stage", "vault")]
public sealed class BucketUploadTests : SharedBucketTests
{
    [Fact]
    public async Task Upload_InPieces_IsOnePutAndAReadIsOneGet()
    {
        await _anna.UploadAsync(_content, until: 200_000);
        await _anna.UploadAsync(_content, offset: 200_000);
        Stored stored = await _anna.PutAsync(_content);
        Assert.Equal(["HEAD", "HEAD", "PUT"], _line.TakeRequests());
        Assert.Empty(LocalFiles(_first));

        Assert.Equal(_content[123_456..], (await _anna.ReadAsync(stored.Attribute, offset: 123_456)).Content);

        Assert.Equal(["GET"], _line.TakeRequests());
        Assert.Empty((await _anna.ReadAsync(stored.Attribute, offset: _content.Length)).Content);
    }

    [Fact]
    public async Task Upload_ResumedAtAnotherReplica_BeginsAgainAndTheFirstDeletesItsFile()
    {
        Device moved = AnnaAt(await StartSecondAsync());
        await _anna.UploadAsync(_content, until: 200_000);

        Assert.Equal(0, await moved.UploadAsync(_content, offset: 200_000));
        await Get<UploadSweep>(_first).SweepAsync();
        Assert.Single(LocalFiles(_first));

        Assert.Equal(_content.Length, await moved.UploadAsync(_content));
        await Get<UploadSweep>(_first).SweepAsync();
        Assert.Empty(LocalFiles(_first));
        Assert.Equal(_content, (await _anna.ReadAsync((await _anna.PutAsync(_content)).Attribute)).Content);
    }

    /// <summary>The first replica finds no row when its PUT has ended. But the object is not its own to delete: a version has it.</summary>
    [Fact]
    public async Task Upload_AnotherReplicaFinishedItAndAChangeUsedIt_NeverDeletesTheObject()
    {
        Device other = AnnaAt(await StartSecondAsync());
        var goOn = new TaskCompletionSource();
        Task held = _line.HoldPuts(goOn.Task);
        Task<long> late = _anna.UploadAsync(_content);
        await held;
        Stored stored = await other.PutAsync(_content);

        goOn.SetResult();

        Assert.Equal("CHANGED", await Device.RefusalOf(() => late));
        Assert.Equal(["HEAD", "PUT"], _line.TakeRequests());
        Assert.Equal(0, _folder.Database.Read(sql => sql.Number("SELECT count(*) FROM removals")));
        Assert.Equal(_content, (await other.ReadAsync(stored.Attribute)).Content);
    }

    /// <summary>A backup of the database may have the row, and call the upload whole.</summary>
    [Fact]
    public async Task Upload_LostItsRowDuringThePut_NeverDeletesTheObject()
    {
        var goOn = new TaskCompletionSource();
        Task held = _line.HoldPuts(goOn.Task);
        Task<long> late = _anna.UploadAsync(_content);
        await held;
        _folder.Edit("DELETE FROM uploads");

        goOn.SetResult();

        Assert.Equal("CHANGED", await Device.RefusalOf(() => late));
        await Get<Housekeeping>(_first).TidyAsync();
        await Get<BucketHousekeeping>(_first).TidyAsync();
        Assert.DoesNotContain("DELETE", _line.TakeRequests());
        Assert.Equal(
            Assert.Single(await ListAsync()),
            _folder.Database.Read(sql => sql.ReadFirst("SELECT file FROM unnamed_objects", found => found.Text(0)))
        );
    }

    [Fact]
    public async Task Upload_SentAgainDuringALongPut_WaitsForThatPut()
    {
        var goOn = new TaskCompletionSource();
        Task held = _line.HoldPuts(goOn.Task);
        using var first = _anna.Client.Upload();
        await first.RequestStream.WriteAsync(Device.StartOf(_content));
        await first.RequestStream.WriteAsync(new() { Data = Google.Protobuf.ByteString.CopyFrom(_content) });
        await first.RequestStream.CompleteAsync();
        await held;
        string file = Path.GetFileName(Assert.Single(LocalFiles(_first)));

        // The test plays the newer call, which ends the older one's turn.
        Task<ActiveUploads.Turn> newer = Get<ActiveUploads>(_first).TakeOverAsync(file, default, default);
        goOn.SetResult();
        (await newer).Dispose();

        Assert.Equal(_content.Length, await _anna.UploadAsync(_content, until: 0));
        Assert.Equal(["HEAD", "PUT"], _line.TakeRequests());
    }

    [Fact]
    public async Task Upload_StoredButItsRowWasNotMarked_IsFinishedWithoutData()
    {
        await _anna.UploadAsync(_content);
        _folder.Edit("UPDATE uploads SET is_whole = 0");

        Assert.Equal(_content.Length, await _anna.UploadAsync(_content, until: 0));

        Assert.Equal(1, _folder.Database.Read(sql => sql.Number("SELECT is_whole FROM uploads")));
    }

    [Fact]
    public async Task Calls_WhileTheBucketIsAway_AreRefusedAndCountedAndLoseNothing()
    {
        Stored earlier = await _anna.PutAsync(Encoding.UTF8.GetBytes("earlier"));
        _line.Break("PUT", "GET");

        Assert.Equal("STORAGE_UNAVAILABLE", await Device.RefusalOf(() => _anna.UploadAsync(_content)));
        Assert.Equal("STORAGE_UNAVAILABLE", await Device.RefusalOf(() => _anna.ReadAsync(earlier.Attribute)));
        await _anna.ApplyAsync(_anna.Next());

        Assert.Equal(2, CountFailures("unreachable"));
        Assert.Contains("contents:s3:endpoint", _first.TakeErrors()[0], StringComparison.Ordinal);
        _line.Break();
        Assert.Equal(_content.Length, await _anna.UploadAsync(_content, until: 0));
        Assert.Equal(_content, (await _anna.ReadAsync((await _anna.PutAsync(_content)).Attribute)).Content);
    }

    [Fact]
    public async Task Get_TheBucketBreaksOffAgainAndAgain_GoesOnWhereItEnded()
    {
        using VaultClient device = await VaultClient.OpenAsync(People.RootOf("carl"), _first.OptionsFor("carl"));
        VaultItem item = await device.PutAsync(new MemoryStream(_content), new VaultCard("Scan", "image/jpeg"));
        _line.BreaksAfter = 250_000;
        using var read = new MemoryStream();

        await device.GetAsync(item.Id, read);

        Assert.Equal(_content, read.ToArray());
        Assert.NotEmpty(_first.TakeErrors());
    }

    [Fact]
    public async Task Change_WithAnUploadedObject_ReadsItFromTheBucket()
    {
        Device other = AnnaAt(await StartSecondAsync());
        await other.UploadAsync(Encoding.UTF8.GetBytes(_anna.Keyring));

        await _anna.SendAsync(_anna.Next().Sign(_anna.Person.Signing));

        Assert.Equal(["GET"], _line.TakeRequests());
    }

    private long CountFailures(string cause)
    {
        long count = -1;
        using var listener = new MeterListener();
        listener.InstrumentPublished = (instrument, _) =>
        {
            if (instrument.Name == "custodian.contents.failures" && instrument.Meter.Scope == Get<IMeterFactory>(_first))
            {
                listener.EnableMeasurementEvents(instrument);
            }
        };
        listener.SetMeasurementEventCallback<long>((_, value, tags, _) => count = cause.Equals(tags[0].Value) ? value : count);
        listener.Start();
        listener.RecordObservableInstruments();
        return count;
    }
}
