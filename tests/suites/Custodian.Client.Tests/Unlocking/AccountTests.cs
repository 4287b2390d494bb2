using Custodian.Vault;

namespace Custodian.Client.Tests.Unlocking;

/// <summary>What the scenarios cannot say: who zeroes a key and when, and states that only the lower level makes.</summary>
[Trait("Stage", "client")]
public sealed class AccountTests : IAsyncLifetime
{
    private const string Secret = "four words make sense";
    private const string Another = "harbour thistle marble fiddle";

    private TestCustodians _custodians = null!;
    private TestVault _vault = null!;
    private CustodianAccount _account = null!;

    public async ValueTask InitializeAsync()
    {
        (_custodians, _vault) = (await TestCustodians.StartAsync(), await TestVault.StartAsync());
        _account = _custodians.NewAccount("anna", _vault);
    }

    public async ValueTask DisposeAsync()
    {
        await _account.DisposeAsync();
        await _vault.DisposeAsync();
        await _custodians.DisposeAsync();
    }

    [Fact]
    public async Task Dispose_UnlockedAccount_ZeroesTheKeyAndRefusesFurtherSteps()
    {
        UnlockedAccount created = await _account.CreateAsync(Secret);
        ReadOnlyMemory<byte> key = created.Key.Memory;

        await created.DisposeAsync();
        await created.DisposeAsync();

        Assert.False(key.Span.ContainsAnyExcept((byte)0));
        Assert.Throws<ObjectDisposedException>(() => created.Vault);
        await Assert.ThrowsAsync<ObjectDisposedException>(() => created.ChangeSecretAsync(Another));
        await Assert.ThrowsAsync<ObjectDisposedException>(() => created.Sheets.ListAsync());
    }

    [Fact]
    public async Task Notices_CustodiansLackTheAddress_AreNamedOnceEach()
    {
        NoticeAddress[] anna = [NoticeAddress.Parse("anna@example.com")];
        void Clear(int node) => _custodians.Nodes[node].Scripted.Notices.Set(TestTokens.Read(TestTokens.For("any", "anna"))!, [], "en");
        await using UnlockedAccount created = await _account.CreateAsync(Secret);
        Assert.Null(await created.Notices.ToConfirmAsync());
        await created.Notices.ChangeAsync(new() { Add = anna });
        Clear(4);

        Attention entry = Assert.Single(await created.AttentionAsync());
        Assert.Equal((AttentionKind.AddressesMissing, NextStep.ConfirmAddresses), (entry.Kind, entry.Next));
        await created.Notices.DeclineAsync();
        Assert.Empty(await created.AttentionAsync());
        Clear(3);
        AddressQuestion question = (await created.Notices.ToConfirmAsync())!;
        Assert.Equal((anna[0], _custodians.Nodes[3].Id), (Assert.Single(question.Addresses), Assert.Single(question.Nodes)));
        await created.Notices.ChangeAsync(new() { Add = question.Addresses });
        Assert.Null(await created.Notices.ToConfirmAsync());
    }

    [Fact]
    public async Task Dispose_WhileAStepRunsInTheBackground_KeepsTheKeyUntilItHasEnded()
    {
        await (await _account.CreateAsync(Secret)).DisposeAsync();
        (Task reached, TaskCompletionSource released) = Hold("Sheets");
        UnlockedAccount unlocked = await _account.UnlockAsync(Secret);
        ReadOnlyMemory<byte> key = unlocked.Key.Memory;
        await reached;

        Task disposal = unlocked.DisposeAsync().AsTask();

        Assert.False(disposal.IsCompleted);
        Assert.True(key.Span.ContainsAnyExcept((byte)0));
        released.SetResult();
        await disposal;
        Assert.False(key.Span.ContainsAnyExcept((byte)0));
    }

