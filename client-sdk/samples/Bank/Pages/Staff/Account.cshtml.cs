using System.Text;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;

namespace ExampleBank.Pages.Staff;

/// <param name="Text">The content, if it is a text and can be read.</param>
/// <param name="Problem">Why it cannot be read; null if it can.</param>
public sealed record ShownItem(ReleasedItem Item, List<Change> Changes, string? Text, string? Problem);

/// <summary>One account. The items are read from the vault each time, so a withdrawal leaves no copy here.</summary>
public sealed class AccountModel(BusinessClient vault, Ledger ledger, TimeProvider time) : PageModel
{
    private const string Download = "application/octet-stream";

    public Account Account { get; private set; } = null!;

    public ShownItem[] Items { get; private set; } = [];

    public async Task<IActionResult> OnGetAsync(long number, CancellationToken cancellation)
    {
        if (ledger.FindAccount(number) is not { } account)
        {
            return NotFound();
        }

        (Account, Items) = (account, await Task.WhenAll(account.Answer.Items.Select(item => ShowAsync(item, cancellation))));
        return Page();
    }

    public IActionResult OnGetReceipt(long number, int item) =>
        Find(number, item) is { } found
            ? File(Encoding.UTF8.GetBytes(ledger.ReceiptOf(found)), Download, $"receipt-{number}-{found.Kind}.json")
            : NotFound();

    public async Task<IActionResult> OnGetFileAsync(long number, int item, CancellationToken cancellation)
    {
        if (Find(number, item) is not { } found)
        {
            return NotFound();
        }

        if (HasEnded(found))
        {
            return StatusCode(StatusCodes.Status410Gone, Contents.Ended);
        }

        try
        {
            byte[] content = await vault.ReadContentAsync(found, cancellation);
            return File(content, Download, $"account-{number}-{found.Kind}.{Contents.ExtensionOf(content) ?? "bin"}");
        }
        catch (VaultException failure) when (Contents.Explain(failure, found) is { } problem)
        {
            return StatusCode(StatusCodes.Status410Gone, problem);
        }
    }

    private ReleasedItem? Find(long number, int index) =>
        ledger.FindAccount(number)?.Answer.Items.FirstOrDefault(item => item.Index == index);

    private async Task<ShownItem> ShowAsync(ReleasedItem item, CancellationToken cancellation)
    {
        var shown = new ShownItem(item, ledger.ChangesOf(item), Text: null, Problem: null);
        if (HasEnded(item))
        {
            return shown with { Problem = Contents.Ended };
        }

        try
        {
            return Contents.IsText(item) ? shown with { Text = Contents.TextOf(await vault.ReadContentAsync(item, cancellation)) } : shown;
        }
        catch (VaultException failure)
        {
            return shown with { Problem = Contents.Explain(failure, item) ?? "The vault does not answer now." };
        }
    }

    /// <summary>The bank's own record comes first: a vault that was restored from a backup may have lost a withdrawal.</summary>
    private bool HasEnded(ReleasedItem item) => Wording.EndOf(item, ledger.ChangesOf(item), time.GetUtcNow()) is not null;
}
