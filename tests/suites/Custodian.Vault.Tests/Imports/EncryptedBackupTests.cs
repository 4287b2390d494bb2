using System.Buffers.Text;
using System.IO.Compression;
using System.Text.Json.Nodes;
using Custodian.Client.Testing;
using Custodian.Vault.Backups;
using Custodian.Vault.Protocol.Wire;
using Custodian.Vault.Tests.Client;

namespace Custodian.Vault.Tests.Imports;

/// <summary>The encrypted file that outlives a vault, as docs/spec/backup.md describes it.</summary>
public sealed class EncryptedBackupTests : VaultUserTests
{
    private const int Segment = SegmentCipher.SegmentSize;

    private static readonly string VectorFile = Repository.PathOf("docs/spec/vectors/backup.json");
    private static readonly byte[] Root = People.RootOf("anna");

    private readonly TemporaryFolder _folder = new();

    private string Backup => _folder["vault.backup"];

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        _folder.Dispose();
    }

    [Fact]
    public async Task Backup_WithVersionsFoldersTrashAndAGrant_UnpacksToTheExport_AndShowsNoText()
    {
        await FillAsync();

        await _anna.BackupAsync(Backup);
        await _anna.ExportAsync(_folder["export"]);
        using EncryptedBackup backup = await EncryptedBackup.OpenAsync(Backup, Root);
        await backup.ExportAsync(_folder["unpacked"]);

        Assert.Equal(Describe("export"), Describe("unpacked"));
        Assert.False(backup.IsUnderFormerKey);
        string bytes = File.ReadAllText(Backup, Encoding.Latin1);
        Assert.All<string>(["Passport", "P123", "Papers", "anna", "list.json"], text =>
            Assert.DoesNotContain(text, bytes, StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task ImportBackup_IntoAVaultOfAnotherName_GivesTheSameItems_AndNoneTwice()
    {
        await FillAsync();
        await _anna.BackupAsync(Backup);
        await using TestVault other = await TestVault.StartAsync(VaultId.Parse("other-vault"), time: null);
        using VaultClient anew = await VaultClient.OpenAsync(Root, other.OptionsFor("anna"));
        using EncryptedBackup backup = await EncryptedBackup.OpenAsync(Backup, Root);

        VaultImport[] imports = [await anew.ImportBackupAsync(backup), await anew.ImportBackupAsync(backup)];

        Assert.Equal([(3, 0, 0), (0, 3, 0)], imports.Select(done => (done.Stored, done.Known, done.Skipped.Count)));
        Assert.Equal(await ImportTests.DescribeAsync(_anna), await ImportTests.DescribeAsync(anew));
    }

    [PythonFact]
    [Trait("Stage", "vault")]
    public async Task Backup_OfSeveralSegments_IsOpenedByPython()
    {
        await FillAsync();
        await _anna.BackupAsync(Backup);
        await _anna.ExportAsync(_folder["export"]);
        await File.WriteAllBytesAsync(_folder["root"], Root);

        PythonScript.Run("open_backup.py", Backup, _folder["root"], _folder["unpacked"]);
        PythonScript.Run("check_backup.py", "read", VectorFile);

        Assert.Equal(Describe("export"), Describe("unpacked"));
    }

    [Fact]
    public async Task Vector_ThatPythonWrote_UnpacksAndIsImported()
    {
        JsonNode vector = JsonNode.Parse(File.ReadAllText(VectorFile))!;
        await File.WriteAllBytesAsync(Backup, Base64Url.DecodeFromChars($"{vector["backup"]}"));

        using EncryptedBackup backup = await EncryptedBackup.OpenAsync(Backup, Base64Url.DecodeFromChars($"{vector["root"]}"));
        await backup.ExportAsync(_folder["unpacked"]);
        await _anna.ImportBackupAsync(backup);

        Assert.Equal((long)vector["header"]!["time"]!, backup.Time.ToUnixTimeMilliseconds());
        Assert.All(vector["files"]!.AsObject().Where(file => !file.Key.EndsWith('/')), file =>
            Assert.Equal($"{file.Value}", File.ReadAllText(_folder[$"unpacked/{file.Key}"]))
        );
        Assert.Equal("correct horse", await People.ReadAsync(_anna, Assert.Single(_anna.List())));
    }

    /// <summary>The padding begins, ends or lies on each side of a segment's end.</summary>
    [Theory]
    [InlineData(0)]
    [InlineData(4096)]
    [InlineData(Segment - 4097)]
    [InlineData(Segment - 4096)]
    [InlineData(Segment - 57)]
    [InlineData(Segment - 56)]
    [InlineData(Segment - 55)]
    [InlineData((2 * Segment) - 72)]
    public async Task Streams_OfAnyLength_AgreeWithTheFormatOfContents(int length)
    {
        (byte[] data, VaultId vault) = (RandomNumberGenerator.GetBytes(length), VaultId.Parse("vault"));
        using var key = ItemKey.Draw();
        using MemoryStream ciphertext = new(),
            whole = new(),
            tail = new();
        await using (var encrypting = new EncryptingStream(ciphertext, key, vault))
        {
            await encrypting.WriteAsync(data);
            encrypting.End();
        }

        ciphertext.Position = 0;
        await Content.DecryptAsync(ciphertext, whole, key, vault, default);
        ciphertext.Position = 0;
        await using var decrypting = new DecryptingStream(ciphertext, key, vault) { Position = length / 3 };
        await decrypting.CopyToAsync(tail);

        Assert.Equal(data, whole.ToArray());
        Assert.Equal(data[(length / 3)..], tail.ToArray());
    }

    [Fact]
    public async Task Open_CutChangedOrReordered_IsRefused_AndNotTakenForAWrongKey()
    {
        await _anna.PutAsync(new MemoryStream(new byte[3 * Segment]), new VaultCard("Film"));
        await _anna.BackupAsync(Backup);
        byte[] whole = File.ReadAllBytes(Backup);
        int header = whole.Index().Where(each => each.Item == '\n').ElementAt(3).Index + 1;
        (int second, int third, int fourth) = (header + Segment, header + (2 * Segment), header + (3 * Segment));
        int[] cuts = [0, 10, 30, header - 1, header, header + 40, second, fourth, whole.Length - 4096, whole.Length - 1];
        int[] inContent = [second - 1, second, third + 5, whole.Length - 1];

        await AssertRefusedAsync([.. whole[..second], .. whole[third..fourth], .. whole[second..third], .. whole[fourth..]]);
        await AssertRefusedAsync([.. whole[..second], .. whole[third..]]);
        await AssertRefusedAsync([.. whole, .. new byte[4096]]);
        foreach (int length in cuts)
        {
            await AssertRefusedAsync(whole[..length]);
        }

        await File.WriteAllBytesAsync(Backup, whole);
        using var file = File.OpenHandle(Backup, FileMode.Open, FileAccess.Write, FileShare.ReadWrite);
        foreach (int at in Enumerable.Range(0, header + 41).Concat(inContent))
        {
            RandomAccess.Write(file, [(byte)(whole[at] ^ (1 << (at % 8)))], at);
            await AssertOpenFailsAsync(VaultCause.BackupRefused, Root);
            RandomAccess.Write(file, [whole[at]], at);
        }

        await AssertOpenFailsAsync(VaultCause.OtherBackupKey, People.RootOf("ben"));
    }

    /// <summary>The thief of a former key can write any zip.</summary>
    [Theory]
    [InlineData("../outside", "list.json", 1)]
    [InlineData("attributes/a", "other.json", 1)]
    [InlineData("attributes/bomb", "list.json", 1_000_000)]
    public async Task Open_WithAnUnsafeZip_IsRefused(string first, string last, int size)
    {
        var header = new BackupHeader(VaultId.Parse("vault"), Time: 0, Counter: 1, Change: default);
        await using (FileStream file = File.Create(Backup))
        {
            using ItemKey key = header.Write(file, Keyring.DeriveKey(Root, header.Vault));
            await using var encrypting = new EncryptingStream(file, key, header.Vault);
            await using (var zip = new ZipArchive(encrypting, ZipArchiveMode.Create, leaveOpen: true))
            {
                foreach (string name in (string[])[first, last])
                {
                    await using Stream entry = await zip.CreateEntry(name).OpenAsync();
                    await entry.WriteAsync(new byte[size]);
                }
            }

            encrypting.End();
        }

        await AssertOpenFailsAsync(VaultCause.BackupRefused, Root);
    }

    [Fact]
    public async Task Open_WithOtherLineEnds_OrWithALaterRoot_Opens_AndTellsTheFormerKey()
    {
        byte[] root = "the first line of a key\nand its second line\n"u8.ToArray();
        await (await _people.DeviceOf("ben", root: root)).BackupAsync(Backup);
        using var none = CarriedKeys.Of(root);
        byte[] later = none.PassOn("the only line of a key that came later\n"u8, Keyring.DeriveKey(root, _people.Vault.Memory.Id), null);

        using EncryptedBackup respelled = await EncryptedBackup.OpenAsync(Backup, WithCarriageReturns(root));
        using EncryptedBackup former = await EncryptedBackup.OpenAsync(Backup, WithCarriageReturns(later));

        Assert.Equal((false, true), (respelled.IsUnderFormerKey, former.IsUnderFormerKey));

        static byte[] WithCarriageReturns(byte[] text) => Encoding.UTF8.GetBytes(Encoding.UTF8.GetString(text).ReplaceLineEndings("\r\n"));
    }

    [Fact]
    public async Task Backup_OverAnEarlierOne_ReplacesIt_AlsoAfterATheft()
    {
        byte[] next = People.RootOf("anna's next root");
        await File.WriteAllBytesAsync(Backup, []);
        await _anna.BackupAsync(Backup);
        await _anna.BackupAsync(Backup);
        await _anna.ChangeRootAsync(next);
        Assert.Equal(VaultFailure.RootIsChanging, (await AssertKeptAsync(_anna)).Failure);
        await _anna.SettleRootAsync(next);
        await _anna.ReplaceKeysAsync();
        await People.PutAsync(await _people.DeviceOf("anna", root: next), "Passport", "P123");

        await _anna.BackupAsync(Backup);

        using EncryptedBackup backup = await EncryptedBackup.OpenAsync(Backup, next);
        Assert.Single(backup.Files, file => file.Path.StartsWith("attributes/Passport", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Backup_OverAnotherFileOrTheBackupOfAnotherAccount_KeepsIt()
    {
        await File.WriteAllBytesAsync(Backup, Root);
        Assert.Equal(VaultCause.FileNotReplaced, (await AssertKeptAsync(_anna)).Cause);
        File.Delete(Backup);
        await People.PutAsync(_anna, "Passport", "P123");
        await _anna.BackupAsync(Backup);
        await using People afterLoss = await People.StartAsync();
        VaultClient anew = await afterLoss.DeviceOf("anna");
        await People.PutAsync(anew, "One", "1");
        await People.PutAsync(anew, "Two", "2");
        await _anna.DeleteAccountAsync();

        foreach (VaultClient other in (VaultClient[])[anew, await _people.DeviceOf("anna"), await _people.DeviceOf("ben", root: Root)])
        {
            Assert.Equal(VaultCause.FileNotReplaced, (await AssertKeptAsync(other)).Cause);
        }
    }

    /// <summary>The vault shows a new device an earlier state, and claims that the backup's Change is in its past.</summary>
    [Fact]
    public async Task Backup_OfAVaultThatHasLostItsLastChange_KeepsTheFile()
    {
        VaultAccount account = Invitation.Parse(_anna.Invitation).Account;
        OpenResponse[] earlier = [.. _people.Vault.Memory.Open(account, since: 0)];
        await People.PutAsync(_anna, "Passport", "P123");
        await _anna.BackupAsync(Backup);
        _people.Vault.Script.Open = _ => earlier;
        VaultClient fresh = await _people.DeviceOf("anna");
        Queue<OpenResponse[]> answers = new([earlier[..1], [.. _people.Vault.Memory.Open(account, since: 0)]]);
        _people.Vault.Script.Open = _ => answers.Dequeue();

        Assert.Equal(VaultCause.FileNotReplaced, (await AssertKeptAsync(fresh)).Cause);
        Assert.Empty(answers);
    }

    [Fact]
    public async Task Backup_WithAContentThatCannotBeRead_KeepsTheFormerFile_AndWritesTheRestIntoANewOne()
    {
        VaultItem film = await People.PutAsync(_anna, "Film", "long");
        await People.PutAsync(_anna, "Passport", "P123");
        await _anna.BackupAsync(Backup);
        _people.Vault.Script.Read = (start, content) =>
            Manifest.ReadKnown(start.Manifest).Attribute == film.Id ? [.. content.Reverse()] : content;

        Assert.True((await AssertKeptAsync(_anna)).IsPartial);
        Assert.True((await Assert.ThrowsAsync<VaultException>(() => _anna.BackupAsync(_folder["rest"]))).IsPartial);
        using EncryptedBackup rest = await EncryptedBackup.OpenAsync(_folder["rest"], Root);
        VaultException missing = await Assert.ThrowsAsync<VaultException>(() => rest.ExportAsync(_folder["unpacked"]));
        VaultImport imported = await (await _people.DeviceOf("ben")).ImportBackupAsync(rest);

        Assert.True(missing.IsPartial);
        Assert.Contains("Film, version 1", missing.Message, StringComparison.Ordinal);
        Assert.Equal("P123", File.ReadAllText(Assert.Single(Directory.GetFiles(_folder["unpacked/attributes"]))));
        Assert.Equal((1, ImportSkip.Missing), (imported.Stored, Assert.Single(imported.Skipped).Reason));
    }

    [Fact]
    public async Task Backup_WhenTheVaultFailsHalfway_KeepsTheFile_AndAStreamDoesNotOpen()
    {
        await FillAsync();
        await _anna.BackupAsync(Backup);
        int reads = 0;
        _people.Vault.Script.BeforeRead = () =>
        {
            _people.Vault.Script.Accepts = _ => Volatile.Read(ref reads) < 2;
            Interlocked.Increment(ref reads);
            return Task.CompletedTask;
        };

        Assert.False((await AssertKeptAsync(_anna)).IsPartial);
        Volatile.Write(ref reads, 0);
        await using (FileStream stream = File.Create(Backup))
        {
            await Assert.ThrowsAsync<VaultException>(() => _anna.BackupToAsync(stream));
            Assert.True(stream.Length > Segment);
        }

        await AssertOpenFailsAsync(VaultCause.BackupRefused, Root);
    }

    private async Task FillAsync()
    {
        await _anna.PutAsync(new MemoryStream(RandomNumberGenerator.GetBytes(Segment + 1000)), new VaultCard("Film"));
        VaultItem passport = await People.PutAsync(_anna, "Passport", "P123");
        await _anna.PutVersionAsync(passport.Id, new MemoryStream(), passport.Card);
        VaultItem old = await People.PutAsync(_anna, "Übersicht", "gone");
        VaultFolders folders = await VaultFolders.OpenAsync(_anna);
        await folders.EditAsync([
            FolderEdit.Move([passport.Id], "Papers/Mine"),
            FolderEdit.MakeFolder("Empty"),
            FolderEdit.Trash([old.Id]),
        ]);
        VaultContact reader = (await People.IntroduceAsync(_anna, await _people.DeviceOf("bank"))).AsReader;
        await _anna.ShareAsync(passport.Id, reader, People.Words, People.Tomorrow);
    }

    /// <summary>Every path of a folder, with the hash of its file. A receipt has a new signature each time.</summary>
    private string[] Describe(string folder) =>
        [
            .. from path in Directory.GetFileSystemEntries(_folder[folder], "*", SearchOption.AllDirectories).Order(StringComparer.Ordinal)
            let name = Path.GetRelativePath(_folder[folder], path)
            let isStable = File.Exists(path) && !name.StartsWith("receipts", StringComparison.Ordinal)
            select isStable ? $"{name} {ObjectHash.Of(File.ReadAllBytes(path))}" : name,
        ];

    /// <summary>A backup fails, leaves the file as it is, and leaves nothing beside it.</summary>
    private async Task<VaultException> AssertKeptAsync(VaultClient client)
    {
        byte[] before = File.ReadAllBytes(Backup);
        VaultException failure = await Assert.ThrowsAsync<VaultException>(() => client.BackupAsync(Backup));
        Assert.Equal(before, File.ReadAllBytes(Backup));
        Assert.Equal([Backup], Directory.GetFiles(Path.GetDirectoryName(Backup)!));
        return failure;
    }

    private async Task AssertRefusedAsync(byte[] file)
    {
        await File.WriteAllBytesAsync(Backup, file);
        await AssertOpenFailsAsync(VaultCause.BackupRefused, Root);
    }

    private async Task AssertOpenFailsAsync(VaultCause cause, byte[] root) =>
        Assert.Equal(cause, (await Assert.ThrowsAsync<VaultException>(() => EncryptedBackup.OpenAsync(Backup, root))).Cause);
}
