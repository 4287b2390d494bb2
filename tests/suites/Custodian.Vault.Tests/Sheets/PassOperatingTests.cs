using Custodian.Vault.Service.Verify;
using Custodian.Vault.Tests.Service;

namespace Custodian.Vault.Tests.Sheets;

/// <summary>Passes under an operator's limits, after a restore, and in <c>verify</c>.</summary>
[Trait("Database", "Both")]
public sealed class PassOperatingTests : IDisposable
{
    private readonly VaultFolder _folder = new();
    private readonly HeldPass _pass = new();

    public void Dispose()
    {
        _pass.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task Token_OfAPass_HasWritesOfItsOwn_AndSendsNothingThatItCannotLog()
    {
        ShiftedClock clock = new();
        string[] limits = ["limits:account_writes_per_minute=1", "limits:account_writes_burst=4"];
        await using ServedVault vault = await ServedVault.StartAsync(_folder, clock, limits);
        Device anna = await BeginAsync(vault);
        byte[][] contents = [.. Enumerable.Range(0, 9).Select(i => new[] { (byte)i })];
        var drafts = contents.Select(content => anna.Draft(content, AttributeId.Draw())).ToList();
        await Task.WhenAll(contents.Select(anna.UploadRestAsync));
        await anna.ApplyAsync(anna.Next() with { Put = [.. drafts.Select(d => d.Item)] }, [.. drafts.SelectMany(d => d.Objects)]);
        string pass = await _pass.AddAsync(anna);
        Device holder = _pass.At(vault, anna);

        Assert.Equal("OVERLOADED", await Device.RefusalOf(ReadAllAsync));

        await anna.RemoveSlotAsync(pass);

        async Task ReadAllAsync()
        {
            foreach (AttributeId itemId in drafts.Select(draft => draft.Stored.Attribute))
            {
                await holder.ReadAsync(itemId);
            }
        }
    }

    [Fact]
    [Trait("Database", "Sqlite")]
    public async Task Token_AtAVaultThatIsBehind_IsRefused()
    {
        Device anna;
        Stored own;
        await using (ServedVault vault = await ServedVault.StartAsync(_folder))
        {
            anna = await BeginAsync(vault);
            own = await anna.PutAsync([1, 2, 3]);
            string pass = await _pass.AddAsync(anna);
            Assert.Equal(0, await _folder.RunAsync("backup", "--to", _folder.At("backup")));
            await anna.RemoveSlotAsync(pass);
        }

        _folder.DeleteDatabase();
        File.Copy(_folder.At("backup/vault.db"), _folder.At("data/vault.db"));
        await using ServedVault restored = await ServedVault.StartAsync(_folder);
        Device holder = _pass.At(restored, anna);

        Assert.Equal("STORAGE_UNAVAILABLE", await Device.RefusalOf(() => holder.OpenAsync()));
        Assert.Equal("STORAGE_UNAVAILABLE", await Device.RefusalOf(() => holder.ReadAsync(own.Attribute)));
    }

    [Fact]
    public async Task Verify_OfARowThatLetsAnotherKeyIn_FindsIt()
    {
        await using (ServedVault vault = await ServedVault.StartAsync(_folder))
        {
            Device anna = await BeginAsync(vault);
            await anna.AddSlotAsync();
            await anna.RemoveSlotAsync(await _pass.AddAsync(anna));
            await _pass.AddAsync(anna);
            await _pass.At(vault, anna).OpenAsync();
        }

        Assert.Empty(await FindingsAsync());
        _folder.Edit("UPDATE slots SET pass_key = hash");
        Assert.Equal(["passes that their accounts have not signed: 3"], await FindingsAsync());

        async Task<IReadOnlyList<string>> FindingsAsync() =>
            (await new VaultVerifier(_folder.Database, Person.Vault).RunAsync(CancellationToken.None)).Findings;
    }

    private static Task<Device> BeginAsync(ServedVault vault) => new Device(vault.ClientFor("anna"), new Person("anna")).BeginAsync();
}
