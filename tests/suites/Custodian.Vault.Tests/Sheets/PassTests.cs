using System.Text.Json.Nodes;
using Custodian.Vault.Protocol.Wire;
using Custodian.Vault.Service.Rules;
using Custodian.Vault.Tests.Notices;
using Custodian.Vault.Tests.Service;
using Grpc.Core;

namespace Custodian.Vault.Tests.Sheets;

/// <summary>The vault's rules for the passes of recovery sheets (sheets.md section 6).</summary>
[Trait("Database", "Both")]
public sealed class PassTests : ServedVaultTests
{
    private static readonly byte[] Passport = Encoding.UTF8.GetBytes("the ciphertext of a passport");

    private readonly HeldPass _pass = new();

    private Device Holder => _pass.At(_vault, _anna, _clock);

    public override async ValueTask DisposeAsync()
    {
        _pass.Dispose();
        await base.DisposeAsync();
    }

    [Fact]
    public async Task Token_OfAPass_OpensAndReadsOnlyTheAccountsOwnItems()
    {
        Stored own = await _anna.PutAsync(Passport);
        Device ben = await BeginAsync("ben");
        Stored shared = await ben.PutAsync([1, 2, 3]);
        string reading = _anna.SignRead(await ben.GrantAsync(_anna.Person, shared), 1);
        await Device.AskAsync(ben.Client, _anna.Person, "an ask");
        await _pass.AddAsync(_anna);

        (List<OpenResponse> held, List<OpenResponse> owned) = (await Holder.OpenAsync(), await _anna.OpenAsync());

        Assert.Equal(owned.Where(part => part.Change is not null), held.Skip(1));
        Assert.Equal((1UL, 0UL), (owned[0].State.Grants, held[0].State.Grants));
        Assert.Contains(owned, part => part.Ask is not null);
        Assert.Equal(Passport, (await Holder.ReadAsync(own.Attribute)).Content);
        Assert.Equal("RECORD_NOT_FOUND", await Device.RefusalOf(() => Holder.ReadAsync(shared.Attribute)));
        Assert.Equal("SCOPE_MISSING", await Device.RefusalOf(() => Holder.ReadAsync(shared.Attribute, signed: reading)));
        Assert.Equal([1, 2, 3], (await _anna.ReadAsync(shared.Attribute, signed: reading)).Content);
    }

    [Fact]
    public async Task Token_OfAPass_AllowsNoChangeAndNoOtherCall()
    {
        string pass = await _pass.AddAsync(_anna);
        Device holder = Holder;
        Func<Task>[] calls =
        [
            () => holder.ApplyAsync(holder.Next()),
            () => holder.UploadAsync(Passport),
            holder.AddSlotAsync,
            holder.GetSlotsAsync,
            () => holder.AddIndexAsync(),
            () => holder.AddHalfAsync(),
            () => holder.RemoveSlotAsync(pass),
            holder.AskForResetAsync,
            holder.EndLoginsAsync,
            holder.GetNoticesAsync,
            holder.SendTestMailAsync,
            () => holder.SetAddressesAsync("eve@mail.example"),
            () => Device.AskAsync(holder.Client, _anna.Person, "an ask"),
            async () => await holder.Client.HistoryAsync(new HistoryRequest { VaultId = Person.Vault.Value }),
            async () => await holder.Client.GetKeysAsync(new GetKeysRequest { VaultId = Person.Vault.Value }),
            async () => await holder.Client.GetGrantAsync(new GetGrantRequest { VaultId = Person.Vault.Value }),
            async () => await holder.Client.DismissAsync(new DismissRequest { VaultId = Person.Vault.Value }),
            () => holder.Client.Received(new ReceivedRequest { VaultId = Person.Vault.Value }).ResponseStream.MoveNext(),
        ];

        foreach (Func<Task> call in calls)
        {
            Assert.Equal("SCOPE_MISSING", await Device.RefusalOf(call));
        }
    }

