using Custodian.Client;

namespace Custodian.Vault.Unlocking;

/// <summary>Reads what nodes say of a user. Pure.</summary>
internal static class AccountDescriptions
{
    extension(AccountDescription kept)
    {
        /// <summary>Why the nodes have not said whether they keep a key; null if they have.</summary>
        internal CustodyException? Doubt => kept.Absence is RecordNotFoundException or RecordLostException ? null : kept.Absence;

        /// <summary>Whether they keep a key, and no secret can be tried any more.</summary>
        internal bool IsExhausted => !kept.Attempts.IsEmpty && kept.Attempts.All(record => record.IsExhausted);

        /// <summary>Why no change can be made with this set file; null if it names every participant.</summary>
        internal OutdatedSetException? Outdated => kept.UnknownNodes.IsEmpty ? null : new(kept.UnknownNodes, kept.Nodes);

        internal AccountDescription Certain() => kept.Doubt is { } doubt ? throw doubt : kept;

        internal AccountDescription WithRecord() => kept.Absence is { } absence ? throw absence : kept;
    }
}