    [Fact]
    public async Task Dispose_WhileTheSecretIsBeingChanged_LetsTheChangeStoreTheRealKey()
    {
        UnlockedAccount created = await _account.CreateAsync(Secret);
        byte[] key = created.Key.Span.ToArray();
        (Task reached, TaskCompletionSource released) = Hold("Describe");
        Task change = created.ChangeForgottenSecretAsync(Another);
        await reached;

        Task disposal = created.DisposeAsync().AsTask();
        released.SetResult();
        await Task.WhenAll(change, disposal);

        await using UnlockedAccount again = await _account.UnlockAsync(Another);
        Assert.True(again.Key.FixedTimeEquals(key));
    }

    [Fact]
    public async Task Create_CallerZeroesKeyAndSecretAtOnce_WorksOnCopies()
    {
        byte[] bytes = RandomNumberGenerator.GetBytes(32);
        (SecretBytes key, char[] secret) = (new(bytes), Secret.ToCharArray());

        Task<UnlockedAccount> creation = _account.CreateAsync(secret, key);
        key.Dispose();
        Array.Clear(secret);

        await using UnlockedAccount created = await creation;
        await using UnlockedAccount again = await _account.UnlockAsync(Secret);
        Assert.True(again.Key.FixedTimeEquals(bytes));
    }

    [Fact]
    public async Task ReplaceKey_OfAnAccount_RefusesAWeakSecretAndZeroesTheFormerKey()
    {
        await using UnlockedAccount created = await _account.CreateAsync(Secret);
        ReadOnlyMemory<byte> former = created.Key.Memory;

        await Assert.ThrowsAsync<UnsupportedSecretException>(() => created.ReplaceKeyAsync(Theft("123456")));
        Assert.True(former.Span.ContainsAnyExcept((byte)0));
        await created.ReplaceKeyAsync(Theft(Another));

        Assert.False(former.Span.ContainsAnyExcept((byte)0));
        Assert.Empty(await created.AttentionAsync());
    }

    [Fact]
    public async Task Create_WeakSecretsAreAllowed_TakesOneAlsoInTheWalk()
    {
        await using CustodianAccount account = _custodians.NewAccount("anna", _vault, options: new() { AllowWeakSecret = true });

        await using UnlockedAccount created = await account.CreateAsync("four");
        await created.ReplaceKeyAsync(Theft("123456", present: "four"));

        await created.ConfirmAsync("123456");
    }

    [Fact]
    public async Task Unlock_SecretOpensTwoKeys_TakesTheVaultsAndDestroysNeither()
    {
        await using UnlockedAccount created = await _account.CreateAsync(Secret);
        await using CustodianClient lower = _custodians.NewClient("anna");
        using RecoverResult first = await lower.RecoverAsync(Secret);
        (await lower.ReplaceAsync(first, RandomNumberGenerator.GetBytes(32), Secret, new() { KeepFormerRecord = true })).Dispose();
        await using CustodianAccount withoutVault = _custodians.NewAccount("anna");

        await using UnlockedAccount fitting = await _account.UnlockAsync(Secret);
        await using UnlockedAccount newest = await withoutVault.UnlockAsync(Secret);

        Assert.True(fitting.Key.FixedTimeEquals(created.Key));
        Assert.Null(fitting.VaultError);
        await Assert.ThrowsAsync<SeveralKeysException>(() => fitting.ChangeSecretAsync(Another));
        await Assert.ThrowsAsync<SeveralKeysException>(() => newest.ChangeSecretAsync(Another));
        await Assert.ThrowsAsync<SeveralKeysException>(() => fitting.DeleteEverythingAsync());
        await Assert.ThrowsAsync<SeveralKeysException>(() => created.DeleteEverythingAsync());
        using RecoverResult both = await lower.RecoverAsync(Secret);
        Assert.Single(both.OtherKeys);
    }

