using Custodian.Vault.Accounts;
using Custodian.Vault.Tests.Service;

namespace Custodian.Vault.Tests.Client;

/// <summary>An upload broke off, and the user forgot it. Meanwhile the vault has something newer.</summary>
public sealed class OutdatedUploadTests : VaultUserTests, IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("vault-uploads").FullName;
    private readonly ShiftedClock _clock = new();
    private VaultOptions _options = null!;
    private VaultClient _laptop = null!;

    public override async Task InitializeAsync()
    {
        await base.InitializeAsync();
        _options = _people.Vault.OptionsFor("anna") with { UploadFolder = _folder, MaxRetries = 0, TimeProvider = _clock };
        _laptop = await VaultClient.OpenAsync(People.RootOf("anna"), _options);
    }

    public void Dispose()
    {
        _laptop.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    /// <summary>In March, the app finds an upload from Monday. On Tuesday, the user stored a corrected file, or removed the thing.</summary>
    [Theory]
    [InlineData(false, "2: corrected")]
    [InlineData(true, "")]
    public async Task Resume_OfAnOutdatedUpload_LeavesItToTheUser(bool isRemoved, string left)
    {
        VaultItem payslip = await BreakVersionAsync();
        await (isRemoved ? _laptop.RemoveAsync(payslip.Id) : PutVersionAsync(payslip, "corrected"));

        VaultException outdated = await Assert.ThrowsAsync<VaultException>(() => _laptop.ResumeAsync());

        Assert.Equal(VaultFailure.Outdated, outdated.Failure);
        Assert.Contains("Payslip", outdated.Message, StringComparison.Ordinal);
        Assert.Equal(left, await DescribeAsync());
        Assert.NotEmpty(Directory.GetFiles(_folder));
    }

    [Theory]
    [InlineData(OutdatedUploads.Store, "3: wrong")]
    [InlineData(OutdatedUploads.Forget, "2: corrected")]
    public async Task ResumeAll_OfAnOutdatedUpload_DoesWhatTheUserDecided(OutdatedUploads decision, string left)
    {
        await PutVersionAsync(await BreakVersionAsync(), "corrected");
        await _laptop.ResumeAllAsync(decision);
        Assert.Equal(left, await DescribeAsync());
        Assert.Empty(Directory.GetFiles(_folder));
    }

    /// <summary>The connection was bad all day. The first upload must not make the second one look old, also not at a later start.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Resume_OfTwoVersionsOfOneThing_StoresTheNewestLast(bool breaksAgain)
    {
        VaultItem payslip = await BreakVersionAsync();
        Array.ForEach(Directory.GetFiles(_folder), file => File.SetLastWriteTimeUtc(file, File.GetLastWriteTimeUtc(file).AddMinutes(-1)));
        await BreakAsync(payslip, "corrected");
        if (breaksAgain)
        {
            _people.Vault.Script.OpensLeft = 2;
            await Assert.ThrowsAsync<VaultException>(() => _laptop.ResumeAsync());
            _people.Vault.Script.OpensLeft = int.MaxValue;
            Assert.Equal("2: wrong", await DescribeAsync());
        }

        await _laptop.ResumeAllAsync(OutdatedUploads.Forget);

        Assert.Equal("3: corrected", await DescribeAsync());
    }

    /// <summary>Its file does not say which version was the newest.</summary>
    [Fact]
    public async Task Resume_OfAnUploadThatAnEarlyVersionBegan_StoresIt()
    {
        await BreakVersionAsync();
        string file = Assert.Single(Directory.GetFiles(_folder, "*.put"));
        using (VaultSession session = await Opening.OpenAsync(People.RootOf("anna"), _options, default))
        using (PendingPut put = PendingPut.Open(await File.ReadAllTextAsync(file), session)!)
        {
            await File.WriteAllTextAsync(file, (put with { Newest = 0 }).Seal(session));
        }

        await _laptop.ResumeAsync();

        Assert.Equal("2: wrong", await DescribeAsync());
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
        _people.Vault.Script.BreakUploads.Enqueue(1);
        await Assert.ThrowsAsync<VaultException>(() => PutVersionAsync(item, text));
    }

    private Task<VaultItem> PutVersionAsync(VaultItem item, string text) =>
        _laptop.PutVersionAsync(item.Id, new MemoryStream(Encoding.UTF8.GetBytes(text)), item.Card);

    private async Task<string> DescribeAsync() =>
        _laptop.List() is [var item] ? $"{item.Version}: {await People.ReadAsync(_laptop, item)}" : "";
}
