using Custodian.Client.Testing;
using Custodian.Client.Testing.Vault;
using Custodian.Client.Tests.Readme;
using Custodian.Vault.Folders;
using Custodian.Vault.Tests.Client;
using Custodian.Vault.Tests.Service;

namespace Custodian.Vault.Tests.Folders;

/// <summary>The index of an account, with several devices.</summary>
public sealed class VaultFoldersTests : VaultUserTests
{
    private VaultFolders _folders = null!;
    private VaultItem _passport = null!;

    private MemoryAccount Account => _people.Vault.Memory.Account(new(_people.Vault.Memory.Id, TestTokens.Issuer, "anna"));

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        (_passport, _folders) = (await People.PutAsync(_anna, "Passport", "P123"), await VaultFolders.OpenAsync(_anna));
    }

    [Fact]
    public async Task Edit_OfWhatAnotherDeviceHasChanged_ReportsWhatItDidAndSkipped()
    {
        VaultItem[] items = [await People.PutAsync(_anna, "Lease", "1"), await People.PutAsync(_anna, "Letter", "2")];
        VaultFolders here = await VaultFolders.OpenAsync(_anna);
        await here.EditAsync([FolderEdit.Move(items.Select(item => item.Id), "Doctor"), FolderEdit.MakeFolder("Old")]);
        VaultFolders other = await VaultFolders.OpenAsync(_anna);
        await other.EditAsync([FolderEdit.Move([items[0].Id], ""), FolderEdit.MoveFolder("Old", "New")]);

        FolderReport report = await here.EditAsync([FolderEdit.TrashFolder("Doctor"), FolderEdit.MoveFolder("Old", "Older")]);

        ItemChange change = Assert.Single(report.Changes);
        Assert.Equal(("Letter", false, true), (change.After.Card.Name, change.Before.Trashed.HasValue, change.After.Trashed.HasValue));
        Assert.Equal(["Doctor"], report.RemovedFolders);
        Assert.Equal(["Old"], report.SkippedFolders);
    }

    [Fact]
    public async Task Example_InThePage_MovesAndRenames()
    {
        string example = Excerpt.Of("tests/suites/Custodian.Vault.Tests/Folders/VaultFoldersTests.cs", "folders");
        Assert.Contains($"```csharp\n{example}\n```", Repository.Read("docs/apps/vault.md"), StringComparison.Ordinal);
        (VaultClient vault, VaultItem scan) = (_anna, _passport);

        // folders: begin
        VaultFolders folders = await VaultFolders.OpenAsync(vault);
        await folders.EditAsync([FolderEdit.Move([scan.Id], "Taxes/2026"), FolderEdit.Rename(scan.Id, "Tax return")]);
        IEnumerable<VaultItem> taxes = folders.List().Where(item => item.Folder == "Taxes/2026");
        // folders: end

        Assert.Equal("Tax return", Assert.Single(taxes).Card.Name);
        Assert.Equal(_passport, Assert.Single(vault.List()));
    }

    [Fact]
    public async Task Edit_OnFourDevicesAtOnce_LosesNothingAtARealVault()
    {
        using VaultFolder folder = new();
        await using ServedVault vault = await ServedVault.StartAsync(folder);
        using VaultClient anna = await VaultClient.OpenAsync(People.RootOf("anna"), vault.OptionsFor("anna"));
        string[] names = ["a", "b", "c", "d"];

        await Task.WhenAll(
            names.Select(async name =>
            {
                using VaultClient device = await VaultClient.OpenAsync(People.RootOf("anna"), vault.OptionsFor("anna"));
                VaultItem item = await People.PutAsync(device, name, name);
                await (await VaultFolders.OpenAsync(device)).EditAsync([FolderEdit.Move([item.Id], name)]);
            })
        );

        Assert.Equal(names, (await VaultFolders.OpenAsync(anna)).List().Select(item => item.Folder));
    }

    [Fact]
    public async Task Edit_AnotherDeviceIsFaster_IsAppliedAgain()
    {
        await _folders.EditAsync([FolderEdit.MakeFolder("Theirs")]);
        (string? theirs, Account.Folders) = (Account.Folders, null);

        await _folders.EditAsync([new FolderEdit((_, _) => Account.Folders = theirs), FolderEdit.MakeFolder("Mine")]);

        Assert.Equal(["Mine", "Theirs"], (await OtherDeviceAsync()).ListFolders());
    }

    [Fact]
    public async Task Grant_OutlastsAMoveAndANewName_AndEndsInTheTrash()
    {
        VaultClient bank = await _people.DeviceOf("bank");
        await _anna.ShareAsync(_passport.Id, (await People.IntroduceAsync(_anna, bank)).AsReader, People.Words, People.Tomorrow);
        VaultFolders laptop = await OtherDeviceAsync();
        await laptop.EditAsync([FolderEdit.Move([_passport.Id], "Secret"), FolderEdit.Rename(_passport.Id, "Mine")]);
        await bank.RefreshAsync();
        SharedItem shared = Assert.Single(await bank.SharedWithMeAsync());
        await bank.GetSharedAsync(shared, Stream.Null);

        await laptop.EditAsync([FolderEdit.TrashFolder("Secret")]);
        await laptop.EditAsync([FolderEdit.Restore([_passport.Id])]);

        Assert.Equal(VaultFailure.GrantEnded, await FailureOf(() => bank.GetSharedAsync(shared, Stream.Null)));
        Assert.Equal("Secret", Assert.Single(laptop.List()).Folder);
    }

    [Fact]
    public async Task EmptyTrash_AfterEditsOfAnotherDevice_RemovesOnlyWhatWasSeenAndIsStillThere()
    {
        VaultItem[] items = await Task.WhenAll("abcd".Select(name => People.PutAsync(_anna, $"{name}", "text")));
        await _folders.EditAsync([FolderEdit.Trash(items[..3].Select(item => item.Id))]);
        IReadOnlyList<VaultItem> seen = _folders.ListTrash();
        VaultClient laptop = await _people.DeviceOf("anna");
        await laptop.PutVersionAsync(items[1].Id, new MemoryStream([1]), items[1].Card);
        await (await VaultFolders.OpenAsync(laptop)).EditAsync([
            FolderEdit.Restore([items[2].Id]),
            FolderEdit.Trash([items[1].Id, items[3].Id]),
        ]);

        Assert.Equal("a", Assert.Single(await _folders.EmptyTrashAsync(seen)).Card.Name);

        Assert.Equal(["b", "d"], _folders.ListTrash().Select(item => item.Card.Name));
        Assert.Equal(4, _anna.List().Count);
    }

    [Fact]
    public async Task Index_AfterAnotherDeviceReplacedTheKeys_IsReadUnderBoth()
    {
        await _folders.EditAsync([FolderEdit.MakeFolder("Before")]);
        VaultClient laptop = await _people.DeviceOf("anna");
        await laptop.ReplaceKeysAsync();
        await (await VaultFolders.OpenAsync(laptop)).EditAsync([FolderEdit.MakeFolder("Then")]);

        await _folders.RefreshAsync();

        Assert.Equal(["Before", "Then"], _folders.ListFolders());
    }

    [Fact]
    public async Task Open_VaultDoesNotKnowTheCall_IsALastingFailureAndNoEmptyIndex()
    {
        _people.Vault.Script.Failures["GetIndex"] = new Grpc.Core.RpcException(new(Grpc.Core.StatusCode.Unimplemented, ""));

        var failure = await Assert.ThrowsAsync<VaultException>(() => VaultFolders.OpenAsync(_anna));

        Assert.EndsWith("does not know this call; its operator must upgrade it", failure.Message, StringComparison.Ordinal);
        Assert.False(failure.IsTransient);
    }

    [Theory]
    [InlineData("{\"v\":1}", FoldersState.Damaged)]
    [InlineData("{\"v\":2}", FoldersState.Newer)]
    public async Task Index_ThatCannotBeUsed_HidesNothing_AndOnlyADamagedOneIsReplaced(string json, FoldersState state)
    {
        using Keyring keyring = _anna.Session.OpenKeyring();
        Account.Folders = PaddedText.Seal(Encoding.UTF8.GetBytes(json), padded => Jwe.Seal(FolderIndex.Type, padded, keyring.Own));
        await _folders.RefreshAsync();
        Assert.Equal((state, _passport), (_folders.State, Assert.Single(_folders.List())));

        VaultFailure? failure = await FailureOf(() => _folders.EditAsync([FolderEdit.MakeFolder("New")]));

        (VaultFailure?, FoldersState) expected = state == FoldersState.Damaged ? (null, FoldersState.Ready) : (VaultFailure.Refused, state);
        Assert.Equal(expected, (failure, (await OtherDeviceAsync()).State));
    }

    [Fact]
    public async Task Index_OfALaterFormUnderFormerKeys_DoesNotStopEdits()
    {
        using Keyring keyring = _anna.Session.OpenKeyring();
        Account.Folders = PaddedText.Seal("{\"v\":2}"u8.ToArray(), padded => Jwe.Seal(FolderIndex.Type, padded, keyring.Own));
        await _anna.ReplaceKeysAsync();

        await _folders.EditAsync([FolderEdit.MakeFolder("New")]);

        Assert.Equal(["New"], (await OtherDeviceAsync()).ListFolders());
    }

    [Fact]
    public async Task Edit_WhileAnotherDeviceChangesTheRoot_StoresNothing()
    {
        await (await _people.DeviceOf("anna")).ChangeRootAsync(People.RootOf("new root"));

        Assert.Equal(VaultFailure.RootIsChanging, await FailureOf(() => _folders.EditAsync([FolderEdit.MakeFolder("New")])));
        Assert.Null(Account.Folders);
    }

    [Fact]
    public async Task Edit_BeyondTheLargestIndex_IsRefused_AndTheIndexStays()
    {
        FolderEdit[] edits = [.. Enumerable.Range(0, 12_000).Select(number => FolderEdit.MakeFolder($"{number}".PadRight(255, 'x')))];
        await _folders.EditAsync(edits[..11_000]);

        Assert.Equal(VaultFailure.Refused, await FailureOf(() => _folders.EditAsync(edits)));
        Assert.Equal(11_000, (await OtherDeviceAsync()).ListFolders().Count);
    }

    private static async Task<VaultFailure?> FailureOf(Func<Task> operation) =>
        await Record.ExceptionAsync(operation) is { } thrown ? Assert.IsType<VaultException>(thrown).Failure : null;

    private async Task<VaultFolders> OtherDeviceAsync() => await VaultFolders.OpenAsync(await _people.DeviceOf("anna"));
}
