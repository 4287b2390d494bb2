using System.Globalization;
using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.Kit;
using Custodian.Cli.Secrets;
using Custodian.Cli.State;
using Custodian.Vault;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.Commands.Sheets;

/// <summary>The options and the steps with which <c>custody sheet make</c> and <c>custody kit --sheet</c> make a sheet.</summary>
internal sealed class SheetMaking
{
    /// <summary>What holds after an interruption.</summary>
    internal static readonly InterruptionHint Interrupted = new(Void, Void);

    private const string Void = "the sheet was not made; if you have printed it, destroy the page";
    private const int MostSeconds = 90 * 86_400;

    private readonly Option<TimeSpan?> _wait = new("--wait")
    {
        Description = "the wait without your login, 1d to 90d; by default 7d for your drawer, and 30d for somebody else",
        HelpName = "TIME",
        CustomParser = OptionRules.Parser(
            ParseWait,
            "--wait must be a number of days from 1 to 90, such as 14d; custodians for trials also take 2h, 5min or 60s"
        ),
    };

    private readonly Option<string> _label = new("--label")
    {
        Description = "names the sheet in your list, such as \"For Erik\"; it cannot be changed later",
        HelpName = "TEXT",
    };

    private readonly Option<string> _app = new("--app")
    {
        Description = "the https address of the web app in which the sheet can be used; this device remembers it",
        HelpName = "ADDRESS",
    };

    private readonly Option<bool> _randomKey = new(Objections.RandomKey)
    {
        Description = "the key was not made by custody or the app, but it has 32 random bytes or more, as keys of OpenSSL, SSH and age do",
    };

    /// <summary>Adds the options.</summary>
    internal SheetMaking(Command command)
    {
        command.Add(_wait);
        command.Add(_label);
        command.Add(_app);
        command.Add(_randomKey);
        Owner = new SheetOwner(command);
        command.RefuseIf(
            result => !SheetLabels.TryNormalize(result.GetValue(_label) ?? "", out _),
            "--label must have at most 48 bytes in UTF-8, and no control character"
        );
        command.RefuseIf(
            result => result.GetValue(_app) is { } app && ParseApp(app) is null,
            "--app must be an https address without a user, a ? or a #, such as https://vault.acme.example"
        );
    }

    /// <summary>The options for the key and the vault.</summary>
    internal SheetOwner Owner { get; }

    /// <summary>
    /// Reads days, as in <c>14</c> or <c>14d</c>. Custodians for trials also take <c>h</c>, <c>min</c> and <c>s</c>. A lone <c>m</c> is
    /// refused, because it may mean months.
    /// </summary>
    internal static TimeSpan? ParseWait(string text)
    {
        ReadOnlySpan<char> unit = text.AsSpan().Trim().TrimStart("0123456789");
        long seconds = unit.Trim().ToString().ToUpperInvariant() switch
        {
            "" or "D" or "DAY" or "DAYS" => 86_400,
            "H" => 3600,
            "MIN" => 60,
            "S" => 1,
            _ => 0,
        };
        bool isNumber = int.TryParse(text.AsSpan().Trim()[..^unit.Length], NumberStyles.None, CultureInfo.InvariantCulture, out int count);
        return isNumber && count * seconds is > 0 and <= MostSeconds ? TimeSpan.FromSeconds(count * seconds) : null;
    }

    /// <summary>Makes the sheet, and reports it. Afterwards the file is there only if a script has made a sheet.</summary>
    /// <param name="file">The place of the page.</param>
    /// <param name="page">Gives the page's HTML.</param>
    /// <param name="former">The sheet whose wait and label it gets, unless options name others; null for none.</param>
    /// <remarks>
    /// A crash after the file is written leaves a page whose code may not work. <c>custody sheet list</c> shows whether it does.
    /// </remarks>
    internal async Task RunAsync(
        KeyCommandContext call,
        SheetKind kind,
        SheetSummary? former,
        PrivateFile file,
        Func<PrintedSheet, string> page,
        CancellationToken cancellation
    )
    {
        await call.AllowDepositAsync(cancellation);
        await using VaultForKeyCommand? vault = Owner.FindVault(call);
        using SecretBytes key = await Owner.RequireKeyAsync(call, cancellation);
        await using UserSheetDraft draft = await BeginAsync(call, SheetOwner.Servers(call, vault), key, kind, former, cancellation);
        key.Dispose();
        SheetDialogue dialogue = new(call, draft);
        await dialogue.CheckNoticesAsync(cancellation);
        byte[] html = Encoding.UTF8.GetBytes(page(new PrintedSheet(draft.Code, draft.Kind, draft.Wait, App(call))));
        SheetSummary? made = null;
        try
        {
            call.Reporter.WarnIfUnsynced(file.Commit(html));
            made = await dialogue.FinishAsync(file.FullPath, cancellation);
        }
        finally
        {
            Array.Clear(html);
            if (file.IsCommitted && (made is null || dialogue.IsPrinted))
            {
                Remove(call.Reporter, file.FullPath);
            }
        }

        Report(call.Reporter, made, dialogue.IsPrinted ? null : file.FullPath, draft.NotTelling);
    }

