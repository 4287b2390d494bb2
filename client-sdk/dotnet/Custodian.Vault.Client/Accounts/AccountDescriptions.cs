using Custodian.Client;

namespace Custodian.Vault.Accounts;

/// <summary>Interprets the nodes' description of a user's account. Pure.</summary>
internal static class AccountDescriptions
{
    extension(AccountDescription kept)
    {
        /// <summary>
        /// The error that leaves it unknown whether the nodes keep a key, such as too few answers; null if that is known.
        /// </summary>
        internal CustodyException? Doubt => kept.Absence is RecordNotFoundException or RecordLostException ? null : kept.Absence;

        /// <summary>Whether the nodes keep a key, and all its records have run out of attempts.</summary>
        internal bool IsExhausted => !kept.Attempts.IsEmpty && kept.Attempts.All(record => record.IsExhausted);

        /// <summary>
        /// The error that blocks changes because a record names nodes that the set file lacks; null if the file names all of them.
        /// </summary>
        internal OutdatedSetException? Outdated => kept.UnknownNodes.IsEmpty ? null : new(kept.UnknownNodes, kept.Nodes);

        internal AccountDescription Certain() => kept.Doubt is { } doubt ? throw doubt : kept;

        internal AccountDescription WithRecord() => kept.Absence is { } absence ? throw absence : kept;
    }
}
