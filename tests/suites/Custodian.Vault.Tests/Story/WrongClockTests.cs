using System.Text.Json;
using Custodian.Client.Testing;
using Custodian.Client.Tests.Cli;
using Custodian.Vault.Tests.Client;
using Custodian.Vault.Tests.Service;

namespace Custodian.Vault.Tests.Story;

/// <summary>The vault's clock is right, and a device's is not.</summary>
public sealed class WrongClockTests : IDisposable
{
    private readonly VaultFolder _folder = new();
    private readonly ShiftedClock _annas = new();
    private readonly ShiftedClock _banks = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    [Trait("Stage", "vault")]
    public async Task Grant_BetweenDevicesWhoseClocksAreOff_IsReadListedAndWithdrawn()
    {
        await using ServedVault vault = await ServedVault.StartAsync(_folder);
        using var anna = new CustodyWithVault(vault.OptionsFor("anna", _annas), "anna");
        using var bank = new CustodyWithVault(vault.OptionsFor("bank", _banks), "bank");
        await BeginAsync(anna, bank);
        foreach ((int owner, int reader) in new[] { (2, 0), (120, -20), (-20, 120) })
        {
            (_annas.DateAhead, _banks.DateAhead) = (TimeSpan.FromHours(owner), TimeSpan.FromHours(reader));
            DateTimeOffset before = TimeProvider.System.GetUtcNow();

            JsonElement shared = await ShareAsync(anna);

            Assert.InRange(
                shared.GetProperty("until").GetDateTimeOffset(),
                before.AddHours(47),
                TimeProvider.System.GetUtcNow().AddHours(73)
            );
            Assert.Contains("clock", shared.GetProperty("warnings")[0].GetString(), StringComparison.Ordinal);
            Assert.Equal("P123", (await bank.DoAsync("get", "--from", "anna")).GetProperty("text").GetString());
            Assert.Contains("bank can read", (await anna.SayAsync(["list"])).Output, StringComparison.Ordinal);
            Assert.Contains("anna shares", (await bank.SayAsync(["list"])).Output, StringComparison.Ordinal);
            await anna.DoAsync("withdraw", "Passport");
            Assert.Equal(1, (await bank.SayAsync(["get", "--from", "anna"])).Status);
        }
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Withdraw_AtAVaultThatTellsNoTimeOrAFalseOne_EndsTheGrant(bool lies)
    {
        await using TestVault vault = await TestVault.StartAsync();
        using var anna = new CustodyWithVault(vault.OptionsFor("anna") with { TimeProvider = _annas }, "anna");
        using var bank = new CustodyWithVault(vault.OptionsFor("bank"), "bank");
        await BeginAsync(anna, bank);
        await ShareAsync(anna);
        _annas.DateAhead = TimeSpan.FromDays(lies ? 0 : 10);
        TellTime(vault, lies ? long.MaxValue : 0);

        Assert.Equal(1, (await anna.DoAsync("withdraw", "Passport")).GetProperty("withdrawn").GetArrayLength());
        Assert.Equal(1, (await bank.SayAsync(["get", "--from", "anna"])).Status);
    }

    [Fact]
    public async Task Asks_WithTimesOutOfOrder_KeepTheirNumbers()
    {
        await using TestVault vault = await TestVault.StartAsync();
        TellTime(vault, 0);
        using var anna = new CustodyWithVault(vault.OptionsFor("anna"), "anna");
        using var bank = new CustodyWithVault(vault.OptionsFor("bank") with { TimeProvider = _banks }, "bank");
        await anna.MeetAsync(bank);
        await bank.DoAsync("ask", "anna", "name", "--for", "a test", "--by", "Bank");
        _banks.DateAhead = TimeSpan.FromDays(-1);
        await bank.DoAsync("ask", "anna", "passport", "--for", "a test", "--by", "Bank");

        Assert.Equal("name", (await anna.DoAsync("asks")).GetProperty("asks")[0].GetProperty("what").GetString());
    }

    [Fact]
    public async Task Open_WithAnotherRootAndAClockPastTheReset_SaysThatTheRootIsWrong()
    {
        await using People people = await People.StartAsync(new ShiftedClock { DateAhead = TimeSpan.FromDays(-40) });
        await people.DeviceOf("anna");
        await VaultClient.ResetAsync(people.Vault.OptionsFor("anna"));

        VaultException refused = await Assert.ThrowsAsync<VaultException>(() => people.DeviceOf("anna", root: People.RootOf("new")));

        Assert.Equal(VaultFailure.WrongRoot, refused.Failure);
    }

    private static void TellTime(TestVault vault, long ms) =>
        vault.Script.Open = honest =>
            honest.Select(message =>
            {
                message.State?.TimeMs = ms;
                return message;
            });

    private static async Task BeginAsync(CustodyWithVault anna, CustodyWithVault bank)
    {
        await anna.MeetAsync(bank);
        Assert.Equal(0, (await anna.SayAsync(["put", "-", "--name", "Passport"], "P123")).Status);
    }

    private static async Task<JsonElement> ShareAsync(CustodyWithVault anna)
    {
        string[] share = ["share", "Passport", "--with", "bank", "--for", "a test", "--until", "2d"];
        string question = (await anna.SayAsync([.. share, "--json"])).Output;
        return await anna.DoAsync([.. share, "--agree", JsonElement.Parse(question).GetProperty("agree").GetString()!]);
    }
}
