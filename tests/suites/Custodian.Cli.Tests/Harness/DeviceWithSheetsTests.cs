using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace Custodian.Cli.Tests.Harness;

/// <summary>Tests with an owner who has a vault and makes recovery sheets, and a holder who has only a page.</summary>
public abstract partial class DeviceWithSheetsTests : DeviceWithVaultTests
{
    private protected const string Passport = "P-1234567";

    private protected ScriptedSet Nodes => Device.Custodians.Set;

    private protected string KeyFile => Device.Folder["private.pem"];

    private protected string PageFile => Device.Folder["sheet.html"];

    /// <summary>The folder of <c>custody sheet claim</c>.</summary>
    private protected string Recovered => Device.Folder["recovered"];

    private protected static string CodeOn(string page) => Code().Match(page).Value;

    private protected static JsonNode Json((int Status, string Output, string Messages) ran) => JsonNode.Parse(ran.Output)!;

    /// <summary>Enrols a new key under the secret "secret", stores a passport, and gives an address for mails.</summary>
    private protected async Task BeginAsync()
    {
        Nodes.Subject = "anna";
        await Device.DoAsync("", "vault", "setup", Device.VaultFile);
        await Device.DoAsync("secret\n", "enroll", "--new-key", KeyFile);
        await Device.DoAsync("", "vault", "put", Device.Folder.Write("passport.txt", Passport));
        await Device.DoAsync("", "notices", "add", "anna@example.com");
    }

    /// <summary>Makes a sheet as a script does, and returns its page.</summary>
    private protected async Task<string> MakeAsync(params string[] options)
    {
        await Device.DoAsync("", ["sheet", "make", PageFile, "--force", .. options]);
        return await File.ReadAllTextAsync(PageFile);
    }

    /// <summary>Runs a command on a device without setup and login. It has only what the page says.</summary>
    private protected static async Task<(int Status, string Output, string Messages)> HolderAsync(string page, params string[] words)
    {
        using CustodyAtHome holder = new();
        var ran = await holder.RunAsync([.. HolderWords(holder, page, words), "--code-file", "-"], input: CodeOn(page));
        Assert.False(Directory.Exists(holder.Folder["state"]), "the holder's device keeps nothing");
        return ran;
    }

    private protected static string[] HolderWords(CustodyAtHome holder, string page, params string[] words) =>
        [
            "sheet",
            .. words,
            "--from",
            holder.Folder.Write("scan.txt", page.Split("<pre hidden>")[1]),
            "--fingerprint",
            Fingerprint().Match(page).Groups[1].Value,
        ];

    /// <summary>Claims a sheet without a login, and lets its wait pass.</summary>
    private protected async Task WaitOutAsync(string page, int days)
    {
        AssertSays(ExitCode.Locked, "the wait has begun", await HolderAsync(page, "claim", Recovered));
        LetDaysPass(days);
    }

    private protected void LetDaysPass(int days)
    {
        foreach (ScriptedNode node in Nodes.Nodes)
        {
            node.Store.LetTimePass(TimeSpan.FromDays(days));
        }
    }

    /// <summary>The number and the state of each sheet.</summary>
    private protected async Task<string> StatesAsync() =>
        string.Join(
            ", ",
            Json(await Device.ScriptAsync("", "sheet", "list", "--json"))["sheets"]!
                .AsArray()
                .Select(sheet => $"{sheet!["number"]} {sheet["state"]}")
        );

    [GeneratedRegex("(?<=class=\"secret\">)[^<]+")]
    private static partial Regex Code();

    [GeneratedRegex("class=\"fingerprint\">([^<]+)")]
    private static partial Regex Fingerprint();
}
