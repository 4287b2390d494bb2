namespace Custodian.EndToEnd.Tests.Notices;

/// <summary>What <c>doctor</c> says of real mail servers and receivers.</summary>
[Trait("Stage", "endtoend-notices")]
public sealed class TrialTests
{
    private const string Mail = "--trial-mail=Anna@Example.com";
    private const string Webhook = "--trial-webhook";

    [Theory]
    [InlineData("starttls")]
    [InlineData("tls")]
    public async Task Doctor_OfBothPrograms_SendsTrialsOnlyOnRequest(string security)
    {
        await using Realm realm = await Realm.CreateAsync(1);
        await using WitnessedVault vault = await WitnessedVault.CreateAsync(realm, nodesKeys: null);
        await using var mail = new MailServer(realm, security);
        await using var webhook = new WebhookVerifier(realm);
        await Task.WhenAll(mail.StartAsync(), webhook.StartAsync());
        string[] ofVault = Doctor([.. mail.Settings, .. webhook.SettingsOfVault]);

        Expect.Says("takes the login", Expect.Success(await vault.RunAsync(ofVault)));
        Expect.Success(await vault.RunAsync([.. ofVault, Mail, Webhook]));
        ProcessOutcome node = await realm.Nodes[0].RunAsync([.. Doctor([.. mail.Settings, .. webhook.SettingsOfNode]), Mail, Webhook]);

        Expect.Says("has taken the trial mail", Expect.Success(node));
        ReceivedMail[] mails = await mail.UntilAsync(all => all.Any(one => one.Body.Contains("node-1", StringComparison.Ordinal)));
        Assert.Equal(["anna@example.com", "anna@example.com"], mails.Select(one => one.To));
        Assert.Equal(2, (await webhook.UntilAsync("trial", 2)).Length);
    }

    [Fact]
    public async Task Doctor_WithAWrongSettingOfMail_NamesItAndSendsNothing()
    {
        await using Realm realm = await Realm.CreateAsync(1);
        await using WitnessedVault vault = await WitnessedVault.CreateAsync(realm, nodesKeys: null);
        await using MailServer good = new(realm),
            down = new(realm),
            plain = new(realm, "plain"),
            misnamed = new(realm, host: "other.example"),
            expired = new(realm, "tls", expired: true);
        await Task.WhenAll(good.StartAsync(), plain.StartAsync(), misnamed.StartAsync(), expired.StartAsync());
        string wrong = MailServer.WriteSecret(realm.NewFile("password"), "a wrong one");
        (MailServer Server, string[] Changes, string Says)[] cases =
        [
            (down, [], "refuses the connection; check notices:mail:host and notices:mail:port"),
            (plain, [], "does not offer STARTTLS; check notices:mail:port and notices:mail:security"),
            (good, ["security=tls"], "does not speak TLS 1.2 or 1.3 there; check notices:mail:port and notices:mail:security"),
            (expired, ["security=starttls", "wait_s=1"], "notices:mail:security"),
            (good, [$"password_file={wrong}"], "login with status 535 5.7.8; check notices:mail:user and notices:mail:password_file"),
            (good, ["user=", "password_file="], "asks for a login with status 530 5.7.0; set notices:mail:user"),
            (good, ["ca_file="], "no trusted authority has signed; check notices:mail:ca_file"),
            (misnamed, [], "for another name; check notices:mail:host"),
            (expired, [], "has a certificate that has ended"),
            (good, ["from=refused@acme.example"], "refuses the sender with status 553; check notices:mail:from"),
        ];

        foreach ((MailServer server, string[] changes, string says) in cases)
        {
            string[] doctor = Doctor([.. server.Settings, .. changes.Select(change => $"notices:mail:{change}")]);
            Expect.Says(says, Expect.ExitCode(5, await vault.RunAsync([.. doctor, Mail])));
        }

        Expect.Says("notices:mail:host", Expect.ExitCode(5, await realm.Nodes[0].RunAsync(Doctor(down.Settings))));
        Expect.Says("--trial-mail needs one address", Expect.ExitCode(2, await vault.RunAsync("doctor", "--trial-mail=a\nb@example.com")));
        Expect.Says("set notices:mail:host", Expect.ExitCode(2, await vault.RunAsync("doctor", Mail)));
        Assert.All([good, plain, misnamed, expired], server => Assert.Empty(server.Mails));
    }

    [Fact]
    public async Task Webhook_WithTwoSecrets_IsVerifiedWithEitherAndWithNoOther()
    {
        await using Realm realm = await Realm.CreateAsync(1);
        await using WitnessedVault vault = await WitnessedVault.CreateAsync(realm, nodesKeys: null);
        await using WebhookVerifier old = new(realm),
            next = new(realm),
            other = new(realm);
        string both = "notices:webhook:secrets_file=" + MailServer.WriteSecret(realm.NewFile("secrets"), $"{old.Secret}\n{next.Secret}\n");
        Task<ProcessOutcome> TryAsync(WebhookVerifier receiver, string change) =>
            vault.RunAsync([.. Doctor([.. receiver.SettingsOfVault, change]), Webhook]);

        Expect.Says("refuses the connection; check notices:webhook:url", Expect.ExitCode(5, await TryAsync(old, both)));
        await Task.WhenAll(old.StartAsync(), next.StartAsync(), other.StartAsync());

        Expect.Success(await TryAsync(old, both));
        Expect.Success(await TryAsync(next, both));
        Expect.Says("401; check notices:webhook:secrets_file", Expect.ExitCode(5, await TryAsync(other, both)));
        Expect.Says("check notices:webhook:ca_file", Expect.ExitCode(5, await TryAsync(old, "notices:webhook:ca_file=")));
    }

    private static string[] Doctor(string[] settings) => ["doctor", .. settings.SelectMany(setting => new[] { "--override", setting })];
}
