using Custodian.Node.Tests.Host;
using Custodian.Server.Delivery;
using Custodian.Server.Settings;

namespace Custodian.Node.Tests.Delivery;

public sealed class NoticeSettingsTests : IDisposable
{
    private const string Secret = WebhookLoopTests.Secret;

    private static readonly string[] Good =
    [
        "notices:mail:host=mail.example",
        "notices:mail:from=Notices@acme.example",
        "notices:mail:user=acme",
        "notices:mail:password_file=password",
        "notices:sets:0:set=acme",
        "notices:sets:0:webhook:url=https://app.example/notices",
        "notices:sets:0:webhook:secrets_file=secrets",
    ];

    private readonly SettingsFolder _settings = new();

    public NoticeSettingsTests()
    {
        _settings.WriteSecret("password", "a password\r\n");
        _settings.WriteSecret("secrets", $"\uFEFF {Secret} \r\n\r\n{Secret}");
        _settings.WriteSecret("empty", "\n");
    }

    public void Dispose() => _settings.Dispose();

    [Fact]
    public void Load_NothingSaid_LeavesBothWaysOff()
    {
        NoticeSettings notices = _settings.Load().Notices;

        Assert.Equal((false, 0), (notices.Ways.Mail, notices.Ways.Webhooks.Count));
        Assert.Equal(("node-1", "acme"), (notices.ServerName, notices.AppNameOf("acme")));
    }

    [Fact]
    public void Load_BothWays_TakesDefaultsAndFilesOfAnyEditor()
    {
        NoticeSettings notices = _settings.Load([.. Good, "sets:1=beta", "notices:app_name=Safe", "notices:sets:0:app_name=Own"]).Notices;

        Assert.Equal((true, "acme"), (notices.Ways.Mail, Assert.Single(notices.Ways.Webhooks)));
        Assert.Equal((587, true, "a password"), (notices.Mail!.Port, notices.Mail.StartsPlain, notices.Mail.ReadPassword()));
        Assert.Equal(("Own", "Safe"), (notices.AppNameOf("acme"), notices.AppNameOf("beta")));
        Assert.Equal(2, notices.Webhooks[0].ReadKeys().Count);
        Assert.Equal(465, _settings.Load([.. Good, "notices:mail:security=tls"]).Notices.Mail!.Port);
    }

    [Theory]
    [InlineData("mail:host", "")]
    [InlineData("mail:host", "mail.example:587")]
    [InlineData("mail:host", "smtp://acme:hidden@mail.example")]
    [InlineData("mail:port", "0")]
    [InlineData("mail:merge_s", "901")]
    [InlineData("mail:security", "none")]
    [InlineData("mail:from", "Acme <notices@acme.example>")]
    [InlineData("mail:from", "a@acme.example\r\nBcc: b@acme.example")]
    [InlineData("mail:greeting_name", "localhost")]
    [InlineData("mail:greeting_name", "acme.example\r\nQUIT")]
    [InlineData("mail:user", "")]
    [InlineData("mail:password_file", "")]
    [InlineData("mail:password_file", "empty")]
    [InlineData("mail:password_file", "missing")]
    [InlineData("mail:ca_file", "empty")]
    [InlineData("mail:password", "hidden")]
    [InlineData("server_name", "Acme\nBcc: b@acme.example")]
    [InlineData("sets:0:set", "other")]
    [InlineData("sets:1:set", "acme")]
    [InlineData("sets:0:webhook:url", "http://127.0.0.1/hidden")]
    [InlineData("sets:0:webhook:url", "https://acme:hidden@app.example")]
    [InlineData("sets:0:webhook:secrets_file", "")]
    [InlineData("sets:0:webhook:secrets_file", "empty")]
    [InlineData("sets:0:webhook:secrets_file", "password")]
    public void Load_AWrongValue_NamesItsSettingAndNoSecret(string setting, string value)
    {
        SettingMistake mistake = Assert.Single(_settings.Mistakes([.. Good, $"notices:{setting}={value}"]));

        Assert.Equal($"notices:{setting}", mistake.Setting);
        Assert.DoesNotMatch("hidden|a password\\b(?! or)", mistake.Problem);
    }

    [Theory]
    [InlineData("vm", "acme.example")]
    [InlineData("localhost", "acme.example")]
    [InlineData("localhost.localdomain", "acme.example")]
    [InlineData("my_node.lan", "acme.example")]
    [InlineData("Node-1.example.com", "Node-1.example.com")]
    public void GreetingName_NotSet_IsTheMachinesFullNameOrTheSendersDomain(string machine, string name) =>
        Assert.Equal(name, MailSettings.UsualGreetingName(machine, "notices@acme.example"));

    [Fact]
    public void GreetingName_Set_IsTaken() =>
        Assert.Equal("out.example", _settings.Load([.. Good, "notices:mail:greeting_name=out.example"]).Notices.Mail!.GreetingName);

    [Fact]
    public void Load_SecretsThatEverybodyMayRead_AreRefused()
    {
        File.SetUnixFileMode(Path.Combine(_settings.Path, "secrets"), UnixFileMode.UserRead | UnixFileMode.OtherRead);

        Assert.Contains("chmod", Assert.Single(_settings.Mistakes(Good)).Problem, StringComparison.Ordinal);
    }

    [Fact]
    public void Secret_Mutated_IsRefusedOrHasOneSpelling()
    {
        (string Text, byte[]? Key)[] read =
        [
            .. Mutants.OfText(Secret, 500, "secrets").Select(text => (text, WebhookSignature.KeyOf(text))),
        ];

        Assert.Contains(read, one => one.Key is null);
        Assert.Contains(read, one => one.Key is not null);
        Assert.All(read.Where(one => one.Key is not null), one => Assert.Equal(one.Text, "whsec_" + Convert.ToBase64String(one.Key!)));
    }
}
