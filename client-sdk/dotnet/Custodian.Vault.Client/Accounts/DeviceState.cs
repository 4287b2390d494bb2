using System.Collections.Immutable;
using System.Text.Json;

namespace Custodian.Vault.Accounts;

/// <summary>A grant that the owner gave, in force or not, with the owner's copy of the consent.</summary>
/// <param name="Item">The hashes of the objects that belong to it.</param>
/// <param name="Signed">The grant.</param>
/// <param name="Consent">The consent, encrypted under the key <c>own</c>.</param>
/// <param name="Withdrawn">When it was withdrawn, in Unix ms; null if it was not.</param>
internal sealed record GivenGrant(GrantItem Item, string Signed, string Consent, long? Withdrawn)
{
    internal Grant Grant { get; } = Grant.ReadUnverified(Signed);
}

/// <summary>
/// A device's knowledge of its account. Everything in it was checked. Immutable, so a wrong answer of the vault cannot leave it half
/// changed.
/// </summary>
internal sealed record DeviceState
{
    /// <summary>The longest list in the device's storage.</summary>
    internal const int Most = 1_000_000;

    /// <summary>The longest object in the device's storage, in characters.</summary>
    internal const int MaxObjectSize = 2 << 20;

    private const string Type = "vault-device+jwe";

    /// <summary>The versions and grants of the account, and the last Change that the device saw.</summary>
    internal AccountIndex Index { get; init; } = new();

    /// <summary>The encrypted keyring, as the vault stores it.</summary>
    internal string Keyring { get; init; } = "";

    /// <summary>Whether the vault has copies of the keyring under two roots.</summary>
    internal bool IsRootChanging { get; init; }

    internal ImmutableDictionary<(AttributeId Attribute, uint Version), Card> Cards { get; init; } =
        ImmutableDictionary<(AttributeId, uint), Card>.Empty;

    /// <summary>By the hash of the grant.</summary>
    internal ImmutableDictionary<ObjectHash, GivenGrant> Given { get; init; } = ImmutableDictionary<ObjectHash, GivenGrant>.Empty;

    /// <summary>The hashes of answered asks in a stored state. New replies go into <see cref="ReplyLog"/>.</summary>
    internal ImmutableHashSet<ObjectHash> Answered { get; init; } = [];

    internal ReplyLog ReplyLog { get; init; } = new();

    /// <summary>
    /// The grants that this device saw withdrawn, in a state that it has discarded since. In a restored backup, they may be in force again.
    /// </summary>
    internal ImmutableHashSet<ObjectHash> Ended { get; init; } = [];

    /// <summary>The encrypted list of <see cref="Protocol.Confirmations"/>; empty if there is none.</summary>
    internal string Confirmations { get; init; } = "";

    /// <summary>The grants that a backup brought back. The next Change ends them again.</summary>
    internal IEnumerable<ObjectHash> BroughtBack => Ended.Where(Index.Grants.ContainsKey);

    /// <summary>
    /// Returns the knowledge that the vault cannot give back. The device keeps it when it discards the rest and reads the account again.
    /// </summary>
    internal DeviceState Discard() =>
        new()
        {
            Answered = Answered,
            ReplyLog = ReplyLog with { LacksAnswers = false },
            Confirmations = Confirmations,
            Ended = Ended.Union(Given.Where(given => given.Value.Withdrawn is not null).Select(given => given.Key)),
        };

    /// <summary>The newest versions of all items, in the order of their names.</summary>
    internal IEnumerable<VaultItem> List() =>
        Index
            .Versions.Keys.GroupBy(version => version.Attribute)
            .Select(versions => Describe(versions.MaxBy(version => version.Version)))
            .OrderBy(item => item.Card.Name, StringComparer.CurrentCulture);

    /// <summary>All versions of all items, in the order of their names, and then of their numbers.</summary>
    internal IReadOnlyList<VaultItem> ListAll() =>
        [
            .. Index
                .Versions.Keys.Select(Describe)
                .OrderBy(item => item.Card.Name, StringComparer.CurrentCulture)
                .ThenBy(item => item.Version),
        ];

    /// <summary>The versions that have a newer one, each item's from its first on.</summary>
    internal IEnumerable<VaultItem> ListOld() =>
        Index
            .Versions.Keys.GroupBy(version => version.Attribute)
            .SelectMany(versions => versions.OrderBy(version => version.Version).SkipLast(1))
            .Select(Describe);

    /// <summary>The item's highest version; 0 if there is none.</summary>
    internal uint NewestVersion(AttributeId id) =>
        Index.Versions.Keys.Where(version => version.Attribute == id).Select(version => version.Version).DefaultIfEmpty().Max();

    /// <summary>One version of an item, as the owner's lists show it.</summary>
    /// <exception cref="VaultException">The account has no such version.</exception>
    internal VaultItem Find(AttributeId id, uint version)
    {
        Held(id, version);
        return Describe((id, version));
    }

    /// <summary>The hashes of one version of an item.</summary>
    /// <exception cref="VaultException">The account has no such version.</exception>
    internal PutItem Held(AttributeId id, uint version) =>
        Index.Versions.TryGetValue((id, version), out PutItem? held)
            ? held
            : throw new VaultException(VaultFailure.NotFound, "the vault has no such item or version");

