using Custodian.Vault.Protocol.Wire;
using Custodian.Vault.Tests.Service;
using Custodian.Vault.Transport;
using Google.Protobuf;

namespace Custodian.Vault.Tests.Grants;

// GetGrant, Dismiss, and the fields of Open and Change that belong to answers.
public abstract partial class VaultContract
{
    [Fact]
    [Trait("Stage", "vault")]
    public async Task GetGrant_WithTheLog_ProvesBothEntriesToBothSidesAndToNobodyElse()
    {
        Device stranger = await BeginAsync("stranger");
        ObjectHash grant = await _anna.GrantAsync(_bank.Person, _passport);
        using var calls = new VaultCalls(OptionsFor("bank"));
        Assert.Null((await calls.GetGrantAsync(grant, withLog: true, CancellationToken.None)).Withdrawn);
        await _anna.WithdrawAsync(grant);

        GetGrantResponse owners = await _anna.GetGrantAsync(grant, withLog: true);
        Assert.Equal("NOT_GRANTED", await Device.RefusalOf(() => stranger.GetGrantAsync(grant)));
        Assert.Equal("NOT_GRANTED", await Device.RefusalOf(() => _bank.GetGrantAsync(Person.Hash("unknown"))));
        await _anna.DeleteAsync();
        GetGrantResponse readers = await _bank.GetGrantAsync(grant, withLog: true);

        foreach (GetGrantResponse answer in new[] { owners, readers })
        {
            (VaultLogEntry granted, VaultLogEntry withdrawn) = (answer.Proven(answer.Granted), answer.Proven(answer.Withdrawn));
            Assert.Equal((VaultEvent.Granted, VaultEvent.Withdrawn), (granted.Event, withdrawn.Event));
            Assert.Equal(grant.ToArray(), granted.Signed.ToArray());
            Assert.Equal(ObjectHash.Of(answer.Grant.Withdrawal).ToArray(), withdrawn.Signed.ToArray());
        }

        Assert.Equal((true, false), (owners.Grant.Consent.IsEmpty, owners.OwnConsent.IsEmpty));
        Assert.Equal((false, true), (readers.Grant.Consent.IsEmpty, readers.OwnConsent.IsEmpty));
        await _anna.BeginAsync();
        Assert.Equal("NOT_GRANTED", await Device.RefusalOf(() => _anna.GetGrantAsync(grant)));
    }

    [Fact]
    public async Task GetGrant_ByAnIdThatALaterGrantRepeats_GivesTheFirstAndItsItemCanBeRead()
    {
        ObjectHash hash = await _anna.GrantAsync(_bank.Person, _passport);
        var first = Grant.ReadUnverified((await _bank.GetGrantAsync(hash)).Grant.Grant);
        (GrantItem item, string[] objects) = _anna.DraftGrant(_bank.Person, _passport);
        string twin = (first with { Until = first.Until + 1 }).Sign(_anna.Person.Signing);
        await _anna.ApplyAsync(_anna.Next() with { Grant = [item with { Grant = ObjectHash.Of(twin) }] }, [twin, .. objects]);

        GetGrantResponse found = await _bank.GetGrantAsync(first.Id);

        Assert.Equal((hash, ""), (ObjectHash.Of(found.Grant.Grant), found.Checkpoint));
        Assert.Equal(_passport.Ciphertext, (await _bank.ReadAsync(first.Attribute, signed: _bank.SignRead(hash, 1))).Content);
        Assert.Equal("NOT_GRANTED", await Device.RefusalOf(() => _anna.GetGrantAsync(first.Id)));
        var nameless = new GetGrantRequest { VaultId = Person.Vault.Value };
        Assert.Equal("INVALID_REQUEST", await Device.RefusalOf(async () => await _bank.Client.GetGrantAsync(nameless)));

        using var calls = new VaultCalls(OptionsFor("bank"));
        Assert.Equal(2, (await calls.OpenAsync(since: 0, CancellationToken.None)).Grants.Count);
        OpenAnswer without = await calls.OpenAsync(since: 0, CancellationToken.None, withoutGrants: true);
        Assert.Equal((0, 0ul, 1), (without.Grants.Count, without.State.Grants, without.Changes.Count));
    }

