using Custodian.Vault.Protocol.Wire;
using Grpc.Core;

namespace Custodian.Vault.Tests.Service;

/// <summary>Uploads that break off, lie or are too large.</summary>
public sealed class UploadTests() : ServedVaultTests("quota:version_mib=4", "quota:account_mib=6", "quota:attributes=2")
{
    private readonly byte[] _content = RandomNumberGenerator.GetBytes(2_000_000);

    [Fact]
    public async Task Upload_BrokenOff_GoesOnWhereItEnded()
    {
        Assert.Equal(700_000, await _anna.UploadAsync(_content, until: 700_000));
        Assert.Equal(700_000, await _anna.UploadAsync(_content, until: 0));
        Assert.Equal(_content.Length, await _anna.UploadAsync(_content, offset: 700_000));
        Assert.Equal(_content, (await _anna.ReadAsync((await _anna.PutAsync(_content)).Attribute)).Content);
    }

    [Fact]
    public async Task Upload_SentFromTheBeginningAgain_IsToldWhereToGoOn()
    {
        await _anna.UploadAsync(_content, until: 700_000);
        using AsyncClientStreamingCall<UploadRequest, UploadResponse> call = _anna.Client.Upload();
        await call.RequestStream.WriteAsync(Device.StartOf(_content));

        // The call stays open, so the vault answers without waiting for any data.
        Assert.Equal(700_000ul, (await call).Received);
    }

    [Fact]
    [Trait("Database", "Both")]
    public async Task Upload_TakenOverByANewConnection_EndsTheOldOne()
    {
        using AsyncClientStreamingCall<UploadRequest, UploadResponse> old = _anna.Client.Upload();
        await old.RequestStream.WriteAsync(Device.StartOf(_content));
        await old.RequestStream.WriteAsync(new UploadRequest { Data = Google.Protobuf.ByteString.CopyFrom(_content[..100_000]) });

        // The new call ends the old one at once, so the old one's bytes must have arrived before.
        await _folder.WaitForUploadAsync(100_000);
        var again = new Device(_vault.ClientFor("anna"), _anna.Person);

        Assert.Equal(100_000, await again.UploadAsync(_content, until: 0));
        Assert.Equal(_content.Length, await again.UploadAsync(_content, offset: 100_000));
        Assert.Equal("CHANGED", await Device.RefusalOf(async () => await old));
    }

    [Fact]
    [Trait("Database", "Both")]
    public async Task Upload_OtherBytesThanItsHash_IsRefusedAndBeginsAgain()
    {
        byte[] wrong = [.. _content[..^1], (byte)(_content[^1] ^ 1)];
        using AsyncClientStreamingCall<UploadRequest, UploadResponse> call = _anna.Client.Upload();
        await call.RequestStream.WriteAsync(Device.StartOf(_content));
        foreach (byte[] part in wrong.Chunk(500_000))
        {
            await call.RequestStream.WriteAsync(new UploadRequest { Data = Google.Protobuf.ByteString.CopyFrom(part) });
        }

        await call.RequestStream.CompleteAsync();
        Assert.Equal("INVALID_REQUEST", await Device.RefusalOf(async () => await call));
        Assert.Equal(0, await _anna.UploadAsync(_content, until: 0));
        await _anna.PutAsync(_content);
    }

    /// <summary>The .NET SDK sees from this refusal that its messages were lost on the way, and tries again.</summary>
    [Fact]
    public async Task Upload_WithoutAnyMessage_IsRefusedForItsStart()
    {
        using AsyncClientStreamingCall<UploadRequest, UploadResponse> call = _anna.Client.Upload();
        await call.RequestStream.CompleteAsync();

        RpcException refused = await Assert.ThrowsAsync<RpcException>(() => call.ResponseAsync);

        var refusal = VaultException.Of(refused, DateTimeOffset.UnixEpoch, expired: null).Outcome!.Refusal!;
        Assert.Equal((RefusalReason.InvalidRequest, "start"), (refusal.Reason, refusal.Field));
    }

    [Fact]
    public async Task Upload_LargerThanAVersionMayBe_IsTooLarge() =>
        Assert.Equal("TOO_LARGE", await Device.RefusalOf(() => _anna.UploadAsync(new byte[(4 << 20) + 1], until: 0)));

    [Fact]
    public async Task Put_BeyondTheQuota_IsRefusedUntilSomethingIsRemoved()
    {
        Stored first = await _anna.PutAsync(new byte[4 << 20]);
        byte[] second = RandomNumberGenerator.GetBytes(3 << 20);
        Assert.Equal("QUOTA_EXCEEDED", await Device.RefusalOf(() => _anna.PutAsync(second)));
        await _anna.ApplyAsync(_anna.Next() with { Remove = [new(first.Attribute, 1)] });
        await _anna.PutAsync(second);
        await _anna.PutAsync(Encoding.UTF8.GetBytes("small"));
        Assert.Equal("QUOTA_EXCEEDED", await Device.RefusalOf(() => _anna.PutAsync(Encoding.UTF8.GetBytes("a third attribute"))));
    }

