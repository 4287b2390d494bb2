using static Custodian.Cli.Kit.PageParts;

namespace Custodian.Cli.Kit;

/// <summary>The recovery kit as a page to print, on A4 or Letter. It needs nothing from the network.</summary>
internal static class KitPage
{
    private const string WithoutSheet = """
        <p>For the day when your device is lost or broken. <b>This page holds no secret and no private key.</b> Print it, and keep it where you
        find it without your device. Without your secret, nobody can get the key back: keep it in your head, or elsewhere.</p>
        """;

    /// <summary>The beginning that all pages for the same custodians share, up to the title.</summary>
    internal static string Beginning(string page) => page[..page.IndexOf("<style>", StringComparison.Ordinal)];

    /// <summary>The page. With a sheet it has another title, so that no later kit replaces it unasked.</summary>
    /// <param name="sheet">A sheet for the drawer; null for none.</param>
    internal static string Html(RecoveryKit kit, PrintedSheet? sheet = null) =>
        Page($"Recovery kit{(sheet is null ? "" : " and sheet")}: {kit.Set.Id.Value}", Body(kit, sheet));

    private static string Body(RecoveryKit kit, PrintedSheet? sheet) =>
        $"""
            <h1>How to get your private key{(kit.Vault is null ? "" : " and your vault")} back</h1>
            {(sheet is null ? WithoutSheet : WithSheet(kit, sheet))}
            {Login(kit)}
            <h2>Steps, on a new device</h2>
            <ol>
            <li>Log in to your account in the browser, and <b>sign out all devices</b> there. Then no finder or thief can log in as you.
            A login that is on the lost device may last some hours more, so do not wait with the next steps.</li>
            <li>Get the command <code>custody</code> from the app or company that you enrolled with.</li>
            {Setup(kit)}
            {Recover(kit)}
            {Vault(kit)}
            <li>If somebody else may have your device, replace your key and your secret: <code>custody stolen{Text(Tokens(kit))}</code></li>
            <li>Note a new way to log in without your device, and print a new page: <code>custody kit kit.html</code></li>
            </ol>
            {Codes(kit)}
            {Custodians(kit)}
            """;

    private static string WithSheet(RecoveryKit kit, PrintedSheet sheet) =>
        SheetPage.CodeBox(
            sheet,
            $"""
            <b>It is for your own drawer: keep this page locked away.</b>
            With your login, this code gives your key at once; without it, after {SheetPage.Wait(sheet)}.
            If you forgot your secret, type this in step 4: <code>custody sheet claim recovered{Text(Tokens(kit))}</code><br>
            Without the login, or if step 3 fails: <code>{Text(SheetPage.ClaimCommand(kit.Content))}</code>
            """
        );

    private static string Login(RecoveryKit kit) =>
        $"""
            <h2>Your login</h2>
            <p class="form">I log in{(kit.Issuer is { } issuer ? $" at <b>{Text(issuer)}</b>" : "")} as {OrLine(kit.User)}</p>
            <p class="form">Without my device, I log in with {OrLine(kit.WayToLogIn)}</p>
            """;

    private static string Setup(RecoveryKit kit) =>
        $"""
            <li>Tell the device who your custodians are{(kit.Content.Source is null ? ". kit.html is the file of this page" : "")}.
            {ToType($"custody setup {Wording.Argument(kit.Content.Source ?? "kit.html")}")}
            It asks for this fingerprint: <code class="fingerprint">{Text(kit.Fingerprint)}</code></li>
            """;

    private static string Recover(RecoveryKit kit)
    {
        string which = kit.FreshStart is { } number ? $" --started-over {Number(number)}" : "";
        string folder = kit.Issuer is null ? " FOLDER has your token files: the app or company tells where you get them." : "";
        return $"""
            <li>Get your key back, with your secret. If the key has a passphrase of its own, you need that, too.{folder}
            {ToType($"custody recover private.pem{which}{Tokens(kit)}")}</li>
            """;
    }

    private static string Vault(RecoveryKit kit)
    {
        if (kit.Vault is not { } vault)
        {
            return "";
        }

        bool comesWithSetup = kit.Content.Copy.CompanionsOrNone.Place?.Id == vault.Id;
        string file = comesWithSetup ? "" : " Get its file vault.json from the app.";
        string[] setup = comesWithSetup ? [] : ["custody vault setup vault.json --root private.pem"];
        return $"""
            <li>Open your vault, <b>{Text(vault.Id.Value)}</b> at <b>{Text(vault.Address.Authority)}</b>.{file}
            {ToType([.. setup, $"custody vault list{Tokens(kit)}"])}</li>
            """;
    }

    private static string Custodians(RecoveryKit kit) =>
        $"""
            <h2>Your custodians: the set {Text(kit.Set.Id.Value)}</h2>
            <p>Any {Number(kit.Set.Threshold)} of these {Number(kit.Set.Participants.Length)} and your secret give the key back:
            {Operators(kit.Set)}. If they or your vault no longer answer, ask one of them for today's address and fingerprint.</p>
            <p>Made on <b>{Day(kit.Made)}</b>. When <code>custody setup</code> says that this page is
            out of date, print a new one.</p>
            <p class="form">I tried my secret with <code>custody check</code> on {string.Concat(Enumerable.Repeat(OrLine(null), 5))}</p>
            """;

    private static string Codes(RecoveryKit kit)
    {
        var parts = kit.Content.ToParts();
        string which = parts.Length == 1 ? "this code" : $"these {Number(parts.Length)} codes";
        string scan = $"scan {which} with a phone, save the text as scan.txt, and type <code>custody setup scan.txt</code>";
        string advice = kit.Content.Source is null
            ? $"<h2>If you only have the paper</h2>\n<p>In step 3, {scan}</p>"
            : $"""
                <h2>If step 3 fails</h2>
                <p>The address or your custodians may have changed. With the file of this page, type <code>custody setup kit.html</code><br>
                With the paper alone, {scan}<br>
                The fingerprint is the same. Then try <code>custody setup</code> for today's list, and go on with step 4.</p>
                """;
        return $"{advice}\n{Figures(parts)}";
    }

    private static string Tokens(RecoveryKit kit) => kit.Issuer is null ? " --tokens FOLDER" : "";
}
