using System.Text.Json;
using Custodian.Vault;

namespace Custodian.Cli.Tests.Commands.Vault.Sharing;

/// <summary>Invitations, the names of contacts, and contacts after a theft.</summary>
[Trait("Stage", "client")]
public sealed class VaultContactTests : CustodyVaultTests
{
    private const int Conflict = Custodian.Cli.Reporting.ExitCode.Conflict;

    private static readonly string[] Share = ["share", "Date of birth", "--for", "a test", "--until", "30d", "--with"];

    [Fact]
    public async Task Add_AnAnswerThatQuotesTheOwnInvitation_AddsTheSender()
    {
        string link = string.Join("\r\n", (await InvitationOf(_bank)).Chunk(72).Select(line => new string(line)));
        string mail = $"Here is mine: C{link[1..]}.\r\n\r\n> {await InvitationOf(_anna)}\r\n";
        await File.WriteAllTextAsync(_anna.Folder["mail.txt"], mail, Encoding.Unicode);
        Assert.Equal("bank", Text(await _anna.DoAsync("contact", "add", "My bank", mail), "subject"));
        Assert.Equal("bank", Text(await _anna.DoAsync("contact", "add", "My bank", _anna.Folder["mail.txt"]), "subject"));
    }

    [Fact]
    public async Task Add_ALinkThatIsCutOff_SaysSo()
    {
        (int status, _, string messages) = await _anna.SayAsync(["contact", "add", "bank", (await InvitationOf(_bank))[..^9]]);
        Assert.Equal(2, status);
        Assert.Contains("cut off", messages, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("BANK", "ben", "another contact of yours is called bank")]
    [InlineData("Ben", "bank", "invitation of your contact bank")]
    [InlineData("Ben", "anna", "your own invitation")]
    public async Task Add_ATakenNameOrAKnownInvitation_StopsAPersonAndAScript(string name, string user, string why)
    {
        await _anna.MeetAsync(_bank);
        using var other = new CustodyWithVault(_vault.OptionsFor(user), user);
        string[] add = ["contact", "add", name, await InvitationOf(other)];

        (int status, _, string messages) = await AtTerminalAsync(add);
        Assert.Equal(Conflict, status);
        Assert.Contains(why, messages, StringComparison.Ordinal);
        Assert.Equal("bank", Text(Assert.Single(await ContactsAsync()), "name"));

        string objection = Text(JsonElement.Parse((await _anna.SayAsync([.. add, "--json"])).Output), "error")!;
        JsonElement added = await _anna.DoAsync([.. add, "--allow", objection]);
        Assert.Equal(user == "bank" ? "bank" : null, Text(added, "former_name"));
    }

    /// <summary>One of them also has the name as their login. That must not decide.</summary>
    [Fact]
    public async Task Contacts_OfOneName_AreToldApartByTheirIds()
    {
        await PutBirthAsync();
        await _anna.MeetAsync(_bank);
        using var ben = new CustodyWithVault(_vault.OptionsFor("ben"), "ben");
        string id = Text(await _anna.DoAsync("contact", "add", "bank", await InvitationOf(ben), "--allow", "name_taken"), "id")!;

        (int status, _, string messages) = await _anna.SayAsync(["contact", "remove", "bank"]);
        Assert.Equal(7, status);
        Assert.Contains($"({id}), who logs in as ben", messages, StringComparison.Ordinal);
        Assert.Contains(id, (await _anna.SayAsync(["contact"])).Output, StringComparison.Ordinal);
        Assert.Equal("ben", Text(JsonElement.Parse(await ShareAsync(id, "--json")).GetProperty("with"), "subject"));
        Assert.Contains($"you let bank ({id}) read", (await _anna.SayAsync(["history"])).Output, StringComparison.Ordinal);
        await _anna.DoAsync("withdraw", "Date of birth", "--from", id);

        await _anna.DoAsync("contact", "rename", id, "Ben");
        Assert.Equal(Conflict, (await _anna.SayAsync(["contact", "rename", "Ben", "Bank"])).Status);
        Assert.Equal("bank", Text(await _anna.DoAsync("contact", "remove", "bank"), "subject"));
    }

    [Fact]
    public async Task Share_UntilTheContactHasShownThatTheyKnowTheOwner_GivesTheInvitationToSend()
    {
        await PutBirthAsync();
        await _anna.DoAsync("contact", "add", "bank", await InvitationOf(_bank));
        string invitation = await InvitationOf(_anna);

        string unknown = await ShareAsync("bank");
        Assert.DoesNotContain("can read", unknown, StringComparison.Ordinal);
        Assert.Contains(invitation, unknown, StringComparison.Ordinal);

        await _bank.DoAsync("contact", "add", "anna", unknown);
        Assert.Null(Text(await _bank.DoAsync("ask", "anna", "name", "--for", "a test", "--by", "Bank"), "invitation_to_send"));
        Assert.StartsWith("bank can read Date of birth", await ShareAsync("bank"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Share_InAnswerToAnAsk_ShowsWhatWasAskedFor()
    {
        await PutBirthAsync();
        await _anna.MeetAsync(_bank);
        JsonElement asked = await _bank.DoAsync("ask", "anna", "your name", "--for", "a test", "--by", "Bank");
        (_, _, string screen) = await _anna.SayAsync(["share", "Date of birth", "--ask", "1", "--until", "4 weeks"]);
        Assert.Contains("asked for    your name", screen, StringComparison.Ordinal);
        Assert.Equal(await InvitationOf(_bank), Text(asked, "invitation_to_send"));
    }

    [Fact]
    public async Task Share_AfterATheft_StopsAPersonAndAScriptUntilTheContactIsConfirmed()
    {
        await PutBirthAsync();
        await _anna.MeetAsync(_bank);
        await ReplaceKeysAsync();

        Assert.False(Assert.Single(await ContactsAsync()).GetProperty("confirmed").GetBoolean());
        (int status, _, string messages) = await AtTerminalAsync([.. Share, "bank"]);
        Assert.Equal(Conflict, status);
        Assert.Contains("not confirmed", messages, StringComparison.Ordinal);
        Assert.Equal("unconfirmed_contact", Text(JsonElement.Parse((await _anna.SayAsync([.. Share, "bank", "--json"])).Output), "error"));

        Assert.Contains(
            "is confirmed",
            (await AtTerminalAsync(["contact", "add", "bank", await InvitationOf(_bank)])).Output,
            StringComparison.Ordinal
        );
        Assert.True(Assert.Single(await ContactsAsync()).GetProperty("confirmed").GetBoolean());
        Assert.DoesNotContain("not confirmed", await ShareAsync("bank", "--json"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Add_AfterAThiefTookTheContactsName_NamesTheThiefsContact()
    {
        using var thief = new CustodyWithVault(_vault.OptionsFor("thief"), "thief");
        string id = Text(await _anna.DoAsync("contact", "add", "My bank", await InvitationOf(thief)), "id")!;
        await ReplaceKeysAsync();
        (int status, _, string messages) = await AtTerminalAsync(["contact", "add", "My bank", await InvitationOf(_bank)]);
        Assert.Equal(Conflict, status);
        Assert.Contains($"contact remove {id}", messages, StringComparison.Ordinal);
    }

    private static string? Text(JsonElement json, string name) => json.GetProperty(name).GetString();

    private static async Task<string> InvitationOf(CustodyWithVault person) => Text(await person.DoAsync("contact"), "invitation")!;

    private async Task<JsonElement[]> ContactsAsync() => [.. (await _anna.DoAsync("contact")).GetProperty("contacts").EnumerateArray()];

    private async Task ReplaceKeysAsync()
    {
        using VaultClient app = await VaultClient.OpenAsync(
            await File.ReadAllBytesAsync(_anna.Folder["root.key"]),
            _vault.OptionsFor("anna")
        );
        await app.ReplaceKeysAsync();
    }

    /// <summary>Shares as a script does, and returns the output.</summary>
    private async Task<string> ShareAsync(string contact, params string[] options)
    {
        string code = Text(JsonElement.Parse((await _anna.SayAsync([.. Share, contact, "--json"])).Output), "agree")!;
        (int status, string output, string messages) = await _anna.SayAsync([.. Share, contact, "--agree", code, .. options]);
        Assert.True(status == 0, output + messages);
        return output;
    }

    private async Task<(int Status, string Output, string Messages)> AtTerminalAsync(string[] arguments)
    {
        using PseudoTerminal terminal = new();
        (string none, _anna.TerminalPath) = (_anna.TerminalPath, terminal.Path);
        (int, string, string) said = await _anna.SayAsync(arguments).WaitAsync(Patience.Limit);
        _anna.TerminalPath = none;
        return said;
    }
}
