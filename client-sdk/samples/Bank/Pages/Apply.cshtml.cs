using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;
using QRCoder;

namespace ExampleBank.Pages;

/// <summary>Shows the link, and takes the code. It is also the address to which the visitor's app returns.</summary>
public sealed class ApplyModel(Onboarding onboarding, Ledger ledger) : PageModel
{
    public Account? Account { get; private set; }

    public string? Link { get; private set; }

    /// <summary>A PNG in base64.</summary>
    public string? QrCode { get; private set; }

    /// <summary>The code that did not fit, so that the visitor can correct it.</summary>
    public string? Code { get; private set; }

    public Refusal? Refusal { get; private set; }

    public async Task<IActionResult> OnGetAsync(CancellationToken cancellation)
    {
        if (await FindReferenceAsync() is not { } reference)
        {
            return Page();
        }

        Account = ledger.FindAccount(reference);
        if (Account is null)
        {
            Link = (await onboarding.AskAsync(reference, isForThisDevice: true, cancellation)).Link;
            QrCode = (await onboarding.AskAsync(reference, isForThisDevice: false, cancellation)).QrText is { } text
                ? Convert.ToBase64String(PngByteQRCodeHelper.GetQRCode(text, QRCodeGenerator.ECCLevel.L, size: 4))
                : null;
        }

        return Page();
    }

    public async Task<IActionResult> OnPostAsync([FromForm] string? code, CancellationToken cancellation)
    {
        if (await FindReferenceAsync() is not { } reference || ledger.FindAccount(reference) is not null)
        {
            return RedirectToPage();
        }

        Refusal = await onboarding.OpenAccountAsync(reference, code, cancellation);
        Code = Refusal is { Problems: [] } ? code : null;
        return Refusal is null ? RedirectToPage() : await OnGetAsync(cancellation);
    }

    /// <summary>The reference comes from the session that began the request. One in the address or the form could be anybody's.</summary>
    private async Task<string?> FindReferenceAsync() => (await HttpContext.AuthenticateAsync(Protection.Visitor)).Principal?.Identity?.Name;
}
