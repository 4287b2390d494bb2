using Custodian.Client;
using Custodian.Client.Testing;
using Custodian.Vault.Tests.Client;

namespace Custodian.Vault.Tests.Sheets;

/// <summary>A sheet is made together with its pass and the addresses for notices.</summary>
public sealed class SheetMakingTests : SheetOwnerTests
{
    private static readonly AddressChange Mail = new() { Add = [NoticeAddress.Parse("anna@mail.example")] };

    [Fact]
    public async Task Finish_WithTheLastGroup_StoresSheetPassAndAddresses_AndNothingIsStoredBefore()
    {
        await using UserSheetDraft draft = await _servers.BeginSheetAsync(_root, Drawer, Mail);
        await Assert.ThrowsAsync<MistypedSheetCodeException>(() => draft.FinishAsync("no"));
        Assert.Equal((0, 0, 0), await CountAsync());

        await draft.FinishAsync(LastGroup(draft.Code));
        await draft.FinishAsync(LastGroup(draft.Code));

        Assert.Equal((1, 1, 4), await CountAsync());
        Assert.Empty(draft.NotTelling);
    }

    [Fact]
    public async Task Begin_NamesTheCustodiansThatWillNotTell()
    {
        _nodes.Nodes[2].Scripted.Notices.SendsMail = false;

        await using UserSheetDraft without = await _servers.BeginSheetAsync(_root, Drawer);
        await using UserSheetDraft with = await _servers.BeginSheetAsync(_root, Drawer, Mail);

        Assert.Equal(_nodes.Nodes.Select(node => node.Id), without.NotTelling);
        Assert.Equal([_nodes.Nodes[2].Id], with.NotTelling.ToArray());
    }

    [Fact]
    public async Task Draft_WhosePassFailed_IsDeletedWhenItIsGivenUp()
    {
        Vault.Script.Failures["PutSlot"] = RefusedCall.Because(RefusalReason.InvalidRequest);
        await using (UserSheetDraft draft = await _servers.BeginSheetAsync(_root, Drawer, Mail))
        {
            var refused = await Assert.ThrowsAsync<VaultException>(() => draft.FinishAsync(LastGroup(draft.Code)));
            Assert.Equal((VaultFailure.Refused, (1, 0, 0)), (refused.Failure, await CountAsync()));
        }

        Assert.Equal((0, 0, 0), await CountAsync());
    }

    [Theory]
    [InlineData(true, 1)]
    [InlineData(false, 0)]
    public async Task Draft_WhoseAddressesFailed_StaysOnlyIfItIsFinishedLater(bool triesAgain, int left)
    {
        await using (UserSheetDraft draft = await _servers.BeginSheetAsync(_root, Drawer, Mail))
        {
            Refuse(..1, "SetAddresses");
            var missing = await Assert.ThrowsAsync<TooFewNodesException>(() => draft.FinishAsync(LastGroup(draft.Code)));
            Assert.Equal((_nodes.Nodes[0].Id, (1, 1, 3)), (Assert.Single(missing.Nodes).Key, await CountAsync()));
            Refuse(..1);
            await (triesAgain ? draft.FinishAsync(LastGroup(draft.Code)) : Task.CompletedTask);
        }

        Assert.Equal((left, left, 3 + left), await CountAsync());
    }

    [Fact]
    public async Task Begin_WithWhatCouldNeverWork_RefusesBeforeThePagePrints()
    {
        using SecretBytes other = VaultRoots.Make(RootHolder.Custodians);
        using SecretBytes undeclared = new(People.RootOf("anna"));
        AddressChange three = new() { Add = [.. "abc".Select(name => NoticeAddress.Parse($"{name}@mail.example"))] };
        UserServers noVault = new() { Custodians = _servers.Custodians };
        await using CustodianClient bens = _nodes.NewClient("ben");
        UserServers twoLogins = new() { Custodians = bens, Vault = _servers.Vault };

        Assert.Equal(VaultFailure.WrongRoot, (await RefusalAsync(_servers, other)).Failure);
        Assert.Equal(VaultCause.TokenRejected, (await RefusalAsync(twoLogins, _root)).Cause);
        await Assert.ThrowsAsync<ArgumentException>(() => noVault.BeginSheetAsync(undeclared, Drawer));
        await Assert.ThrowsAsync<ArgumentException>("addresses", () => _servers.BeginSheetAsync(_root, Drawer, three));
        await _anna.ChangeRootAsync(BytesOf(other));
        Assert.Equal(VaultFailure.RootIsChanging, (await RefusalAsync(_servers, _root)).Failure);

        static Task<VaultException> RefusalAsync(UserServers servers, SecretBytes root) =>
            Assert.ThrowsAsync<VaultException>(() => servers.BeginSheetAsync(root, Drawer));
    }

    [Fact]
    public async Task Sheet_OfARootWithOtherLineEnds_KeepsTheSpellingThatOpensTheVault()
    {
        using SecretBytes edited = new(Encoding.UTF8.GetBytes(Encoding.UTF8.GetString(BytesOf(_root)).ReplaceLineEndings("\r\n")));

        (SheetSummary sheet, string code) = await MakeAsync(edited);

        using OpenedSheet opened = await OpenAsync(code, "anna");
        Assert.Equal(BytesOf(_root), BytesOf(opened.PrivateKey));
        Assert.True(Assert.Single((await _servers.SheetsAsync(edited)).Sheets).HoldsKey);
        Assert.True((await _servers.DeleteSheetAsync(sheet, edited)).IsComplete);
        Assert.Empty(Slots.Passes);
    }

    private async Task<(int Sheets, int Passes, int Addresses)> CountAsync() =>
        (
            (await _servers.SheetsAsync()).Sheets.Count,
            Slots.Passes.Count,
            (await _servers.NoticesAsync()).Servers.Sum(server => server.Addresses.Count)
        );
}
