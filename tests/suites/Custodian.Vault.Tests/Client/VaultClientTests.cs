namespace Custodian.Vault.Tests.Client;

/// <summary>A person uses the SDK with a vault in this process, over gRPC.</summary>
public sealed class VaultClientTests : VaultUserTests
{
    [Fact]
    public async Task Open_WithAnotherRootSecret_SaysSo()
    {
        VaultException wrong = await Assert.ThrowsAsync<VaultException>(() => _people.DeviceOf("anna", root: People.RootOf("eve")));
        Assert.Equal(VaultFailure.WrongRoot, wrong.Failure);
        await Assert.ThrowsAsync<ArgumentOutOfRangeException>(() => _people.DeviceOf("anna", root: Encoding.UTF8.GetBytes("a passphrase")));
    }

    [Fact]
    public async Task PutVersion_OnTwoDevicesAtOnce_KeepsBothVersions()
    {
        VaultItem first = await People.PutAsync(_anna, "Address", "1 Old Road");
        VaultClient laptop = await _people.DeviceOf("anna");
        Task<VaultItem> Put(VaultClient device, string text) =>
            device.PutVersionAsync(first.Id, new MemoryStream(Encoding.UTF8.GetBytes(text)), first.Card);

        VaultItem[] both = await Task.WhenAll(Put(_anna, "2 New Road"), Put(laptop, "3 New Road"));
        Assert.Equal([2u, 3u], both.Select(item => item.Version).Order());
        await _anna.RefreshAsync();
        await laptop.RefreshAsync();
        Assert.Equal(_anna.List(), laptop.List());
        Assert.Equal(3u, Assert.Single(_anna.List()).Version);
    }

    [Fact]
    public async Task Put_WhileTheConnectionBreaks_GoesOnWithTheSameCiphertext()
    {
        byte[] data = new Draws("film").Bytes(5_000_000);
        _people.Vault.Script.BreakUploads.Enqueue(1_000_000);
        _people.Vault.Script.BreakUploads.Enqueue(2_000_000);
        _people.Vault.Script.BreakReads.Enqueue(1_500_000);
        VaultItem film = await _anna.PutAsync(new MemoryStream(data), new VaultCard("Film"));
        Assert.InRange(_people.Vault.Script.Uploaded, data.Length, data.Length + 10_000);
        using var read = new MemoryStream();
        await _anna.GetAsync(film.Id, read);
        Assert.Equal(data, read.ToArray());
    }

    /// <summary>The store is only the device's memory. The vault has applied the Change by then.</summary>
    [Fact]
    public async Task Change_DiskOfTheDeviceIsFull_IsMadeAndTold()
    {
        await using People people = await People.StartAsync();
        VaultClient anna = await people.DeviceOf("anna", new FullStore());

        VaultItem stored = await People.PutAsync(anna, "Passport", "a scan");

        Assert.Equal("no space left", anna.StoreError?.Message);
        Assert.Equal("a scan", await People.ReadAsync(await people.DeviceOf("anna"), stored));
    }

    [Fact]
    public async Task Put_RequestsArriveEmpty_AreSentAgainWithoutUsingARetryButNotForEver()
    {
        using VaultClient device = await VaultClient.OpenAsync(
            People.RootOf("anna"),
            _people.Vault.OptionsFor("anna") with
            {
                MaxRetries = 0,
            }
        );
        byte[] data = new Draws("film").Bytes(3_000_000);

        _people.Vault.Script.WrongUploadFields.Enqueue("start");
        Assert.Equal(data.Length, (await device.PutAsync(new MemoryStream(data), new VaultCard("Film"))).Size);
        Assert.Empty(_people.Vault.Script.WrongUploadFields);

        Enumerable.Repeat("start", 100).ToList().ForEach(_people.Vault.Script.WrongUploadFields.Enqueue);
        await Assert.ThrowsAsync<VaultException>(() => device.PutAsync(new MemoryStream(data), new VaultCard("Sequel")));
    }