    [Fact]
    public async Task Open_ForTheStateAlone_HasNoChangesAndNoQuota()
    {
        using var calls = new VaultCalls(OptionsFor("anna"));
        OpenAnswer whole = await calls.OpenAsync(since: 0, CancellationToken.None);

        OpenAnswer alone = await calls.OpenAsync(since: 0, CancellationToken.None, grantsAfter: 1, withoutGrants: true);

        Assert.Equal((0, whole.State.Counter, null), (alone.Changes.Count, alone.State.Counter, alone.State.Quota));
        Assert.Equal(whole.State.Keyrings, alone.State.Keyrings);
        Assert.Null((await calls.StateAsync(CancellationToken.None)).Quota);
    }

    [Fact]
    public async Task Change_WithTheOwnersAnswer_KeepsItForTheOwnerAlone()
    {
        (GrantItem item, string[] objects) = _anna.DraftGrant(_bank.Person, _passport);
        var change = new SignedChange((_anna.Next() with { Grant = [item] }).Sign(_anna.Person.Signing), [_anna.Keyring, .. objects]);
        using var calls = new VaultCalls(OptionsFor("anna"));
        foreach ((ObjectHash grant, int length) in new[] { (item.Key, 1), (item.Grant, 0), (item.Grant, OwnAnswers.MaxBytes + 1) })
        {
            var refused = await Assert.ThrowsAsync<VaultException>(() => SendAsync(grant, new string('x', length)));
            Assert.Contains("answers", refused.Message, StringComparison.Ordinal);
        }

        Assert.Empty((await _bank.ReceivedAsync()).Groups);
        await SendAsync(item.Grant, "her answer");

        Assert.Equal(
            KeyValuePair.Create(item.Grant, "her answer"),
            Assert.Single((await calls.OpenAsync(since: 0, CancellationToken.None)).Answers)
        );
        Assert.Equal(
            ("her answer", ""),
            ((await _anna.GetGrantAsync(item.Grant)).OwnAnswer, (await _bank.GetGrantAsync(item.Grant)).OwnAnswer)
        );
        (_anna.Counter, _anna.Last) = (_anna.Counter + 1, ObjectHash.Of(change.Jws));
        await _anna.DeleteAsync();
        Assert.Equal(2, (await _bank.ReceivedAsync()).Groups.Count);

        Task SendAsync(ObjectHash grant, string answer) =>
            calls.ChangeAsync(change with { Answers = new Dictionary<ObjectHash, string> { [grant] = answer } }, CancellationToken.None);
    }

    [Fact]
    public async Task Dismiss_SignedByTheAccountsKey_RemovesOnlyItsOwnAsks()
    {
        ByteString answered = (await Device.AskAsync(_bank.Client, _anna.Person, "answered")).AskId;
        await Device.AskAsync(_bank.Client, _anna.Person, "open");
        ByteString others = (await Device.AskAsync(_anna.Client, _bank.Person, "to the bank")).AskId;
        var dismissal = new Dismissal(_anna.Person.Account, [IdOf(answered), IdOf(others)]);

        Assert.Equal("BAD_SIGNATURE", await RefusalOfAsync(dismissal.Sign(new Person("anna").Signing)));
        Assert.Equal(
            "INVALID_REQUEST",
            await RefusalOfAsync((dismissal with { Account = _bank.Person.Account }).Sign(_anna.Person.Signing))
        );
        Assert.Equal("INVALID_REQUEST", await RefusalOfAsync((dismissal with { Asks = [] }).Sign(_anna.Person.Signing)));
        Assert.Equal("INVALID_REQUEST", await RefusalOfAsync(new Withdrawal(Person.Vault, default, 1).Sign(_anna.Person.Signing)));
        Assert.Equal(["answered", "open"], await AsksOfAsync(_anna));
        using var calls = new VaultCalls(OptionsFor("anna"));
        await calls.DismissAsync(dismissal.Sign(_anna.Person.Signing), CancellationToken.None);
        await calls.DismissAsync(dismissal.Sign(_anna.Person.Signing), CancellationToken.None);

        Assert.Equal(["open"], await AsksOfAsync(_anna));
        Assert.Equal(["to the bank"], await AsksOfAsync(_bank));

        Task<string> RefusalOfAsync(string signed) =>
            Device.RefusalOf(async () =>
                await _anna.Client.DismissAsync(new DismissRequest { VaultId = Person.Vault.Value, Dismissal = signed })
            );

        static UInt128 IdOf(ByteString ask) => Identifier16.TryRead(ask.Span, out UInt128 id) ? id : default;

        static async Task<IEnumerable<string>> AsksOfAsync(Device owner) =>
            (await owner.OpenAsync()).Select(part => part.Ask?.Ask).OfType<string>();
    }
}