    [Fact]
    public async Task Token_OfAnUnknownKeyAnotherAccountOrWithABadSignature_GetsTheSameRefusal()
    {
        await _pass.AddAsync(_anna);
        Device ben = await BeginAsync("ben");
        using HeldPass unknown = new("unknown");
        DateTimeOffset now = _clock.GetUtcNow();
        (string good, string other) = (_pass.TokenFor(_anna.Person, now), unknown.TokenFor(_anna.Person, now));
        string forged = good[..good.LastIndexOf('.')] + other[other.LastIndexOf('.')..];

        string[] refusals = await Task.WhenAll(new[] { "no token", other, _pass.TokenFor(ben.Person, now), forged }.Select(RefusalAsync));

        Assert.StartsWith("TOKEN_REJECTED", Assert.Single(refusals.Distinct()), StringComparison.Ordinal);
        Assert.Contains("aud", await RefusalAsync(_pass.TokenFor(_anna.Person, now, "other.example")), StringComparison.Ordinal);
        Assert.Contains("exp", await RefusalAsync(_pass.TokenFor(_anna.Person, now.AddHours(-1))), StringComparison.Ordinal);
        Assert.DoesNotContain(await EntriesAsync(), entry => entry.IsByPass);

        async Task<string> RefusalAsync(string token) =>
            (await Assert.ThrowsAsync<RpcException>(() => new Device(_vault.ClientWith(token), _anna.Person).OpenAsync())).Status.Detail;
    }

    [Fact]
    public async Task Pass_IsAddedAndRemovedOnlyByTheSigningKey_AndIsNeverListedAsAPasskey()
    {
        Assert.Equal("BAD_SIGNATURE", await Device.RefusalOf(() => _pass.AddAsync(WithOtherKeys())));
        string pass = await _pass.AddAsync(_anna);
        Assert.Equal("BAD_SIGNATURE", await Device.RefusalOf(() => WithOtherKeys().RemoveSlotAsync(pass)));
        await _vault.LogInAt(LoginCalls.Earlier()).EndLoginsAsync();
        await _anna.ApplyAsync(_anna.Next());
        Assert.Equal(new GetSlotsResponse { Passes = { pass } }, await _anna.GetSlotsAsync());
        Device holder = Holder;
        await holder.OpenAsync();

        await _anna.RemoveSlotAsync(pass);

        Assert.Equal("TOKEN_REJECTED", await Device.RefusalOf(() => holder.OpenAsync()));
        Assert.Equal("CHANGED", await Device.RefusalOf(() => _anna.PutSlotAsync(Passkeys.Flip(pass))));
        Assert.Equal(new GetSlotsResponse(), await _anna.GetSlotsAsync());
    }

    [Fact]
    public async Task Pass_EndsWithTheRoot_WithTheSigningKey_AndWithTheAccount()
    {
        var next = new Person("anna");
        string keys = (next.Keys with { Counter = 5 }).Sign(next.Signing);

        await AssertEndsAsync(() => _anna.ApplyAsync(_anna.Next() with { ForgetKeyrings = true }));
        await AssertEndsAsync(() => _anna.ApplyAsync(_anna.Next() with { DeleteAccount = true }));
        string again = (_anna.Person.Keys with { Counter = 4 }).Sign(_anna.Person.Signing);
        await _anna.ApplyAsync(_anna.Next() with { Keys = ObjectHash.Of(again) }, again);
        await AssertEndsAsync(() => _anna.ApplyAsync(_anna.Next() with { Keys = ObjectHash.Of(keys) }, keys));

        async Task AssertEndsAsync(Func<Task> change)
        {
            await _pass.AddAsync(_anna);
            await Holder.OpenAsync();
            await change();
            Assert.Equal("TOKEN_REJECTED", await Device.RefusalOf(() => Holder.OpenAsync()));
        }
    }

