using System.Net;
using Custodian.Node.Calls;
using Custodian.Node.Host;
using Custodian.Node.Hsm;
using Custodian.Server.Limits;
using Custodian.Server.Metrics;
using Custodian.Server.Settings;

namespace Custodian.Node.Tests.Host;

public sealed class ConfigurationTests : IDisposable
{
    private readonly SettingsFolder _settings = new();

    /// <summary>Otherwise an HSM that needs longer than the default never gets past the start.</summary>
    [Theory]
    [InlineData(100, 30)]
    [InlineData(5000, 30)]
    [InlineData(20_000, 120)]
    [InlineData(120_000, 240)]
    [InlineData(600_000, 600)]
    public void Load_DeadlineOfTheHsm_AlsoLengthensItsStart(int deadlineMs, int seconds) =>
        Assert.Equal(
            Seconds(seconds),
            _settings.Load($"hsm:deadline_ms={deadlineMs}").Hsm.Isolation.Options(static _ => { }).StartDeadline
        );

    [Fact]
    public void Load_NothingSaid_TakesTheDefaults()
    {
        NodeConfiguration configuration = _settings.Load();
        Assert.Equal(10_000, configuration.Limits.Connections);
        Assert.Equal(2000, configuration.Hsm.WaitMs);
        Assert.InRange(configuration.Hsm.Sessions, 1, 256);
        Assert.Equal(
            new IsolationSettings(InProcess: false, DeadlineMs: 5000, MemoryMb: 1024, RecycleAfter: 100_000),
            configuration.Hsm.Isolation
        );
        Assert.Equal(
            new CallLimits
            {
                Address = new Rate(1000, 4000),
                Account = new Rate(50, 500),
                AccountWrites = new Rate(20, 5000, Seconds: 60),
                Issuer = new Rate(0, 1000),
                Calls = 2000,
                CallsOfAddress = 500,
                CallsOfAccount = 150,
                Watches = 100,
                WatchesOfAddress = 20,
                Accounts = configuration.Limits.Calls.Accounts,
            },
            configuration.Limits.Calls
        );
        Assert.Empty(configuration.Limits.Calls.Accounts);
        int quarter = configuration.Hsm.MaxAdmitted / 4;
        Assert.Equal(
            new HsmLimits
            {
                CallsOfAccount = 64,
                PlacesOfAccount = quarter,
                HeavyPlaces = quarter,
            },
            configuration.HsmLimits
        );
        Assert.Equal(
            new DeadlineSettings(
                CallWait: Seconds(30),
                Handshake: Seconds(10),
                Headers: Seconds(10),
                KeepAlive: Seconds(120),
                Ping: Seconds(30),
                PingAnswer: Seconds(20),
                LowestRate: 240
            ),
            configuration.Deadlines
        );
        Assert.Equal(1024, configuration.DatabaseQueue);
        Assert.Equal(MetricsSettings.Off, configuration.Metrics);
        Assert.Equal((Seconds(40), Seconds(60)), (configuration.LongestCall, configuration.CallTime));
        Assert.Equal(Math.Min(16 * configuration.Hsm.Sessions, 128), configuration.Hsm.MaxAdmitted);
    }

    [Fact]
    public void Load_FileIsNotCompleteJson_NamesTheLine()
    {
        File.WriteAllText(Path.Combine(_settings.Path, "node.json"), "{\n  \"node_id\": \"node-1\"\n  \"sets\": []\n}\n");

        SettingMistake mistake = Assert.Single(_settings.Mistakes());

        Assert.EndsWith("node.json cannot be used: it is not complete JSON: see line 3", mistake.ToString(), StringComparison.Ordinal);
    }

    /// <summary>
    /// An old configuration sets no rate for writes. The default must be high enough for the calls that it allows to a user.
    /// </summary>
    [Theory]
    [InlineData("0", 0, 5000)]
    [InlineData("1", 20, 5000)]
    [InlineData("500", 200, 50_000)]
    [InlineData("1000000", 400_000, 1_000_000)]
    public void Load_OnlyTheRateOfCallsSaid_GivesWritesTheirPartOfIt(string calls, int perMinute, int burst)
    {
        string rate = $"limits:account_rate={calls}";

        Assert.Equal(new Rate(perMinute, burst, Seconds: 60), _settings.Load(rate).Limits.Calls.AccountWrites);
        Assert.Equal(7, _settings.Load(rate, "limits:account_writes_per_minute=7").Limits.Calls.AccountWrites.Times);
    }