    private async Task<UserSheetDraft> BeginAsync(
        KeyCommandContext call,
        UserServers servers,
        SecretBytes key,
        SheetKind kind,
        SheetSummary? former,
        CancellationToken cancellation
    )
    {
        SheetOptions options = new()
        {
            Kind = kind,
            Wait = call.Parsed.GetValue(_wait) ?? former?.Wait,
            SheetLabel = call.Parsed.GetValue(_label) ?? await LabelOfAsync(former, servers, key, cancellation),
            KeyIsRandom = call.Parsed.GetValue(_randomKey),
        };
        call.Caller.Object(OfGuessable(key));
        using IDisposable wait = call.Reporter.Wait("your servers");
        return await servers.BeginSheetAsync(key, options, addresses: null, cancellation);
    }

    /// <summary>Only the key reads a label, so the list is read again.</summary>
    private static async Task<string?> LabelOfAsync(
        SheetSummary? former,
        UserServers servers,
        SecretBytes key,
        CancellationToken cancellation
    ) =>
        former is null
            ? null
            : (await servers.SheetsAsync(key, cancellation)).Sheets.FirstOrDefault(sheet => sheet.Record == former.Record)?.SheetLabel;

    /// <summary>With a sheet, each custodian can test guesses at the key (sheets.md section 2).</summary>
    private static Objection[] OfGuessable(SecretBytes key)
    {
        using RootSpellings spellings = key.WithBytes(RootSpellings.Of);
        if (spellings.All.Any(spelling => VaultRoots.MadeFor(spelling) is not null))
        {
            return [];
        }

        string? content = key.WithBytes(bytes => NewRoot.PublicContent("", bytes) ?? (NewRoot.AreWords(bytes) ? "words" : null));
        return [content is null ? Objections.KeyNotRandom : Objections.KeyGuessable.About(content)];
    }

    private static Uri? ParseApp(string? text) =>
        Uri.TryCreate(text, UriKind.Absolute, out Uri? app)
        && (app.Scheme == Uri.UriSchemeHttps || (app.Scheme == Uri.UriSchemeHttp && app.IsLoopback))
        && app is { UserInfo: "", Query: "", Fragment: "" }
            ? app
            : null;

    /// <summary>The address of the command line, or the last one for these custodians.</summary>
    private Uri? App(KeyCommandContext call)
    {
        StateFolder? folder = call.State?.Folder;
        string name = $"apps/{call.State?.Set}.txt";
        if (ParseApp(call.Parsed.GetValue(_app)) is not { } given)
        {
            return ParseApp(folder?.Text(name));
        }

        folder?.Write(name, Encoding.UTF8.GetBytes(given.AbsoluteUri));
        return given;
    }

    private static void Remove(Reporter reporter, string path)
    {
        try
        {
            SharedFile.Delete(path);
            DiskSync.FolderOf(path);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            reporter.LeaveUndone($"{path} has the code, and cannot be removed: {Wording.OfFile(error)}", "delete it yourself");
        }
    }

    private static void Report(Reporter reporter, SheetSummary made, string? file, ImmutableArray<NodeId> notTelling)
    {
        JsonObject members = SheetReport.ToJson(made);
        members["file"] = file;
        members["not_telling"] = RecordReport.Names(notTelling);
        reporter.Result(
            members,
            file is null
                ? $"recovery sheet {made.Number} works; its code is now only on the paper\n"
                : $"recovery sheet {made.Number} works: print {file}, and then delete that file, because it has the code\n"
        );
        reporter.Step(
            made.Kind == SheetKind.Drawer ? "next: lock the page away" : "next: hand the page over in person; send no photo of it"
        );
    }
}
