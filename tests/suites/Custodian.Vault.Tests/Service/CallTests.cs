using Custodian.Vault.Protocol.Wire;
using Stub = Custodian.Vault.Protocol.Wire.Vault.VaultClient;

namespace Custodian.Vault.Tests.Service;

/// <summary>The vault's calls over TLS, as devices make them.</summary>
[Trait("Database", "Both")]
public sealed class CallTests : ServedVaultTests
{
    private Device _bank = null!;

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        _bank = await BeginAsync("bank");
    }

    [Fact]
    public async Task Item_PutAndShared_IsReadByItsReaderUntilWithdrawn()
    {
        Stored passport = await _anna.PutAsync(RandomNumberGenerator.GetBytes(3_000_001));
        (ReadStart own, byte[] content) = await _anna.ReadAsync(passport.Attribute);
        Assert.Equal(passport.Signed, own.Manifest);
        Assert.Equal(passport.Ciphertext, content);

        ObjectHash grant = await _anna.GrantAsync(_bank.Person, passport);
        ReceivedGrant received = (await _bank.OpenAsync()).Single(part => part.Grant is not null).Grant;
        Assert.Equal(grant, ObjectHash.Of(received.Grant));
        (ReadStart start, content) = await _bank.ReadAsync(passport.Attribute, signed: _bank.SignRead(grant, 1));
        Assert.Equal(passport.Ciphertext, content);
        Assert.StartsWith("key for bank", start.Key.ToStringUtf8(), StringComparison.Ordinal);

        await _anna.WithdrawAsync(grant);
        Assert.Equal("GRANT_ENDED", await Device.RefusalOf(() => _bank.ReadAsync(passport.Attribute, signed: _bank.SignRead(grant, 2))));
        Assert.NotEmpty((await _bank.OpenAsync()).Single(part => part.Grant is not null).Grant.Withdrawal);
    }

    [Fact]
    public async Task Open_NewDevice_GetsEveryChangeAndWhatStillCounts()
    {
        Stored first = await _anna.PutAsync(Encoding.UTF8.GetBytes("one"));
        await _anna.PutAsync(Encoding.UTF8.GetBytes("two"), first.Attribute, version: 2);

        List<OpenResponse> all = await _anna.OpenAsync();
        Assert.Equal(3ul, all[0].State.Counter);
        Assert.Equal(_anna.Last!.Value.ToArray(), all[0].State.Change.ToByteArray());
        Assert.Equal([1L, 2L, 3L], all.Skip(1).Select(part => VaultChange.ReadUnverified(part.Change.Change).Counter));
        Assert.Contains(first.Signed, all[2].Change.Objects.Select(o => o.ToStringUtf8()));
        Assert.Equal(2, (await _anna.OpenAsync(since: 2)).Count);
    }

    [Fact]
    public async Task Change_SentTwice_SucceedsAgainAndIsAppliedOnce()
    {
        string signed = _anna.Next().Sign(_anna.Person.Signing);
        string keyring = _anna.Keyring;
        ulong[] counters =
        [
            .. (await Task.WhenAll(_anna.SendAsync(signed, keyring), _anna.SendAsync(signed, keyring))).Select(a => a.Counter),
        ];
        Assert.Equal([2ul, 2ul], counters);
        Assert.Equal(2ul, (await _anna.SendAsync(signed)).Counter);
        Assert.Equal(2ul, (await _anna.OpenAsync())[0].State.Counter);
    }

    [Fact]
    public async Task Change_OfASecondDevice_IsChanged()
    {
        var second = new Device(_vault.ClientFor("anna"), _anna.Person) { Counter = _anna.Counter, Last = _anna.Last };
        await _anna.ApplyAsync(_anna.Next() with { ForgetKeyrings = true });
        Assert.Equal("CHANGED", await Device.RefusalOf(() => second.ApplyAsync(second.Next())));
    }

    [Fact]
    public async Task Change_ObjectMissing_NamesItAndChangesNothing()
    {
        byte[] content = Encoding.UTF8.GetBytes("content");
        await _anna.UploadAsync(content);
        (_, PutItem item, string[] objects) = _anna.Draft(content, AttributeId.Draw());
        Assert.Equal("INVALID_REQUEST", await Device.RefusalOf(() => _anna.ApplyAsync(_anna.Next() with { Put = [item] }, objects[..2])));
        await _anna.ApplyAsync(_anna.Next() with { Put = [item] }, objects);
    }

    [Fact]
    public async Task Change_WithObjectsUploadedBefore_IsApplied()
    {
        byte[] content = Encoding.UTF8.GetBytes("content");
        await _anna.UploadAsync(content);
        (Stored stored, PutItem item, string[] objects) = _anna.Draft(content, AttributeId.Draw());
        foreach (string large in objects)
        {
            await _anna.UploadAsync(Encoding.UTF8.GetBytes(large));
        }

        await _anna.ApplyAsync(_anna.Next() with { Put = [item] });
        Assert.Equal(stored.Signed, (await _anna.ReadAsync(stored.Attribute)).Start.Manifest);
        Assert.Equal(1, _folder.CountContents());
    }

    [Fact]
    public async Task Read_Replayed_IsOneEntryForEachSide()
    {
        Stored passport = await _anna.PutAsync(RandomNumberGenerator.GetBytes(100_000));
        ObjectHash grant = await _anna.GrantAsync(_bank.Person, passport);
        string signed = _bank.SignRead(grant, 7);
        await _bank.ReadAsync(passport.Attribute, signed: signed);
        (_, byte[] rest) = await _bank.ReadAsync(passport.Attribute, signed: signed, offset: 60_000);
        Assert.Equal(passport.Ciphertext[60_000..], rest);

        foreach (Device side in (Device[])[_anna, _bank])
        {
            HistoryResponse history = await HistoryTests.WaitForAsync(side, entries: side == _anna ? 4 : 2);
            Assert.Single(HistoryTests.EventsOf(history), VaultEvent.Read);
        }
    }

    [Fact]
    public async Task Read_ByOthersOrAtOtherTimes_IsRefused()
    {
        Device eve = await BeginAsync("eve");
        DateTimeOffset now = TimeProvider.System.GetUtcNow();
        Stored passport = await _anna.PutAsync(Encoding.UTF8.GetBytes("passport"));
        Stored other = await _anna.PutAsync(Encoding.UTF8.GetBytes("another"));
        ObjectHash grant = await _anna.GrantAsync(_bank.Person, passport);
        ObjectHash later = await _anna.GrantAsync(_bank.Person, passport, from: now.AddDays(2));
        ObjectHash over = await _anna.GrantAsync(_bank.Person, passport, from: now.AddHours(-2), time: TimeSpan.FromHours(1));

        Assert.Equal("NOT_GRANTED", await RefusalOf(eve, passport, eve.SignRead(grant, 1)));
        Assert.Equal("BAD_SIGNATURE", await RefusalOf(eve, passport, _bank.SignRead(grant, 1)));
        Assert.Equal("NOT_GRANTED", await RefusalOf(_bank, other, _bank.SignRead(grant, 1)));
        Assert.Equal("GRANT_ENDED", await RefusalOf(_bank, passport, _bank.SignRead(later, 1)));
        Assert.Equal("GRANT_ENDED", await RefusalOf(_bank, passport, _bank.SignRead(over, 1)));
        Assert.Equal("INVALID_REQUEST", await RefusalOf(_bank, passport, _bank.SignRead(grant, 1, now.AddDays(-2))));
        Assert.Equal("RECORD_NOT_FOUND", await RefusalOf(eve, passport, ""));
    }

    [Fact]
    public async Task Read_OfAGrantByAClockTwelveHoursAhead_IsAllowed()
    {
        Stored passport = await _anna.PutAsync(Encoding.UTF8.GetBytes("passport"));
        ObjectHash grant = await _anna.GrantAsync(_bank.Person, passport, from: TimeProvider.System.GetUtcNow().AddHours(12));
        Assert.Equal(passport.Ciphertext, (await _bank.ReadAsync(passport.Attribute, signed: _bank.SignRead(grant, 1))).Content);
    }

    [Fact]
    public async Task DeleteAccount_LeavesNoFilesAndNoObjects_AndAnswersAgain()
    {
        Stored passport = await _anna.PutAsync(Encoding.UTF8.GetBytes("passport"));
        ObjectHash grant = await _anna.GrantAsync(_bank.Person, passport);
        string deletion = (_anna.Next() with { DeleteAccount = true }).Sign(_anna.Person.Signing);
        await _anna.SendAsync(deletion, _anna.Keyring);

        Assert.Equal(4ul, (await _anna.SendAsync(deletion)).Counter);
        Assert.Empty(Directory.GetFiles(Path.Combine(_folder.Data, "content")));
        Assert.Single(await _anna.OpenAsync());
        Assert.Equal("RECORD_NOT_FOUND", await Device.RefusalOf(() => _anna.ReadAsync(passport.Attribute)));
        Assert.Equal("NOT_GRANTED", await RefusalOf(_bank, passport, _bank.SignRead(grant, 1)));

        (_anna.Counter, _anna.Last) = (4, ObjectHash.Of(deletion));
        await _anna.BeginAsync();
    }

    [Fact]
    public async Task Ask_ReachesTheOwner_AndReplacesTheOldestOfTen()
    {
        AskResponse first = await AskAsync(_bank.Client, "ask 0");
        Assert.Equal(first.AskId, Assert.Single(await AsksAsync()).AskId);
        for (int i = 1; i <= 10; i++)
        {
            await AskAsync(_bank.Client, $"ask {i}");
        }

        // The answer to the last one was lost.
        await AskAsync(_bank.Client, "ask 10");
        Assert.Equal(Enumerable.Range(1, 10).Select(i => $"ask {i}"), (await AsksAsync()).Select(ask => ask.Ask));
    }

    [Fact]
    [Trait("Stage", "vault")]
    public async Task Asks_OfManyStrangers_LeaveThoseOfAContactAndAreBounded()
    {
        await AskAsync(_bank.Client, "the bank's");
        Stub[] strangers = [.. Enumerable.Range(0, 14).Select(i => _vault.ClientFor($"stranger {i}"))];
        for (int i = 0; i < 140; i++)
        {
            await AskAsync(strangers[i % strangers.Length], $"{i} ".PadRight(64 * 1024, 'x'));
        }

        List<ReceivedAsk> asks = await AsksAsync();
        Assert.Equal("the bank's", asks[0].Ask);
        Assert.InRange(asks.Sum(ask => ask.Ask.Length), 7 << 20, 8 << 20);
    }

    [Fact]
    public async Task Ask_LongerThan64KiB_IsRefused()
    {
        await AskAsync(_bank.Client, new string('é', 32 * 1024));
        Assert.Equal("INVALID_REQUEST", await Device.RefusalOf(() => AskAsync(_bank.Client, new string('é', (32 * 1024) + 1))));
    }

    [Fact]
    public async Task Asks_MoreThanTheLimitOfWrites_AreOverloaded()
    {
        using var folder = new VaultFolder();
        string[] limits = ["limits:account_writes_per_minute=1", "limits:account_writes_burst=1"];
        await using ServedVault vault = await ServedVault.StartAsync(folder, new TestClock(), limits);
        await new Device(vault.ClientFor("anna"), _anna.Person).BeginAsync();
        Stub bank = vault.ClientFor("bank");
        await AskAsync(bank, "first");
        Assert.Equal("OVERLOADED", await Device.RefusalOf(() => AskAsync(bank, "second")));
    }

    [Fact]
    public async Task GetKeys_OfAnotherAccount_AreAsItsOwnerSignedThem()
    {
        var request = new GetKeysRequest
        {
            VaultId = Person.Vault.Value,
            Iss = _bank.Person.Account.Issuer,
            Sub = "bank",
        };
        Assert.Equal(_bank.Person.Account, _bank.Person.Contact.Check((await _anna.Client.GetKeysAsync(request)).Keys).Account);
        request.Sub = "nobody";
        Assert.Equal("RECORD_NOT_FOUND", await Device.RefusalOf(async () => await _anna.Client.GetKeysAsync(request)));
    }

    private Task<AskResponse> AskAsync(Stub asker, string ask) => Device.AskAsync(asker, _anna.Person, ask);

    private async Task<List<ReceivedAsk>> AsksAsync() =>
        [.. (await _anna.OpenAsync()).Where(part => part.Ask is not null).Select(part => part.Ask)];

    private static Task<string> RefusalOf(Device reader, Stored stored, string signed) =>
        Device.RefusalOf(() => reader.ReadAsync(stored.Attribute, signed: signed));
}