    [Fact]
    public async Task UnlockWithKey_AnotherDeviceEnrolledSinceTheLook_KnowsThatCustodiansKeepTheKey()
    {
        Assert.Equal(AccountStatus.New, (await _account.LookAsync()).Status);
        await using CustodianAccount other = _custodians.NewAccount("anna", _vault);
        await using UnlockedAccount created = await other.CreateAsync(Secret);

        await using UnlockedAccount byKey = await _account.UnlockWithKeyAsync(created.Key);

        Assert.Equal(RootHolder.Custodians, byKey.Level);
    }

    [Fact]
    public async Task UnlockWithKey_EditorSavedTheFileAsUtf16_FindsTheKeyWithoutAVault()
    {
        await using CustodianAccount account = _custodians.NewAccount("anna");
        await using UnlockedAccount created = await account.CreateAsync(Secret);
        using SecretBytes file = new(Encoding.Unicode.GetBytes($"\uFEFF \r\n{Encoding.ASCII.GetString(created.Key.Span)}\r\n"));

        await using UnlockedAccount byKey = await account.UnlockWithKeyAsync(file);

        Assert.True(byKey.Key.FixedTimeEquals(created.Key));
    }

    [Fact]
    public async Task Attention_HolderHasOpenedASheet_NamesTheClaimAndTheOpening()
    {
        await using UnlockedAccount created = await _account.CreateAsync(Secret);
        await using UserSheetDraft draft = await created.Sheets.BeginAsync(new() { Kind = SheetKind.Trusted });
        await draft.FinishAsync(draft.Code.ToGroups().AsSpan()[^4..]);
        await using SheetHolder holder = _custodians.NewHolder(draft.Code);
        _custodians.LetTimePass((await holder.ClaimAsync()).Wait);
        (await holder.OpenAsync()).Dispose();

        var entries = await created.AttentionAsync();

        Assert.Equal([AttentionKind.Claim, AttentionKind.SheetOpened], entries.Select(entry => entry.Kind));
        Assert.Equal(entries[1].Sheet!.OpenedByHolder, entries[1].Time);
    }

    [Fact]
    public async Task Attention_VaultTakesNoPass_NamesTheSheetUntilItDoes()
    {
        await using UnlockedAccount created = await _account.CreateAsync(Secret);
        UserServers atNodes = new() { Custodians = created.Servers.Custodians };
        await using UserSheetDraft draft = await atNodes.BeginSheetAsync(
            created.Key,
            new() { Kind = SheetKind.Trusted, SheetLabel = "Erik" }
        );
        await draft.FinishAsync(draft.Code.ToGroups().AsSpan()[^4..]);
        _vault.Script.Failures["PutSlot"] = RefusedCall.Because(RefusalReason.InvalidRequest);

        Attention entry = Assert.Single(await created.AttentionAsync());

        Assert.Equal((AttentionKind.SheetWithoutPass, NextStep.AskAgain, "Erik"), (entry.Kind, entry.Next, entry.Sheet!.SheetLabel));
        Assert.Equal(VaultFailure.Refused, Assert.IsType<VaultException>(entry.Error).Failure);
        Assert.Single((await created.Sheets.ListAsync()).WithoutPass);
        _vault.Script.Failures.Clear();
        Assert.Empty(await created.AttentionAsync());
    }

    [Fact]
    public async Task Notices_UserKeepsTheirOwnKey_ReachCustodiansOnlyWithASheet()
    {
        using SecretBytes file = VaultRoots.Make(RootHolder.Own);
        await using UnlockedAccount created = await _account.CreateWithKeyAsync(file);

        Assert.Equal(ServerRole.Vault, Assert.Single((await created.Notices.ReadAsync()).Servers).Role);
        await using UserSheetDraft draft = await created.Sheets.BeginAsync(new() { Kind = SheetKind.Drawer });
        await draft.FinishAsync(draft.Code.ToGroups().AsSpan()[^4..]);

        Assert.Equal(5, (await created.Notices.ReadAsync()).Servers.Count(server => server.Role == ServerRole.Custodian));
    }

