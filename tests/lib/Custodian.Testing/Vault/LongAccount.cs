using Custodian.Vault.Protocol.Wire;
using Google.Protobuf;

namespace Custodian.Vault.Tests.Client;

/// <summary>An account whose items were stored one by one, and the vault's answer when a new device opens it.</summary>
internal sealed class LongAccount
{
    private const long Time = 1_700_000_000_000;

    private readonly List<OpenResponse> _changes = [];

    /// <summary>Makes the account.</summary>
    /// <param name="items">How many items it has.</param>
    internal LongAccount(int items)
    {
        using var keyring = new Keyring(1, RandomNumberGenerator.GetBytes(ItemKey.Size), PrivateJwk.GeneratePoint(), [], [], default);
        (PutItem Item, string[] Objects)[] stored = [.. Enumerable.Range(0, items).AsParallel().Select(i => Put(i, keyring))];
        var index = AccountIndex.Restore(items, lastChange: null, stored.Select(put => put.Item), []);
        string last = (keyring with { Counter = items, State = index.State, Reading = [PrivateJwk.GeneratePoint()] }).Seal(Key);
        ObjectHash? previous = null;
        for (int i = 0; i < items; i++)
        {
            bool isLast = i == items - 1;
            string signed = new VaultChange
            {
                Account = Account,
                Counter = i + 1,
                Previous = previous,
                Keyring = ObjectHash.Of(isLast ? last : $"an older keyring {i}"),
                Put = [stored[i].Item],
            }.Sign(keyring.Signing);
            previous = ObjectHash.Of(signed);
            var applied = new AppliedChange { Change = signed };
            applied.Objects.Add(stored[i].Objects.Concat(isLast ? [last] : []).Select(ByteString.CopyFromUtf8));
            _changes.Add(new OpenResponse { Change = applied });
        }

        var state = new Protocol.Wire.AccountState { Counter = (ulong)items, Change = ByteString.CopyFrom(previous!.Value.ToArray()) };
        state.Keyrings.Add(ByteString.CopyFrom(ObjectHash.Of(last).ToArray()));
        Answer = [new OpenResponse { State = state }, .. _changes];
    }

    internal VaultAccount Account { get; } = new(VaultId.Parse("vault"), "https://login.example", "anna");

    /// <summary>The key of the keyring.</summary>
    internal byte[] Key { get; } = Pinned.Copy(RandomNumberGenerator.GetBytes(ItemKey.Size));

    /// <summary>The messages of an Open.</summary>
    internal IReadOnlyList<OpenResponse> Answer { get; }

    private (PutItem Item, string[] Objects) Put(int i, Keyring keyring)
    {
        using var key = ItemKey.Draw();
        var id = AttributeId.Draw();
        string card = new Card($"Document {i}", "application/pdf", "document.pdf", 1_000_000, Time).Seal(key);
        ObjectHash content = ObjectHash.Of($"content {i}");
        string manifest = new Manifest(Account, id, 1, key.Commitment, content, ObjectHash.Of(card), Time).Sign(keyring.Signing);
        string wrapped = key.WrapForOwner(keyring.Own);
        return (
            new PutItem(id, 1, ObjectHash.Of(manifest), ObjectHash.Of(card), ObjectHash.Of(wrapped), content),
            [manifest, card, wrapped]
        );
    }
}
