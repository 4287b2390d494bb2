using System.Globalization;
using System.Net;
using QRCoder;

namespace Custodian.Cli.Kit;

/// <summary>The recovery kit as a page to print, on A4 or Letter. It needs nothing from the network.</summary>
internal static class KitPage
{
    private const string Style = """
        @page { margin: 11mm 13mm }
        body { font: 9.5pt/1.35 sans-serif; color: #000; background: #fff; max-width: 184mm; margin: auto }
        h1 { font-size: 17pt; margin: 0 0 1mm }
        h2 { font-size: 11.5pt; margin: 3.5mm 0 1mm }
        p, ol, ul { margin: 1mm 0 }
        ol, ul { padding-left: 6mm }
        li { margin: .8mm 0 }
        code { font: 9.5pt monospace; background: #eee; padding: 0 1mm; display: inline-block; max-width: 100%; overflow-wrap: anywhere }
        .write { border-bottom: .3mm solid #000; display: inline-block; min-width: 60mm }
        .date { min-width: 24mm; margin-right: 4mm }
        .codes { display: flex; flex-wrap: wrap; gap: 2mm }
        figure { margin: 0; width: 60mm; text-align: center; break-inside: avoid }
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
            <h1>How to get your private key back</h1>
            <p>For the day when your device is lost or broken. <b>This page holds no secret and no key.</b> Print it, and keep it where you find it
            without your device. Without your secret, nobody can get the key back: keep the secret in your head, or in another place.</p>
            {Login(kit)}
            <h2>Steps, on a new device</h2>
            <ol>
            <li>Log in to your account in the browser as you noted above, and <b>sign out all devices</b> there. Whoever has your device can then no
            longer act as you.</li>
            <li>Get the command <code>custody</code> from the app or company that you enrolled with.</li>
            {Setup(kit)}
            <li>Type <code>custody recover private.pem{(
                kit.StartedOver is { } number ? $" --started-over {Number(number)}" : ""
            )}{(kit.Issuer is null ? " --tokens FOLDER" : "")}</code> and your
            secret.{(kit.Issuer is null ? " FOLDER has your token files: the app or company tells where you get them." : "")} Your key is then in
            the file private.pem. If it has a passphrase of its own, you need that, too.</li>
            {Vault(kit)}
            <li>Note a new way to log in without your device, and print a new page: <code>custody kit kit.html</code></li>
            </ol>
            {Custodians(kit)}
            <h2>I tried my secret with <code>custody check</code> on</h2>
            <p style="margin-top: 6mm">{string.Concat(Enumerable.Repeat("""<span class="write date"></span>""", 6))}</p>
            {Codes(kit)}
            <p>Made on {kit.Made.ToString("d MMMM yyyy", CultureInfo.InvariantCulture)}. When <code>custody setup</code> says that your custodians
            have changed, print a new page.</p>
            </body>
            </html>

            """;

    private static string Login(RecoveryKit kit) =>
        $"""
            <h2>Your login</h2>
            <p>I log in as {OrLine(kit.User)}{(kit.Issuer is { } issuer ? $" at <b>{Text(issuer)}</b>" : "")}</p>
            <p>Without my device, I log in with {OrLine(kit.WayToLogIn)}</p>
            """;

    private static string Setup(RecoveryKit kit)
    {
        string fingerprint = $"The fingerprint is <code>{Text(kit.Fingerprint)}</code>";
        const string file = "with the file of this page: <code>custody setup kit.html</code>";
        return kit.Content.Source is { } address
            ? $"""
                <li>Type <code>custody setup {Text(address)}</code>. {fingerprint}. If that no longer works, or the
                fingerprint is refused because your custodians have changed, do it {file}, and then type <code>custody setup</code></li>
                """
            : $"<li>Tell custody who your custodians are, {file}. {fingerprint}.</li>";
    }

    private static string Vault(RecoveryKit kit) =>
        kit.Vault is { } vault
            ? $"""
                <li>The key also opens your vault, <b>{Text(vault.Id.Value)}</b> at <b>{Text(
                    vault.Address.Authority
                )}</b>. Get the vault's file from the
                app, and type <code>custody vault setup vault.json --root private.pem</code></li>
                """
            : "";

    private static string Custodians(RecoveryKit kit) =>
        $"""
            <h2>Your custodians</h2>
            <p>Any {Number(kit.Set.Threshold)} of these {Number(kit.Set.Participants.Length)} and your secret give the key back:
            {string.Join("; ", kit.Set.Participants.Select(node => Text($"{node.Operator} ({node.Region})")))}.</p>
            """;

    private static string Codes(RecoveryKit kit)
    {
        var parts = kit.Content.ToParts();
        string which = parts.Length == 1 ? "this code" : $"these {Number(parts.Length)} codes";
        return $"""
            <h2>If you only have the paper</h2>
            <p>Scan {which} with a phone. Put the text into a file <code>scan.txt</code> on the new device, and type
            <code>custody setup scan.txt</code></p>
            <div class="codes">
            {string.Join('\n', parts.Select(part => $"<figure>{Code(part)}</figure>"))}
            </div>
            <pre hidden>
            {string.Join('\n', parts)}
            </pre>
            """;
    }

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
