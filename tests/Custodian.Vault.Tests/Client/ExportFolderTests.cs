namespace Custodian.Vault.Tests.Client;

/// <summary>The folder that a user takes along, perhaps because the vault closes.</summary>
public sealed class ExportFolderTests : VaultUserTests, IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("vault-export").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task Export_WithAContentThatCannotBeRead_WritesTheRestAndNamesIt()
    {
        VaultItem film = await People.PutAsync(_anna, "Film", "long");
        await People.PutAsync(_anna, "Passport", "P123");
        _people.Vault.Script.Read = (start, content) =>
            Manifest.ReadKnown(start.Manifest).Attribute == film.Id ? [.. content.Reverse()] : content;

        VaultException missing = await Assert.ThrowsAsync<VaultException>(() => _anna.ExportAsync(_folder));

        Assert.Contains("Film", missing.Message, StringComparison.Ordinal);
        Assert.Equal("P123", await File.ReadAllTextAsync(Assert.Single(Directory.GetFiles(Path.Combine(_folder, "attributes")))));
        Assert.True(File.Exists(Path.Combine(_folder, "history.txt")));
    }

    /// <summary>If the owner deletes their account, the vault forgets the consent. Then the reader has no other proof of it.</summary>
    [Fact]
    public async Task Export_OfAReader_HasTheConsentsThatTheyGot()
    {
        VaultClient bank = await _people.DeviceOf("bank");
        (_, VaultContact asReader) = await People.IntroduceAsync(_anna, bank);
        VaultItem passport = await People.PutAsync(_anna, "Passport", "P123");
        await _anna.ShareAsync(passport.Id, asReader, People.Words, People.Tomorrow);
        await bank.RefreshAsync();

        await bank.ExportAsync(_folder);

        string proof = await File.ReadAllTextAsync(Assert.Single(Directory.GetFiles(Path.Combine(_folder, "received"))));
        Assert.Contains(People.Words.Text, proof, StringComparison.Ordinal);
        Assert.Contains(Assert.Single(await bank.SharedWithMeAsync()).SignedGrant, proof, StringComparison.Ordinal);
    }
}
