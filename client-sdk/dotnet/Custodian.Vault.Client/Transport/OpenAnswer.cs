using System.Text;

namespace Custodian.Vault.Transport;

/// <summary>A vault's answer to an Open. Nothing in it is checked yet.</summary>
internal sealed class OpenAnswer
{
    private readonly Dictionary<ObjectHash, ReadOnlyMemory<byte>> _objects = [];
    private readonly List<ReceivedGrant> _grants = [];

    internal OpenAnswer() => Grants = _grants;

    /// <summary>The Changes since the one that the device knows, in order.</summary>
    internal List<string> Changes { get; } = [];

    /// <summary>
    /// The grants that others gave the account, newest first. A long list has only its first part. Replaced as a whole when the rest is
    /// read.
    /// </summary>
    internal IReadOnlyList<ReceivedGrant> Grants { get; set; }

    /// <summary>The owner's encrypted copies of the answers that came with these Changes, by the hashes of their grants.</summary>
    internal Dictionary<ObjectHash, string> Answers { get; } = [];

    /// <summary>The asks that others sent to the account.</summary>
    internal List<Protocol.Wire.ReceivedAsk> Asks { get; } = [];

    /// <summary>Accounts of the same user that a reset has set aside, and that another one replaced.</summary>
    internal List<OlderAccount> Older { get; } = [];

    /// <summary>The encrypted list of confirmed contacts; empty if the vault sent none.</summary>
    internal string Confirmations { get; private set; } = "";

    /// <summary>The account as the vault describes it.</summary>
    internal Protocol.Wire.AccountState State { get; private set; } = new();

    /// <summary>Takes the next message.</summary>
    internal void Add(OpenResponse message)
    {
        switch (message.PartCase)
        {
            case OpenResponse.PartOneofCase.State:
                State = message.State;
                break;
            case OpenResponse.PartOneofCase.Change:
                Add(message.Change);
                break;
            case OpenResponse.PartOneofCase.Grant:
                _grants.Add(message.Grant);
                break;
            case OpenResponse.PartOneofCase.Ask:
                Asks.Add(message.Ask);
                break;
            case OpenResponse.PartOneofCase.Older:
                Older.Add(message.Older);
                break;
            case OpenResponse.PartOneofCase.Confirmations:
                Confirmations = message.Confirmations;
                break;
        }
    }

    /// <summary>An object that a Change names.</summary>
    /// <exception cref="VaultFormatException">The vault did not send it.</exception>
    internal string Find(ObjectHash hash) =>
        _objects.TryGetValue(hash, out ReadOnlyMemory<byte> bytes)
            ? Encoding.UTF8.GetString(bytes.Span)
            : throw new VaultFormatException("objects", "everything that the Changes name");

    /// <summary>Whether the vault sent this object.</summary>
    internal bool Has(ObjectHash hash) => _objects.ContainsKey(hash);

    /// <summary>Whether this Change is among those of the answer.</summary>
    internal bool Has(ObjectHash? change) => change is not null && Changes.Any(jws => ObjectHash.Of(jws) == change);

    /// <summary>Whether this answer brings a keyring that this key opens, as one of the account's present ones.</summary>
    internal bool HasKeyringUnder(byte[] key) =>
        State.Keyrings.Any(name => ObjectHash.TryRead(name.Span, out ObjectHash hash) && Has(hash) && Keyring.IsUnder(Find(hash), key));

    /// <summary>Frees the Changes and their objects, once they were read. On a new device they can be 100 MB.</summary>
    internal OpenAnswer WithoutChanges()
    {
        Changes.Clear();
        Answers.Clear();
        _objects.Clear();
        _objects.TrimExcess();
        return this;
    }

    private void Add(AppliedChange change)
    {
        if (change.Change.Length > 0)
        {
            Changes.Add(change.Change);
        }

        foreach (Google.Protobuf.ByteString bytes in change.Objects)
        {
            _objects[ObjectHash.Of(bytes.Span)] = bytes.Memory;
        }

        foreach (OwnAnswer own in change.Answers)
        {
            if (ObjectHash.TryRead(own.Grant.Span, out ObjectHash grant))
            {
                Answers[grant] = own.Answer;
            }
        }
    }
}
