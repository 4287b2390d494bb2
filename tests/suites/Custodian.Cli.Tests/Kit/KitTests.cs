using System.Collections.Immutable;
using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Custodian.Cli.Kit;
using Custodian.Cli.State.Setup;

namespace Custodian.Cli.Tests.Kit;

/// <summary>Tests the page that people print for the day when they lose their device.</summary>
public sealed class KitTests : IDisposable
{
    private readonly CustodyAtHome _home = new();
    private readonly CustodyAtHome _newDevice = new();
    private readonly Draws _pins = new("pins of a kit");

    private string Page => _home.Folder["kit.html"];

    public void Dispose()
    {
        _home.Dispose();
        _newDevice.Dispose();
    }

    [Fact]
    public async Task Kit_FileOnANewDevice_GivesTheSameCustodiansAndLogin()
    {
        using var authority = TestCertificate.Authority();
        _home.Folder.Write("root.pem", authority.ExportCertificatePem());
        File.WriteAllText(_home.SetFile, CustodyAtHome.SetJson(nodes => nodes[0]!["ca_file"] = "root.pem"));
        _home.WriteLogin("https://login.example");

        await MakePageAsync();

        await AssertLeadsBackAsync(Page);
    }

    [Fact]
    public async Task Kit_SetWithAGoneNode_CarriesItsName()
    {
        _home.WriteLogin("https://login.example");
        await _home.RunAsync(["set", "make", "--from", _home.SetFile, "--gone", "node-2", "--out", _home.SetFile, "--force"]);
        Assert.Single(CustodianSet.Load(_home.SetFile).Gone);

        await MakePageAsync();

        await AssertLeadsBackAsync(Page);
        Assert.DoesNotContain("operator-2", await File.ReadAllTextAsync(Page), StringComparison.Ordinal);
    }

