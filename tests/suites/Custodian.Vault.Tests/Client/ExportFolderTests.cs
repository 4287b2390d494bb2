using System.Text.Json;
using Custodian.Vault.Flows;

namespace Custodian.Vault.Tests.Client;

/// <summary>The folder that a user takes along, perhaps because the vault closes.</summary>
public sealed class ExportFolderTests : VaultUserTests
{
    private readonly string _folder = Directory.CreateTempSubdirectory("vault-export").FullName;

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        Directory.Delete(_folder, recursive: true);
    }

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
        Assert.Equal(["history.txt", "list.json"], Directory.GetFiles(_folder).Select(Path.GetFileName).Order());
        Assert.Equal("Passport", Assert.Single(Listed("items")).GetProperty("name").GetString());
        Assert.Equal("Film, version 1", Assert.Single(Listed("missing")).GetProperty("what").GetString());
    }

    [Fact]
    public async Task ExportPlain_WithVersionsTrashAndADamagedContent_WritesTheNewestAndNamesTheMissing()
    {
        VaultItem film = await _anna.PutAsync(new MemoryStream("long"u8.ToArray()), new VaultCard("Film", File: "a.mp4"));
        VaultItem scan = await _anna.PutAsync(new MemoryStream("one"u8.ToArray()), new VaultCard("Passport", File: "scan.jpg"));
        VaultItem bill = await People.PutAsync(_anna, "Bill", "paid");
        await _anna.PutVersionAsync(scan.Id, new MemoryStream("two"u8.ToArray()), scan.Card);
        VaultFolders folders = await VaultFolders.OpenAsync(_anna);
        await folders.EditAsync([FolderEdit.Move([scan.Id], "Papers/Mine"), FolderEdit.Trash([bill.Id])]);
        _people.Vault.Script.Read = (start, content) =>
            Manifest.ReadKnown(start.Manifest).Attribute == film.Id ? [.. content.Reverse()] : content;

        VaultException missing = await Assert.ThrowsAsync<VaultException>(() => _anna.ExportPlainAsync(_folder));

        (string note, string passport) = (Path.Combine(_folder, "MISSING.txt"), Path.Combine(_folder, "Papers", "Mine", "Passport.jpg"));
        Assert.True(missing.IsPartial);
        Assert.Equal([note, passport], Directory.GetFiles(_folder, "*", SearchOption.AllDirectories).Order(StringComparer.Ordinal));
        Assert.Contains("\nFilm.mp4: ", await File.ReadAllTextAsync(note), StringComparison.Ordinal);
        Assert.Equal("two", await File.ReadAllTextAsync(passport));
    }

    [Fact]
    public async Task Export_CancelledInTheMiddleOfAFile_LeavesNoPartOfIt()
    {
        await _anna.PutAsync(new MemoryStream(new byte[1_200_000]), new VaultCard("Film"));
        using CancellationTokenSource stop = new();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => _anna.ExportAsync(_folder, new Stopping(stop), stop.Token));

        Assert.Empty(Directory.GetFiles(_folder, "*", SearchOption.AllDirectories));
    }

    [Theory]
    [InlineData("2026.", "住民票の写し", 14)]
    [InlineData("Dr. Example letter", " about the results of the second examination", 3)]
    [InlineData("Letter from the pension office", " about the years 2019 to 2024.pdf", 3)]
    [InlineData("Family", "👨‍👩‍👧", 20)]
    public async Task Export_OfTwoVersionsWithALongName_WritesBothUnderItsBeginning(string beginning, string rest, int times)
    {
        string name = beginning + string.Concat(Enumerable.Repeat(rest, times));
        VaultItem item = await _anna.PutAsync(new MemoryStream("one"u8.ToArray()), new VaultCard(name, File: name));
        await _anna.PutVersionAsync(item.Id, new MemoryStream("two"u8.ToArray()), item.Card);

        await _anna.ExportAsync(_folder);

        string[] paths = [.. Listed("items").Select(file => file.GetProperty("path").GetString()!)];
        Assert.All(paths, path => Assert.StartsWith($"attributes/{beginning}", path, StringComparison.Ordinal));
        Assert.Equal(["one", "two"], paths.Select(path => File.ReadAllText(Path.Combine(_folder, path))));
    }

    [Theory]
    [InlineData("Passport", ".jpg", "Passport ID.jpg")]
    [InlineData("CON.txt", ".txt", "_CON.txt ID.txt")]
    [InlineData("com1 .log", null, "_com1 .log ID")]
    [InlineData("Contract.txt", ".txt", "Contract.txt ID.txt")]
    [InlineData("../../.ssh/config", ".a\\b", "_.._.ssh_config ID.a_b")]
    [InlineData("-rf", null, "_-rf ID")]
    [InlineData("a\nWithdrawn: yes\u2028\u001b[2J", ".txt", "a_Withdrawn_ yes__[2J ID.txt")]
    [InlineData("photo\u202Egpj", ".\u202Eexe", "photo_gpj ID._exe")]
    [InlineData("Dr. Who", ". Who", "Dr. Who ID")]
    [InlineData("", null, "ID")]
    public void Name_OfAnyText_IsOnePlainNameOnEverySystem(string text, string? extension, string expected) =>
        Assert.Equal(expected, ExportName.Of(text, "ID", extension));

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

    private JsonElement.ArrayEnumerator Listed(string part) =>
        JsonElement.Parse(File.ReadAllText(Path.Combine(_folder, "list.json"))).GetProperty(part).EnumerateArray();

    /// <summary>Cancels when the first part of a content is written.</summary>
    private sealed class Stopping(CancellationTokenSource stop) : IProgress<VaultProgress>
    {
        public void Report(VaultProgress value)
        {
            if (value.Stage == VaultStage.Decrypting)
            {
                stop.Cancel();
            }
        }
    }
}
