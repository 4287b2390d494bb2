using Custodian.Hsm.Tpm;

namespace Custodian.Hsm.Tests.Tpm;

/// <summary>Clone files: they bring keys to another TPM, and no mistake with them loses a key.</summary>
public sealed class TpmCloneTests : TpmMachine
{
    private readonly TpmMachine other = new();

    public override async ValueTask InitializeAsync()
    {
        await Task.WhenAll(base.InitializeAsync().AsTask(), other.InitializeAsync().AsTask());
        await CreateKeysAsync();
    }

    public override async ValueTask DisposeAsync() => await Task.WhenAll(base.DisposeAsync().AsTask(), other.DisposeAsync().AsTask());

    [Fact]
    public async Task Import_IntoAnotherTpmWithAnotherPin_OpensTheRecordsOfEveryVersion()
    {
        await using var first = await OpenAsync();
        var old = await TpmRecord.MakeAsync(first);
        TokenKey[] all = [.. Made!, .. TokenKeyNames.Purposes.Select(Rotate)];
        await first.RefreshKeysAsync(all);
        var newer = await TpmRecord.MakeAsync(first);
        Tpm.Dispose();

        other.Import(NewestClone);
        other.Import(NewestClone);

        await using var second = await other.OpenAsync(all);
        await old.AssertEvaluatesAsync(second);
        await newer.AssertEvaluatesAsync(second);
        Assert.True(P256.Verifies(first.Keys.SigningPoint, await second.SignAsync(old.Blob), old.Blob));
        Assert.Equal(3, (await other.Tpm.PersistentAsync()).Length);
    }

    [Fact]
    public async Task Import_FormerCloneFileAfterANewPassphrase_OpensNoLaterRecord()
    {
        var former = NewestClone;
        using var passphrase = new HsmPin("words that the leaver never saw"u8);
        await using var hsm = await OpenAsync();
        await hsm.RefreshKeysAsync([.. Made!, (Changing with { NewPassphrase = passphrase }).Driver.Rotate(KeyPurpose.Wrap, 0).Key]);
        var later = await TpmRecord.MakeAsync(hsm);

        AssertRefused("the passphrase does not open", () => other.Import(NewestClone));
        other.Import(former);

        await using var leavers = await LocalHsm.OpenAsync(other.Options, default);
        Assert.True((await Assert.ThrowsAsync<HsmException>(() => later.AssertEvaluatesAsync(leavers))).IsOfMissingKey);
    }

