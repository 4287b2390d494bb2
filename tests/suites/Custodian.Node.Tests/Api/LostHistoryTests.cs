using Custodian.Node.Tests.Api.Node;
using Custodian.Node.Tests.Storage;
using Custodian.Server.Limits;

namespace Custodian.Node.Tests.Api;

public sealed class LostHistoryTests
{
    /// <summary>
    /// The older database lacks entries of the newer checkpoint. The node must not sign that its own entries are complete.
    /// </summary>
    [Fact]
    public async Task History_OlderDatabaseWasPutBack_IsRefused()
    {
        await using Limited limited = await Limited.StartAsync(new CallLimits());
        TestNode own = limited.Node;
        (TestUser user, ClientRecord record) = await own.EnrolAsync();
        string older = own.DatabaseFile + ".older";
        StoreFolder.Copy(own.DatabaseFile, older);
        await user.EvaluateAsync(record, AttemptId.Draw());
        var request = new HistoryRequest { SetId = ClientRecord.Set.Value };

        // One turn of the loop signs all entries. No other turn may read the log while it is exchanged.
        own.Clock.Advance(TimeSpan.FromSeconds(1));
        await Eventually.HoldsAsync(async () => (await user.Node.HistoryAsync(request, user.Token)).Entries.Count == 3);

        StoreFolder.Copy(older, own.DatabaseFile);

        Assert.Equal("STORAGE_UNAVAILABLE", (await Refused.ByAsync(user.Node.HistoryAsync(request, user.Token))).Reason);
    }
}
