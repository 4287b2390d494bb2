using Custodian.Client;
using Custodian.Vault.Transport;

namespace Custodian.Vault.Accounts;

/// <summary>Whether a key opens any of a group of accounts at the vault.</summary>
internal enum KeyMatch
{
    /// <summary>The vault shows no account to try the key on.</summary>
    None,
    Closed,
    Opened,
}

/// <summary>
/// The encrypted keyrings of a login's accounts at the vault. They show which accounts a key opens, without reading an item. A key also
/// opens an account through a variant of its text (<see cref="RootSpellings"/>), or through a former key that it contains
/// (<see cref="CarriedKeys"/>).
/// </summary>
/// <param name="Vault">The vault's name.</param>
/// <param name="Present">The keyrings of the newest account, even if a reset has set that account aside.</param>
/// <param name="OlderAccounts">The keyrings of each earlier account, which was replaced after a reset.</param>
internal sealed record ShownKeyrings(VaultId Vault, string[] Present, string[][] OlderAccounts)
{
    private string[] Older => [.. OlderAccounts.SelectMany(keyrings => keyrings)];

    /// <summary>Whether a reset has set the newest account aside.</summary>
    internal bool IsSetAside { get; init; }

    internal DateTimeOffset? ResetTime { get; init; }

    /// <exception cref="VaultException">The vault does not answer, or its answer is invalid.</exception>
    internal static async Task<ShownKeyrings> AskAsync(VaultOptions vault, CancellationToken cancellation)
    {
        using var calls = new VaultCalls(vault);
        ulong counter = (await calls.StateAsync(cancellation).ConfigureAwait(false)).Counter;
        long since = (long)Math.Clamp(counter, 1, long.MaxValue) - 1;
        OpenAnswer answer = await calls.OpenAsync(since, cancellation, withoutGrants: true).ConfigureAwait(false);
        long nowMs = answer.State.TimeMs > 0 ? answer.State.TimeMs : vault.TimeProvider.GetUtcNow().ToUnixTimeMilliseconds();
        try
        {
            return new ShownKeyrings(
                vault.Vault,
                [.. answer.State.Keyrings.Select(name => answer.Find(ObjectHash.TryRead(name.Span, out ObjectHash hash) ? hash : default))],
                [.. answer.Older.Select(account => account.Keyrings.Select(keyring => keyring.ToStringUtf8()).ToArray())]
            )
            {
                IsSetAside = answer.State.ResetMs > 0 && answer.State.ResetMs <= nowMs,
                ResetTime = answer.State.ResetMs > 0 ? VaultTime.Of(answer.State.ResetMs) : null,
            };
        }
        catch (VaultFormatException wrong)
        {
            throw VaultException.Of(wrong);
        }
    }

    /// <summary>Opens the user's present account at the vault. It never creates an account.</summary>
    /// <returns>The keyrings, and a session for the caller to dispose if the key opens that account.</returns>
    /// <exception cref="VaultException">
    /// The vault gives no valid answer, or another account has replaced the account that the key opens.
    /// </exception>
    internal static async Task<(ShownKeyrings Shown, VaultSession? Session)> OpenAsync(
        VaultOptions vault,
        SecretBytes key,
        CancellationToken cancellation
    )
    {
        ShownKeyrings shown = await AskAsync(vault, cancellation).ConfigureAwait(false);
        using var spellings = RootSpellings.Of(key.Span);
        byte[]? root = spellings.All.FirstOrDefault(spelling => shown.Opens(spelling, [.. shown.Present, .. shown.Older]))
            ?? (spellings.All is [var exact, ..] ? exact : null);
        try
        {
            // The account is opened even if the key matches no keyring. Opening compares the vault's answer with this device's saved state,
            // and only that comparison detects a vault that hides the account.
            VaultOptions existing = vault with { CreateAccount = false };
            return (shown, root is null ? null : await AccountOpening.OpenAsync(root, existing, cancellation).ConfigureAwait(false));
        }
        catch (VaultException closed) when (closed.Failure is VaultFailure.WrongRoot or VaultFailure.NotFound)
        {
            // NotFound can mean that a reset has set the newest account aside. Its keyrings are then listed as older, so that callers treat
            // the user as having no present account.
            bool isGone = closed.Failure == VaultFailure.NotFound;
            return (isGone ? shown with { Present = [], OlderAccounts = [shown.Present, .. shown.OlderAccounts] } : shown, null);
        }
    }

    /// <summary>
    /// Finds the variant of a key's text, such as with other line ends, that opens the present account. The caller disposes it. Null if no
    /// variant opens the account.
    /// </summary>
    internal SecretBytes? SpellingOf(SecretBytes key)
    {
        using var spellings = RootSpellings.Of(key.Span);
        return spellings.All.FirstOrDefault(spelling => Opens(spelling, Present)) is { } root ? new SecretBytes(root) : null;
    }

    /// <summary>Like <see cref="SpellingOf"/>, but also tries the accounts that a reset has set aside.</summary>
    internal SecretBytes? SpellingOfAny(SecretBytes key) => SpellingOf(key) ?? (this with { Present = Older }).SpellingOf(key);

    internal KeyMatch PresentFit(SecretBytes key) => FitOf(key, Present);

    internal KeyMatch OlderFit(SecretBytes key) => FitOf(key, Older);

    internal bool OpensAny(SecretBytes key) => FitOf(key, [.. Present, .. Older]) == KeyMatch.Opened;

    /// <summary>
    /// Whether the key itself is the root of any account. The former keys that it contains, to open older backups, are ignored. The new
    /// root of an abandoned key replacement contains the present key, yet no account needs that root.
    /// </summary>
    internal bool IsRootOfAny(SecretBytes key)
    {
        using var spellings = RootSpellings.Of(key.Span);
        return spellings.All.Any(spelling => IsRootOf(spelling, [.. Present, .. Older]));
    }

    /// <summary>
    /// Finds, among the former keys that a root contains for older backups, the key that opens the present account, or else an older
    /// account. Null if there is no such key.
    /// </summary>
    internal byte[]? FindOpening(CarriedKeys carried) => FindOpening(carried, [.. Present, .. Older]);

    private static byte[]? FindOpening(CarriedKeys carried, string[] keyrings) =>
        keyrings.SelectMany(keyring => carried.All.Where(key => Keyring.IsUnder(keyring, key))).FirstOrDefault();

    internal KeyMatch FitOf(SecretBytes key, string[] keyrings)
    {
        using var spellings = RootSpellings.Of(key.Span);
        return keyrings.Length == 0 ? KeyMatch.None
            : spellings.All.Any(spelling => Opens(spelling, keyrings)) ? KeyMatch.Opened
            : KeyMatch.Closed;
    }

    private bool Opens(byte[] root, string[] keyrings)
    {
        using var carried = CarriedKeys.Of(root);
        return IsRootOf(root, keyrings) || FindOpening(carried, keyrings) is not null;
    }

    private bool IsRootOf(byte[] root, string[] keyrings)
    {
        byte[] key = Keyring.DeriveKey(root, Vault);
        try
        {
            return keyrings.Any(keyring => Keyring.IsUnder(keyring, key));
        }
        finally
        {
            CryptographicOperations.ZeroMemory(key);
        }
    }
}