    /// <summary>Encrypts the state for the device's own storage, as two lines.</summary>
    internal string Seal(byte[] key) => $"{SealAccount(key)}\n{ReplyLog.Seal(key)}";

    private string SealAccount(byte[] key) =>
        Jwe.Seal(
            Type,
            JsonText.Write(json =>
            {
                json.WriteNumber("v", 1);
                json.WriteNumber("counter", Index.Counter);
                json.WriteHash("change", Index.LastChange);
                json.WriteString("keyring", Keyring);
                json.WriteFlag("root_changes", IsRootChanging);
                json.WriteList("versions", Index.Versions.Values, item => WriteVersion(json, item));
                json.WriteList("given", Given.Values, given => WriteGiven(json, given));
                json.WriteList("answered", Answered, ask => json.WriteHash("ask", ask));
                json.WriteList("ended", Ended, grant => json.WriteHash("grant", grant));
                json.WriteOptional("confirmations", Confirmations.Length == 0 ? null : Confirmations);
            }),
            key
        );

    /// <summary>
    /// Reads the device's storage, where each line is from <see cref="Seal"/>. Null if all are of another account, another root or
    /// another version.
    /// </summary>
    internal static DeviceState? Open(string? saved, byte[] key)
    {
        string[] lines = saved?.Split('\n') ?? [];
        if (lines.Select(line => OpenOne(line, key)).OfType<DeviceState>().FirstOrDefault() is not { } state)
        {
            return null;
        }

        ReplyLog? replies = lines.Select(line => ReplyLog.Open(line, key)).OfType<ReplyLog>().FirstOrDefault();
        return state with { ReplyLog = replies ?? new ReplyLog { LacksAnswers = !state.Given.IsEmpty } };
    }

    /// <summary>Whether this root opens the device's storage, also with a key that it carries.</summary>
    internal static bool IsUnder(string? saved, ReadOnlySpan<byte> root, VaultId vault)
    {
        using var carried = CarriedKeys.Of(root);
        byte[] key = Protocol.Keyring.DeriveKey(root, vault);
        try
        {
            return saved?.Split('\n').Any(state => carried.All.Prepend(key).Any(one => Jwe.IsUnder(Type, state, one))) == true;
        }
        finally
        {
            CryptographicOperations.ZeroMemory(key);
        }
    }

    private static DeviceState? OpenOne(string state, byte[] key)
    {
        try
        {
            return JsonFields.Read(Jwe.Open(Type, state, key), "state", Read);
        }
        catch (VaultFormatException)
        {
            return null;
        }
    }

    private static DeviceState Read(JsonFields fields)
    {
        fields.Version();
        long counter = fields.Number("counter", 1);
        ObjectHash change = fields.Hash("change");
        string keyring = fields.Text("keyring", MaxObjectSize);
        bool isRootChanging = fields.Flag("root_changes");
        ImmutableArray<(PutItem Item, Card Card)> versions = fields.List("versions", Most, ReadVersion);
        ImmutableArray<GivenGrant> given = fields.List("given", Most, ReadGiven);
        IEnumerable<HeldGrant> held = given.Where(g => g.Withdrawn is null).Select(g => new HeldGrant(g.Item, g.Grant));
        return new DeviceState
        {
            Index = AccountIndex.Restore(counter, change, versions.Select(version => version.Item), held),
            Keyring = keyring,
            IsRootChanging = isRootChanging,
            Cards = versions.ToImmutableDictionary(version => (version.Item.Attribute, version.Item.Version), version => version.Card),
            Given = given.ToImmutableDictionary(g => g.Item.Grant),
            Answered = [.. fields.OptionalList("answered", Most, ask => ask.Hash("ask"))],
            Ended = [.. fields.OptionalList("ended", Most, grant => grant.Hash("grant"))],
            Confirmations = fields.OptionalText("confirmations", MaxObjectSize) ?? "",
        };
    }

    private VaultItem Describe((AttributeId Attribute, uint Version) version)
    {
        Card card = Cards[version];
        return new VaultItem(
            version.Attribute,
            version.Version,
            new VaultCard(card.Name, card.Type, card.File),
            card.Size,
            VaultTime.Of(card.Changed)
        );
    }

    private void WriteVersion(Utf8JsonWriter json, PutItem item)
    {
        item.Write(json);
        Card card = Cards[(item.Attribute, item.Version)];
        if (card != Card.Unreadable)
        {
            json.WriteObject("about", card.Write);
        }
    }

    private static (PutItem Item, Card Card) ReadVersion(JsonFields fields) =>
        (PutItem.Read(fields), fields.OptionalObject("about", Card.Read) ?? Card.Unreadable);

    private static void WriteGiven(Utf8JsonWriter json, GivenGrant given)
    {
        given.Item.Write(json);
        json.WriteString("signed", given.Signed);
        json.WriteString("words", given.Consent);
        if (given.Withdrawn is { } time)
        {
            json.WriteNumber("withdrawn", time);
        }
    }

    private static GivenGrant ReadGiven(JsonFields fields) =>
        new(
            GrantItem.Read(fields),
            fields.Text("signed", MaxObjectSize),
            fields.Text("words", MaxObjectSize),
            fields.OptionalNumber("withdrawn", 0)
        );
}
