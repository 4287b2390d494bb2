using System.Globalization;
using System.Net;
using Custodian.Protocol.Wire;
using Microsoft.Data.Sqlite;

namespace Custodian.EndToEnd.Tests.Node;

/// <summary>
/// A node with a full disk must report that, lose nothing that it has confirmed, and still answer calls that only read. It must recover
/// when there is room again.
/// </summary>
[Trait("Stage", "endtoend-restores")]
public sealed class FullDiskTests
{
    private const int RoomInPages = 40;
    private const int MostSubjects = 200;

    [Fact]
    public async Task Deposit_DatabaseFull_IsStorageUnavailableAndNothingAcknowledgedIsLost()
    {
        await using Realm realm = await Realm.StartAsync(1);
        NodeProcess node = realm.Nodes[0];
        realm.Expected.Add("refused: the database failed, Full");
        realm.Expected.Add("the database failed, Full, and the node is not ready until a test write succeeds");
        Expect.Success(await node.StopAsync());
        await node.StartAsync($"database:max_pages={(Pages(node) + RoomInPages).ToString(CultureInfo.InvariantCulture)}");
        List<SoloUser> acknowledged = [];
        try
        {
            WireRefusal refusal = await FillAsync(realm, acknowledged);

            Assert.Equal((StatusCode.Unavailable, "STORAGE_UNAVAILABLE"), (refusal.Status, refusal.Reason));
            Assert.NotEmpty(acknowledged);
            await AllAreActiveAsync(acknowledged);

            Expect.Success(await node.StopAsync());
            await node.StartAsync();
            await AllAreActiveAsync(acknowledged);
            foreach (SoloRecord record in acknowledged.Select(a => a.Record))
            {
                SoloRecord.Attempt attempt = record.NewAttempt();
                Assert.Equal(record.Mask, attempt.Blinded.MaskOf((await record.EvaluateAsync(attempt)).Evaluated));
            }

            acknowledged.Add(await SoloUser.EnrolAsync(realm, node));
        }
        finally
        {
            acknowledged.ForEach(a => a.Dispose());
        }
    }

    [SmallDiskFact]
    public async Task Readiness_DiskFullAndThenNot_SaysWhyAndComesBackByItself()
    {
        await using SmallDisk disk = await SmallDisk.MountAsync(2048);
        await using Realm realm = await Realm.StartAsync(1, prepare: n => n.MoveData(disk.Folder));
        NodeProcess node = realm.Nodes[0];
        realm.Expected.Add("the database failed, Full");
        using HttpClient http = new(new SocketsHttpHandler { SslOptions = RawCaller.Trust(realm.CaFile) });
        var readyz = new Uri($"{node.Address}/readyz");
        Assert.Equal("ready\n", await http.GetStringAsync(readyz));
        List<SoloUser> acknowledged = [];
        try
        {
            SoloUser before = await SoloUser.EnrolAsync(realm, node);
            acknowledged.Add(before);
            disk.Fill();
            WireRefusal refusal = await FillAsync(realm, acknowledged);
            Assert.Equal((StatusCode.Unavailable, "STORAGE_UNAVAILABLE"), (refusal.Status, refusal.Reason));
            await AllAreActiveAsync(acknowledged);

            using HttpResponseMessage unready = await http.GetAsync(readyz);
            Assert.Equal(
                (HttpStatusCode.ServiceUnavailable, "the database is full\n"),
                (unready.StatusCode, await unready.Content.ReadAsStringAsync())
            );
            await Eventually.HoldsAsync(() =>
                node.Logs.Contains("the node is not ready until a test write succeeds", StringComparison.Ordinal)
            );

            disk.MakeRoom();
            await UntilReadyAsync(http, readyz);
            await Eventually.HoldsAsync(() => node.Logs.Contains("the database takes writes again", StringComparison.Ordinal));
            await before.AssertRecoversAsync();
            acknowledged.Add(await SoloUser.EnrolAsync(realm, node));
            Expect.Success(await node.StopAsync());
        }
        finally
        {
            acknowledged.ForEach(a => a.Dispose());
        }
    }

    private static Task UntilReadyAsync(HttpClient http, Uri readyz) =>
        Eventually.HoldsAsync(async () =>
        {
            using HttpResponseMessage answer = await http.GetAsync(readyz);
            return answer.StatusCode == HttpStatusCode.OK;
        });

    private static async Task<WireRefusal> FillAsync(Realm realm, List<SoloUser> acknowledged)
    {
        try
        {
            while (acknowledged.Count < MostSubjects)
            {
                acknowledged.Add(await SoloUser.EnrolAsync(realm, realm.Nodes[0]));
            }
        }
        catch (RpcException refused)
        {
            return WireRefusal.Of(refused);
        }

        throw new InvalidOperationException($"{MostSubjects} records fit into {RoomInPages} pages");
    }

    private static async Task AllAreActiveAsync(List<SoloUser> acknowledged)
    {
        foreach (SoloRecord record in acknowledged.Select(a => a.Record))
        {
            Assert.Equal(RecordState.Active, (await record.StatusAsync()).State);
        }
    }

    private static long Pages(NodeProcess node)
    {
        using var connection = new SqliteConnection($"Data Source={node.DatabaseFile};Mode=ReadOnly;Pooling=False");
        connection.Open();
        using SqliteCommand command = connection.CreateCommand();
        command.CommandText = "PRAGMA page_count";
        return (long)command.ExecuteScalar()!;
    }
}
