using Custodian.Vault.Protocol.Wire;
using Custodian.Vault.Service.Calls;
using Custodian.Vault.Service.Store;
using Custodian.Vault.Tests.Client;
using Google.Protobuf;
using Grpc.Core;
using Microsoft.Extensions.DependencyInjection;

namespace Custodian.Vault.Tests.Service;

/// <summary>Something else happens to an upload while a call for it is under way.</summary>
public sealed class UploadRaceTests : ServedVaultTests
{
    private readonly byte[] _content = new Draws("content").Bytes(100_000);

    private VaultStore Store => _vault.Runtime.Store;

    private ActiveUploads Active => _vault.Services.GetRequiredService<ActiveUploads>();

    /// <summary>The test plays the call that has the turn, so that the late one waits until the Change is applied.</summary>
    [Fact]
    public async Task Upload_FinishedAndStoredWhileALateCallWaits_KeepsTheContent()
    {
        await _anna.UploadAsync(_content, until: 1000);
        StoredUpload upload = (await FindAsync(_anna, _content))!;
        Task<long> late;
        Stored stored;
        using (ActiveUploads.Turn turn = await Active.TakeOverAsync(upload.File, CancellationToken.None, CancellationToken.None))
        {
            late = _anna.UploadAsync(_content, until: 0);
            await Eventually.HoldsAsync(() => turn.End.IsCancellationRequested);
            string path = Store.Contents.PathOfUpload(upload.File);
            await File.WriteAllBytesAsync(path, _content);
            await Store.Whole.StoreAsync(upload.File, path, ObjectHash.Of(_content), CancellationToken.None);
            _folder.Edit("UPDATE uploads SET is_whole = 1");
            stored = await _anna.PutAsync(_content);
        }

        Assert.Equal("CHANGED", await Device.RefusalOf(() => late));
        await _vault.Services.GetRequiredService<FileRemoval>().RunAsync();
        Assert.Equal(_content, (await _anna.ReadAsync(stored.Attribute)).Content);
    }

    /// <summary>SQLite gives the key of the deleted row to the next upload.</summary>
    [Fact]
    public async Task Upload_LostItsRowAndAnotherAccountBeganOne_LeavesThatOneUnfinished()
    {
        Device bert = await BeginAsync("bert");
        byte[] others = new Draws("other content").Bytes(5000);
        using AsyncClientStreamingCall<UploadRequest, UploadResponse> call = _anna.Client.Upload();
        await call.RequestStream.WriteAsync(Device.StartOf(_content));
        await _folder.WaitForUploadAsync(0);
        _folder.Edit("DELETE FROM uploads");
        await bert.UploadAsync(others, until: 1000);

        await call.RequestStream.WriteAsync(new UploadRequest { Data = ByteString.CopyFrom(_content) });
        await call.RequestStream.CompleteAsync();

        Assert.Equal("CHANGED", await Device.RefusalOf(async () => await call));
        Assert.Equal(1000, await bert.UploadAsync(others, until: 0));
        await Eventually.HoldsAsync(() => Directory.GetFiles(Store.Contents.Content).Length == 0);
    }

    /// <summary>The vault cannot tell which call is the newer one: it goes by their arrival.</summary>
    [Fact]
    public async Task Put_ADelayedOlderCallEndsThePresentOne_GoesOn()
    {
        using VaultClient device = await VaultClient.OpenAsync(People.RootOf("carl"), _vault.OptionsFor("carl"));
        byte[] scan = new Draws("scan").Bytes(1_000_000);
        var delayed = new DelayedCall(this, "carl");

        VaultItem item = await device.PutAsync(new MemoryStream(scan), new VaultCard("Scan", "image/jpeg"), delayed);

        using var read = new MemoryStream();
        await device.GetAsync(item.Id, read);
        Assert.Equal(scan, read.ToArray());
        Assert.InRange(delayed.Received, 1ul, (ulong)scan.Length - 1);
    }

    private Task<StoredUpload?> FindAsync(Device device, byte[] content) =>
        Store.Database.ReadAsync(
            connection => UploadTable.Find(connection, Store.Rows.Of(device.Person.Account), ObjectHash.Of(content)),
            CancellationToken.None
        );

    /// <summary>Sends the first message of another call, as soon as the vault has the first part of the device's upload.</summary>
    private sealed class DelayedCall(UploadRaceTests test, string user) : IProgress<VaultProgress>
    {
        /// <summary>How many bytes the vault had when this call got its turn.</summary>
        internal ulong Received { get; private set; }

        public void Report(VaultProgress value)
        {
            if (value is { Stage: VaultStage.Uploading, Bytes: > 0 } && Received == 0)
            {
                Received = Task.Run(() => ArriveAsync(value.Bytes)).GetAwaiter().GetResult();
            }
        }

        private async Task<ulong> ArriveAsync(long sent)
        {
            await test._folder.WaitForUploadAsync(sent);
            UploadStart? start = await test.Store.Database.ReadAsync(
                connection => connection.ReadFirst("SELECT hash, size FROM uploads", found => new UploadStart
                    {
                        VaultId = Person.Vault.Value,
                        Sha256 = ByteString.CopyFrom(found.Blob(0)),
                        Size = (ulong)found.Number(1),
                    }),
                CancellationToken.None
            );
            using AsyncClientStreamingCall<UploadRequest, UploadResponse> call = test._vault.ClientFor(user).Upload();
            await call.RequestStream.WriteAsync(new UploadRequest { Start = start });
            return (await call).Received;
        }
    }
}
