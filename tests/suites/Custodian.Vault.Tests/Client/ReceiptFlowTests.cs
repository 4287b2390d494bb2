using Custodian.Client;
using Custodian.Vault.Protocol.Wire;

namespace Custodian.Vault.Tests.Client;

/// <summary>Owner and reader make receipts for grants between contacts, which carry no key of their signer.</summary>
public sealed class ReceiptFlowTests : IAsyncLifetime
{
    private People _people = null!;
    private VaultClient _anna = null!;
    private VaultClient _bank = null!;
    private VaultShare _share = null!;

    private CustodianLogKeys Keys => _people.Vault.OptionsFor("anna").LogKeys!;

    public async ValueTask InitializeAsync()
    {
        _people = await People.StartAsync();
        (_anna, _bank) = (await _people.DeviceOf("anna"), await _people.DeviceOf("bank"));
        (_, VaultContact bank) = await People.IntroduceAsync(_anna, _bank);
        _share = await _anna.ShareAsync((await People.PutAsync(_anna, "Passport", "X1234567")).Id, bank, People.Words, People.Tomorrow);
    }

    public async ValueTask DisposeAsync() => await _people.DisposeAsync();

    [Fact]
    public async Task Receipt_OfEitherSide_ProvesTheConsentAndItsWithdrawal()
    {
        Assert.False((await _bank.GetReceiptAsync(_share.Id)).HasWithdrawal);
        await _anna.WithdrawAsync(_share.Id);
        foreach (VaultClient side in (VaultClient[])[_anna, _bank])
        {
            VaultReceipt receipt = VaultReceipt.Verify((await side.GetReceiptAsync(_share.Id)).ToJson(), Keys);
            Assert.Equal(
                (_share.Id, "anna", "bank", People.Words),
                (receipt.Grant, receipt.Owner.Subject, receipt.Reader.Subject, receipt.Consent)
            );
            Assert.Equal(_anna.Shares[0].Withdrawn, receipt.Withdrawn);
            Assert.NotNull(receipt.Confirmation!.Withdrawn);
            Assert.Null(receipt.Question);
        }
    }

    [Fact]
    public async Task Receipt_AfterTheOwnerReplacedHerKeys_HasTheKeyThatSigned()
    {
        string former = Invitation.Parse(_anna.Invitation).Signing.ToString();
        await _anna.ReplaceKeysAsync();
        await People.PutAsync(_anna, "Later", "one more change");
        VaultReceipt receipt = await _anna.GetReceiptAsync(_share.Id);
        Assert.Equal((former, true), (receipt.OwnerKey, receipt.Withdrawn.HasValue));
    }

    [Fact]
    public async Task Receipt_OfAReaderWhoRemovedTheContact_TakesTheKeyFromTheVaultWhileItHasIt()
    {
        await _bank.RemoveContactAsync(_bank.Contacts[0]);
        Assert.NotNull((await _bank.GetReceiptOfSignedAsync(_share.SignedGrant)).Confirmation);
        await _anna.DeleteAccountAsync();
        Assert.Equal(VaultFailure.NotFound, await FailureOfAsync(_bank));
    }

    [Fact]
    public async Task Receipt_AfterTheOwnerDeletedHerAccount_IsMadeByTheReader()
    {
        await _anna.DeleteAccountAsync();
        Assert.Equal("anna", VaultReceipt.Verify((await _bank.GetReceiptAsync(_share.Id)).ToJson(), Keys).Owner.Subject);
    }

    [Fact]
    public async Task Receipt_OfSomebodyElsesGrant_IsNotFound() =>
        Assert.Equal(VaultFailure.NotFound, await FailureOfAsync(await _people.DeviceOf("eve")));

    [Fact]
    public async Task Receipt_FromAVaultThatShowsSomethingElse_IsNotMade()
    {
        GetGrantResponse? ofAnother = null;
        VaultShare another = await _anna.ShareAsync(_share.Attribute, _share.Reader, People.Words, People.Tomorrow);
        _people.Vault.Script.Grant = response => ofAnother = response.Clone();
        await _bank.GetReceiptAsync(another.Id);
        Action<GetGrantResponse>[] lies =
        [
            response => response.Granted = null,
            response => response.Grant = null,
            response => response.Granted = ofAnother!.Granted,
            response => response.Granted.Index = ulong.MaxValue,
            response => response.Grant.Withdrawal = "none",
            response => (response.Grant, response.Granted) = (ofAnother!.Grant, ofAnother.Granted),
        ];
        foreach (Action<GetGrantResponse> lie in lies)
        {
            _people.Vault.Script.Grant = lie;
            Assert.Equal(VaultFailure.Untrustworthy, await FailureOfAsync(_bank));
        }
    }

    private async Task<VaultFailure> FailureOfAsync(VaultClient client) =>
        (await Assert.ThrowsAsync<VaultException>(() => client.GetReceiptAsync(_share.Id))).Failure;
}
