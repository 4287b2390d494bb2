using System.Globalization;
using System.Net;
using QRCoder;

namespace Custodian.Cli.Kit;

/// <summary>The recovery kit as a page to print, on A4 or Letter. It needs nothing from the network.</summary>
internal static class KitPage
{
    private const string Style = """
        @page { margin: 11mm 13mm }
        body { font: 9.5pt/1.3 sans-serif; color: #000; background: #fff; max-width: 184mm; margin: auto }
        @media screen { body { padding: 8mm 5mm } }
        h1 { font-size: 18pt; margin: 0 0 1mm }
        h2 { font-size: 11pt; margin: 3.5mm 0 1.2mm; padding-top: 1.5mm; border-top: .2mm solid #888; break-after: avoid }
        p, ol { margin: 1mm 0 }
        ol { padding-left: 6mm }
        li { margin: 1.2mm 0 }
        li::marker { font-weight: bold }
        code { font: bold 9.5pt monospace; display: inline-block; max-width: 100%; overflow-wrap: anywhere }
        .type { display: block; margin: .5mm 0; padding: .3mm 2mm; border-left: .7mm solid #000; background: #eee }
        .fingerprint { font-size: 14pt; letter-spacing: .2mm; margin: .5mm 0 0 2mm; padding: .5mm 3mm; border: .4mm solid #000 }
        .form { display: flex; flex-wrap: wrap; align-items: baseline; gap: 2mm; margin: 3mm 0 1mm }
        .write { flex: 1; min-width: 16mm; border-bottom: .2mm solid #000 }
        .codes { display: flex; flex-wrap: wrap; gap: 2mm }
        figure { margin: 0; width: 60mm; text-align: center; font-size: 8pt; break-inside: avoid }
        svg { width: 60mm; height: 60mm; display: block }
        """;

    /// <summary>The beginning that all pages for the same custodians share, up to the title.</summary>
    internal static string Beginning(string page) => page[..page.IndexOf("<style>", StringComparison.Ordinal)];

    /// <summary>The page.</summary>
    internal static string Html(RecoveryKit kit) =>
        $"""
            <!DOCTYPE html>
            <html lang="en">
            <head>
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width">
            <title>Recovery kit: {Text(kit.Set.Id.Value)}</title>
            <style>
            {Style}
            </style>
            </head>
            <body>
            <h1>How to get your private key{(kit.Vault is null ? "" : " and your vault")} back</h1>
            <p>For the day when your device is lost or broken. <b>This page holds no secret and no private key.</b> Print it, and keep it where you
            find it without your device. Without your secret, nobody can get the key back: keep it in your head, or elsewhere.</p>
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
            </body>
            </html>

            """;

    private static string Login(RecoveryKit kit) =>
        $"""
            <h2>Your login</h2>
            <p class="form">I log in{(kit.Issuer is { } issuer ? $" at <b>{Text(issuer)}</b>" : "")} as {OrLine(kit.User)}</p>
            <p class="form">Without my device, I log in with {OrLine(kit.WayToLogIn)}</p>
            """;

    private static string Setup(RecoveryKit kit) =>
        $"""
            <li>Tell the device who your custodians are{(kit.Content.Source is null ? ". kit.html is the file of this page" : "")}.
            {ToType($"custody setup {kit.Content.Source ?? "kit.html"}")}
            It asks for this fingerprint: <code class="fingerprint">{Text(kit.Fingerprint)}</code></li>
            """;

    private static string Recover(RecoveryKit kit)
    {
        string which = kit.StartedOver is { } number ? $" --started-over {Number(number)}" : "";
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
            <h2>Your custodians</h2>
            <p>Any {Number(kit.Set.Threshold)} of these {Number(kit.Set.Participants.Length)} and your secret give the key back:
            {string.Join("; ", kit.Set.Participants.Select(node => Text($"{node.Operator} ({node.Region})")))}.</p>
            <p>Made on <b>{kit.Made.ToString(
                "d MMMM yyyy",
                CultureInfo.InvariantCulture
            )}</b>. When <code>custody setup</code> says that this page is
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
        IEnumerable<string> figures = parts.Select(
            (part, i) => $"<figure>{Code(part)}<figcaption>{Number(i + 1)} of {Number(parts.Length)}</figcaption></figure>"
        );
        return $"""
            {advice}
            <div class="codes">
            {string.Join('\n', figures)}
            </div>
            <pre hidden>
            {string.Join('\n', parts)}
            </pre>
            """;
    }

    /// <summary>Each command has a line of its own, so that nobody types a full stop with it.</summary>
    private static string ToType(params string[] commands) => $"""<code class="type">{string.Join("<br>", commands.Select(Text))}</code>""";

    private static string Tokens(RecoveryKit kit) => kit.Issuer is null ? " --tokens FOLDER" : "";

    private static string Code(string text)
    {
        using QRCodeData data = QRCodeGenerator.GenerateQrCode(text, QRCodeGenerator.ECCLevel.M);
        using SvgQRCode code = new(data);
        return code.GetGraphic(1, "#000", "#fff", drawQuietZones: true, SvgQRCode.SizingMode.ViewBoxAttribute);
    }

    /// <summary>The person's answer, or a line to write it on.</summary>
    private static string OrLine(string? text) => text is null ? """<span class="write">&nbsp;</span>""" : $"<b>{Text(text)}</b>";

    private static string Text(string text) => WebUtility.HtmlEncode(text);

    private static string Number(int number) => number.ToString(CultureInfo.InvariantCulture);
}