    /// <summary>The vault refuses only once, so a second try would succeed.</summary>
    [Theory]
    [InlineData("start.size")]
    [InlineData("data")]
    public async Task Put_TheVaultRefusesAnotherField_IsNotSentAgain(string field)
    {
        VaultClient device = await _people.DeviceOf("anna");
        _people.Vault.Script.WrongUploadFields.Enqueue(field);

        VaultException refused = await Assert.ThrowsAsync<VaultException>(() =>
            device.PutAsync(new MemoryStream(new Draws("film").Bytes(3_000_000)), new VaultCard("Film"))
        );

        Assert.Equal(field, refused.Outcome?.Refusal?.Field);
    }

    [Fact]
    public async Task Resume_AfterTheAppWasClosed_GoesOnWithTheSameCiphertext()
    {
        string folder = Path.Combine(Directory.CreateTempSubdirectory("vault-uploads").FullName, "uploads");
        VaultOptions options = _people.Vault.OptionsFor("anna") with { UploadFolder = folder, MaxRetries = 0 };
        byte[] data = new Draws("film").Bytes(3_000_000);
        using (VaultClient device = await VaultClient.OpenAsync(People.RootOf("anna"), options))
        {
            _people.Vault.Script.BreakUploads.Enqueue(2_000_000);
            VaultException broken = await Assert.ThrowsAsync<VaultException>(() =>
                device.PutAsync(new MemoryStream(data), new VaultCard("Film"))
            );
            Assert.True(broken.IsTransient);
            Assert.Empty(device.List());
        }

        using VaultClient again = await VaultClient.OpenAsync(People.RootOf("anna"), options);
        VaultItem film = Assert.Single(await again.ResumeAsync());
        Assert.InRange(_people.Vault.Script.Uploaded, data.Length, data.Length + 10_000);
        using var read = new MemoryStream();
        await again.GetAsync(film.Id, read);
        Assert.Equal(data, read.ToArray());
        Assert.Empty(Directory.GetFiles(folder));
        Assert.Empty(await again.ResumeAsync());
        Directory.Delete(Path.GetDirectoryName(folder)!, recursive: true);
    }

    [Fact]
    public async Task Input_ThatNoDeviceCouldReadAgain_IsRefusedAtOnce()
    {
        string tooLong = new('a', 1001);
        await Assert.ThrowsAsync<ArgumentException>(() => People.PutAsync(_anna, "", "text"));
        await Assert.ThrowsAsync<ArgumentException>(() => People.PutAsync(_anna, tooLong, "text"));
        await Assert.ThrowsAsync<ArgumentException>(() => _anna.AddContactAsync(tooLong, _anna.Invitation));
        Assert.Empty((await _people.DeviceOf("anna")).List());
    }

    [Fact]
    public async Task Share_WithSomebodyUnknown_IsRefused()
    {
        await _people.DeviceOf("bank");
        VaultItem passport = await People.PutAsync(_anna, "Passport", "P123");
        var stranger = new VaultContact("The bank", "https://login.test", "bank");
        VaultException refused = await Assert.ThrowsAsync<VaultException>(() =>
            _anna.ShareAsync(passport.Id, stranger, People.Words, People.Tomorrow)
        );
        Assert.Equal(VaultFailure.NotFound, refused.Failure);
    }

    [Fact]
    public async Task Ask_FromAContact_IsShownByTheirName()
    {
        VaultClient bank = await _people.DeviceOf("bank");
        VaultClient eve = await _people.DeviceOf("eve");
        (VaultContact asOwner, _) = await People.IntroduceAsync(_anna, bank);
        await bank.AskAsync(asOwner, "passport", People.Words);
        await eve.AskAsync(await eve.AddContactAsync("Anna", _anna.Invitation), "passport", People.Words);
        await _anna.RefreshAsync();
        VaultAsk ask = Assert.Single(await _anna.AsksAsync());
        Assert.Equal(("The bank", "passport", People.Words), (ask.From.Name, ask.Kind, ask.Consent));
    }

