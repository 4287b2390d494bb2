using Custodian.Vault.Protocol.Wire;
using Custodian.Vault.Service.Calls;
using Custodian.Vault.Tests.Grants;
using Custodian.Vault.Tests.Service;
using Microsoft.Extensions.DependencyInjection;

namespace Custodian.Vault.Tests.Replicas;

/// <summary>A read may show a commit that no standby has. So an answer that says "stored" needs a commit behind it.</summary>
[Trait("Stage", "vault")]
public sealed class StoredAnswerTests : TwoReplicasTests
{
    [Fact]
    public async Task Change_ThatIsAlreadyStored_IsAnsweredOnlyThroughAWrite()
    {
        string signed = _anna.Next().Sign(_anna.Person.Signing);
        await _anna.SendAsync(signed, _anna.Keyring);
        Device again = At(_second, _anna);

        await WithoutWritesAsync(_second, () => AssertNeedsWriteAsync(() => again.SendAsync(signed, again.Keyring)));

        Assert.Equal((ulong)_anna.Counter + 1, (await again.SendAsync(signed, again.Keyring)).Counter);
    }

    [Fact]
    public async Task Upload_ThatIsAlreadyWhole_IsAnsweredOnlyThroughAWrite()
    {
        byte[] content = Encoding.UTF8.GetBytes("licence");
        await _anna.UploadAsync(content);
        Device again = At(_second, _anna);

        await WithoutWritesAsync(_second, () => AssertNeedsWriteAsync(() => again.UploadAsync(content, until: 0)));

        Assert.Equal(content.Length, await again.UploadAsync(content, until: 0));
    }

    [Fact]
    public async Task Read_ThatIsAlreadyLogged_SendsContentOnlyAfterAWrite()
    {
        string read = _bank.SignRead(await _anna.GrantAsync(_bank.Person, _passport), read: 1);
        await At(_first, _bank).ReadAsync(_passport.Attribute, signed: read);

        await WithoutWritesAsync(_second, () => AssertNeedsWriteAsync(() => _bank.ReadAsync(_passport.Attribute, signed: read)));
    }

    [Fact]
    public async Task Answers_AboutAChangeThatNoCheckpointCovers_NeedAWrite()
    {
        (Device laptop, Device bank) = (At(_second, _anna), At(_first, _bank));
        ObjectHash grant = default;

        // The leader cannot store a checkpoint either.
        await WithoutWritesAsync(_first, async () =>
        {
            grant = await laptop.GrantAsync(_bank.Person, _passport);
            await AssertNeedsWriteAsync(() => _anna.OpenAsync(_anna.Counter));
            await AssertNeedsWriteAsync(() => bank.ReceivedAsync());
            await AssertNeedsWriteAsync(() => bank.GetGrantAsync(grant));
            Assert.Equal((ulong)laptop.Counter, (await _anna.OpenAsync(laptop.Counter))[0].State.Counter);
            Assert.Single((await _bank.ReceivedAsync()).Events());
        });

        await _first.WaitForCheckpointAsync();
        await WithoutWritesAsync(_first, async () =>
        {
            Assert.Single(await _anna.OpenAsync(_anna.Counter), part => part.Change is not null);
            Assert.Single((await bank.ReceivedAsync()).Events());
            Assert.Equal(grant, ObjectHash.Of((await bank.GetGrantAsync(grant)).Grant.Grant));
        });

        FailoverGuard guard = _second.Services.GetRequiredService<FailoverGuard>();
        await Assert.ThrowsAsync<RefusedException>(() => guard.SecureAsync(new UnreplicatedEntry(2, [1, 2, 3]), CancellationToken.None));
    }

    [Fact]
    public async Task Answers_AboutASlotThatNoCheckpointCovers_NeedAWrite()
    {
        Device laptop = At(_second, _anna);
        string slot = "";

        await WithoutWritesAsync(_first, async () =>
        {
            string removed = await laptop.AddSlotAsync();
            await laptop.RemoveSlotAsync(removed);
            slot = await laptop.AddSlotAsync();
            await AssertNeedsWriteAsync(() => _anna.PutSlotAsync(slot));
            await AssertNeedsWriteAsync(() => _anna.RemoveSlotAsync(removed));
            await AssertNeedsWriteAsync(_anna.GetSlotsAsync);
        });

        await _first.WaitForCheckpointAsync();
        await WithoutWritesAsync(_first, async () => Assert.Equal([slot], (await _anna.GetSlotsAsync()).Slots));
    }

    [Fact]
    public async Task History_NextPageAtAReplicaWithAnOlderCheckpoint_IsRefusedInsteadOfCut()
    {
        var next = new HistoryRequest { VaultId = Person.Vault.Value, Before = 1000 };
        Device laptop = At(_second, _anna);

        await WithoutWritesAsync(_first, async () =>
        {
            await laptop.ApplyAsync(laptop.Next());
            Assert.Equal("OVERLOADED", await Device.RefusalOf(async () => await _anna.Client.HistoryAsync(next)));
        });

        await _first.WaitForCheckpointAsync();
        Assert.Equal(3, (await _anna.Client.HistoryAsync(next)).Entries.Count);
    }

    private static async Task AssertNeedsWriteAsync(Func<Task> call) => Assert.Equal("OVERLOADED", await Device.RefusalOf(call));
}
