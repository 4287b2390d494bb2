using Custodian.Vault.Protocol;
using Custodian.Vault.Protocol.Wire;

namespace Custodian.Client.Testing.Vault;

/// <summary>One account of a vault in memory. Changes reach it through <see cref="ChangeRule"/>, as at a real vault.</summary>
/// <param name="account">The name of the account.</param>
/// <param name="contents">The ciphertexts that were uploaded.</param>
internal sealed class MemoryAccount(VaultAccount account, IReadOnlyDictionary<ObjectHash, byte[]> contents) : IAccountContents
{
    private const int ObjectsInMessage = 200;

    private readonly List<string> _changes = [];
    private readonly Dictionary<ObjectHash, string> _objects = [];

    internal VaultAccount Account { get; } = account;

    internal AccountIndex Index { get; } = new();

    internal AccountKeys? Keys { get; private set; }

    /// <summary>The public keys as their owner signed them.</summary>
    internal string? SignedKeys { get; private set; }

    /// <summary>The counter of the Change that brought the keys.</summary>
    internal long KeysChange { get; private set; }

    /// <summary>The owner's copies of answers, by the hashes of their grants.</summary>
    internal Dictionary<ObjectHash, string> Answers { get; } = [];

    /// <summary>Every Change, in order.</summary>
    internal IReadOnlyList<string> Changes => _changes;

    /// <summary>When the account will be set aside, in Unix ms; 0 if nobody asked for it.</summary>
    internal long ResetMs { get; set; }

    /// <summary>The newest list of confirmed contacts; null if no Change brought one.</summary>
    internal string? Confirmations { get; set; }

    internal MemorySlots Slots { get; } = new();

    /// <summary>The encrypted index of folders, names and the trash; null if there is none.</summary>
    internal string? Folders { get; set; }

    /// <summary>Whether nobody can read its grants, as after a restore.</summary>
    internal bool IsPaused { get; set; }

    public long Counter => Index.Counter;

    public ObjectHash? LastChange => Index.LastChange;

    public PublicJwk? Signing => Keys?.Signing;

    /// <summary>Applies a Change. False if it does not follow the last one.</summary>
    /// <exception cref="VaultFormatException">It is wrong in itself.</exception>
    internal bool TryApply(string jws, IEnumerable<string> objects)
    {
        string[] brought = [.. objects];
        foreach (string item in brought)
        {
            _objects[ObjectHash.Of(item)] = item;
        }

        if (ChangeRule.Check(jws, Account, this) is not { } accepted)
        {
            return false;
        }

        Folders = accepted.Change.DeleteAccount ? null : Folders;
        bool hasNewSigning = accepted.Keys is { } next && next.Signing.Thumbprint != Signing?.Thumbprint;
        if (accepted.Change.ForgetKeyrings || accepted.Change.DeleteAccount || hasNewSigning)
        {
            Slots.Clear(keepsHybridKey: !accepted.Change.DeleteAccount && !hasNewSigning);
        }

        if (accepted.Keys is { } keys)
        {
            (Keys, SignedKeys, KeysChange) = (keys, _objects[accepted.Change.Keys!.Value], accepted.Change.Counter);
        }

        Index.Apply(accepted.Change, accepted.Hash, accepted.Grants);
        if (accepted.Change.DeleteAccount)
        {
            _changes.Clear();
            Answers.Clear();
            (Keys, SignedKeys, Confirmations) = (null, null, null);
        }
        else
        {
            _changes.Add(jws);
        }

        return true;
    }

    /// <summary>Pauses the grants if two roots open the account. Returns whether they do.</summary>
    internal bool PauseIfTwoRoots() => IsPaused = Keyrings().Count() > 1;

    /// <summary>The first message of an Open.</summary>
    internal Custodian.Vault.Protocol.Wire.AccountState Describe()
    {
        var state = new Custodian.Vault.Protocol.Wire.AccountState
        {
            Counter = (ulong)Counter,
            ResetMs = ResetMs,
            Paused = IsPaused,
            CanKeepPause = true,
        };
        state.Change = ByteString.CopyFrom(LastChange?.ToArray() ?? []);
        state.Keyrings.Add(Keyrings().Select(hash => ByteString.CopyFrom(hash.ToArray())));
        return state;
    }

    /// <summary>The Changes after a counter, with what they brought and what still counts.</summary>
    internal IEnumerable<AppliedChange> ChangesSince(long counter)
    {
        HashSet<ObjectHash> counting =
        [
            .. Keyrings(),
            .. Index.Versions.Values.SelectMany(item => new[] { item.Manifest, item.Card, item.Key }),
        ];
        foreach ((string jws, VaultChange change) in _changes.Select(jws => (jws, VaultChange.ReadUnverified(jws))))
        {
            if (change.Counter <= counter)
            {
                continue;
            }

            // Grants, consents and withdrawals outlive everything, as proof for both sides.
            IEnumerable<ObjectHash> kept = change.Grant.SelectMany(item => new[] { item.Grant, item.OwnConsent });
            ObjectHash[] sent = [.. change.Objects.Where(counting.Contains), .. kept, .. change.Withdraw.Select(item => item.Withdrawal)];
            string signed = jws;
            foreach (ObjectHash[] part in sent.Chunk(ObjectsInMessage).DefaultIfEmpty([]))
            {
                var applied = new AppliedChange { Change = signed };
                applied.Objects.Add(part.Select(hash => ByteString.CopyFromUtf8(_objects[hash])));
                applied.Answers.Add(part.Where(Answers.ContainsKey).Select(AnswerOf));
                yield return applied;

                // The next message goes on with the objects of this Change.
                signed = "";
            }
        }
    }

    private OwnAnswer AnswerOf(ObjectHash grant) => new() { Grant = ByteString.CopyFrom(grant.ToArray()), Answer = Answers[grant] };

    private IEnumerable<ObjectHash> Keyrings() => _changes.Count == 0 ? [] : KeyringsOf(VaultChange.ReadUnverified(_changes[^1]));

    private static IEnumerable<ObjectHash> KeyringsOf(VaultChange change) =>
        new[] { change.Keyring, change.FormerKeyring }.OfType<ObjectHash>();

    public string? FindObject(ObjectHash hash) => _objects.GetValueOrDefault(hash);

    public bool HasContent(ObjectHash hash) => contents.ContainsKey(hash);

    public HeldVersion? FindVersion(AttributeId itemId, uint version) =>
        Index.Versions.TryGetValue((itemId, version), out PutItem? item) ? new HeldVersion(item.Manifest, item.Content) : null;

    public uint NewestVersion(AttributeId itemId) =>
        Index.Versions.Keys.Where(key => key.Attribute == itemId).Select(key => key.Version).DefaultIfEmpty().Max();

    public bool HasGrant(ObjectHash grant) => Index.Grants.ContainsKey(grant);

    public IEnumerable<ObjectHash> GrantsOf(AttributeId itemId, uint version) =>
        Index.Grants.Where(held => (held.Value.Grant.Attribute, held.Value.Grant.Version) == (itemId, version)).Select(held => held.Key);
}
