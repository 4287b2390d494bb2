using System.Globalization;
using System.Net;
using QRCoder;

namespace Custodian.Cli.Kit;

/// <summary>The HTML that the recovery kit and the recovery sheet share. A page fits A4 and Letter, and needs nothing from the network.</summary>
internal static class PageParts
{
    private const string Style = """
        @page { margin: 11mm 13mm }
        body { font: 9.5pt/1.3 sans-serif; color: #000; background: #fff; max-width: 184mm; margin: auto }
        @media screen { body { padding: 8mm 5mm } }
        h1 { font-size: 18pt; margin: 0 0 1mm }
        h2 { font-size: 11pt; margin: 2.2mm 0 1mm; padding-top: 1.2mm; border-top: .2mm solid #888; break-after: avoid }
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
        .sheet { display: flex; align-items: center; gap: 3mm; margin: 3mm 0; padding: 1mm 1mm 1mm 4mm; border: .6mm solid #000; break-inside: avoid }
        .sheet div { flex: 1; min-width: 0 }
        .sheet code.secret { font-size: 17pt; margin: 1mm 0 }
        .sheet svg { flex: none; width: 30mm; height: 30mm }
        body:has(.sheet) { line-height: 1.2 }
        body:has(h1 + .sheet), body:has(h1 + .sheet) code:not([class]), body:has(h1 + .sheet) .type { font-size: 8.5pt }
        """;

    /// <summary>A whole page.</summary>
    internal static string Page(string title, string body) =>
        $"""
            <!DOCTYPE html>
            <html lang="en">
            <head>
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width">
            <title>{Text(title)}</title>
            <style>
            {Style}
            </style>
            </head>
            <body>
            {body}
            </body>
            </html>

            """;

    /// <summary>The QR codes of the custodians. The page's file has their texts too.</summary>
    internal static string Figures(ImmutableArray<string> parts)
    {
        IEnumerable<string> figures = parts.Select(
            (part, i) => $"<figure>{QrCode(part)}<figcaption>{Number(i + 1)} of {Number(parts.Length)}</figcaption></figure>"
        );
        return $"""
            <div class="codes">
            {string.Join('\n', figures)}
            </div>
            <pre hidden>
            {string.Join('\n', parts)}
            </pre>
            """;
    }

    /// <summary>The operators of the custodians, with their regions.</summary>
    internal static string Operators(CustodianSet set) =>
        string.Join("; ", set.Participants.Select(node => Text($"{node.Operator} ({node.Region})")));

    /// <summary>Each command has a line of its own, so that nobody types a full stop with it.</summary>
    internal static string ToType(params string[] commands) =>
        $"""<code class="type">{string.Join("<br>", commands.Select(Text))}</code>""";

    internal static string QrCode(string text)
    {
        using QRCodeData data = QRCodeGenerator.GenerateQrCode(text, QRCodeGenerator.ECCLevel.M);
        using SvgQRCode code = new(data);
        return code.GetGraphic(1, "#000", "#fff", drawQuietZones: true, SvgQRCode.SizingMode.ViewBoxAttribute);
    }

    /// <summary>The person's answer, or a line to write it on.</summary>
    internal static string OrLine(string? text) => text is null ? """<span class="write">&nbsp;</span>""" : $"<b>{Text(text)}</b>";

    internal static string Day(DateOnly day) => day.ToString("d MMMM yyyy", CultureInfo.InvariantCulture);

    internal static string Text(string text) => WebUtility.HtmlEncode(text);

    internal static string Number(int number) => number.ToString(CultureInfo.InvariantCulture);
}
