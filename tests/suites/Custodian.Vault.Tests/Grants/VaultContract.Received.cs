using Custodian.Vault.Protocol.Wire;
using Custodian.Vault.Tests.Service;
using Custodian.Vault.Transport;
using Google.Protobuf;
using static Custodian.Vault.Protocol.Wire.GrantEventKind;

namespace Custodian.Vault.Tests.Grants;

// The call Received.
public abstract partial class VaultContract
{
    [Fact]
    public async Task Received_AfterGrantsAWithdrawalAndADeletion_HasOneGroupForEachChange()
    {
        ReceivedPage empty = await _bank.ReceivedAsync();
        long before = TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds();
        ObjectHash[] grants = await _anna.GrantAllAsync(_passport, _bank.Person, new Person("landlord"), _bank.Person);
        ReceivedPage first = await _bank.ReceivedAsync(empty.Cursor);
        await _anna.WithdrawAsync(grants[0]);
        await _anna.DeleteAsync();

        using var calls = new VaultCalls(OptionsFor("bank"));
        ReceivedPage all = await calls.ReceivedAsync(ByteString.Empty, TimeSpan.Zero, CancellationToken.None);

        Assert.Equal((0, false, false), (empty.Groups.Count, all.Restored, all.More));
        Assert.Equal(3, all.Groups.Count);
        Assert.Equal([(Granted, grants[0]), (Granted, grants[2])], all.Groups[0].Events.Story());
        Assert.Equal([(Withdrawn, grants[0])], all.Groups[1].Events.Story());
        Assert.Equal([(OwnerDeleted, grants[0]), (OwnerDeleted, grants[2])], all.Groups[2].Events.Story().ToHashSet());
        Assert.Equal(first.Events().Select(each => each.Id), all.Groups[0].Events.Select(each => each.Id));
        Assert.Equal(5, all.Events().DistinctBy(each => each.Id).Count());
        Assert.Equal(all.Events()[2..], (await _bank.ReceivedAsync(first.Cursor)).Events());
        Assert.Equal(all.Cursor, (await _bank.ReceivedAsync(all.Cursor)).Cursor);

        ReceivedGrant ended = all.Events()[0].Grant;
        Assert.StartsWith("consent ", ended.Consent.ToStringUtf8(), StringComparison.Ordinal);
        Assert.Equal((grants[0], ""), (Withdrawal.Verify(ended.Withdrawal, _anna.Person.Signing.Public).Grant, ended.NewSigning));
        Assert.Equal([ended.GrantedMs, ended.WithdrawnMs, ended.DeletedMs], all.Groups.Select(group => group.Events[0].TimeMs));
        Assert.InRange(ended.GrantedMs, before, ended.WithdrawnMs);
        Assert.DoesNotContain(await _bank.OpenAsync(), part => part.Grant is not null);
        Assert.Equal(
            "NOT_GRANTED",
            await Device.RefusalOf(() => _bank.ReadAsync(_passport.Attribute, signed: _bank.SignRead(grants[2], 1)))
        );
    }

    [Fact]
    public async Task Received_ChangeWithMoreGrantsThanAPage_IsNotSplit()
    {
        await _anna.GrantAllAsync(_passport, Enumerable.Repeat(_bank.Person, 260));
        ObjectHash last = await _anna.GrantAsync(_bank.Person, _passport);

        ReceivedPage first = await _bank.ReceivedAsync();
        ReceivedPage second = await _bank.WaitAsync(first.Cursor);

        Assert.Equal((260, true), (Assert.Single(first.Groups).Events.Count, first.More));
        Assert.Equal([(Granted, last)], second.Events().Story());
        Assert.False(second.More);
    }

    [Fact]
    public async Task Received_WithNothingNew_WaitsInEachProcessUntilAnEventOrTheEndOfItsTime()
    {
        Task<ReceivedPage>[] processes = [.. Enumerable.Range(0, 5).Select(_ => _bank.WaitAsync())];
        Task<ReceivedPage> unconcerned = _anna.WaitAsync();
        await _waits.BegunAsync(6);

        ObjectHash grant = await _anna.GrantAsync(_bank.Person, _passport);

        Assert.All(await Task.WhenAll(processes), page => Assert.Equal([(Granted, grant)], page.Events().Story()));
        Assert.False(unconcerned.IsCompleted);
        _waits.End();
        Assert.Empty((await unconcerned).Groups);
    }

