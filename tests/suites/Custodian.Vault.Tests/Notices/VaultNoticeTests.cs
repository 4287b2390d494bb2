using System.Globalization;
using System.Text.Json.Nodes;
using Custodian.Server;
using Custodian.Vault.Protocol.Wire;
using Custodian.Vault.Service.Store;
using Custodian.Vault.Tests.Service;
using Grpc.Core;
using NoticeState = Custodian.Protocol.Wire.NoticeState;

namespace Custodian.Vault.Tests.Notices;

/// <summary>The addresses at a vault, and the events that it tells of. The rules that it shares with a node have their tests there.</summary>
[Trait("Database", "Both")]
public sealed class VaultNoticeTests : ServedVaultTests
{
    private const string Anna = "anna@mail.example";

    private VaultStore Store => _vault.Runtime.Store;

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        _vault.StoreNotices();
        await _anna.SetAddressesAsync(Anna);
        await AssertToldAsync("addresses.changed");
    }

    [Fact]
    public async Task SetAddresses_WithTheLoginAlone_ReplacesTheAddress_TellsBoth_AndAddsNoEntryToTheLog()
    {
        long newest = await Store.Database.ReadAsync(Store.Log.ReadNewest, CancellationToken.None);

        NoticeState answer = await WithOtherKeys().SetAddressesAsync("eve@mail.example");

        Assert.True(answer is { Mail: true, Webhook: true });
        Assert.Equal([(Anna, true), ("eve@mail.example", false)], answer.Addresses.Select(each => (each.Address_, each.Removed)));
        Assert.Equal(answer, await _anna.GetNoticesAsync());
        Assert.Equal([$"{Anna} addresses.removed", "eve@mail.example addresses.changed"], await _vault.TakeMailsAsync(_anna));
        Assert.Equal(newest, await Store.Database.ReadAsync(Store.Log.ReadNewest, CancellationToken.None));
        Assert.Empty((await (await BeginAsync("ben")).GetNoticesAsync()).Addresses);
    }

    [Fact]
    public async Task SetAddresses_LineBreakOrAnotherVault_NamesTheFieldAndStoresNothing()
    {
        var broken = await Assert.ThrowsAsync<RpcException>(() => _anna.SetAddressesAsync(Anna, "eve@mail.example\r\nbcc: x@mail.example"));
        var elsewhere = await Assert.ThrowsAsync<RpcException>(async () =>
            await _anna.Client.SetAddressesAsync(new SetAddressesRequest { VaultId = "other.example", Language = "en" })
        );

        Assert.StartsWith("INVALID_REQUEST: addresses[1]", broken.Status.Detail, StringComparison.Ordinal);
        Assert.DoesNotContain("mail.example", broken.Status.Detail, StringComparison.Ordinal);
        Assert.StartsWith("INVALID_REQUEST: vault_id", elsewhere.Status.Detail, StringComparison.Ordinal);
        Assert.Equal(1, await Store.CountNoticeRowsAsync());
    }

    [Fact]
    public async Task Addresses_BeforeAVaultBegins_HaveAnEnd_AndLoseItWithoutAMail()
    {
        var ben = new Device(_vault.ClientFor("ben"), new Person("ben"));
        Assert.NotEqual(0, (await ben.SetAddressesAsync("ben@mail.example")).Addresses[0].EndsUnixMs);

        await ben.BeginAsync();

        Assert.Equal(0, await EndOfAsync(ben));
        Assert.Equal(["ben@mail.example addresses.changed"], await _vault.TakeMailsAsync(ben));
    }

    [Fact]
    public async Task SendTestMail_AskedTwice_StoresOneMail()
    {
        await _anna.SendTestMailAsync();

        Assert.Equal(await _anna.GetNoticesAsync(), await _anna.SendTestMailAsync());
        Assert.Equal([$"{Anna} addresses.tested"], await _vault.TakeMailsAsync(_anna));
    }

    [Fact]
    public async Task Reset_AskedTwice_IsToldOnceWithItsTime()
    {
        long until = await WithOtherKeys().AskForResetAsync();
        await WithOtherKeys().AskForResetAsync();

        StoredMail mail = Assert.Single(await Store.MailsAsync(Store.Rows.Of(_anna.Person.Account)));
        Assert.Equal((Anna, "vault.reset", 1, until), (mail.Address, mail.Type, mail.Events, mail.UntilMs));
        JsonNode body = Assert.Single(await Store.TakeWebhooksAsync());
        string data = $$"""{"vault":"vault.example","iss":"https://login.example","sub":"anna","until":"{{Text(until)}}"}""";
        Assert.Equal($$"""{"type":"vault.reset","timestamp":"{{Text(mail.FirstMs)}}","data":{{data}}}""", body.ToJsonString());

        static string Text(long ms) => DateTimeOffset.FromUnixTimeMilliseconds(ms).ToString("O", CultureInfo.InvariantCulture)[..23] + "Z";
    }

    [Fact]
    public async Task PutSlot_IsToldOnceAndOnlyForAPasskey()
    {
        string slot = await _anna.AddSlotAsync();
        await _anna.PutSlotAsync(slot);
        await _anna.RemoveSlotAsync(slot);
        await _anna.AddOwnerSlotAsync();

        await AssertToldAsync("vault.passkey_added");
    }

    [Fact]
    public async Task Change_IsToldOnlyWithOtherPublicKeysOrForgetKeyrings()
    {
        await _anna.PutAsync(Encoding.UTF8.GetBytes("passport"));
        await BringAsync(_anna.Person.Keys with { Counter = 2 }, _anna.Person);
        await AssertToldAsync();

        string forgetting = (_anna.Next() with { ForgetKeyrings = true }).Sign(_anna.Person.Signing);
        await _anna.SendAsync(forgetting, _anna.Keyring);
        await _anna.SendAsync(forgetting, _anna.Keyring);
        (_anna.Counter, _anna.Last) = (_anna.Counter + 1, ObjectHash.Of(forgetting));
        await AssertToldAsync("vault.keys_changed");

        var other = new Person("anna");
        await BringAsync(_anna.Person.Keys with { Counter = 3, Reading = [other.Reading.Public] }, _anna.Person);
        await AssertToldAsync("vault.keys_changed");
        await BringAsync(other.Keys with { Counter = 4 }, other);
        await AssertToldAsync("vault.keys_changed");

        Task BringAsync(AccountKeys keys, Person by)
        {
            string signed = keys.Sign(by.Signing);
            return _anna.ApplyAsync(_anna.Next() with { Keys = ObjectHash.Of(signed) }, signed);
        }
    }

    /// <summary>The vault looks for the upload after it has written the notice.</summary>
    [Fact]
    public async Task Change_RefusedInsideItsTransaction_TakesItsNoticeAlong()
    {
        (_, PutItem item, string[] objects) = _anna.Draft(Encoding.UTF8.GetBytes("never uploaded"), AttributeId.Draw());

        string reason = await Device.RefusalOf(() => _anna.ApplyAsync(_anna.Next() with { ForgetKeyrings = true, Put = [item] }, objects));

        Assert.Equal("INVALID_REQUEST", reason);
        await AssertToldAsync();
    }

    [Fact]
    public async Task NewVault_InPlaceOfOneSetAside_AndTheOldOneComingBack_AreTold_ButNotACancelledReset()
    {
        await _anna.AskForResetAsync();
        await _anna.ApplyAsync(_anna.Next());
        await AssertToldAsync("vault.reset");
        await SetAsideAsync();

        await WithOtherKeys().BeginAsync();
        await AssertToldAsync("vault.keys_changed");
        await _anna.ApplyAsync(_anna.Next());
        await AssertToldAsync("vault.keys_changed");

        await SetAsideAsync();
        await _anna.ApplyAsync(_anna.Next());
        await AssertToldAsync("vault.keys_changed");
    }

    [Fact]
    public async Task Delete_ByTheOwner_IsTold_AndTheAddressesGetNoticesForThirtyMoreDays()
    {
        await _anna.ApplyAsync(_anna.Next() with { DeleteAccount = true });

        StoredMail mail = Assert.Single(await Store.MailsAsync(Store.Rows.Of(_anna.Person.Account)));
        Assert.Equal(mail.FirstMs + (30 * TimeSpan.MillisecondsPerDay), await EndOfAsync(_anna));
        await AssertToldAsync("vault.deleted");
    }

    /// <summary>A thief has reset the vault, begun his own and deleted it. The owner's can still come back.</summary>
    [Fact]
    public async Task Addresses_WhileAnOlderVaultIsKept_HaveNoEnd_UntilThatIsDeletedAYearLater()
    {
        await SetAsideAsync();
        Device thief = await WithOtherKeys().BeginAsync();
        await thief.ApplyAsync(thief.Next() with { DeleteAccount = true });
        await AssertToldAsync("vault.keys_changed", "vault.deleted");
        Assert.Equal(0, await EndOfAsync(_anna));

        _clock.Advance(TimeSpan.FromDays(365));
        await _vault.TidyAsync();
        await _vault.TidyAsync();

        Assert.Equal([$"{Anna} vault.deleted"], await _vault.TakeMailsAsync(_anna));
        Assert.Equal("anna", (string)Assert.Single(await Store.TakeWebhooksAsync())["data"]!["sub"]!);
        Assert.NotEqual(0, await EndOfAsync(_anna));
    }

    [Fact]
    public async Task Reminder_OfAReset_ComesOnceAWeek_AlsoAcrossRestarts_UntilTheResetTakesEffect()
    {
        await _anna.AskForResetAsync();
        await AssertToldAsync("vault.reset");
        List<int> days = [];
        for (int day = 1; day <= 36; day++)
        {
            _clock.Advance(TimeSpan.FromDays(1));
            if (day == 8)
            {
                await _vault.DisposeAsync();
                _vault = await ServedVault.StartAsync(_folder, _clock);
                _vault.StoreNotices();
            }

            await _vault.TidyAsync();
            days.AddRange((await Store.TakeWebhooksAsync()).Select(_ => day));
        }

        Assert.Equal([7, 14, 21, 28], days);
        Assert.Equal([$"{Anna} vault.reset x4"], await _vault.TakeMailsAsync(_anna));
    }

    [Fact]
    public async Task Reminder_OfACancelledReset_DoesNotCome()
    {
        await _anna.AskForResetAsync();
        await _anna.ApplyAsync(_anna.Next());
        await AssertToldAsync("vault.reset");
        _clock.Advance(TimeSpan.FromDays(8));

        await _vault.TidyAsync();

        await AssertToldAsync();
    }

    [Theory]
    [InlineData("UPDATE accounts SET keys = x'00ff' WHERE id = 1", 1)]
    [InlineData("UPDATE accounts SET row = x'00' WHERE id = 1", 0)]
    [InlineData("UPDATE accounts SET reset_ms = 9223372036854775807 WHERE id = 1", 0)]
    [InlineData("UPDATE notice_mails SET events = 9223372036854775807", 1)]
    [InlineData("UPDATE notice_mails SET id = 9223372036854775807, kind = 8", 1)]
    public async Task Reminder_WithADamagedRowOfOneAccount_ComesForTheOthers(string damage, int mailsToAnna)
    {
        Device ben = await BeginAsync("ben");
        await _anna.AskForResetAsync();
        await ben.AskForResetAsync();
        await Store.TakeWebhooksAsync();
        await Store.RunAsync("UPDATE notice_mails SET events = 0");
        _folder.Edit(damage);
        _clock.Advance(TimeSpan.FromDays(8));

        await _vault.TidyAsync();

        Assert.Contains(await Store.TakeWebhooksAsync(), body => (string)body["data"]!["sub"]! == "ben");
        Assert.Equal(Enumerable.Repeat($"{Anna} vault.reset", mailsToAnna), await _vault.TakeMailsAsync(_anna));
    }

    /// <summary>The added index takes no further mail. Ben has no address.</summary>
    [Fact]
    public async Task Reminder_ThatCannotBeStored_StopsNeitherOthersNorTheHousekeeping_AndComesLater()
    {
        Device ben = await BeginAsync("ben");
        await _anna.AskForResetAsync();
        await ben.AskForResetAsync();
        await ben.UploadAsync(Encoding.UTF8.GetBytes("never used"));
        await Store.ForgetNoticesAsync();
        _folder.Edit(
            "INSERT INTO notice_mails VALUES (1, 77, 1, 0, 0, 0, 0, 0, 0, 0); CREATE UNIQUE INDEX only_one ON notice_mails (topic)"
        );
        _clock.Advance(TimeSpan.FromDays(8));

        await _vault.TidyAsync();

        Assert.Equal("ben", (string)Assert.Single(await Store.TakeWebhooksAsync())["data"]!["sub"]!);
        Assert.Equal(0, _folder.CountContents());
        await Store.ForgetNoticesAsync();
        await _vault.TidyAsync();
        await AssertToldAsync("vault.reset");
    }

    [Fact]
    public async Task Events_WithNoticesOff_StoreNothing()
    {
        Store.NoticeWays = NoticeWays.None;

        await _anna.AddSlotAsync();
        await _anna.AskForResetAsync();
        _clock.Advance(TimeSpan.FromDays(8));
        await _vault.TidyAsync();
        await _anna.ApplyAsync(_anna.Next() with { DeleteAccount = true });

        Assert.Equal(new NoticeState(), await _anna.SetAddressesAsync("eve@mail.example"));
        Assert.Equal(1, await Store.CountNoticeRowsAsync());
    }

    private static async Task<long> EndOfAsync(Device device) => Assert.Single((await device.GetNoticesAsync()).Addresses).EndsUnixMs;

    private async Task SetAsideAsync()
    {
        await _anna.AskForResetAsync();
        _clock.Advance(TimeSpan.FromDays(31));
        await AssertToldAsync("vault.reset");
    }

    private async Task AssertToldAsync(params string[] types)
    {
        Assert.Equal(types.Select(type => $"{Anna} {type}"), await _vault.TakeMailsAsync(_anna));
        Assert.Equal(types, await Store.TakeWebhookTypesAsync());
    }
}