    [Fact]
    public async Task ReplaceKeys_AfterATheft_EndsGrantsAndKeepsTheContents()
    {
        VaultClient bank = await _people.DeviceOf("bank");
        (_, VaultContact asReader) = await People.IntroduceAsync(_anna, bank);
        VaultItem passport = await People.PutAsync(_anna, "Passport", "P123");
        await _anna.ShareAsync(passport.Id, asReader, People.Words, People.Tomorrow);
        string invitation = _anna.Invitation;
        await _anna.ReplaceKeysAsync();

        Assert.NotEqual(invitation, _anna.Invitation);
        Assert.NotNull(Assert.Single(_anna.Shares).Withdrawn);
        Assert.Equal("P123", await People.ReadAsync(await _people.DeviceOf("anna"), passport));
        await _anna.AddContactAsync(asReader.Name, bank.Invitation);
        await _anna.ShareAsync(passport.Id, asReader, People.Words, People.Tomorrow);
        await bank.AddContactAsync("Anna", _anna.Invitation);
        Assert.Single(await bank.SharedWithMeAsync(), item => !item.IsWithdrawn);
    }

    [Fact]
    public async Task Export_OfAVault_CanBeReadWithoutUs()
    {
        (_, VaultContact asReader) = await People.IntroduceAsync(_anna, await _people.DeviceOf("bank"));
        VaultItem passport = await People.PutAsync(_anna, "Pass/port", "P123");
        await _anna.ShareAsync(passport.Id, asReader, People.Words, People.Tomorrow);
        string folder = Directory.CreateTempSubdirectory("vault-export").FullName;
        try
        {
            await _anna.ExportAsync(folder);
            string file = Assert.Single(Directory.GetFiles(Path.Combine(folder, "attributes")));
            Assert.Equal("P123", await File.ReadAllTextAsync(file));
            Assert.EndsWith(".txt", file, StringComparison.Ordinal);
            string consent = await File.ReadAllTextAsync(Assert.Single(Directory.GetFiles(Path.Combine(folder, "consents"))));
            Assert.Contains("The bank reads your passport once.", consent, StringComparison.Ordinal);
            Assert.Contains("Granted", await File.ReadAllTextAsync(Path.Combine(folder, "history.txt")), StringComparison.Ordinal);
        }
        finally
        {
            Directory.Delete(folder, recursive: true);
        }
    }

    [Fact]
    public async Task DeleteAccount_LeavesNothingAndLetsANewOneBegin()
    {
        await People.PutAsync(_anna, "Passport", "P123");
        VaultClient other = await _people.DeviceOf("anna");
        await _anna.DeleteAccountAsync();
        VaultException gone = await Assert.ThrowsAsync<VaultException>(() => other.RefreshAsync());
        Assert.Equal(VaultFailure.AccountGone, gone.Failure);
        Assert.Empty((await _people.DeviceOf("anna", root: People.RootOf("new root"))).List());
    }

    [Fact]
    public async Task Put_AfterTheAccountWasDeleted_BeginsANewOne()
    {
        await _anna.DeleteAccountAsync();

        VaultItem passport = await People.PutAsync(_anna, "Passport", "P123");

        Assert.Equal("P123", await People.ReadAsync(await _people.DeviceOf("anna"), passport));
    }

    [Fact]
    public async Task Open_WithAStoreFromBefore_AsksOnlyForWhatChanged()
    {
        string path = Path.Combine(Directory.CreateTempSubdirectory("vault-store").FullName, "state");
        VaultItem passport = await People.PutAsync(await _people.DeviceOf("anna", new FileVaultStore(path)), "Passport", "P123");
        int changes = 0;
        _people.Vault.Script.Open = honest =>
        {
            Protocol.Wire.OpenResponse[] messages = [.. honest];
            changes = messages.Count(message => message.Change is not null);
            return messages;
        };
        VaultClient again = await _people.DeviceOf("anna", new FileVaultStore(path));
        Assert.Equal(0, changes);
        Assert.Equal(passport, Assert.Single(again.List()));
        Assert.DoesNotContain("Passport", await File.ReadAllTextAsync(path), StringComparison.Ordinal);
        Directory.Delete(Path.GetDirectoryName(path)!, recursive: true);
    }

    private sealed class FullStore : IVaultStore
    {
        public string? Load() => null;

        public void Save(string state) => throw new IOException("no space left");
    }
}