    [Fact]
    public async Task Open_KeyFileAndPinWithAnotherTpm_OpensNothing()
    {
        var stolen = Options with { Tcti = other.Tpm.Tcti };
        await other.CreateKeysAsync();

        var failure = await Assert.ThrowsAsync<HsmException>(() => LocalHsm.OpenAsync(stolen, default));

        Assert.Contains("it is another one", failure.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("secret", await File.ReadAllTextAsync(KeyFile), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("clear")]
    [InlineData("evictcontrol -c 0x81008001")]
    public async Task Import_AfterTheTpmLostKeys_BringsThemBackToAnOpenHsm(string loss)
    {
        await using var hsm = await OpenAsync();
        var record = await TpmRecord.MakeAsync(hsm);
        Assert.Equal(0, (await Tpm.ToolAsync(loss.Split(' '))).Status);
        var failure = await Assert.ThrowsAsync<HsmException>(() => record.AssertEvaluatesAsync(hsm));
        Assert.Contains("custodian keys import", failure.Message, StringComparison.Ordinal);

        Import(NewestClone);

        await record.AssertEvaluatesAsync(hsm);
    }

    /// <summary>The key comes back to its former handle, so the key file does not change.</summary>
    [Fact]
    public async Task Import_AfterTheTpmLostAnOlderWrapKey_BringsItBackToAnOpenHsm()
    {
        await using var hsm = await OpenAsync();
        var record = await TpmRecord.MakeAsync(hsm);
        await hsm.RefreshKeysAsync([.. Made!, Rotate(KeyPurpose.Wrap)]);
        await Tpm.ToolAsync("evictcontrol", "-c", "0x81008001");
        Assert.True((await Assert.ThrowsAsync<HsmException>(() => record.AssertEvaluatesAsync(hsm))).IsOfMissingKey);
        Assert.Equal("custodian/wrap/1", Assert.Single((await hsm.RefreshKeysAsync()).Unused).Label);

        Import(NewestClone);

        Assert.Empty((await hsm.RefreshKeysAsync()).Unused);
        await record.AssertEvaluatesAsync(hsm);
    }

    [Fact]
    public async Task Import_SameTpmAfterItsDiskWasLost_GivesTheKeysTheNewPin()
    {
        var reinstalled = other.Options with { Tcti = Tpm.Tcti, ClonePath = NewestClone };

        AssertRefused("add --new-pin", () => new TpmDriver(reinstalled).Import());
        await (await OpenAsync()).DisposeAsync();

        var keys = new TpmDriver(reinstalled with { ReplacesPin = true }).Import();

        Assert.Equal(Made, keys.Fit);
        Assert.Equal(2, (await Tpm.PersistentAsync()).Length);
        Assert.Equal(HsmErrorClass.Pin, (await Assert.ThrowsAsync<HsmException>(() => OpenAsync())).Class);
    }

    [Fact]
    public async Task Retire_WrapKey_IsInNoTpmAndNoNewCloneFileAndAnOldKeyFileDoesNotReviveIt()
    {
        var doomed = Made![1];
        Rotate(KeyPurpose.Wrap);
        other.Import(NewestClone);
        var (formerClone, formerKeyFile) = (NewestClone, await File.ReadAllTextAsync(KeyFile));

        Changing.Driver.Retire(doomed);
        File.Delete(other.KeyFile);

        Assert.DoesNotContain(doomed, other.Import(NewestClone).Fit);
        Assert.Equal((2, 2), ((await Tpm.PersistentAsync()).Length, (await other.Tpm.PersistentAsync()).Length));
        AssertRefused("is outdated", () => Import(formerClone));
        await File.WriteAllTextAsync(KeyFile, formerKeyFile);
        Assert.DoesNotContain(doomed, (Options with { Authorised = null }).Driver.ReadKeys().Fit);
    }

    [Fact]
    public async Task Rotate_WithTheWrongCloneFile_SaysWhyAndChangesNothing()
    {
        await other.CreateKeysAsync();
        var outdated = NewestClone;
        Rotate(KeyPurpose.Seal);
        File.Move(NewestClone, Folder["kept"]);
        var (keyFile, names) = (await File.ReadAllTextAsync(KeyFile), Folder.Names());
        using var wrong = new HsmPin("another passphrase"u8);

        AssertRefused("name it with --clone", Changing with { ClonePath = null });
        AssertRefused($"the newest is {Path.GetFileName(NewestClone)}", Changing with { ClonePath = outdated });
        AssertRefused("is of another node", Changing with { ClonePath = other.NewestClone });
        AssertRefused("is no clone file", Changing with { ClonePath = KeyFile });
        AssertRefused("the passphrase does not open", Changing with { ClonePath = Folder["kept"], Passphrase = wrong });

        Assert.Equal(keyFile, await File.ReadAllTextAsync(KeyFile));
        Assert.Equal(names, Folder.Names());
        Assert.Equal(2, (await Tpm.PersistentAsync()).Length);
    }

    /// <summary>Its next clone file would lack a key that records are under.</summary>
    [Fact]
    public void Rotate_AtAReplicaThatHasMissedARotation_IsRefused()
    {
        var former = NewestClone;
        other.Import(former);
        var lagging = other.Options with { Authorised = [.. Made!, Rotate(KeyPurpose.Wrap)] };

        AssertRefused("lacks custodian/wrap/2", lagging with { ClonePath = former });
        AssertRefused("first run 'custodian keys import'", lagging with { ClonePath = NewestClone });
    }

    [Fact]
    public void Import_AfterTwoRotationsFromOneCloneFile_TellsTheFilesApart()
    {
        var former = NewestClone;
        other.Import(former);
        Rotate(KeyPurpose.Wrap);
        (other.Options with { ClonePath = former }).Driver.Rotate(KeyPurpose.Wrap, 0);

        Assert.NotEqual(Path.GetFileName(NewestClone), Path.GetFileName(other.NewestClone));
        AssertRefused("two changes were made from one clone file", () => Import(other.NewestClone));
    }

    /// <summary>Without --clone, the command takes the newest file in the data folder, and asks for the former passphrase first.</summary>
    [Fact]
    public void Rotate_RepeatedWithTheNewestFileAndTheSameTwoPassphrases_Continues()
    {
        using var passphrase = new HsmPin("words that the leaver never saw"u8);
        using var another = new HsmPin("another passphrase"u8);
        (Changing with { NewPassphrase = passphrase }).Driver.Rotate(KeyPurpose.Wrap, 0);

        AssertRefused("the passphrase does not open", Changing with { NewPassphrase = another });
        var made = (Changing with { NewPassphrase = passphrase }).Driver.Rotate(KeyPurpose.Wrap, 0).Key;

        Assert.Contains(made, CloneFile.Read(NewestClone, passphrase).Keys);
    }

    [Fact]
    public void Read_CloneFileWhoseSecretsWereZeroed_IsRefused()
    {
        var keys = CloneFile.Read(NewestClone, Options.Passphrase!);
        keys.Dispose();

        Folder.Write("useless", CloneFile.Write(keys, Options.Passphrase!, 128));

        AssertRefused("cannot read", () => CloneFile.Read(Folder["useless"], Options.Passphrase!));
    }

    [Fact]
    public void Create_BesideACloneFileWithoutItsKeyFile_LeavesIt()
    {
        File.Delete(KeyFile);

        AssertRefused("run 'custodian keys import'", () => Options.Driver.CreateKeys());
    }

    [Fact]
    public async Task Rotate_DiskThatSpoilsTheCloneFile_UsesNoNewKey()
    {
        var spoiling = Changing with { ReplaceFile = (path, text) => File.WriteAllText(path, text[..(text.Length / 2)]) };

        AssertRefused("is no clone file", spoiling);

        Assert.Equal(Made, TpmKeySet.Read(Folder.Path).Keys);
        Assert.Equal(2, (await Tpm.PersistentAsync()).Length);
    }

    /// <summary>The process ends before one of its three files. Whatever it has written, the former records still open.</summary>
    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(2)]
    public async Task RotateAndRetire_Crash_CanBeFinished(int filesWritten)
    {
        Assert.Throws<OperationCanceledException>(() => Crashing(filesWritten).Driver.Rotate(KeyPurpose.Wrap, 0));
        TokenKey[] all = [.. Made!, Rotate(KeyPurpose.Wrap)];
        await using var hsm = await OpenAsync(all);
        var record = await TpmRecord.MakeAsync(hsm);

        Assert.Throws<OperationCanceledException>(() => Crashing(filesWritten).Driver.Retire(Made![1]));
        await record.AssertEvaluatesAsync(hsm);
        if (filesWritten < 2)
        {
            Changing.Driver.Retire(Made![1]);
        }

        Assert.Equal(all.Except([Made![1]]).OrderBy(key => key.Purpose), Import(CloneFile.FindIn(Folder.Path)[^1]).Fit);
        other.Import(NewestClone);
        await using var elsewhere = await other.OpenAsync(all);
        await record.AssertEvaluatesAsync(elsewhere);
    }

    [Theory]
    [InlineData("utf-8")]
    [InlineData("utf-16")]
    public async Task Import_CloneFileSavedOnWindows_IsTheSame(string encoding)
    {
        var text = (await File.ReadAllTextAsync(NewestClone)).ReplaceLineEndings("\r\n");
        await File.WriteAllTextAsync(Folder["saved.txt"], text, Encoding.GetEncoding(encoding));

        Assert.Equal(Made, other.Import(Folder["saved.txt"]).Fit);
    }

    [Fact]
    public void Files_Mutated_AreRefusedOrGiveTheSameKeys()
    {
        foreach (var mutant in Mutants.Of(File.ReadAllBytes(NewestClone), 200, "clone files"))
        {
            File.WriteAllBytes(Folder["mutant"], mutant);
            var failure = Record.Exception(() => Assert.Equal(Made, CloneFile.Read(Folder["mutant"], Options.Passphrase!).Keys));
            Assert.True(failure is null or CloneFileException, failure?.ToString());
        }
        foreach (var keys in Mutants.Of(File.ReadAllBytes(KeyFile), 500, "key files").Select(mutant => TpmKeySet.Parse(mutant)))
        {
            Assert.Equal(keys?.ToKeyFile(), keys is null ? null : TpmKeySet.Parse(Encoding.UTF8.GetBytes(keys.ToKeyFile()))!.ToKeyFile());
        }
        foreach (var mutant in Mutants.Of(TpmKeySet.Read(Folder.Path).Children[0].Stored, 500, "child keys"))
        {
            var failure = Record.Exception(() => Assert.Equal(mutant, ChildKey.Read(mutant).ToBytes()));
            Assert.True(failure is null or HsmException { Class: HsmErrorClass.Data }, failure?.ToString());
        }
    }

    private static void AssertRefused(string words, TpmOptions options) =>
        AssertRefused(words, () => options.Driver.Rotate(KeyPurpose.Wrap, 0));

    private static void AssertRefused(string words, Action change) =>
        Assert.Contains(words, Assert.Throws<CloneFileException>(change).Message, StringComparison.Ordinal);

    /// <summary>No code of the driver handles this exception, so nothing is cleaned up.</summary>
    private TpmOptions Crashing(int filesWritten) =>
        Changing with
        {
            ReplaceFile = (path, text) => Options.ReplaceFile(filesWritten-- > 0 ? path : throw new OperationCanceledException(), text),
        };
}
