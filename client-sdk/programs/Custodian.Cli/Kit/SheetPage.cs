using static Custodian.Cli.Kit.PageParts;

namespace Custodian.Cli.Kit;

/// <summary>A recovery sheet as a page to print. Its reader may never have heard of custodians.</summary>
internal static class SheetPage
{
    /// <summary>The page.</summary>
    /// <param name="content">The custodians and the vault.</param>
    internal static string Html(PrintedSheet sheet, KitContent content, DateOnly made)
    {
        CustodianSet set = content.Copy.Parse().Set;
        bool hasVault = content.Copy.CompanionsOrNone.Vault is not null;
        string what = hasVault ? "the documents and data in the digital vault" : "the private key";
        string where = sheet.App is { } app ? $"<br>Use it at <code>{Text(app.AbsoluteUri)}</code>" : "";
        return Page(
            $"Recovery sheet {Number(sheet.Code.Number)}",
            $"""
            <h1>Recovery sheet {(sheet.Kind == SheetKind.Drawer ? "for the owner's own drawer" : "for somebody the owner trusts")}</h1>
            <p class="form">This sheet gives you {what} of {OrLine(null)}</p>
            <p>Use it if that person, the owner, has forgotten their secret, has lost their login, or has died. You need no account.
            It opens <b>{Wait(sheet)}</b> after you ask. Until then, the owner can stop it.
            {(sheet.Kind == SheetKind.Drawer ? "<b>If you are the owner and can log in, it opens at once.</b>" : "")}</p>
            {CodeBox(sheet, $"<b>Keep this page locked away.</b> Take no photo of it, and tell the code to nobody.{where}")}
            {InBrowser(sheet)}
            {WithCommand(sheet, content, hasVault)}
            {Custodians(set)}
            <p>Made on <b>{Day(made)}</b>.
            If this page is lost, the owner stops it with <code>custody sheet stop {Number(sheet.Code.Number)}</code></p>
            {Codes(content)}
            """
        );
    }

    /// <summary>The code, as text and as a QR code.</summary>
    /// <param name="advice">HTML that stands below the code.</param>
    internal static string CodeBox(PrintedSheet sheet, string advice) =>
        $"""
            <section class="sheet">
            <div>The code of recovery sheet {Number(
                sheet.Code.Number
            )}<br><code class="secret">{sheet.Code.ToGroups()}</code><br>{advice}</div>
            {QrCode(sheet.App is { } app ? sheet.Code.ToLink(app) : sheet.Code.ToGroups())}
            </section>
            """;

    /// <summary>The command for somebody who has only the page.</summary>
    internal static string ClaimCommand(KitContent content) =>
        $"custody sheet claim recovered --from {Wording.Argument(content.Source ?? "scan.txt")}";

    internal static string Wait(PrintedSheet sheet) => Wording.Duration(sheet.Wait);

    private static string InBrowser(PrintedSheet sheet) =>
        sheet.App is null
            ? ""
            : $"""
                <h2>What to do</h2>
                <ol>
                <li>Scan the square beside the code with a phone. Or open the address above, press <b>I have a recovery sheet</b>, and type
                the code.</li>
                <li>Start the waiting time. You can close the browser then.</li>
                <li>After {Wait(sheet)}, come back with the same code, and save what you need. You have 30 days for that.</li>
                </ol>
                """;

    private static string WithCommand(PrintedSheet sheet, KitContent content, bool hasVault) =>
        $"""
            <h2>{(sheet.App is null ? "What to do" : "If that address no longer works")}</h2>
            <ol>
            <li>On a computer, get the program <code>custody</code>. A custodian below can tell you where.
            {(
                content.Source is null
                    ? "Scan the large squares at the bottom with a phone, and save their texts in one file, scan.txt."
                    : ""
            )}</li>
            <li>Type this in a terminal, to start the waiting time:
            {ToType(ClaimCommand(content))}
            It asks for this fingerprint, and then for the code: <code class="fingerprint">{Text(
                content.Copy.Fingerprint().OfAll
            )}</code><br>The fingerprint changes over the years. If it no longer fits, press Enter and go on.</li>
            <li>After {Wait(sheet)}, type the same again, within 30 days. The folder <b>recovered</b> then has the key{(
                hasVault ? " and all that is in the vault" : ""
            )}.</li>
            </ol>
            """;

    /// <summary>An operator's name alone may be hard to find in ten years. The host of its node shows its domain.</summary>
    private static string Custodians(CustodianSet set) =>
        $"""
            <h2>Whom to ask</h2>
            <p>These custodians each keep a part of the key, and each counts the time on its own. Any {Number(set.Threshold)} of the
            {Number(set.Participants.Length)} are enough:
            {string.Join("; ", set.Participants.Select(node => Text($"{node.Operator} ({node.Region}), {node.Address.Host}")))}.</p>
            <p>If nothing on this page works, ask one of them for today's address for <code>custody setup</code> of the set
            <code>{Text(set.Id.Value)}</code>. Type it after <code>--from</code>. <b>They never need the code.</b></p>
            """;

    private static string Codes(KitContent content) =>
        (
            content.Source is null
                ? "<h2>Where the custodians are</h2>\n"
                : """
                    <h2>If the program cannot read the address</h2>
                    <p>Scan these squares with a phone, save their texts in one file, scan.txt, and use <code>--from scan.txt</code></p>

                    """
        ) + Figures(content.ToParts());
}