    [Fact]
    public async Task Received_Cursor_TellsNothingOfOthersAndCountsOnlyForItsReader()
    {
        Device shop = await BeginAsync("shop");
        await _anna.GrantAsync(_bank.Person, _passport);
        await _anna.GrantAllAsync(_passport, shop.Person, shop.Person, shop.Person);
        await _anna.GrantAsync(_bank.Person, _passport);

        ByteString cursor = (await _bank.ReceivedAsync()).Cursor;
        ReceivedPage mistaken = await shop.WaitAsync(cursor);

        Assert.Equal(2, ReceivedCursor.Read(cursor.Span)?.Number);
        Assert.Equal((true, 3), (mistaken.Restored, mistaken.Events().Count));
        Assert.True((await _anna.WaitAsync(cursor)).Restored);
        Assert.Equal("INVALID_REQUEST", await Device.RefusalOf(() => _bank.ReceivedAsync(ByteString.CopyFrom(cursor.Span[1..]))));
    }

    [Fact]
    public async Task Received_WithdrawalWithOrAfterNewKeys_NamesTheNewSigningKey()
    {
        ObjectHash[] grants = await _anna.GrantAllAsync(_passport, _bank.Person, _bank.Person);
        var renewed = new Person("anna");
        string keys = renewed.Keys.Sign(renewed.Signing);
        string withdrawal = new Withdrawal(Person.Vault, grants[0], 1).Sign(_anna.Person.Signing);
        await _anna.ApplyAsync(
            _anna.Next() with
            {
                Keys = ObjectHash.Of(keys),
                Withdraw = [new(grants[0], ObjectHash.Of(withdrawal))],
            },
            keys,
            withdrawal
        );
        var anna = new Device(_anna.Client, renewed) { Counter = _anna.Counter, Last = _anna.Last };
        await anna.WithdrawAsync(grants[1]);
        await anna.WithdrawAsync(await anna.GrantAsync(_bank.Person, _passport));

        IEnumerable<GrantEvent> withdrawn = (await _bank.ReceivedAsync()).Events().Where(each => each.Kind == Withdrawn);

        string signing = Encoding.UTF8.GetString(JsonText.Write(renewed.Signing.Public.Write));
        Assert.Equal([signing, signing, ""], withdrawn.Select(each => each.Grant.NewSigning));
    }

    [Fact]
    public async Task Received_WithdrawalUnderAnotherKeyThatBringsTheFirstBack_CountsForTheBusiness()
    {
        ObjectHash grant = await _anna.GrantAsync(_bank.Person, _passport);
        (Person first, Person second) = (_anna.Person, new Person("anna"));
        string keys = second.Keys.Sign(second.Signing);
        await _anna.ApplyAsync(_anna.Next() with { Keys = ObjectHash.Of(keys) }, keys);
        var anna = new Device(_anna.Client, second) { Counter = _anna.Counter, Last = _anna.Last };
        string back = first.Keys.Sign(first.Signing);
        string withdrawal = new Withdrawal(Person.Vault, grant, 1).Sign(second.Signing);
        await anna.ApplyAsync(
            anna.Next() with
            {
                Keys = ObjectHash.Of(back),
                Withdraw = [new(grant, ObjectHash.Of(withdrawal))],
            },
            back,
            withdrawal
        );

        ReceivedGrant told = (await _bank.ReceivedAsync()).Events().Single(each => each.Kind == Withdrawn).Grant;

        Assert.Equal(Encoding.UTF8.GetString(JsonText.Write(first.Signing.Public.Write)), told.NewSigning);
        Assert.Equal(
            grant,
            AnswerRule.CheckWithdrawal(told.Withdrawal, told.Grant, first.Signing.Public, told.NewSigning.Length > 0).Grant
        );
    }

    [Fact]
    public async Task Change_WithAGrantOfTheDeletedAccount_IsRefused()
    {
        (GrantItem item, string[] objects) = _anna.DraftGrant(_bank.Person, _passport);
        await _anna.ApplyAsync(_anna.Next() with { Grant = [item] }, objects);
        await _anna.DeleteAsync();
        await _anna.BeginAsync();
        await _anna.UploadRestAsync(_passport.Ciphertext);
        (_, PutItem put, string[] stored) = _anna.Draft(_passport.Ciphertext, _passport.Attribute);
        await _anna.ApplyAsync(
            _anna.Next() with
            {
                Put = [put with { Manifest = ObjectHash.Of(_passport.Signed) }],
            },
            [_passport.Signed, .. stored]
        );

        Assert.Equal("INVALID_REQUEST", await Device.RefusalOf(() => _anna.ApplyAsync(_anna.Next() with { Grant = [item] }, objects)));
        await _anna.GrantAsync(_bank.Person, _passport);
    }
}