    [Fact]
    public async Task Dispose_RightAfterAnUnlockThatRenews_LetsTheRenewalEndAndGivesTheAppItsOwnerKey()
    {
        await (await _account.CreateAsync(Secret)).DisposeAsync();
        List<RecordId> owned = [];
        CustodianClientOptions options = TestCustodians.OptionsFor("anna");
        options.KeepOwnerKey = made =>
        {
            owned.Add(made.Record);
            return ValueTask.CompletedTask;
        };
        var nodes = _custodians.Set.Nodes.Select((node, at) => node with { Retired = at == 4 });
        await using CustodianClient client = new(CustodianSet.Create(_custodians.Set.Id, 3, nodes), options);
        await using CustodianAccount later = new(new UserServers { Custodians = client });

        await (await later.UnlockAsync(Secret)).DisposeAsync();

        AccountDescription kept = await client.DescribeAsync();
        Assert.Equal((4, Assert.Single(owned)), (kept.Record!.Participants.Length, kept.Record.Id));
        Assert.Empty(kept.OtherRecords);
    }

    [Fact]
    public async Task Unlock_CustodianWasDownAfterATheft_EndsTheLoginsThereOnce()
    {
        await using UnlockedAccount created = await _account.CreateAsync(Secret);
        NodeScript down = _custodians.Nodes[4].Scripted.Script;
        down.Before = (_, _) => throw new Grpc.Core.RpcException(new(Grpc.Core.StatusCode.Unavailable, "silent"));
        await created.ReplaceKeyAsync(Theft(Another));
        await created.IdleAsync();
        down.Before = (_, _) => Task.CompletedTask;
        int[] before = EndLogins();

        await (await _account.UnlockAsync(Another)).DisposeAsync();
        await (await _account.UnlockAsync(Another)).DisposeAsync();

        Assert.Equal([0, 0, 0, 0, 1], EndLogins().Zip(before, (now, then) => now - then));

        int[] EndLogins() => [.. _custodians.Nodes.Select(node => node.Scripted.Script.Count("EndLogins"))];
    }

    [Fact]
    public async Task LockOut_WhileACallFromBeforeTheNewLoginRuns_AsksForEveryTokenAgain()
    {
        int asked = 0;
        CustodianClientOptions options = TestCustodians.OptionsFor("ben");
        options.Token = (node, cancellation) =>
        {
            Interlocked.Increment(ref asked);
            return TestCustodians.OptionsFor("ben").Token!(node, cancellation);
        };
        await using CustodianClient client = new(_custodians.Set, options);
        await using CustodianAccount account = new(new UserServers { Custodians = client });
        await using UnlockedAccount created = await account.CreateAsync(Secret);
        var (reached, released) = Hold("Sheets");
        Task running = created.AttentionAsync();
        await reached;
        int before = asked;

        await created.Servers.LockOutAsync();
        int after = asked;
        released.SetResult();
        await running;

        Assert.InRange(after - before, _custodians.Nodes.Count, int.MaxValue);
    }

    private static NewKeyOptions Theft(string next, string present = Secret) =>
        new()
        {
            Goal = NewKeyGoal.Theft,
            Ask = new()
            {
                Secret = (which, _) => Task.FromResult((which == WhichSecret.New ? next : present).AsMemory()),
                SaveKey = (_, _) => Task.FromResult(true),
            },
        };

    /// <summary>Lets one node wait with these calls.</summary>
    private (Task Reached, TaskCompletionSource Released) Hold(string call)
    {
        TaskCompletionSource reached = new(TaskCreationOptions.RunContinuationsAsynchronously);
        TaskCompletionSource released = new(TaskCreationOptions.RunContinuationsAsynchronously);
        _custodians.Nodes[0].Scripted.Script.Before = (method, _) =>
            method == call && reached.TrySetResult() ? released.Task : Task.CompletedTask;
        return (reached.Task.WaitAsync(Patience.Limit), released);
    }
}