    [Fact]
    public async Task PutSlot_TheSeventeenthPass_IsRefused_AndPasskeysKeepTheirPlaces()
    {
        await Task.WhenAll(Enumerable.Range(0, SlotRule.MostSlots).Select(_ => _pass.AddAsync(_anna)));

        Assert.Equal("QUOTA_EXCEEDED", await Device.RefusalOf(() => _pass.AddAsync(_anna)));
        Assert.Equal([await _anna.AddSlotAsync()], (await _anna.GetSlotsAsync()).Slots);
    }

    [Fact]
    public async Task Token_OfAnAccountThatIsSetAsideOrReplaced_OpensThatAccount_AndCancelsNoReset()
    {
        Stored own = await _anna.PutAsync(Passport);
        await _pass.AddAsync(_anna);
        long resetMs = await WithOtherKeys().AskForResetAsync();
        Assert.Equal(resetMs, (await Holder.OpenAsync())[0].State.ResetMs);
        _clock.Advance(AccountHead.ResetTime + TimeSpan.FromDays(1));
        await AssertOpensAnnasAsync();

        // A thief of the login has seen the pass's key, and registers it in his account.
        Device thief = await WithOtherKeys().BeginAsync();
        await _pass.AddAsync(thief);

        await AssertOpensAnnasAsync();
        Assert.Equal((ulong)thief.Counter, (await thief.OpenAsync())[0].State.Counter);

        async Task AssertOpensAnnasAsync()
        {
            List<OpenResponse> answer = await Holder.OpenAsync();
            Assert.Equal(((ulong)_anna.Counter, resetMs), (answer[0].State.Counter, answer[0].State.ResetMs));
            Assert.Equal(_anna.Counter, answer.Skip(1).Count(part => part.Change.Change.Length > 0));
            Assert.Equal(Passport, (await Holder.ReadAsync(own.Attribute)).Content);
        }
    }

    [Fact]
    public async Task History_OfAPassesUse_HasEventFiveWithThePassesHash_OnceAnHour_AndEachIsTold()
    {
        Stored own = await _anna.PutAsync(Passport);
        _vault.StoreNotices();
        string pass = await _pass.AddAsync(_anna);

        await Holder.ReadIndexAsync();
        await Holder.ReadAsync(own.Attribute);
        await Holder.OpenAsync();
        await Holder.ReadAsync(own.Attribute, offset: 3);
        _clock.Advance(TimeSpan.FromMinutes(61));
        await Holder.ReadAsync(own.Attribute);

        VaultLogEntry[] entries = await EntriesAsync();
        Assert.Equal(
            [(5, own.Attribute, 1u), (5, own.Attribute, 1u), (5, null, 0u), (7, (AttributeId?)null, 0u)],
            entries[..4].Select(entry => ((int)entry.Event, entry.Attribute, entry.Version))
        );
        Assert.Equal(ObjectHash.Of(pass).ToArray(), entries[3].Signed.ToArray());
        Assert.All(entries[..3], entry => Assert.True(entry.IsByPass && entry.Signed.Span.SequenceEqual(_pass.KeyHash.ToArray())));
        Assert.Equal(_pass.KeyHash.ToArray(), entries[0].Login.ToArray());
        List<JsonNode> told = [.. await _vault.Runtime.Store.TakeWebhooksAsync()];
        Assert.Equal(["vault.pass_added", .. Enumerable.Repeat("vault.pass_used", 3)], told.Select(body => (string)body["type"]!));
        Assert.All(told, body => Assert.Equal("anna", (string)body["data"]!["sub"]!));
    }

    private async Task<VaultLogEntry[]> EntriesAsync()
    {
        await _vault.WaitForCheckpointAsync();
        HistoryResponse history = await _anna.Client.HistoryAsync(new HistoryRequest { VaultId = Person.Vault.Value });
        return [.. history.Entries.Select(each => VaultLogEntry.TryParse(each.Entry.Memory, out var read) ? read : null!)];
    }
}
