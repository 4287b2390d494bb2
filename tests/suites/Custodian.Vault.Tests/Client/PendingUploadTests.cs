namespace Custodian.Vault.Tests.Client;

/// <summary>Ciphertexts that a device keeps until their upload has ended.</summary>
public sealed class PendingUploadTests : IAsyncLifetime
{
    private readonly string _folder = Directory.CreateTempSubdirectory("vault-uploads").FullName;
    private People _people = null!;
    private VaultClient _anna = null!;

    public async ValueTask InitializeAsync()
    {
        _people = await People.StartAsync();
        VaultOptions options = _people.Vault.OptionsFor("anna") with { UploadFolder = _folder, MaxRetries = 0 };
        _anna = await VaultClient.OpenAsync(People.RootOf("anna"), options);
    }

    public async ValueTask DisposeAsync()
    {
        _anna.Dispose();
        await _people.DisposeAsync();
        Directory.Delete(_folder, recursive: true);
    }

    /// <summary>The person makes room and stores it again. Resume must not store it a second time.</summary>
    [Theory]
    [InlineData(RefusalReason.TooLarge)]
    [InlineData(RefusalReason.QuotaExceeded)]
    public async Task Put_ThatTheVaultHasNoRoomFor_LeavesNothingOnTheDevice(RefusalReason reason)
    {
        _people.Vault.Script.RefuseUploads.Enqueue(reason);
        VaultException refused = await Assert.ThrowsAsync<VaultException>(() => People.PutAsync(_anna, "Film", "long"));
        Assert.Equal(VaultFailure.TooLarge, refused.Failure);
        Assert.Empty(Directory.GetFiles(_folder));
    }

    /// <summary>A change of the account on another device can delete an upload that goes on.</summary>
    [Theory]
    [InlineData(3, 1)]
    [InlineData(4, 0)]
    public async Task Put_WhoseUploadIsDeleted_BeginsItAgainSomeTimes(int deletions, int stored)
    {
        Enumerable.Repeat(RefusalReason.Changed, deletions).ToList().ForEach(_people.Vault.Script.RefuseUploads.Enqueue);
        VaultException? failure = (VaultException?)await Record.ExceptionAsync(() => People.PutAsync(_anna, "Film", "long"));
        Assert.Equal(stored, _anna.List().Count);
        Assert.Equal(stored == 0 ? VaultFailure.Contended : null, failure?.Failure);
    }

    /// <summary>Another device may have replaced the root and all keys while this one was off.</summary>
    [Fact]
    public async Task Resume_AfterTheRootAndAllKeysWereReplaced_StoresTheFile()
    {
        _people.Vault.Script.BreakUploads.Enqueue(1);
        await Assert.ThrowsAsync<VaultException>(() => People.PutAsync(_anna, "Film", "text"));
        byte[] next = People.RootOf("anna's new key");
        VaultClient laptop = await _people.DeviceOf("anna");
        await laptop.ChangeRootAsync(next);
        await laptop.SettleRootAsync(next);
        await laptop.ReplaceKeysAsync();

        VaultOptions options = _people.Vault.OptionsFor("anna") with { UploadFolder = _folder };
        using VaultClient again = await VaultClient.OpenAsync(next, options);

        Assert.Equal("Film", Assert.Single(await again.ResumeAsync()).Card.Name);
        Assert.Empty(Directory.GetFiles(_folder));
    }

    /// <summary>There are no keys then, until the first Change begins a new account.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Resume_OfAnUploadFromAfterTheAccountWasDeleted_StoresTheFile(bool isRestarted)
    {
        await _anna.DeleteAccountAsync();
        _people.Vault.Script.BreakUploads.Enqueue(1);
        await Assert.ThrowsAsync<VaultException>(() => People.PutAsync(_anna, "Film", "text"));

        VaultOptions options = _people.Vault.OptionsFor("anna") with { UploadFolder = _folder };
        using VaultClient? again = isRestarted ? await VaultClient.OpenAsync(People.RootOf("anna"), options) : null;

        Assert.Equal("Film", Assert.Single(await (again ?? _anna).ResumeAsync()).Card.Name);
        Assert.Empty(Directory.GetFiles(_folder));
    }

    [Theory]
    [InlineData(RefusalReason.TooLarge, 0)]
    [InlineData(RefusalReason.QuotaExceeded, 1)]
    public async Task Resume_WithOneThatTheVaultHasNoRoomFor_StoresTheOthersAndKeepsWhatMayFitLater(RefusalReason reason, int kept)
    {
        await BreakTwoAsync();
        _people.Vault.Script.RefuseUploads.Enqueue(reason);
        VaultException refused = await Assert.ThrowsAsync<VaultException>(() => _anna.ResumeAsync());
        Assert.Equal(VaultFailure.TooLarge, refused.Failure);
        Assert.Single(_anna.List());
        Assert.Equal(kept, (await _anna.ResumeAsync()).Count);
        Assert.Empty(Directory.GetFiles(_folder));
    }

    /// <summary>After a power cut, a file can lack data that the disk had not written yet.</summary>
    [Fact]
    public async Task Resume_WithADamagedFile_ForgetsItAndStoresTheOthers()
    {
        await BreakTwoAsync();
        await using (FileStream damaged = File.OpenWrite(Ciphertexts[0]))
        {
            damaged.SetLength(damaged.Length / 2);
        }

        await Assert.ThrowsAsync<VaultException>(() => _anna.ResumeAsync());

        Assert.Single(_anna.List());
        Assert.Empty(Directory.GetFiles(_folder));
    }

    [Fact]
    public async Task Resume_WithOneThatTheVaultRefuses_StoresTheOthers()
    {
        await BreakTwoAsync();
        _people.Vault.Script.RefuseUploads.Enqueue(RefusalReason.InvalidRequest);

        await Assert.ThrowsAsync<VaultException>(() => _anna.ResumeAsync());

        Assert.Single(_anna.List());
        Assert.Single(Ciphertexts);
    }

    private string[] Ciphertexts => [.. Directory.GetFiles(_folder).Where(file => !file.EndsWith(".put", StringComparison.Ordinal))];

    private async Task BreakTwoAsync()
    {
        foreach (string name in new[] { "Film", "Passport" })
        {
            _people.Vault.Script.RefuseUploads.Enqueue(RefusalReason.Overloaded);
            await Assert.ThrowsAsync<VaultException>(() => People.PutAsync(_anna, name, "text"));
        }
    }
}
