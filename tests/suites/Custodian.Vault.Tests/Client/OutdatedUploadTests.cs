using Custodian.Vault.Accounts;
using Custodian.Vault.Tests.Service;

namespace Custodian.Vault.Tests.Client;

/// <summary>An upload broke off, and the user forgot it. Meanwhile the vault has something newer.</summary>
public sealed class OutdatedUploadTests : VaultUserTests
{
    private readonly string _folder = Directory.CreateTempSubdirectory("vault-uploads").FullName;
    private readonly ShiftedClock _clock = new();
    private VaultOptions _options = null!;
    private VaultClient _laptop = null!;

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        _options = _people.Vault.OptionsFor("anna") with { UploadFolder = _folder, MaxRetries = 0, TimeProvider = _clock };
        _laptop = await VaultClient.OpenAsync(People.RootOf("anna"), _options);
    }

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        _laptop.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    /// <summary>In March, the app finds an upload from Monday. On Tuesday, the user stored a corrected file, or removed the item.</summary>
    [Theory]
    [InlineData(UploadState.Superseded, "2: corrected")]
    [InlineData(UploadState.Removed, "")]
    public async Task Resume_OfAnOutdatedUpload_LeavesItToTheUser(UploadState state, string left)
    {
        VaultItem payslip = await BreakVersionAsync();
        await (state == UploadState.Removed ? _laptop.RemoveAsync(payslip.Id) : PutVersionAsync(payslip, "corrected"));

        Assert.Empty(await _laptop.ResumeAsync());

        Assert.Equal(left, await DescribeAsync());
        WaitingUpload waiting = Assert.Single(_laptop.ListWaitingUploads());
        Assert.Equal(("Payslip", 5L, state), (waiting.Card.Name, waiting.Size, waiting.State));
    }

    /// <summary>The laptop has not heard of the phone's version yet, and its clock is ahead of the phone's.</summary>
    [Fact]
    public async Task Resume_AfterADeviceWithASlowerClockStoredAVersion_LeavesItToTheUser()
    {
        _clock.Advance(TimeSpan.FromDays(1));
        VaultItem payslip = await BreakVersionAsync();
        await _anna.RefreshAsync();
        await _anna.PutVersionAsync(payslip.Id, new MemoryStream("corrected"u8.ToArray()), payslip.Card);

        Assert.Empty(await _laptop.ResumeAsync());

        Assert.Equal("2: corrected", await DescribeAsync());
    }

    [Fact]
    public async Task ResumeUploads_OfAnOutdatedOne_MakesItTheNewestVersion()
    {
        await PutVersionAsync(await BreakVersionAsync(), "corrected");
        await _laptop.ResumeUploadsAsync(_laptop.ListWaitingUploads());
        Assert.Equal("3: wrong", await DescribeAsync());
        Assert.Empty(Directory.GetFiles(_folder));
    }

    /// <summary>The connection was bad all day.</summary>
    [Fact]
    public async Task Resume_OfTwoVersionsOfOneItem_StoresTheLaterOneAndKeepsTheOtherUntilItIsDropped()
    {
        await BreakAsync(await BreakVersionAsync(), "corrected");

        await _laptop.ResumeAsync();

        Assert.Equal("2: corrected", await DescribeAsync());
        WaitingUpload earlier = Assert.Single(_laptop.ListWaitingUploads());
        Assert.True(_laptop.DropUpload(earlier));
        Assert.False(_laptop.DropUpload(earlier));
        Assert.Empty(Directory.GetFiles(_folder));
    }

    /// <summary>Without the account's keys, nobody could see or drop it later.</summary>
    [Fact]
    public async Task DeleteAccount_WithAWaitingUpload_DeletesThatToo()
    {
        await BreakVersionAsync();
        await _laptop.DeleteAccountAsync();
        Assert.Empty(Directory.GetFiles(_folder));
    }

    /// <summary>Its file does not say which version was the newest.</summary>
    [Theory]
    [InlineData(false, "2: wrong")]
    [InlineData(true, "2: corrected")]
    public async Task Resume_OfAnUploadThatAnEarlyReleaseBegan_GoesByItsTime(bool isCorrected, string left)
    {
        VaultItem payslip = await BreakVersionAsync();
        if (isCorrected)
        {
            await PutVersionAsync(payslip, "corrected");
        }

        string file = Assert.Single(Directory.GetFiles(_folder, "*.put"));
        using (VaultSession session = await AccountOpening.OpenAsync(People.RootOf("anna"), _options, default))
        using (PendingPut put = PendingPut.Open(await File.ReadAllTextAsync(file), session)!)
        {
            await File.WriteAllTextAsync(file, (put with { Newest = 0 }).Seal(session));
        }

        await _laptop.ResumeAsync();

        Assert.Equal(left, await DescribeAsync());
    }

    private async Task<VaultItem> BreakVersionAsync()
    {
        VaultItem payslip = await People.PutAsync(_laptop, "Payslip", "January");
        await BreakAsync(payslip, "wrong");
        return payslip;
    }

    private async Task BreakAsync(VaultItem item, string text)
    {
        _clock.Advance(TimeSpan.FromMinutes(1));
        _people.Vault.Script.RefuseUploads.Enqueue(RefusalReason.Overloaded);
        await Assert.ThrowsAsync<VaultException>(() => PutVersionAsync(item, text));
    }

    private Task<VaultItem> PutVersionAsync(VaultItem item, string text) =>
        _laptop.PutVersionAsync(item.Id, new MemoryStream(Encoding.UTF8.GetBytes(text)), item.Card);

    private async Task<string> DescribeAsync() =>
        _laptop.List() is [var item] ? $"{item.Version}: {await People.ReadAsync(_laptop, item)}" : "";
}