    /// <summary>An old configuration does not limit the calls at once of a user. The default must not undo what it allows to one.</summary>
    [Theory]
    [InlineData("0", "64", 0)]
    [InlineData("0", "1000", 0)]
    [InlineData("50", "0", 0)]
    [InlineData("50", "135", 150)]
    [InlineData("50", "1000", 1112)]
    [InlineData("50", "1000000", 1_000_000)]
    public void Load_CallsOfAUserAtOnceNotSaid_AllowsWhatOtherSettingsDo(string rate, string hsmCalls, int expected)
    {
        string[] old = [$"limits:account_rate={rate}", $"limits:account_hsm_calls={hsmCalls}"];

        Assert.Equal(expected, _settings.Load(old).Limits.Calls.CallsOfAccount);
        Assert.Equal(7, _settings.Load([.. old, "limits:account_calls=7"]).Limits.Calls.CallsOfAccount);
    }

    [Theory]
    [InlineData(1, 1)]
    [InlineData(2, 2)]
    [InlineData(9, 9)]
    [InlineData(10, 9)]
    [InlineData(64, 58)]
    public void HsmLimits_OfOneToken_AreThoseOfItsUserIfTheseAreFew(int ofUser, int ofToken)
    {
        var limits = new HsmLimits { CallsOfAccount = ofUser, PlacesOfAccount = ofUser };

        Assert.Equal((ofToken, ofToken), (limits.CallsOfLogin, limits.PlacesOfLogin));
    }

    [Theory]
    [InlineData("limits:account_hsm_share", "limits:account_hsm_places")]
    [InlineData("LIMITS:LOWEST_RATE", "limits:lowest_bytes_per_second")]
    public void Load_RemovedSetting_NamesItsSuccessor(string removed, string successor)
    {
        SettingMistake mistake = Assert.Single(_settings.Mistakes($"{removed}=7"));

        Assert.Equal(removed, mistake.Setting, ignoreCase: true);
        Assert.EndsWith($"; rename it to {successor}", mistake.Problem, StringComparison.Ordinal);
        Assert.NotNull(_settings.Load($"{successor}=7"));
    }

    [Theory]
    [InlineData("hsm:sessions", "1", "256", "0", "257")]
    [InlineData("hsm:max_admitted", "1", "100000", "0", "100001")]
    [InlineData("hsm:wait_ms", "1", "60000", "0", "60001")]
    [InlineData("hsm:max_waiting", "1", "100000", "0", "100001")]
    [InlineData("hsm:deadline_ms", "100", "600000", "99", "600001")]
    [InlineData("hsm:memory_mb", "128", "1000000", "127", "1000001")]
    [InlineData("hsm:reseal_rate", "0", "100000", "-1", "100001")]
    [InlineData("hsm:recycle_after", "0", "2147483647", "-1", "2147483648")]
    [InlineData("limits:connections", "1", "1000000", "0", "1000001")]
    [InlineData("limits:address_connections", "0", "1000000", "-1", "1000001")]
    [InlineData("limits:address_rate", "0", "1000000", "-1", "1000001")]
    [InlineData("limits:address_burst", "1", "1000000", "0", "1000001")]
    [InlineData("limits:account_rate", "0", "1000000", "-1", "1000001")]
    [InlineData("limits:account_burst", "1", "1000000", "0", "1000001")]
    [InlineData("limits:account_writes_per_minute", "0", "1000000", "-1", "1000001")]
    [InlineData("limits:account_writes_burst", "1", "1000000", "0", "1000001")]
    [InlineData("limits:issuer_rate", "0", "1000000", "-1", "1000001")]
    [InlineData("limits:issuer_burst", "1", "1000000", "0", "1000001")]
    [InlineData("limits:calls", "1", "1000000", "0", "1000001")]
    [InlineData("limits:address_calls", "0", "1000000", "-1", "1000001")]
    [InlineData("limits:account_calls", "0", "1000000", "-1", "1000001")]
    [InlineData("limits:account_hsm_calls", "0", "1000000", "-1", "1000001")]
    [InlineData("limits:account_hsm_places", "0", "1000000", "-1", "1000001")]
    [InlineData("limits:watches", "1", "1000000", "0", "1000001")]
    [InlineData("limits:address_watches", "0", "1000000", "-1", "1000001")]
    [InlineData("limits:call_wait_s", "1", "120", "0", "121")]
    [InlineData("limits:handshake_s", "1", "300", "0", "301")]
    [InlineData("limits:headers_s", "1", "300", "0", "301")]
    [InlineData("limits:keep_alive_s", "1", "86400", "0", "86401")]
    [InlineData("limits:ping_s", "1", "86400", "0", "86401")]
    [InlineData("limits:ping_answer_s", "1", "300", "0", "301")]
    [InlineData("limits:lowest_bytes_per_second", "1", "1000000", "0", "1000001")]
    [InlineData("database:queue", "1", "1000000", "0", "1000001")]
    [InlineData("database:max_pages", "0", "2147483647", "-1", "2147483648")]
    public void Load_Number_IsTakenWithinItsRangeAlone(string setting, string lowest, string highest, string below, string above)
    {
        _settings.Load($"{setting}={lowest}");
        _settings.Load($"{setting}={highest}");
        foreach (string wrong in (string[])[below, above])
        {
            Assert.Equal(setting, Assert.Single(_settings.Mistakes($"{setting}={wrong}")).Setting);
        }
    }

