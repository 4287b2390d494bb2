using Custodian.Vault.Service.Store;
using Custodian.Vault.Tests.Notices;

namespace Custodian.Vault.Tests.Service;

/// <summary>The vault's rules for the halves with which tabs stay unlocked (stay-unlocked.md).</summary>
[Trait("Database", "Both")]
public sealed class TabHalfTests : ServedVaultTests
{
    [Fact]
    public async Task KeepHalf_GivesTheHalfOnlyToItsPerson_UntilItIsEnded()
    {
        Device ben = await BeginAsync("ben");
        (byte[] name, byte[] half) = await _anna.AddHalfAsync();

        Assert.Empty(await ben.KeepHalfAsync(name));
        Assert.Empty(await _anna.KeepHalfAsync(new byte[32]));
        Assert.Equal(32, half.Length);
        Assert.Equal(half, await _anna.KeepHalfAsync(name));

        Assert.Empty(await _anna.KeepHalfAsync(name, keepMs: 0));
        Assert.Equal(0, CountRows());
    }

    [Theory]
    [InlineData(16)]
    [InlineData(-10)]
    public async Task KeepHalf_EachCallExtendsIt_ButNeverByMoreThanFifteenMinutes(int minutes)
    {
        (byte[] name, byte[] half) = await _anna.AddHalfAsync();
        (byte[] brief, _) = await _anna.AddHalfAsync(keepMs: 300_000);
        _clock.Advance(TimeSpan.FromMinutes(8));
        Assert.Empty(await _anna.KeepHalfAsync(brief));
        Assert.Equal(half, await _anna.KeepHalfAsync(name));
        _clock.Advance(TimeSpan.FromMinutes(8));
        Assert.Equal(half, await _anna.KeepHalfAsync(name, uint.MaxValue));

        _clock.DateAhead = TimeSpan.FromMinutes(minutes);

        Assert.Empty(await _anna.KeepHalfAsync(name));
        Assert.Equal(0, CountRows());
    }

    [Fact]
    public async Task Housekeeping_DeletesOnlyTheHalvesThatHaveEnded()
    {
        await _anna.AddHalfAsync(keepMs: 60_000);
        (byte[] name, byte[] half) = await _anna.AddHalfAsync();
        _clock.Advance(TimeSpan.FromMinutes(2));

        await _vault.TidyAsync();

        Assert.Equal(1, CountRows());
        Assert.Equal(half, await _anna.KeepHalfAsync(name));
    }

    [Fact]
    public async Task KeepHalf_OneTooMany_DeletesTheOtherOneThatEndsFirst()
    {
        (byte[] first, _) = await _anna.AddHalfAsync(keepMs: 600_000);
        await Task.WhenAll(Enumerable.Range(1, TabHalfTable.MostOfPerson - 1).Select(_ => _anna.AddHalfAsync()));

        (byte[] name, byte[] half) = await _anna.AddHalfAsync(keepMs: 500_000);

        Assert.Equal(TabHalfTable.MostOfPerson, CountRows());
        Assert.Empty(await _anna.KeepHalfAsync(first));
        Assert.Equal(half, await _anna.KeepHalfAsync(name));
    }

    [Fact]
    public async Task Halves_OfOnePerson_EndWithTheirLogins_TheirRoot_AndTheirAccount()
    {
        await (await BeginAsync("ben")).AddHalfAsync();
        await _anna.AddHalfAsync();
        await _anna.ApplyAsync(_anna.Next());
        Assert.Equal(2, CountRows());
        Device owner = _vault.LogInAt(LoginCalls.Earlier());
        Func<Task>[] endings =
        [
            owner.EndLoginsAsync,
            owner.EndLoginsAsync,
            () => _anna.ApplyAsync(_anna.Next() with { FormerKeyring = ObjectHash.Of("former") }, "former"),
            () => _anna.ApplyAsync(_anna.Next() with { ForgetKeyrings = true }),
            () => _anna.ApplyAsync(_anna.Next() with { DeleteAccount = true }),
        ];

        foreach (Func<Task> end in endings)
        {
            await _anna.AddHalfAsync();
            await end();
            Assert.Equal(1, CountRows());
        }

        Assert.Equal("RECORD_NOT_FOUND", await Device.RefusalOf(() => _anna.AddHalfAsync()));
    }

    [Theory]
    [InlineData(31, 32, 1000)]
    [InlineData(32, 33, 1000)]
    [InlineData(32, 32, 0)]
    public async Task KeepHalf_ThatIsMalformed_IsRefusedAndStoresNothing(int name, int half, uint keepMs)
    {
        Assert.Equal("INVALID_REQUEST", await Device.RefusalOf(() => _anna.KeepHalfAsync(new byte[name], keepMs, new byte[half])));
        Assert.Equal(0, CountRows());
    }

    private long CountRows() => _folder.Database.Read(sql => sql.Number("SELECT count(*) FROM tab_halves"));
}
