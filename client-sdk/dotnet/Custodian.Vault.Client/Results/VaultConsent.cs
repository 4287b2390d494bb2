namespace Custodian.Vault;

/// <summary>The words of a consent. Owner and reader keep them; the vault cannot read them.</summary>
/// <param name="Purpose">The purpose for which the reader uses the item.</param>
/// <param name="Controller">The name and address of the reader, who is responsible for this use.</param>
/// <param name="Text">The whole text as the owner saw it.</param>
public sealed record VaultConsent(string Purpose, string Controller, string Text)
{
    /// <summary>The time until which the reader keeps the item. Default null: not stated.</summary>
    public DateTimeOffset? KeptUntil { get; init; }

    /// <summary>The place where the reader keeps the item. Default null: not stated.</summary>
    public string? Place { get; init; }

    /// <summary>How the owner can withdraw.</summary>
    public string Withdraw { get; init; } = "in the app";

    /// <summary>The language of the words, as in BCP 47. Default English.</summary>
    public string Language { get; init; } = "en";

    internal Consent At(long nowMs) =>
        new(Purpose, Controller, KeptUntil?.ToUnixTimeMilliseconds(), Place, Withdraw, Language, Text, nowMs);

    internal static VaultConsent Of(Consent consent) =>
        new(consent.Purpose, consent.Controller, consent.Text)
        {
            KeptUntil = consent.KeptUntil is { } kept ? VaultTime.Of(kept) : null,
            Place = consent.Place,
            Withdraw = consent.Withdraw,
            Language = consent.Language,
        };
}
