using Custodian.Vault.Protocol.Wire;
using Custodian.Vault.Service.Rules;
using Custodian.Vault.Tests.Notices;
using Custodian.Vault.Tests.Sheets;
using Grpc.Core;

namespace Custodian.Vault.Tests.Service;

/// <summary>The vault's rules for the index of folders, names and the trash (folders.md section 4).</summary>
[Trait("Database", "Both")]
public sealed class IndexTests : ServedVaultTests
{
    [Fact]
    public async Task PutIndex_AfterTheStoredOne_ReplacesIt_AndAfterAnyOtherIsChanged()
    {
        Assert.Equal(new GetIndexResponse(), await _anna.GetIndexAsync([]));
        Assert.Equal("CHANGED", await Device.RefusalOf(() => _anna.AddIndexAsync(previous: [1])));
        byte[] first = await _anna.AddIndexAsync();
        byte[] second = await _anna.AddIndexAsync(first);

        await _anna.PutIndexAsync(second, first);
        Assert.Equal("CHANGED", await Device.RefusalOf(() => _anna.PutIndexAsync(first)));
        Assert.Equal("CHANGED", await Device.RefusalOf(() => _anna.AddIndexAsync(first)));

        Assert.Equal(second, (await _anna.GetIndexAsync(SHA256.HashData(first))).Index);
        GetIndexResponse known = await _anna.GetIndexAsync(SHA256.HashData(second));
        Assert.Equal(SHA256.HashData(second), known.Sha256);
        Assert.Empty(known.Index);
        Assert.Empty(await (await BeginAsync("ben")).ReadIndexAsync());
    }

    [Fact]
    public async Task PutIndex_FromFourDevicesAtOnce_StoresExactlyOne()
    {
        byte[] first = await _anna.AddIndexAsync();
        Task<byte[]>[] puts = [.. Enumerable.Range(0, 4).Select(_ => _anna.AddIndexAsync(first))];

        await Assert.ThrowsAsync<RpcException>(() => Task.WhenAll(puts));

        Assert.Equal(await Assert.Single(puts, put => put.IsCompletedSuccessfully), await _anna.ReadIndexAsync());
        Assert.All(await Task.WhenAll(puts.Where(put => put.IsFaulted).Select(put => Device.RefusalOf(() => put))), reason =>
            Assert.Equal("CHANGED", reason)
        );
    }

    [Fact]
    public async Task PutIndex_ThatIsWrong_IsRefusedAndStoresNothing()
    {
        var stranger = new Device(_vault.ClientFor("ben"), new Person("ben"));
        string forBen = new IndexUpdate(stranger.Person.Account, ObjectHash.Of([1]), null).Sign(_anna.Person.Signing);

        Assert.Equal("RECORD_NOT_FOUND", await Device.RefusalOf(() => stranger.AddIndexAsync()));
        Assert.Equal("BAD_SIGNATURE", await Device.RefusalOf(() => WithOtherKeys().AddIndexAsync()));
        Assert.Equal("TOO_LARGE", await Device.RefusalOf(() => _anna.AddIndexAsync(length: IndexUpdate.MaxIndexBytes + 1)));
        Assert.Equal("INVALID_REQUEST", await Device.RefusalOf(() => _anna.SendIndexAsync(forBen, [1])));
        Assert.Equal("INVALID_REQUEST", await Device.RefusalOf(() => _anna.SendIndexAsync(_anna.Person.SignUpdate([1]), [2])));
        Assert.Equal("INVALID_REQUEST", await Device.RefusalOf(() => _anna.PutIndexAsync([])));
        Assert.Equal("INVALID_REQUEST", await Device.RefusalOf(() => _anna.GetIndexAsync([1])));
        Assert.Empty(await _anna.ReadIndexAsync());
    }

    [Fact]
    public async Task Index_OfTheLargestSize_TakesNoQuota_CancelsNoReset_AndOutlastsTheRoot()
    {
        long resetMs = await _anna.AskForResetAsync();
        Protocol.Wire.AccountState before = (await _anna.OpenAsync())[0].State;

        byte[] index = await _anna.AddIndexAsync(length: IndexUpdate.MaxIndexBytes);

        Protocol.Wire.AccountState after = (await _anna.OpenAsync())[0].State;
        Assert.Equal((before.Counter, before.Quota, resetMs), (after.Counter, after.Quota, after.ResetMs));
        await _anna.ApplyAsync(_anna.Next() with { ForgetKeyrings = true });
        Assert.Equal(SHA256.HashData(index), SHA256.HashData(await _anna.ReadIndexAsync()));
    }

    [Fact]
    public async Task Index_GoesAsideAndComesBackWithItsAccount_AndIsDeletedWithIt()
    {
        using var pass = new HeldPass();
        await pass.AddAsync(_anna);
        byte[] annas = await _anna.AddIndexAsync();
        await _anna.AskForResetAsync();
        _clock.Advance(AccountHead.ResetTime + TimeSpan.FromDays(1));

        Device successor = await WithOtherKeys().BeginAsync();
        Assert.Empty(await successor.ReadIndexAsync());
        await successor.AddIndexAsync();
        Assert.Equal(annas, await pass.At(_vault, _anna, _clock).ReadIndexAsync());

        await _anna.ApplyAsync(_anna.Next());
        Assert.Equal(annas, await _anna.ReadIndexAsync());

        await _anna.ApplyAsync(_anna.Next() with { DeleteAccount = true });
        Assert.Empty(await _anna.ReadIndexAsync());
        Assert.Equal(1, _folder.Database.Read(sql => sql.Number("SELECT count(*) FROM indexes")));
    }
}