    [Fact]
    public void Load_WhereMetricsGo_IsAnAddressOfItsOwnEach()
    {
        Assert.Equal(
            new MetricsSettings(IPEndPoint.Parse("127.0.0.1:9464"), new Uri("http://[::1]:4317")),
            _settings.Load("metrics:listen=127.0.0.1:9464", "otlp:endpoint=http://[::1]:4317").Metrics
        );
        Assert.Single(_settings.Mistakes("listen=127.0.0.1:9464", "metrics:listen=127.0.0.1:9464"));
        foreach (string wrong in (string[])["metrics:listen=9464", "metrics:listen=localhost:9464", "otlp:endpoint=127.0.0.1:4317"])
        {
            Assert.Equal(wrong.Split('=')[0], Assert.Single(_settings.Mistakes(wrong)).Setting);
        }
    }

    [Theory]
    [InlineData("tls:minimum", "1.1")]
    [InlineData("tls:minimum", "TLS 1.3")]
    [InlineData("tls:pins", "mDlFhPgY9hyGbVCEM2zPYiFa0cuNvUiXNVnWcsXCw/M")]
    [InlineData("tls:pins:0", "98394584f818f61c866d5084336ccf62215ad1cb8dbd48973559d672c5c2c3f3")]
    [InlineData("limits:trusted_proxies", "10.0.0.0/33")]
    [InlineData("limits:trusted_proxies:0", "balancer.internal")]
    public void Load_FormOfAConnectionSettingIsNone_IsAMistake(string setting, string value) =>
        Assert.Equal(setting, Assert.Single(_settings.Mistakes($"{setting}={value}")).Setting);

    [Fact]
    public void Load_PinWithABlankInIt_IsThePin() =>
        Assert.Equal(
            "mDlFhPgY9hyGbVCEM2zPYiFa0cuNvUiXNVnWcsXCw/M=",
            Assert.Single(_settings.Load("tls:pins=mDlFhPgY9hyGbVCEM2zPYi Fa0cuNvUiXNVnWcsXCw/M=").Tls.Pins)
        );

    [Fact]
    public void Load_TrustedProxies_AreAddressesAndNetworks()
    {
        TrustedProxies proxies = _settings
            .Load("limits:trusted_proxies:0=10.0.0.0/24", "limits:trusted_proxies:1=2001:db8::5")
            .Limits.Proxies;

        Assert.All((string[])["10.0.0.255", "::ffff:10.0.0.1", "2001:db8::5"], a => Assert.True(proxies.Contains(IPAddress.Parse(a))));
        Assert.All((string[])["10.0.1.0", "2001:db8::6"], a => Assert.False(proxies.Contains(IPAddress.Parse(a))));
    }

    [Fact]
    public void Load_Deadlines_AreTakenEachByItsOwnName()
    {
        NodeConfiguration configuration = _settings.Load(
            "limits:call_wait_s=1",
            "limits:handshake_s=2",
            "limits:headers_s=3",
            "limits:keep_alive_s=4",
            "limits:ping_s=5",
            "limits:ping_answer_s=6",
            "limits:lowest_bytes_per_second=7",
            "database:queue=8"
        );

        Assert.Equal(
            new DeadlineSettings(Seconds(1), Seconds(2), Seconds(3), Seconds(4), Seconds(5), Seconds(6), 7),
            configuration.Deadlines
        );
        Assert.Equal(8, configuration.DatabaseQueue);
    }

    [Theory]
    [InlineData("limits:call_wait_s=120", 130)]
    [InlineData("hsm:deadline_ms=600000", 635)]
    public void Load_CallsThatMayTakeLonger_AreWaitedForAtAStop(string setting, int seconds)
    {
        NodeConfiguration configuration = _settings.Load(setting);

        Assert.Equal(Seconds(seconds), configuration.LongestCall);
        Assert.Equal(1.5 * Seconds(seconds), configuration.CallTime);
        Assert.InRange(configuration.LongestCall, TimeSpan.Zero, NodeConfiguration.LongestCallOfAny);
    }

