using System.Text.Json;
using Custodian.Client.Tests.Cli;
using Custodian.Vault.Tests.Client;
using Custodian.Vault.Tests.Service;

namespace Custodian.Vault.Tests.Story;

/// <summary>A person reaches the limits of the real service.</summary>
public sealed class FullVaultTests : IAsyncLifetime
{
    private const int Mebibyte = 1 << 20;

    private readonly VaultFolder _folder = new();
    private ServedVault _vault = null!;

    public async ValueTask InitializeAsync() =>
        _vault = await ServedVault.StartAsync(_folder, clock: null, "quota:version_mib=1", "quota:account_mib=2", "quota:attributes=2");

    public async ValueTask DisposeAsync()
    {
        await _vault.DisposeAsync();
        _folder.Dispose();
    }

    [Fact]
    public async Task Put_OneByteOverTheLimit_IsRefusedBeforeAnythingIsRead()
    {
        using VaultClient anna = await OpenAsync();
        using var data = new MemoryStream(new byte[anna.Quota.LargestContent + 1]);

        VaultException refused = await Assert.ThrowsAsync<VaultException>(() => anna.PutAsync(data, new VaultCard("Film")));

        Assert.Equal((VaultFailure.TooLarge, VaultCause.ContentTooLarge, 0L), (refused.Failure, refused.Cause, data.Position));
        data.Position = 1;
        await anna.PutAsync(data, new VaultCard("Film"));
    }

    [Fact]
    public async Task Put_OfAStreamOfUnknownLength_EndsSoonAfterTheLimit()
    {
        using VaultClient anna = await OpenAsync();
        using var data = new Pipe(new byte[4 * Mebibyte]);

        VaultException refused = await Assert.ThrowsAsync<VaultException>(() => anna.PutAsync(data, new VaultCard("Film")));

        Assert.Equal(VaultCause.ContentTooLarge, refused.Cause);
        Assert.InRange(data.Position, 0, 2 * Mebibyte);
    }

    [Fact]
    public async Task Put_OldVersionsFillTheVault_SaysSoAndFitsAfterOneIsRemoved()
    {
        using CustodyWithVault anna = new(_vault.OptionsFor("anna"), "anna");
        string[] put = ["put", anna.Folder.Write("scan.pdf", new string('s', 800 * 1024)), "--name", "Scan"];
        await anna.DoAsync(put);
        await anna.DoAsync(put);

        (int status, _, string messages) = await anna.SayAsync(put);

        Assert.Equal(1, status);
        Assert.Contains("1.6 MiB of 2 MiB are used", messages, StringComparison.Ordinal);
        Assert.Contains("old versions take 804", messages, StringComparison.Ordinal);
        Assert.Contains("custody vault list --versions", messages, StringComparison.Ordinal);

        await anna.DoAsync("remove", "Scan", "--version", "1", "--yes");
        JsonElement quota = (await anna.DoAsync("list")).GetProperty("quota");
        Assert.Equal((2 * Mebibyte, 0), (quota.GetProperty("limit").GetInt32(), quota.GetProperty("old_versions").GetInt32()));
        Assert.Equal(3, (await anna.DoAsync(put)).GetProperty("version").GetInt32());
    }

    [Fact]
    public async Task Put_AnotherDeviceHasMadeRoom_IsStored()
    {
        using VaultClient phone = await OpenAsync();
        VaultItem scan = await PutScanAsync(phone);
        await PutScanAsync(phone);
        using VaultClient laptop = await OpenAsync();
        await laptop.RemoveAsync(scan.Id);

        await PutScanAsync(phone);

        Assert.Equal(2, phone.List().Count);
    }

    [Fact]
    [Trait("Stage", "vault")]
    public async Task Put_OneItemTooMany_DoesNotBlameTheirSize()
    {
        using VaultClient anna = await OpenAsync();
        await People.PutAsync(anna, "Passport", "P123");
        await People.PutAsync(anna, "Address", "1 New Road");

        VaultException full = await Assert.ThrowsAsync<VaultException>(() => People.PutAsync(anna, "Diary", "secret"));

        Assert.Equal(VaultCause.AccountFull, full.Cause);
        Assert.Contains("as many items", full.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task RemoveOldVersions_OfOneThatIsShared_EndsItsGrantAndKeepsTheNewest()
    {
        using VaultClient anna = await OpenAsync();
        using VaultClient bank = await OpenAsync("bank");
        (_, VaultContact asReader) = await People.IntroduceAsync(anna, bank);
        VaultItem passport = await People.PutAsync(anna, "Passport", "P123");
        await anna.ShareAsync(passport.Id, asReader, People.Words, People.Tomorrow);
        await anna.PutVersionAsync(passport.Id, new MemoryStream("P456"u8.ToArray()), passport.Card);

        await Assert.ThrowsAsync<ArgumentException>(() => anna.RemoveOldVersionsAsync(passport.Id, [1, 2]));
        await anna.RemoveOldVersionsAsync(passport.Id, [1]);

        using VaultClient laptop = await OpenAsync();
        Assert.Empty(laptop.ListOldVersions());
        Assert.NotNull(Assert.Single(laptop.Shares).Withdrawn);
        Assert.Equal("P456", await People.ReadAsync(laptop, passport));
    }

    [Theory]
    [InlineData(4152)]
    [InlineData(Mebibyte)]
    [InlineData(Mebibyte + 10)]
    [InlineData(Mebibyte + 5000)]
    [InlineData(256 * Mebibyte)]
    public void LargestIn_AnyLimit_IsTheLastLengthThatFits(long limit) =>
        Assert.InRange(limit, Content.SizeOf(Content.LargestIn(limit)), Content.SizeOf(Content.LargestIn(limit) + 1) - 1);

    private static Task<VaultItem> PutScanAsync(VaultClient device) =>
        device.PutAsync(new MemoryStream(new byte[800 * 1024]), new VaultCard("Scan"));

    private Task<VaultClient> OpenAsync(string user = "anna") => VaultClient.OpenAsync(People.RootOf(user), _vault.OptionsFor(user));

    private sealed class Pipe(byte[] data) : MemoryStream(data)
    {
        public override bool CanSeek => false;
    }
}
