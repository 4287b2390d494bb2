using Custodian.Client;
using Custodian.Vault.Transport;

namespace Custodian.Vault.NewKeys;

/// <summary>How a key stands to accounts that the vault shows.</summary>
internal enum KeyMatch
{
    /// <summary>There is no such account.</summary>
    None,
    Closed,
    Opened,
}

/// <summary>
/// The encrypted keyrings of a login's accounts. They tell which accounts a key opens, without reading an item. A key also opens an account
/// whose root is another of its <see cref="RootSpellings"/>, or one that its <see cref="CarriedKeys"/> open.
/// </summary>
/// <param name="Vault">The vault's name.</param>
/// <param name="Present">Those of the newest account, also while a reset has set it aside.</param>
/// <param name="Older">Those of the accounts that it has replaced.</param>
internal sealed record ShownKeyrings(VaultId Vault, string[] Present, string[] Older)
{
    /// <exception cref="VaultException">The vault does not tell.</exception>
    internal static async Task<ShownKeyrings> AskAsync(VaultOptions vault, CancellationToken cancellation)
    {
        using var calls = new VaultCalls(vault);
        ulong counter = (await calls.StateAsync(cancellation).ConfigureAwait(false)).Counter;
        long since = (long)Math.Clamp(counter, 1, long.MaxValue) - 1;
        OpenAnswer answer = await calls.OpenAsync(since, cancellation, withoutGrants: true).ConfigureAwait(false);
        try
        {
            return new ShownKeyrings(
                vault.Vault,
                [.. answer.State.Keyrings.Select(name => answer.Find(ObjectHash.TryRead(name.Span, out ObjectHash hash) ? hash : default))],
                [.. answer.Older.SelectMany(account => account.Keyrings).Select(keyring => keyring.ToStringUtf8())]
            );
        }
        catch (VaultFormatException wrong)
        {
            throw VaultException.Of(wrong);
        }
    }

    /// <summary>Opens the present account, and begins none.</summary>
    /// <returns>The keyrings, and a session for the caller to dispose if the key opens that account.</returns>
    /// <exception cref="VaultException">The vault does not tell, or another account has replaced the one that the key opens.</exception>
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
            // Also a key that fits no keyring is tried: only this device's own state shows whether the vault hides its account.
            VaultOptions existing = vault with { CreateAccount = false };
            return (shown, root is null ? null : await AccountOpening.OpenAsync(root, existing, cancellation).ConfigureAwait(false));
        }
        catch (VaultException closed) when (closed.Failure is VaultFailure.WrongRoot or VaultFailure.NotFound)
        {
            // With NotFound, a reset may have set the newest account aside. It is then in nobody's way.
            return (
                closed.Failure == VaultFailure.NotFound ? shown with { Present = [], Older = [.. shown.Present, .. shown.Older] } : shown,
                null
            );
        }
    }

    /// <summary>The spelling of a key that opens the present account, for the caller to dispose; null if none does.</summary>
    internal SecretBytes? SpellingOf(SecretBytes key)
    {
        using var spellings = RootSpellings.Of(key.Span);
        return spellings.All.FirstOrDefault(spelling => Opens(spelling, Present)) is { } root ? new SecretBytes(root) : null;
    }

    /// <summary>The same, also for the accounts that a reset has set aside.</summary>
    internal SecretBytes? SpellingOfAny(SecretBytes key) => SpellingOf(key) ?? (this with { Present = Older }).SpellingOf(key);

    internal KeyMatch PresentFit(SecretBytes key) => FitOf(key, Present);

    internal KeyMatch OlderFit(SecretBytes key) => FitOf(key, Older);

    internal bool OpensAny(SecretBytes key) => FitOf(key, [.. Present, .. Older]) == KeyMatch.Opened;

    /// <summary>The same without the carried keys. The root of an abandoned walk carries the present one, and nothing needs it.</summary>
    internal bool IsRootOfAny(SecretBytes key)
    {
        using var spellings = RootSpellings.Of(key.Span);
        return spellings.All.Any(spelling => IsRootOf(spelling, [.. Present, .. Older]));
    }

    /// <summary>See <see cref="UserServers.VaultNeedsAsync"/>.</summary>
    internal bool Needs(SecretBytes? key, SecretBytes? staying)
    {
        return IsCutOff(Present) || IsCutOff(Older);

        bool IsCutOff(string[] keyrings)
        {
            bool mayOpen = key is null ? keyrings.Length > 0 : FitOf(key, keyrings) == KeyMatch.Opened;
            return mayOpen && (staying is null || FitOf(staying, keyrings) != KeyMatch.Opened);
        }
    }

    /// <summary>The carried key that opens the present account, or else an older one; null if none does.</summary>
    internal byte[]? FindOpening(CarriedKeys carried) => FindOpening(carried, [.. Present, .. Older]);

    private static byte[]? FindOpening(CarriedKeys carried, string[] keyrings) =>
        keyrings.SelectMany(keyring => carried.All.Where(key => Keyring.IsUnder(keyring, key))).FirstOrDefault();

    private KeyMatch FitOf(SecretBytes key, string[] keyrings)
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
