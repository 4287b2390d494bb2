using System.Text.Json.Nodes;
using Custodian.Vault.Protocol.Wire;
using Custodian.Vault.Service.Rules;
using Custodian.Vault.Tests.Grants;
using Custodian.Vault.Tests.Notices;
using Custodian.Vault.Tests.Service;
using Custodian.Vault.Tests.Sheets;

namespace Custodian.Vault.Tests.Operators;

/// <summary><c>account show</c> and <c>destroy</c>, while the vault serves. Anna has something in every table.</summary>
[Trait("Database", "Both")]
public sealed class ErasureTests : ServedVaultTests
{
    /// <summary>The bank has no row in these.</summary>
    private static readonly string[] Tables =
    [
        "versions",
        "grants",
        "uploads",
        "asks",
        "slots",
        "indexes",
        "tab_halves",
        "notice_addresses",
        "notice_mails",
        "removed_accounts",
    ];

    private readonly byte[] _index = RandomNumberGenerator.GetBytes(64);
    private Device _bank = null!;
    private Stored _passport = null!;
    private ObjectHash _grant;

    public override async ValueTask InitializeAsync()
    {
        await base.InitializeAsync();
        using var pass = new HeldPass();
        _vault.StoreNotices();
        _bank = await BeginAsync("bank");
        _passport = await _anna.PutAsync(new byte[1 << 20]);
        _grant = await _anna.GrantAsync(_bank.Person, _passport);
        await Device.AskAsync(_bank.Client, _anna.Person, "a question");
        await _anna.UploadAsync([1, 2, 3]);
        await _anna.SetAddressesAsync("anna@mail.example");
        await _anna.PutIndexAsync(_index);
        await _anna.AddHalfAsync();
        await _anna.AddSlotAsync();
        await pass.AddAsync(_anna);
    }

    [Fact]
    public async Task Show_OfASuspendedAccountWithAReset_HasTimesAndCounts()
    {
        await _anna.AskForResetAsync();
        Assert.Equal(0, await _folder.AccountAsync("suspend"));

        JsonObject shown = JsonNode.Parse(await _folder.PrintAsync("show --json"))!.AsObject();
        string text = await _folder.PrintAsync("show");

        TimeSpan left = (DateTimeOffset)shown["reset"]!["set_aside"]! - (DateTimeOffset)shown["suspended"]!;
        Assert.InRange(left, AccountHead.ResetTime - Patience.Limit, AccountHead.ResetTime + Patience.Limit);
        Assert.InRange((long)shown["used_bytes"]!, 1 << 20, 2 << 20);
        Assert.All(["reset", "suspended", "used_bytes"], (string varying) => Assert.True(shown.Remove(varying)));
        Assert.Equal(
            """
            {"state":"active","replaced_accounts":0,"quota_bytes":5368709120,"attributes":1,"quota_attributes":10000,"versions":1,
            "uploads":1,"grants_given":1,"grants_received":0,"passkeys":1,"owner_slots":0,"passes":1,"addresses":1,
            "asks":0,"ask_bytes":0,"quota_ask_bytes":268435456}
            """.ReplaceLineEndings(""),
            shown.ToJsonString()
        );
        Assert.Matches(
            "^account +SUSPENDED since .*\nreset +its clock is stopped; .*\n.*\nquota +1 of 5120 MiB, 1 of 10000 attributes\n",
            text
        );
    }

    [Fact]
    public async Task Destroy_OfASuspendedAccount_LeavesNothing_TellsTheReader_AndLetsThePersonBeginAgain()
    {
        Assert.Equal(0, await _folder.AccountAsync("suspend"));
        Assert.Equal(2, await _folder.AccountAsync("destroy"));
        Assert.Equal(2, _folder.CountContents());

        Assert.Equal(0, await _folder.AccountAsync("destroy --yes"));

        await AssertErasedAsync();
        Assert.Equal(3, await _folder.AccountAsync("destroy --yes"));
        Assert.Equal("CHANGED", await Device.RefusalOf(() => _anna.ApplyAsync(_anna.Next())));
        Protocol.Wire.AccountState left = Assert.Single(await _anna.OpenAsync()).State;
        Assert.True(ObjectHash.TryRead(left.Change.Span, out ObjectHash last));
        Device successor = WithOtherKeys();
        (successor.Counter, successor.Last) = ((long)left.Counter, last);
        await (await successor.BeginAsync()).PutAsync([4]);
        Assert.Equal(0, await _folder.RunAsync("verify"));
    }

    [Fact]
    public async Task Destroy_AfterAReset_AlsoErasesTheAccountThatCouldComeBack()
    {
        await _anna.AskForResetAsync();
        _clock.Advance(AccountHead.ResetTime + TimeSpan.FromDays(1));
        await (await WithOtherKeys().BeginAsync()).PutAsync([4]);

        Assert.Equal(0, await _folder.AccountAsync("destroy --yes"));

        await AssertErasedAsync();
        Assert.Equal("CHANGED", await Device.RefusalOf(() => _anna.ApplyAsync(_anna.Next())));
    }

    [Fact]
    public async Task Destroy_AfterTheOwnersDeletion_ErasesTheAddressesThatItLeft()
    {
        await _anna.DeleteAsync();

        Assert.Equal((3, 0), (await _folder.AccountAsync("suspend"), await _folder.AccountAsync("destroy --yes")));

        await AssertErasedAsync();
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Destroy_EndedAfterItsFirstCommit_IsFinishedByTheVaultOrASecondRun(bool isRunAgain)
    {
        // The round at the vault's start must be over.
        await _vault.TidyAsync();
        await _vault.ActAsync(_clock, writer => writer.Destroy());

        Assert.Equal("RECORD_NOT_FOUND", await Device.RefusalOf(() => _anna.ReadAsync(_passport.Attribute)));
        string read = _bank.SignRead(_grant, 1);
        Assert.Equal("GRANT_ENDED", await Device.RefusalOf(() => _bank.ReadAsync(_passport.Attribute, signed: read)));
        await (isRunAgain ? _folder.AccountAsync("destroy --yes") : _vault.TidyAsync());
        await AssertErasedAsync();
    }

    [Fact]
    [Trait("Database", "Sqlite")]
    public async Task Destroy_InAFile_LeavesNoByteOfTheRows()
    {
        await _vault.DisposeAsync();
        Assert.True(await HasIndexAsync());

        Assert.Equal(0, await _folder.AccountAsync("destroy --yes"));

        Assert.False(await HasIndexAsync());
        _vault = await ServedVault.StartAsync(_folder);

        async Task<bool> HasIndexAsync() =>
            (await Task.WhenAll(Directory.GetFiles(_folder.Data, "vault.db*").Select(file => File.ReadAllBytesAsync(file)))).Any(bytes =>
                bytes.AsSpan().IndexOf(_index) >= 0
            );
    }

    private async Task AssertErasedAsync()
    {
        Assert.All(Tables, table => Assert.Equal((table, 0), (table, Count(table))));
        Assert.Equal((1, 1, 0), (Count("changes"), Count("keyrings"), _folder.CountContents()));
        Assert.Equal((GrantEventKind.OwnerDeleted, _grant), (await _bank.ReceivedAsync()).Events().Story()[^1]);

        long Count(string table) => _folder.Database.Read(sql => sql.Number($"SELECT count(*) FROM {table}"));
    }
}
