using Custodian.Server;
using Custodian.Server.Revocation;
using Custodian.Server.Tokens;
using Microsoft.Extensions.Logging.Abstractions;

namespace Custodian.Node.Tests.Storage;

/// <summary>What a server keeps of ended logins, in its database and in memory.</summary>
[Trait("Database", "Both")]
public sealed class EndedLoginTests : IDisposable
{
    private const long Issued = 1_790_000_000;
    private const long NowMs = Issued * 1000;

    private static readonly Caller Anna = new("https://login.example", "anna");

    private readonly StoreFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Add_OfAnOlderLogin_NeverMovesTheTimeBack()
    {
        await using NodeStore store = _folder.Open();
        var ended = new EndedLogins(store.NameOf);

        Assert.Equal([true, false, false], await AddAsync(store, ended, (Anna, Issued), (Anna, Issued), (Anna, Issued - 5)));

        Assert.NotNull(ended.RefusalOf(Anna, Issued - 1));
        Assert.Null(ended.RefusalOf(Anna with { Issuer = "https://other.example" }, Issued - 1));
        Assert.Equal(Issued, Assert.Single(await ReadBehindAsync(store, 0)).Time);
    }

    [Fact]
    public async Task Add_MoreThanADayAfterAnother_ForgetsThatOne()
    {
        await using NodeStore store = _folder.Open();
        var ended = new EndedLogins(store.NameOf);
        long later = Issued + EndedLogins.KeptSeconds;

        await AddAsync(store, ended, (Person("old"), Issued - 1), (Anna, Issued), (Person("new"), later));

        Assert.Equal([Issued, later], (await ReadBehindAsync(store, 0)).Select(row => row.Time));
        Assert.Equal(2, ended.Count);
        Assert.NotNull(ended.RefusalOf(Anna, Issued - 1));
    }

    [Fact]
    public async Task ReadBehind_AfterANewerEndingOrADatabaseThatWasPutBack_FindsIt()
    {
        await using NodeStore store = _folder.Open();
        await AddAsync(store, new EndedLogins(store.NameOf), (Anna, Issued));
        long first = Assert.Single(await ReadBehindAsync(store, 0)).Id;

        await AddAsync(store, new EndedLogins(store.NameOf), (Anna, Issued + 1));
        long second = Assert.Single(await ReadBehindAsync(store, first)).Id;
        _folder.Tamper("DELETE FROM ended_logins");
        await store.Database.WriteAsync(sql => EndedLoginTable.TryAdd(sql, store.NameOf(Anna), Issued, NowMs + 1000), default);

        Assert.Single(await ReadBehindAsync(store, second));
    }

    [Fact]
    public async Task Start_WithMoreEndingsThanAPage_ReadsThemAll()
    {
        Caller[] persons = [.. Enumerable.Range(0, EndedLoginTable.PageSize + 1).Select(i => Person($"person-{i}"))];
        await using (NodeStore former = _folder.Open())
        {
            await former.Database.WriteApartAsync(
                sql => Array.ForEach(persons, person => EndedLoginTable.TryAdd(sql, former.NameOf(person), Issued, NowMs)),
                default
            );
        }

        await using NodeStore store = _folder.Open();
        var ended = new EndedLogins(store.NameOf);
        await using var watch = new EndedLoginWatch(store, ended, NullLogger<EndedLoginWatch>.Instance);

        await watch.StartAsync(default);

        Assert.All(persons, person => Assert.NotNull(ended.RefusalOf(person, Issued - 1)));
    }

    /// <summary>A refresh token may last for months.</summary>
    [Fact]
    public async Task Start_AYearAfterAnEndingWithAnAuthTime_StillRefusesAnOlderOne()
    {
        await using NodeStore store = _folder.Open();
        long later = Issued + (365 * 86400);
        foreach (long time in (long[])[Issued, Issued - 5])
        {
            await store.Database.WriteAsync(sql => EndedLoginTable.TryAddAuthentication(sql, store.NameOf(Anna), time, NowMs), default);
        }

        await AddAsync(store, new EndedLogins(store.NameOf), (Anna, Issued), (Person("new"), later));
        var ended = new EndedLogins(store.NameOf);
        await using var watch = new EndedLoginWatch(store, ended, NullLogger<EndedLoginWatch>.Instance);

        await watch.StartAsync(default);

        Assert.NotNull(ended.RefusalOf(Anna, later, authenticated: Issued - 1));
        Assert.Null(ended.RefusalOf(Anna, later, authenticated: Issued));
        Assert.Null(ended.RefusalOf(Anna, later, authenticated: null));
        Assert.Null(ended.RefusalOf(Person("new"), later, authenticated: Issued - 1));
    }

    private static Caller Person(string name) => Anna with { Subject = name };

    private static async Task<List<bool>> AddAsync(NodeStore store, EndedLogins ended, params (Caller Person, long Issued)[] endings)
    {
        List<bool> changed = [];
        foreach ((Caller person, long issued) in endings)
        {
            changed.Add(await store.Database.WriteAsync(sql => EndedLoginTable.TryAdd(sql, store.NameOf(person), issued, NowMs), default));
            ended.Add(store.NameOf(person), issued);
        }

        return changed;
    }

    private static Task<List<EndedLogin>> ReadBehindAsync(NodeStore store, long id) =>
        store.Database.ReadAsync(sql => EndedLoginTable.ReadBehind(sql, id), default);
}