    [Theory]
    [InlineData("process", false)]
    [InlineData("in_process", true)]
    public void Load_Isolation_IsOneOfTwoWords(string word, bool inProcess) =>
        Assert.Equal(inProcess, _settings.Load($"hsm:isolation={word}").Hsm.Isolation.InProcess);

    [Fact]
    public void Load_IsolationOfAnotherWord_IsAMistakeThatNamesBoth()
    {
        SettingMistake mistake = Assert.Single(_settings.Mistakes("hsm:isolation=thread"));
        Assert.Equal("hsm:isolation: is 'thread'; one of: process, in_process", mistake.ToString());
    }

    /// <summary>The list of the file would stay in effect without a word.</summary>
    [Theory]
    [InlineData("sets")]
    [InlineData("issuers")]
    public void Load_OneValueForAList_IsAMistakeThatSaysHowToSetIt(string list)
    {
        SettingMistake mistake = Assert.Single(_settings.Mistakes($"{list}=new"));

        Assert.Equal(list, mistake.Setting);
        Assert.Contains($"{list}:0", mistake.Problem, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("0", "there is no delay between attempts")]
    [InlineData("10", "every delay is 10 s")]
    public void Load_LongestDelayBelowTheFirst_SaysWhatThatMeans(string seconds, string effect)
    {
        SettingMistake warning = Assert.Single(_settings.Warnings($"attempts:longest_delay_s={seconds}"));

        Assert.Equal("attempts:longest_delay_s", warning.Setting);
        Assert.EndsWith(effect, warning.Problem, StringComparison.Ordinal);
        Assert.Empty(_settings.Warnings($"attempts:longest_delay_s={seconds}", "attempts:first_delay_s=0"));
    }

    [Fact]
    public void Load_ShortestWaitOfSheets_IsADay_WarnsOfLess_AndRefusesMoreOrNone()
    {
        Assert.Equal(TimeSpan.FromDays(1), _settings.Load().ShortestWait);
        Assert.Equal(TimeSpan.FromMinutes(1), _settings.Load("sheets:shortest_wait_s=60").ShortestWait);
        Assert.EndsWith(
            "only for trials",
            Assert.Single(_settings.Warnings("sheets:shortest_wait_s=60")).Problem,
            StringComparison.Ordinal
        );
        Assert.Equal("sheets:shortest_wait_s", Assert.Single(_settings.Mistakes("sheets:shortest_wait_s=0")).Setting);
        Assert.Equal("sheets:shortest_wait_s", Assert.Single(_settings.Mistakes("sheets:shortest_wait_s=86401")).Setting);
    }

    [Fact]
    public void Load_PinAsASetting_IsAMistakeThatDoesNotRepeatIt()
    {
        SettingMistake mistake = Assert.Single(_settings.Mistakes("hsm:pin=1234-5678"));
        Assert.Equal("hsm:pin", mistake.Setting);
        Assert.DoesNotContain("1234", mistake.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void Load_VariableThatIsNoSetting_IsNamedAsTheVariable()
    {
        Environment.SetEnvironmentVariable("CUSTODIAN_HSM__WAITMS", "77");
        try
        {
            SettingMistake mistake = Assert.Single(_settings.Mistakes());
            Assert.Equal("HSM:WAITMS", mistake.Setting);
            Assert.Contains("CUSTODIAN_HSM__WAITMS", mistake.Problem, StringComparison.Ordinal);
        }
        finally
        {
            Environment.SetEnvironmentVariable("CUSTODIAN_HSM__WAITMS", null);
        }
    }

    [Fact]
    public void Load_Environment_IsOverTheFileAndUnderTheCommandLine()
    {
        Environment.SetEnvironmentVariable("CUSTODIAN_HSM__WAIT_MS", "77");
        Environment.SetEnvironmentVariable("CUSTODIAN_PIN", "user-pin-1234");
        try
        {
            Assert.Equal(77, _settings.Load().Hsm.WaitMs);
            Assert.Equal(88, _settings.Load("hsm:wait_ms=88").Hsm.WaitMs);
            Assert.Equal(99, _settings.Load("hsm:wait_ms=88", "HSM:wait_ms=99").Hsm.WaitMs);
        }
        finally
        {
            Environment.SetEnvironmentVariable("CUSTODIAN_HSM__WAIT_MS", null);
            Environment.SetEnvironmentVariable("CUSTODIAN_PIN", null);
        }
    }

    public void Dispose() => _settings.Dispose();

    private static TimeSpan Seconds(int seconds) => TimeSpan.FromSeconds(seconds);
}
