namespace Custodian.Vault.Tests.Formats;

/// <summary>An account with its keys, for tests of the formats.</summary>
internal sealed class Person(string name)
{
    internal static readonly VaultId Vault = VaultId.Parse("vault.example");

    internal VaultAccount Account { get; } = new(Vault, "https://login.example", name);

    internal PrivateJwk Signing { get; } = PrivateJwk.GeneratePoint();

    internal PrivateJwk Reading { get; } = PrivateJwk.GeneratePoint();

    internal byte[] Own { get; } = new Draws(name).Bytes(ItemKey.Size);

    internal AccountKeys Keys => new(Account, 1, Signing.Public, [Reading.Public]);

    internal Contact Contact => new(name, Account, Signing.Public.Thumbprint, 0);

    internal Manifest Manifest(ItemKey key, ObjectHash card, uint version = 1, AttributeId? itemId = null) =>
        new(Account, itemId ?? AttributeId.Draw(), version, key.Commitment, Hash("content"), card, 1_700_000_000_000);

    internal Grant GrantTo(Person reader, Manifest manifest, string manifestJws, ObjectHash consent) =>
        new(
            GrantId.Draw(),
            Account,
            reader.Account,
            reader.Reading.Public.Thumbprint,
            manifest.Attribute,
            manifest.Version,
            ObjectHash.Of(manifestJws),
            1_700_000_000_000,
            1_800_000_000_000,
            consent
        );

    internal static ObjectHash Hash(string text) => ObjectHash.Of(text);

    internal static Consent Consent { get; } =
        new(
            "to open an account",
            "Bank, 1 High Street",
            1_900_000_000_000,
            "Switzerland",
            "in the app, under Shared",
            "en",
            "The bank reads your passport — once.",
            1_700_000_000_000
        );
}
