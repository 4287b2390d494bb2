using System.Text.Json.Nodes;
using Custodian.Client.Tests.Cli;
using Custodian.Vault.Protocol.Wire;
using Custodian.Vault.Tests.Notices;
using Custodian.Vault.Tests.Operators;
using Grpc.Core;

namespace Custodian.Vault.Tests.Service;

/// <summary>All waiting asks of one asker have a limit. Here, it has room for 15 of the longest asks, and a business's for 31.</summary>
[Trait("Database", "Both")]
public sealed class AskQuotaTests()
    : ServedVaultTests(
        "quota:asks_mib=1",
        "quota:business_asks_mib=2",
        "limits:accounts:0:issuer=https://login.example",
        "limits:accounts:0:subject=bank"
    )
{
    [Fact]
    public async Task Ask_PastTheAskersLimit_IsRefusedUntilAnOwnerDismissesOne()
    {
        Device ben = await BeginAsync("ben");
        AskResponse toAnna = await AskAsync("shop", _anna, 0, 10);
        await AskAsync("shop", ben, 0, 5);

        RpcException refused = await Assert.ThrowsAsync<RpcException>(() => AskAsync("shop", ben, 5, 1));
        Assert.Matches("^QUOTA_EXCEEDED.* 1 MiB .*waiting asks", refused.Status.Detail);
        VaultException explained = VaultException.Of(refused, DateTimeOffset.UnixEpoch, expired: null);
        Assert.Equal(VaultCause.Other, explained.Cause);
        Assert.Contains("waiting asks", explained.Message, StringComparison.Ordinal);
        Assert.Equal(5, (await ben.OpenAsync()).Count(part => part.Ask is not null));
        await AskAsync("another shop", ben, 0, 1);

        UInt128 id = System.Buffers.Binary.BinaryPrimitives.ReadUInt128BigEndian(toAnna.AskId.Span);
        string dismissal = new Dismissal(_anna.Person.Account, [id]).Sign(_anna.Person.Signing);
        await _anna.Client.DismissAsync(new DismissRequest { VaultId = Person.Vault.Value, Dismissal = dismissal });
        await _vault.TidyAsync();
        await AskAsync("shop", ben, 5, 1);
        Assert.Equal("QUOTA_EXCEEDED", await Device.RefusalOf(() => AskAsync("shop", ben, 6, 1)));
    }

    [Fact]
    public async Task Ask_ThatReplacesOneOfTheAskersOwn_NeedsNoRoom()
    {
        Device ben = await BeginAsync("ben");
        await AskAsync("shop", ben, 0, 5);

        await AskAsync("shop", _anna, 0, 12);
        await AskAsync("shop", ben, 0, 2);
    }

    [Fact]
    public async Task Ask_OfANamedBusiness_HasAHigherLimit()
    {
        Device carla = await BeginAsync("carla");
        Device dora = await BeginAsync("dora");
        foreach (Device owner in (Device[])[_anna, await BeginAsync("ben"), carla])
        {
            await AskAsync("bank", owner, 0, 10);
        }

        Assert.Equal("QUOTA_EXCEEDED", await Device.RefusalOf(() => AskAsync("bank", dora, 0, 2)));
    }

    /// <summary>Version 1.7 stores and deletes asks without counting them.</summary>
    [Fact]
    public async Task Tidy_AsksThatNobodyCounted_CountsThem_AndForgetsTheAskerWithThem()
    {
        await AskAsync("shop", _anna, 0, 10);
        _folder.Edit("INSERT INTO asks SELECT id + 100, ask_id, asker, asker, asked_ms, ask FROM asks");

        await _vault.TidyAsync();
        Assert.Equal("QUOTA_EXCEEDED", await Device.RefusalOf(() => AskAsync("shop", _anna, 10, 1)));

        _clock.Advance(TimeSpan.FromDays(91));
        await _vault.TidyAsync();
        byte[] shop = _vault.Runtime.Store.Rows.Of(new Person("shop").Account);
        Assert.False(_folder.Database.Read(sql => sql.Finds("SELECT 1 FROM reads WHERE reader = ?1", shop)));
    }

    /// <summary>Sends the longest asks, with some numbers in them, and returns the last answer.</summary>
    private async Task<AskResponse> AskAsync(string asker, Device owner, int first, int count)
    {
        var client = _vault.ClientFor(asker);
        AskResponse last = null!;
        foreach (int number in Enumerable.Range(first, count))
        {
            last = await Device.AskAsync(client, owner.Person, $"{number} ".PadRight(64 * 1024, 'x'));
        }

        return last;
    }
}

/// <summary>The asks of a login without an account, with the default settings.</summary>
[Trait("Database", "Both")]
[Trait("Stage", "vault")]
public sealed class StrangersAskTests : IDisposable
{
    private readonly VaultFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    [Trait("Database", "Sqlite")]
    public async Task Ask_NextToFourThousandOfTheLongest_IsRefused()
    {
        await using ServedVault vault = await ServedVault.StartAsync(_folder);
        Device ben = await new Device(vault.ClientFor("ben"), new Person("ben")).BeginAsync();
        await Device.AskAsync(vault.ClientFor("anna"), ben.Person, new string('x', 64 * 1024));
        _folder.Edit(
            """
            WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 4096)
            INSERT INTO asks SELECT id + i, ask_id, asker, asker, asked_ms, ask FROM asks, n
            """
        );
        await vault.TidyAsync();

        Assert.Equal("QUOTA_EXCEEDED", await Device.RefusalOf(() => Device.AskAsync(vault.ClientFor("anna"), ben.Person, "one more")));
    }

    [Fact]
    public async Task DefaultLimit_ForOrdinaryAsks_HasRoomForTenToEachOf3000Contacts()
    {
        await using ServedVault vault = await ServedVault.StartAsync(_folder);
        using var anna = new CustodyWithVault(vault.OptionsFor("anna"), "anna");
        using var bank = new CustodyWithVault(vault.OptionsFor("bank"), "bank");
        await anna.MeetAsync(bank);

        await bank.DoAsync("ask", "anna", "passport", "--for", "to open an account", "--by", "Example Bank, 1 High Street");

        long bytes = _folder.Database.Read(sql => sql.Number("SELECT max(length(ask)) + 512 FROM asks"));
        Assert.InRange(bytes * 10 * 3000, 1, _folder.Load().Quotas.AskBytes);
    }

    [Fact]
    public async Task Show_OfALoginThatOnlyAsks_CountsItsAsks()
    {
        await using ServedVault vault = await ServedVault.StartAsync(_folder);
        Device ben = await new Device(vault.ClientFor("ben"), new Person("ben")).BeginAsync();
        await Device.AskAsync(vault.ClientFor("anna"), ben.Person, new string('x', 1000));

        JsonNode shown = JsonNode.Parse(await _folder.PrintAsync("show --json"))!;

        Assert.Equal(("none", 1, 1512), ((string)shown["state"]!, (int)shown["asks"]!, (int)shown["ask_bytes"]!));
        Assert.Matches("\nasks +1 sent and waiting, 0 of 256 MiB\n", await _folder.PrintAsync("show"));
        Assert.Equal(0, await _folder.RunAsync("verify"));
        using var anna = new CustodyWithVault(vault.OptionsFor("anna"), "anna");
        Assert.Equal(0, (await anna.SayAsync(["put", "-", "--name", "Passport"], "P123")).Status);
        await vault.WaitForCheckpointAsync();
        Assert.Equal(0, (await anna.SayAsync(["history"])).Status);
    }
}