    [Fact]
    [Trait("Database", "Both")]
    public async Task Uploads_AnnouncedButNotSent_TakeNoRoomFromFinishedOnes()
    {
        await _anna.UploadAsync(_content);
        for (int i = 0; i < 5; i++)
        {
            await _anna.UploadAsync(RandomNumberGenerator.GetBytes(4_000_000), until: 0);
        }

        Assert.Equal(_content.Length, await _anna.UploadAsync(_content, until: 0));
    }

    [Fact]
    [Trait("Database", "Both")]
    public async Task Uploads_ThatNoChangeNames_MakeRoomForNewOnes()
    {
        byte[][] contents = [.. Enumerable.Range(0, 5).Select(_ => RandomNumberGenerator.GetBytes(2 << 20))];
        foreach (byte[] content in contents)
        {
            Assert.Equal(content.Length, await _anna.UploadAsync(content));
        }

        Assert.Equal(0, await _anna.UploadAsync(contents[0], until: 0));
        Assert.Equal(2 << 20, await _anna.UploadAsync(contents[4], until: 0));
    }

    [Fact]
    public async Task Uploads_DisplacedByNewerOnes_LeaveTheDisk()
    {
        for (int i = 0; i < 5; i++)
        {
            await _anna.UploadAsync(RandomNumberGenerator.GetBytes(2 << 20));
        }

        // The quota of 6 MiB has room for two whole ones and the beginning of another.
        await Eventually.HoldsAsync(() => Directory.GetFiles(Path.Combine(_folder.Data, "content")).Length == 3);
    }

    /// <summary>The quota has room for 96 of the smallest uploads, and for three of the large ones.</summary>
    [Theory]
    [InlineData(0, 30, 102)]
    [InlineData(2_000_000, 5, 5)]
    public async Task Uploads_NextToSoManyThatTheyAreRarelyCounted_StayNearTheQuota(int size, int count, int most)
    {
        await _anna.UploadAsync([1], until: 0);
        _folder.Edit(
            """
            WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 95)
            INSERT INTO uploads (row, hash, size, file, started_ms, is_whole)
            SELECT row, randomblob(32), size, lower(hex(randomblob(16))), started_ms, 0 FROM uploads, n
            """
        );

        for (int i = 0; i < count; i++)
        {
            await _anna.UploadAsync(RandomNumberGenerator.GetBytes(size + 10), until: size);
        }

        Assert.InRange(_folder.Database.Read(sql => sql.Number("SELECT count(*) FROM uploads")), 1, most);
    }

    [Fact]
    public async Task Upload_AnOlderFileCannotBeDeleted_IsTaken()
    {
        await _anna.UploadAsync(RandomNumberGenerator.GetBytes(2 << 20));
        string first = Assert.Single(Directory.GetFiles(Path.Combine(_folder.Data, "content")));
        File.Delete(first);
        Directory.CreateDirectory(first);
        for (int i = 0; i < 4; i++)
        {
            Assert.Equal(2 << 20, await _anna.UploadAsync(RandomNumberGenerator.GetBytes(2 << 20)));
        }
    }

    /// <summary>A Change can delete the row just before the vault notes that a call writes to the upload.</summary>
    [Fact]
    public async Task Upload_ThatLostItsRowMeanwhile_IsRefusedAndBeginsAgain()
    {
        using (AsyncClientStreamingCall<UploadRequest, UploadResponse> call = _anna.Client.Upload())
        {
            await call.RequestStream.WriteAsync(Device.StartOf(_content));
            string uploads = Path.Combine(_folder.Data, "uploads");
            await Eventually.HoldsAsync(() => Directory.GetFiles(uploads).Length == 1);
            await _vault.Runtime.Store.Database.WriteAsync(
                connection =>
                {
                    connection.Run("DELETE FROM uploads");
                    return true;
                },
                CancellationToken.None
            );
            await call.RequestStream.WriteAsync(new UploadRequest { Data = Google.Protobuf.ByteString.CopyFrom(_content) });
            await call.RequestStream.CompleteAsync();
            Assert.Equal("CHANGED", await Device.RefusalOf(async () => await call));
        }

        Assert.Equal(_content.Length, await _anna.UploadAsync(_content));
    }

    [Fact]
    public async Task Uploads_BrokenOffBeforeTheRootChanged_LeaveTheDiskWithThatChange()
    {
        string uploads = Path.Combine(_folder.Data, "uploads");
        await _anna.UploadAsync(_content, until: 700_000);
        Assert.Single(Directory.GetFiles(uploads));

        await _anna.ApplyAsync(_anna.Next());
        Assert.Single(Directory.GetFiles(uploads));
        await _anna.ApplyAsync(_anna.Next() with { ForgetKeyrings = true });

        Assert.Empty(Directory.GetFiles(uploads));
        Assert.Equal(0, await _anna.UploadAsync(_content, until: 0));
    }
}
