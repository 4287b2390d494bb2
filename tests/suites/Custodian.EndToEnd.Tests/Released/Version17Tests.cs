using Custodian.Vault;
using static Custodian.EndToEnd.Tests.Released.Release;

namespace Custodian.EndToEnd.Tests.Released;

/// <summary>Data that version 1.7 (commit b2d385c0) stored. Every later version must open it. README.md describes the data.</summary>
[Trait("Stage", "endtoend-rest")]
public sealed class Version17Tests : IAsyncLifetime
{
    private const string Lost = "node-1";
    private const string SecondBackup = "2027-01-06T060255.242Z-38f086bf";
    private const string ThirdBackup = "2027-01-06T060303.853Z-38f086bf";

    private readonly Release _release = CopyOf("b2d385c0", new DateTimeOffset(2027, 1, 7, 12, 0, 0, TimeSpan.Zero));

    private string Series => _release[$"backups/{Lost}"];

    public async ValueTask InitializeAsync()
    {
        string newest = File.CreateSymbolicLink($"{Series}/newest", ThirdBackup).FullName;
        await _release.AtNodeAsync(Lost, "restore", "--from", newest, "--accept", "attempts made since 2027-01-06T06:03:02Z are forgotten");
    }

    public async ValueTask DisposeAsync() => await _release.DisposeAsync();

    /// <summary>By their names, the second backup would be the oldest.</summary>
    [FakeClockFact]
    public async Task Backup_IntoTheSeriesOfVersion17_ReplacesTheOneThatWasMadeFirst()
    {
        await _release.AtNodeAsync(Lost, "backup", "--to", Series, "--keep", "3");

        IEnumerable<string?> kept = Directory.GetFiles(Series, "2*").Select(Path.GetFileName).Order(StringComparer.Ordinal);
        Assert.Equal([SecondBackup, ThirdBackup, new FileInfo($"{Series}/newest").LinkTarget], kept);
    }

    /// <summary>The call gets no key, so only the record of the first try can give Ben's.</summary>
    [FakeClockFact]
    public async Task Create_AfterAnInterruptedSignUpOfVersion17_GivesTheKeyOfTheFirstTry()
    {
        await _release.StartNodesAsync();

        await using (CustodianAccount laptop = _release.AccountOn("ben", "ben"))
        {
            await using UnlockedAccount unlocked = await laptop.CreateAsync("harbour thistle marble fiddle oak");
            Assert.Equal(await File.ReadAllBytesAsync(_release["ben.key"]), unlocked.Key.Span.ToArray());
        }

        Assert.DoesNotContain("\"signUp\":\"", await File.ReadAllTextAsync(_release["devices/ben/notes.json"]), StringComparison.Ordinal);
        await _release.StopAsync();
    }
}