    /// <summary>The message on the new device says how to go on.</summary>
    [Fact]
    public async Task Kit_CustodiansHaveChangedSinceItWasPrinted_StillLeadsToThem()
    {
        await using ScriptedSet nodes = await ScriptedSet.StartAsync();
        _home.WriteSet(running: nodes);
        await using TestWebServer web = await TestWebServer.StartAsync();
        string address = $"{web.Address}custodians.json";
        string printed = _home.Fingerprint();
        web.Files["/custodians.json"] = await File.ReadAllTextAsync(_home.SetFile);
        await _home.RunAsync(["setup", address, "--fingerprint", printed], web: web.NewTrustingHandler);
        await _home.RunAsync(["kit", Page]);
        _home.WriteSet(changed: 2, nodes);
        web.Files["/custodians.json"] = await File.ReadAllTextAsync(_home.SetFile);

        var refused = await _newDevice.RunAsync(["setup", address, "--fingerprint", printed], web: web.NewTrustingHandler);
        var fromPage = await _newDevice.RunAsync(["setup", Page, "--fingerprint", printed], web: web.NewTrustingHandler);
        var (status, output, _) = await _newDevice.RunAsync(["setup"], web: web.NewTrustingHandler);

        Assert.Equal((ExitCode.Failed, ExitCode.Done, ExitCode.Done), (refused.Status, fromPage.Status, status));
        Assert.Contains("run custody setup kit.html with the page's file", refused.Messages, StringComparison.Ordinal);
        Assert.Contains(_home.Fingerprint(), output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Kit_StepOfSigningOut_SaysThatALoginMayLastLonger()
    {
        await MakePageAsync();

        Assert.Contains("may last some hours", await File.ReadAllTextAsync(Page), StringComparison.Ordinal);
    }

    /// <summary>A person may have only the paper. It must say that there is a vault, too.</summary>
    [Fact]
    public async Task Kit_DeviceHasAVault_NamesIt()
    {
        string vault = _home.Folder.Write("vault.json", """{ "vault_id": "vault.acme", "address": "https://data.acme.example:8444" }""");
        await _home.RunAsync(["vault", "setup", vault]);

        await MakePageAsync();

        string page = await File.ReadAllTextAsync(Page);
        Assert.Contains("<b>vault.acme</b> at <b>data.acme.example:8444</b>", page, StringComparison.Ordinal);
        Assert.Contains("custody vault setup vault.json --root private.pem<", page, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Kit_SetupHasAVaultAndLogKeys_BringsThemToANewDevice()
    {
        PublishedFiles.Write(_home.Folder);
        string fingerprint = await PublishedFiles.FingerprintAsync(_home.SetFile);
        await _home.RunAsync(["setup", _home.SetFile, "--fingerprint", fingerprint]);
        await _home.RunAsync(["kit", Page]);

        var (_, output, _) = await _newDevice.RunAsync(["setup", Page, "--json", "--fingerprint", fingerprint]);

        string page = await File.ReadAllTextAsync(Page);
        Assert.Contains($">{fingerprint}<", page, StringComparison.Ordinal);
        Assert.DoesNotContain("vault setup", page, StringComparison.Ordinal);
        Assert.Contains(">custody vault list", page, StringComparison.Ordinal);
        Assert.Contains(">custody stolen", page, StringComparison.Ordinal);
        Assert.Equal(PublishedFiles.Names, JsonNode.Parse(output)!["files"]!.AsArray().GetValues<string>());
        Assert.True(File.Exists(_newDevice.Folder["state/custody/vault.json"]));
    }

    [Fact]
    public async Task Kit_FileIsThere_IsReplacedWithoutForceOnlyIfItIsAnOlderPage()
    {
        await MakePageAsync();

        await File.AppendAllTextAsync(Page, "an older page");
        Assert.Equal(ExitCode.Done, (await _home.RunAsync(["kit", "--out", Page])).Status);
        Assert.DoesNotContain("an older page", await File.ReadAllTextAsync(Page), StringComparison.Ordinal);
        await File.WriteAllTextAsync(Page, "<!DOCTYPE html>\n<title>Another page</title>");
        Assert.Equal(ExitCode.Output, (await _home.RunAsync(["kit", Page])).Status);
        Assert.Equal(ExitCode.Done, (await _home.RunAsync(["kit", "--out", Page, "--force"])).Status);
    }

    [Fact]
    public async Task Question_AnswerIsNeitherYesNorEnter_IsTakenForNo()
    {
        await MakePageAsync();
        using PseudoTerminal terminal = new();
        using Console console = new();
        CommandEnvironment environment = console.CommandEnvironment(
            "",
            terminal.Path,
            variables: [("XDG_STATE_HOME", _home.Folder["state"])]
        );
        Reporter reporter = new(environment, json: false, quiet: false);
        KitAndReminderFiles files = new(environment, reporter, SavedSetup.Find(environment)!);

        Task asking = new KitAndReminderQuestion(environment, reporter, files).AskAsync(CancellationToken.None);
        foreach (string answer in (string[])["paper codes\n", "nope\n"])
        {
            await terminal.SeeAsync("or type no: ");
            terminal.Type(answer);
        }

        await asking;
        Assert.Equal(2, Regex.Count(console.Messages, "^not written; ", RegexOptions.Multiline));
    }

    /// <summary>An independent program reads the picture of each code.</summary>
    [ZbarFact]
    [Trait("Stage", "client")]
    public async Task Kit_CodesReadFromThePage_GiveTheSameCustodiansAndLogin()
    {
        File.WriteAllText(
            _home.SetFile,
            CustodyAtHome.SetJson(nodes =>
            {
                foreach (var node in nodes)
                {
                    node!["spki_sha256"] = new JsonArray(Pin(), Pin());
                }
            })
        );
        _home.WriteLogin("https://login.example");
        await MakePageAsync();

        string[] texts = await PrintedCodes.ReadAsync(await File.ReadAllTextAsync(Page), Path.GetDirectoryName(Page)!);

        Assert.True(texts.Length > 1, "one code is not the hard case");
        await AssertLeadsBackAsync(_home.Folder.Write("scan.txt", string.Concat(texts.Reverse())));
    }

    [Fact]
    public void Find_PartsWrappedByAMailProgram_GivesTheKit()
    {
        string[] parts = [.. Kit().ToParts()];
        string wrapped = string.Join("\r\n", parts.Reverse().SelectMany(part => part.Chunk(40)).Select(line => new string(line)));

        Assert.Equal(Kit().Copy.Set, KitContent.Find($"From my phone:\r\n{wrapped}\r\nBye.")!.Copy.Set);
        Assert.Null(KitContent.Find(CustodyAtHome.SetJson()));
    }

    [Fact]
    public void Find_PartMissingOrDamaged_SaysWhatToDo()
    {
        string[] parts = [.. Kit().ToParts()];
        string swapped =
            parts[1].Replace(" 2/", " 1/", StringComparison.Ordinal) + parts[0].Replace(" 1/", " 2/", StringComparison.Ordinal);

        var missing = Assert.Throws<CommandFailedException>(() => KitContent.Find(string.Concat(parts.SkipLast(1))));
        var damaged = Assert.Throws<CommandFailedException>(() => KitContent.Find(swapped + string.Concat(parts.Skip(2))));

        Assert.Equal($"code {parts.Length} of {parts.Length} is missing", missing.Message);
        Assert.StartsWith("the codes are damaged", damaged.Message, StringComparison.Ordinal);
        Assert.All([missing, damaged], error => Assert.StartsWith("scan the codes", error.Hint, StringComparison.Ordinal));
    }

    [Fact]
    public void Html_TextsOfOthers_CannotBecomeMarkup()
    {
        const string markup = "<script>alert('&')</script>";
        var set = CustodianSet.Parse(CustodyAtHome.SetJson(nodes => nodes[0]!["operator"] = markup));
        RecoveryKit kit = new(
            Kit() with
            {
                Source = $"https://{markup}",
            },
            set,
            "F",
            markup,
            markup,
            markup,
            2,
            null,
            new DateOnly(2026, 12, 20)
        );

        string page = KitPage.Html(kit);

        Assert.DoesNotContain("<script", page, StringComparison.Ordinal);
        Assert.Equal(4, Regex.Count(page, Regex.Escape("&lt;script&gt;alert(&#39;&amp;&#39;)&lt;/script&gt;")));
        Assert.Contains(
            @"custody setup 'https://<script>alert('\''&'\'')</script>'",
            System.Net.WebUtility.HtmlDecode(page),
            StringComparison.Ordinal
        );
        Assert.Contains("custody recover private.pem --started-over 2<", page, StringComparison.Ordinal);
        Assert.Contains("--tokens FOLDER<", KitPage.Html(kit with { Issuer = null }), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("2026-11-30T23:30:00+01:00", "20261130T223000Z", "20270228")]
    [InlineData("2026-12-20T10:00:00Z", "20261220T100000Z", "20270320")]
    public void Reminder_AnyDay_FallsOnADayThatEachMonthHas(string now, string stamp, string first)
    {
        var longName = SetId.Parse(new string('a', 63));

        string calendar = Reminder.Calendar(longName, hasLogin: true, DateTimeOffset.Parse(now, CultureInfo.InvariantCulture));

        string[] lines = calendar.Split("\r\n");
        Assert.All(lines, line => Assert.InRange(line.Length, 0, 75));
        Assert.DoesNotContain("\n", string.Concat(lines), StringComparison.Ordinal);
        string[] unfolded = calendar.Replace("\r\n ", "", StringComparison.Ordinal).Split("\r\n");
        Assert.Contains($"DTSTAMP:{stamp}", unfolded);
        Assert.Contains($"DTSTART;VALUE=DATE:{first}", unfolded);
        Assert.Contains("RRULE:FREQ=MONTHLY;INTERVAL=3", unfolded);
        Assert.Contains(unfolded, line => line.EndsWith($"those of {longName}.", StringComparison.Ordinal));
    }

    /// <summary>Without a login, a command that names no token files fails. The person reads the reminder months later.</summary>
    [Theory]
    [InlineData(true, "custody check")]
    [InlineData(false, "custody check --tokens FOLDER")]
    public void Calendar_SetWithOrWithoutALogin_NamesACommandThatWorks(bool hasLogin, string command)
    {
        string calendar = Reminder.Calendar(SetId.Parse("acme"), hasLogin, DateTimeOffset.UnixEpoch);

        string[] unfolded = calendar.Replace("\r\n ", "", StringComparison.Ordinal).Split("\r\n");
        Assert.Contains($"DESCRIPTION:Run {command}", unfolded);
        Assert.Contains(unfolded, line => line.StartsWith($"DESCRIPTION:Run \"{command}\" on the device", StringComparison.Ordinal));
    }

    /// <summary>Otherwise a calendar keeps the dates of the former file.</summary>
    [Fact]
    public void Calendar_WrittenAgainLater_HasAHigherSequence()
    {
        var first = new DateTimeOffset(2099, 12, 31, 23, 59, 0, TimeSpan.Zero);

        Assert.True(SequenceAt(first) < SequenceAt(first.AddMinutes(1).ToOffset(TimeSpan.FromHours(-8))));

        static int SequenceAt(DateTimeOffset now)
        {
            string[] lines = Reminder.Calendar(SetId.Parse("acme"), hasLogin: true, now).Split("\r\n");
            return int.Parse(
                lines.Single(line => line.StartsWith("SEQUENCE:", StringComparison.Ordinal))[9..],
                CultureInfo.InvariantCulture
            );
        }
    }

    private string Pin() => Convert.ToBase64String(_pins.Bytes(32));

    /// <summary>A kit whose content needs several codes.</summary>
    private static KitContent Kit() =>
        new(null, new SetCopy(string.Concat(Enumerable.Range(0, 500).Select(i => i * i)), null, ImmutableDictionary<string, string>.Empty));

    private async Task MakePageAsync()
    {
        Assert.Equal(
            ExitCode.Done,
            (await _home.RunAsync(["setup", _home.SetFile, "--quiet", "--fingerprint", _home.Fingerprint()])).Status
        );
        var (status, _, messages) = await _home.RunAsync(["kit", Page]);
        Assert.True(status == ExitCode.Done, messages);
    }

    private async Task AssertLeadsBackAsync(string file)
    {
        var (status, _, messages) = await _newDevice.RunAsync(["setup", file, "--quiet", "--fingerprint", _home.Fingerprint()]);
        Assert.True(status == ExitCode.Done, messages);
    }

    /// <summary>A test that reads QR codes. It is skipped with a reason if zbar-tools is not installed.</summary>
    private sealed class ZbarFactAttribute : FactAttribute
    {
        public ZbarFactAttribute([CallerFilePath] string? file = null, [CallerLineNumber] int line = -1)
            : base(file, line)
        {
            if (Installed.Find("zbarimg") is null)
            {
                Skip = "needs zbarimg";
            }
        }
    }
}
