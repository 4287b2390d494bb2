using Custodian.Server.Log;
using Custodian.Vault.Protocol.Wire;
using Custodian.Vault.Service.Calls;
using Custodian.Vault.Service.Host;
using Custodian.Vault.Tests.Notices;
using Microsoft.Extensions.DependencyInjection;

namespace Custodian.Vault.Tests.Service;

/// <summary>A vault that may be behind keeps all that the newer database could need.</summary>
[Trait("Database", "Both")]
public sealed class BehindHousekeepingTests() : ServedVaultTests("quota:account_mib=1")
{
    [Fact]
    public async Task Tidy_WhileBehind_ChangesNothingUntilTheLossIsAccepted()
    {
        await StoreWhatExpiresAsync();
        await MarkBehindAsync();
        string before = Describe();

        _clock.Advance(TimeSpan.FromDays(500));
        await _vault.TidyAsync();
        Assert.Equal(before, Describe());

        await _vault.Runtime.Store.Restore.AcceptAsync(default);
        await Eventually.HoldsAsync(() => _vault.Services.GetRequiredService<OwnLog>().IsWhole);
        await _vault.TidyAsync();
        _clock.Advance(TimeSpan.FromDays(4));
        await _vault.TidyAsync();
        Assert.Equal(0, _folder.CountContents());
    }

    [Fact]
    public async Task Tidy_BeforeTheWitnessesHaveAnswered_ChangesNothing()
    {
        await StoreWhatExpiresAsync();
        using var unheard = ActivatorUtilities.CreateInstance<OwnLog>(_vault.Services, new LogPeers(Count: 2, AnswersNeeded: 1));
        var gate = ActivatorUtilities.CreateInstance<RollbackGate>(_vault.Services, unheard);
        await using var housekeeping = ActivatorUtilities.CreateInstance<Housekeeping>(_vault.Services, unheard, gate);
        string before = Describe();

        _clock.Advance(TimeSpan.FromDays(500));
        await housekeeping.TidyAsync();

        Assert.Equal(before, Describe());
    }

    /// <summary>In the newer database, the older upload may be a version.</summary>
    [Fact]
    public async Task Upload_WhileBehind_DisplacesNoOlderOne()
    {
        await _anna.UploadAsync(new byte[1 << 20]);
        await MarkBehindAsync();

        Assert.Equal("STORAGE_UNAVAILABLE", await Device.RefusalOf(() => _anna.UploadAsync([1])));
        Assert.Equal(1, _folder.CountContents());
    }

    private Task MarkBehindAsync() =>
        _vault.Runtime.Store.Restore.MarkBehindAsync(_folder.Database.Read(sql => _vault.Runtime.Store.Log.ReadEpoch(sql)), default);

    private async Task StoreWhatExpiresAsync()
    {
        await _vault.Services.GetRequiredService<Housekeeping>().StopAsync(default);
        await _anna.GrantAsync(new Person("bank"), await _anna.PutAsync("passport"u8.ToArray()));
        await _anna.UploadAsync("a version in the newer database"u8.ToArray());
        await Device.AskAsync(_vault.ClientFor("bank"), _anna.Person, "your passport, please");
        await _anna.Client.ResetAsync(new ResetRequest { VaultId = Person.Vault.Value });
        if (!_folder.IsShared)
        {
            await File.WriteAllTextAsync(_folder.At("data/content/newer"), "only the newer database names it");
            await File.WriteAllTextAsync(_folder.At("data/aside/older"), "set aside before");
        }
    }

    private string Describe()
    {
        string[] tables = ["log", "asks", "uploads", "versions", "grant_events", "removals", "grants WHERE length(key) > 0"];
        IEnumerable<string> files = ((string[])["content", "aside"]).SelectMany(name => Directory.GetFiles(_folder.At($"data/{name}")));
        return string.Join(
            '\n',
            tables
                .Select(table => $"{table}: {_folder.Database.Read(sql => sql.Number($"SELECT count(*) FROM {table}"))}")
                .Concat(files.Order())
        );
    }
}
