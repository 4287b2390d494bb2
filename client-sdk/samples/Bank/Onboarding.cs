using System.Security.Cryptography;

namespace ExampleBank;

/// <summary>Why the bank has opened no account, in words for the visitor.</summary>
/// <param name="Problems">A line for each item that the bank refuses. Empty if the code was wrong.</param>
public sealed record Refusal(string Advice, IReadOnlyList<string> Problems);

/// <summary>The bank's questions, and the way from an answer to an account.</summary>
public sealed class Onboarding(BusinessClient vault, Ledger ledger, Inbox inbox, BankSettings settings, TimeProvider time)
{
    private static readonly RequestedItem[] Items = [new("name"), new("birthdate"), new("passport"), new("address")];

    private static readonly VaultConsent Terms = new(
        "to open an account",
        "Example Bank, 1 High Street",
        "We check who you are, as the law demands. We keep your name and the proof of this consent."
    );

    public static string NewReference() => RandomNumberGenerator.GetHexString(32, lowercase: true);

    /// <param name="isForThisDevice">
    /// Whether the app sends this browser back with the code. A phone that scans the link has no session here, so its app shows the code.
    /// </param>
    public Task<BusinessLink> AskAsync(string reference, bool isForThisDevice, CancellationToken cancellation) =>
        vault.MakeRequestAsync(
            new BusinessRequest(reference, Items, Terms, ReadFor: TimeSpan.FromDays(30))
            {
                ReturnAddress = isForThisDevice ? new Uri(settings.Address, "/apply") : null,
            },
            cancellation
        );

    /// <param name="reference">From the visitor's cookie, and from nowhere else.</param>
    /// <param name="code">The code that the visitor brought.</param>
    /// <returns>Null if the account is open.</returns>
    public async Task<Refusal?> OpenAccountAsync(string reference, string? code, CancellationToken cancellation)
    {
        if (await ReleaseAsync(reference, code, cancellation) is not { } answer)
        {
            return new("This code fits no answer to this application. Check its 16 characters, or open our request again.", []);
        }

        CheckedItem[] items = await Task.WhenAll(answer.Items.Select(item => CheckAsync(item, cancellation)));
        string[] problems = [.. items.Where(one => one.Problem is not null).Select(one => $"{Wording.Of(one.Item)}: {one.Problem}")];
        if (problems.Length > 0)
        {
            return new("Please open our request again, and change the items below. If you give up, end the sharing in your app.", problems);
        }

        // A real bank checks here that the passport is real, or hands the application to its staff.
        string name = Contents.TextOf(items.Single(one => one.Item.Kind == "name").Content);
        ledger.OpenAccount(name, answer, [.. items.Select(one => one.Receipt)]);
        return null;
    }

    /// <summary>Reads an item as the staff will, so that no account opens with an item that they cannot use.</summary>
    private async Task<CheckedItem> CheckAsync(ReleasedItem item, CancellationToken cancellation)
    {
        try
        {
            byte[] content = await vault.ReadContentAsync(item, cancellation);
            return AnswerCheck.FindProblem(item.Kind, content, DateOnly.FromDateTime(time.GetUtcNow().UtcDateTime)) is { } problem
                ? new(item, problem, [], "")
                : new(item, Problem: null, content, (await vault.GetReceiptAsync(item, cancellation)).ToJson());
        }
        catch (VaultException failure) when (Contents.Explain(failure, item) is { } problem)
        {
            return new(item, problem, [], "");
        }
    }

    private async Task<ReleasedAnswer?> ReleaseAsync(string reference, string? code, CancellationToken cancellation)
    {
        if (await vault.ReleaseAsync(ledger.AnswersTo(reference), reference, code, cancellation) is { } answer)
        {
            return answer;
        }

        await inbox.CatchUpAsync(cancellation);
        return await vault.ReleaseAsync(ledger.AnswersTo(reference), reference, code, cancellation);
    }

    /// <summary>A refused item has a problem, and neither content nor receipt.</summary>
    private sealed record CheckedItem(ReleasedItem Item, string? Problem, byte[] Content, string Receipt);
}
