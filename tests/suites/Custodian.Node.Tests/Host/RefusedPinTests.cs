using System.Diagnostics.Metrics;
using Custodian.Hsm.Isolation;
using Custodian.Node.Host;
using Custodian.Node.Hsm;
using Custodian.Server;
using Custodian.Server.Health;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;

namespace Custodian.Node.Tests.Host;

/// <summary>A supervisor may start a node again and again with a wrong PIN. That must use up only one of the PIN's tries.</summary>
public sealed class RefusedPinTests : IDisposable
{
    private readonly SettingsFolder _settings = new();
    private readonly NodeConfiguration _node;
    private readonly TestClock _clock = new();
    private int _tries;

    public RefusedPinTests()
    {
        _node = _settings.Load();
        Directory.CreateDirectory(_node.DataFolder);
    }

    [Fact]
    public async Task Guard_SamePinAtLaterStarts_DoesNotAskTheHsm()
    {
        await Assert.ThrowsAsync<HsmException>(() => OpenAsync("1234", accepts: false));

        Assert.Equal(ExitCode.PinRefused, (await RefusalAsync(accepts: false)).ExitCode);
        Assert.Equal(ExitCode.PinRefused, (await RefusalAsync(accepts: true)).ExitCode);

        Assert.Equal(1, _tries);
        string note = Directory.GetFiles(_node.DataFolder).Single();

        // A salt and the start of a digest, and nothing else.
        Assert.Matches("^[0-9a-f]{36}$", File.ReadAllText(note));
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, File.GetUnixFileMode(note));
    }

    /// <summary>
    /// The digest is PBKDF2 with SHA-256 and 600,000 iterations. Python's hashlib computed this one. Earlier releases noted all of it.
    /// </summary>
    [Theory]
    [Trait("Stage", "node")]
    [InlineData("2bbf")]
    [InlineData("2bbfc265ab3a48a579f1937139bfd0abf32287d1371e5dd9c449ffe6a3eb8e80")]
    public async Task Guard_NoteWithTheSlowDigestOfThePin_DoesNotAskTheHsm(string digest)
    {
        NodeConfiguration node = _node with
        {
            Hsm = _node.Hsm with { Device = (Pkcs11Device)_node.Hsm.Device with { Module = "/usr/lib/softhsm/libsofthsm2.so" } },
        };
        File.WriteAllText(Path.Combine(node.DataFolder, "refused-pin"), "000102030405060708090a0b0c0d0e0f" + digest);
        using var pin = new HsmPin("1234"u8);
        var guard = new RefusedPin(node, _clock, NullLogger.Instance, serves: true);

        OperatorException refusal = await Assert.ThrowsAsync<OperatorException>(() => guard.GuardAsync(pin, () => Task.FromResult(true)));

        Assert.Equal(ExitCode.PinRefused, refusal.ExitCode);
    }

    /// <summary>
    /// While the HSM is away, the file is about the right PIN. Whoever copies it must not be able to compute a short PIN.
    /// </summary>
    [Fact]
    public async Task Guard_LoginFailsWithoutAReason_NotesTwoBytesOfTheDigest()
    {
        await Assert.ThrowsAsync<HsmException>(() => OpenAsync("1234", accepts: false, @class: HsmErrorClass.Fatal));

        string noted = File.ReadAllText(Directory.GetFiles(_node.DataFolder).Single()).Split(' ')[0];
        Assert.Equal(16 + 2, Convert.FromHexString(noted).Length);
    }

    [Fact]
    public async Task Guard_PinWasCorrected_AsksTheHsmAndForgets()
    {
        await Assert.ThrowsAsync<HsmException>(() => OpenAsync("1234", accepts: false));

        Assert.True(await OpenAsync("5678", accepts: true));

        Assert.Empty(Directory.GetFiles(_node.DataFolder));
    }

    [Fact]
    public async Task Guard_AnotherTokenIsConfigured_AsksIt()
    {
        await Assert.ThrowsAsync<HsmException>(() => OpenAsync("1234", accepts: false));

        Assert.True(await OpenAsync("1234", accepts: true, _settings.Load("hsm:serial=12ab")));
    }

    [Fact]
    public async Task Guard_HsmFailsInAnotherWay_IsAskedAgain()
    {
        await Assert.ThrowsAsync<HsmException>(() => OpenAsync("1234", accepts: false, @class: HsmErrorClass.Fatal));

        Assert.True(await OpenAsync("1234", accepts: true));
    }

    /// <summary>Some HSMs say no more than that the login failed when the PIN is wrong, and some when they are away.</summary>
    [Fact]
    public async Task Guard_ThreeLoginsFailWithoutAReason_AsksAgainOnlyAfterALongPause()
    {
        for (int i = 0; i < 3; i++)
        {
            await Assert.ThrowsAsync<HsmException>(() => OpenAsync("1234", accepts: false, @class: HsmErrorClass.Fatal));
        }

        _clock.Advance(TimeSpan.FromMinutes(9));
        OperatorException paused = await RefusalAsync(accepts: true);
        Assert.Equal(ExitCode.Failed, paused.ExitCode);
        Assert.Contains("the HSM is away, or the PIN is wrong", paused.Message, StringComparison.Ordinal);
        Assert.Equal(3, _tries);

        _clock.Advance(TimeSpan.FromMinutes(1));
        await Assert.ThrowsAsync<HsmException>(() => OpenAsync("1234", accepts: false, @class: HsmErrorClass.Fatal));
        _clock.Advance(TimeSpan.FromMinutes(19));
        Assert.Equal(ExitCode.Failed, (await RefusalAsync(accepts: true)).ExitCode);
        _clock.Advance(TimeSpan.FromMinutes(1));
        Assert.True(await OpenAsync("1234", accepts: true));
        Assert.Empty(Directory.GetFiles(_node.DataFolder));
    }

    /// <summary>Monitoring runs <c>custodian status</c> all the time. The node must start again after the HSM was away.</summary>
    [Fact]
    public async Task Guard_LoginsOfCommandsFailWithoutAReason_DoNotCount()
    {
        for (int i = 0; i < 5; i++)
        {
            await Assert.ThrowsAsync<HsmException>(() => OpenAsync("1234", accepts: false, @class: HsmErrorClass.Fatal, serves: false));
        }

        Assert.True(await OpenAsync("1234", accepts: true));
    }

    /// <summary>Somebody changed the PIN at the HSM, and the serving node lost its login. An operator then starts it again.</summary>
    [Fact]
    public async Task Watch_PinRefusedWhileServing_IsKnownToTheNextStart()
    {
        using var pin = new HsmPin("1234"u8);
        RefusedPin served = Guard(_node, serves: true);
        Assert.True(await served.GuardAsync(pin, () => Task.FromResult(true)));
        using ServiceProvider metering = new ServiceCollection().AddMetrics().BuildServiceProvider();
        var metrics = new HsmMetrics(metering.GetRequiredService<IMeterFactory>());
        var watch = new HsmWatch(new Readiness(), metrics, NullLogger.Instance) { Logins = served };

        watch.See(new HostLoginFailed(1, new HsmException(HsmErrorClass.Pin, 0xA0, Pkcs11Session.LoginFunction, "no")));

        Assert.Equal(ExitCode.PinRefused, (await RefusalAsync(accepts: true)).ExitCode);
    }

    /// <summary>The serving process may have logged in before somebody changed the PIN. Its canary then says nothing of the PIN.</summary>
    [Theory]
    [InlineData("C_UnwrapKey", true)]
    [InlineData(Pkcs11Session.LoginFunction, false)]
    public async Task Watch_CanaryPassesAfterThreeFailedLogins_ForgetsThemOnlyIfItProvesALogin(string failed, bool isNoted)
    {
        using var pin = new HsmPin("1234"u8);
        RefusedPin served = Guard(_node, serves: true);
        Assert.True(await served.GuardAsync(pin, () => Task.FromResult(true)));
        using ServiceProvider metering = new ServiceCollection().AddMetrics().BuildServiceProvider();
        var metrics = new HsmMetrics(metering.GetRequiredService<IMeterFactory>());
        var watch = new HsmWatch(new Readiness(), metrics, NullLogger.Instance) { Logins = served };
        for (int i = 0; i < 3; i++)
        {
            watch.See(new HostLoginFailed(2, new HsmException(HsmErrorClass.Fatal, 5, Pkcs11Session.LoginFunction, "no")));
        }

        watch.See(new HostPassedCanary(1, new HsmException(HsmErrorClass.Fatal, 5, failed, "once")));

        Assert.Equal(isNoted, File.Exists(Path.Combine(_node.DataFolder, "refused-pin")));
    }

    [Fact]
    public async Task Guard_NoteWasCutOff_AsksTheHsm()
    {
        await Assert.ThrowsAsync<HsmException>(() => OpenAsync("1234", accepts: false));
        File.WriteAllText(Directory.GetFiles(_node.DataFolder).Single(), "");

        Assert.True(await OpenAsync("1234", accepts: true));
    }

    /// <summary>Uses a real token. It had been replaced by another one when the PIN was refused, and is back now.</summary>
    [Fact]
    [Trait("Stage", "node")]
    public async Task Doctor_TokenTakesThePinNow_LetsTheNodeStart()
    {
        using var node = new NodeOnDisk();
        Assert.Equal(ExitCode.Done, (await node.RunAsync("init")).Status);
        File.WriteAllText(node["wrong"], "wrong-pin");
        File.SetUnixFileMode(node["wrong"], UnixFileMode.UserRead | UnixFileMode.UserWrite);
        string[] audit = ["audit", "--override", "hsm:pin_file=wrong"];
        Assert.Equal(ExitCode.PinRefused, (await node.RunAsync(audit)).Status);

        (int status, string said) = await node.RunAsync(audit);
        Assert.Equal(ExitCode.PinRefused, status);
        Assert.Contains("refused this PIN before", said, StringComparison.Ordinal);
        Assert.Single(Directory.GetFiles(node["data"], "refused-pin"));

        Assert.Equal(ExitCode.Done, (await node.RunAsync("doctor")).Status);
        Assert.Empty(Directory.GetFiles(node["data"], "refused-pin"));
        Assert.Equal(ExitCode.Done, (await node.RunAsync("audit")).Status);
    }

    public void Dispose() => _settings.Dispose();

    private RefusedPin Guard(NodeConfiguration node, bool serves) => new(node, _clock, NullLogger.Instance, serves) { Iterations = 1 };

    private Task<OperatorException> RefusalAsync(bool accepts) => Assert.ThrowsAsync<OperatorException>(() => OpenAsync("1234", accepts));

    private async Task<bool> OpenAsync(
        string pin,
        bool accepts,
        NodeConfiguration? node = null,
        HsmErrorClass @class = HsmErrorClass.Pin,
        bool serves = true
    )
    {
        using var given = new HsmPin(System.Text.Encoding.UTF8.GetBytes(pin));
        return await Guard(node ?? _node, serves)
            .GuardAsync(given, () =>
            {
                _tries++;
                return accepts
                    ? Task.FromResult(true)
                    : Task.FromException<bool>(new HsmException(@class, 0xA0, Pkcs11Session.LoginFunction, "no"));
            });
    }
}
