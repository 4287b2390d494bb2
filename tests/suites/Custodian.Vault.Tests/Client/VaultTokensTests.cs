using System.Buffers.Text;
using System.Text.Json;
using Custodian.Client.Testing;

namespace Custodian.Vault.Tests.Client;

/// <summary>Access tokens end after five minutes, and the device's date is wrong.</summary>
public sealed class VaultTokensTests
{
    private readonly TestClock _clock = new();
    private readonly List<string> _given = [];
    private int _rejected;

    [Theory]
    [InlineData(-600)]
    [InlineData(3600)]
    public async Task Refresh_ClockIsWrong_AsksForAnotherTokenShortlyBeforeTheEnd(int secondsAhead)
    {
        _clock.DateAhead = TimeSpan.FromSeconds(secondsAhead);
        await using TestVault vault = await StartAsync();
        using VaultClient anna = await OpenAsync(vault, hasIssued: true);

        _clock.Advance(TimeSpan.FromSeconds(269));
        await anna.RefreshAsync();
        int givenBefore = _given.Count;
        _clock.Advance(TimeSpan.FromSeconds(2));
        await anna.RefreshAsync();

        Assert.Equal((1, 2, 0), (givenBefore, _given.Count, _rejected));
    }

    /// <summary>Without <c>iat</c>, a device with a slow clock cannot know when the token ends.</summary>
    [Fact]
    public async Task Refresh_VaultRejectsTheKeptToken_SucceedsWithAnother()
    {
        _clock.DateAhead = TimeSpan.FromSeconds(-600);
        await using TestVault vault = await StartAsync();
        using VaultClient anna = await OpenAsync(vault, hasIssued: false);

        _clock.Advance(TimeSpan.FromSeconds(301));
        await anna.RefreshAsync();

        Assert.Equal((2, 1), (_given.Count, _rejected));
    }

    [Fact]
    public async Task Refresh_VaultRejectsEveryToken_SaysSo()
    {
        await using TestVault vault = await StartAsync();
        using VaultClient anna = await OpenAsync(vault, hasIssued: true);
        vault.Script.Accepts = _ => false;

        VaultException refused = await Assert.ThrowsAsync<VaultException>(() => anna.RefreshAsync());

        Assert.Equal((VaultFailure.Refused, 2), (refused.Failure, _given.Count));
    }

    private long TrueSeconds => (_clock.GetUtcNow() - _clock.DateAhead).ToUnixTimeSeconds();

    /// <summary>Starts a vault with the right date, which rejects tokens that have ended.</summary>
    private async Task<TestVault> StartAsync()
    {
        TestVault vault = await TestVault.StartAsync();
        vault.Script.Accepts = token =>
        {
            using var payload = JsonDocument.Parse(Base64Url.DecodeFromChars(token.Split('.')[1]));
            bool isGood = payload.RootElement.GetProperty("exp").GetInt64() > TrueSeconds;
            _rejected += isGood ? 0 : 1;
            return isGood;
        };
        return vault;
    }

    private Task<VaultClient> OpenAsync(TestVault vault, bool hasIssued)
    {
        VaultOptions options = vault.OptionsFor("anna");
        return VaultClient.OpenAsync(
            People.RootOf("anna"),
            options with
            {
                TimeProvider = _clock,
                Token = _ =>
                {
                    string issued = hasIssued ? $"\"iat\":{TrueSeconds}," : "";
                    string payload =
                        $$"""{"iss":"i","sub":"anna","aud":"{{options.Vault}}",{{issued}}"exp":{{TrueSeconds + 300}},"jti":"{{_given.Count}}"}""";
                    _given.Add($"e30.{Base64Url.EncodeToString(Encoding.UTF8.GetBytes(payload))}.e30");
                    return ValueTask.FromResult(_given[^1]);
                },
            }
        );
    }
}
