using Custodian.Client.Access;

namespace Custodian.Client.Operations;

/// <summary>
/// Ties a client to the account that uses it. The account's device must learn of every new record, also of those that the app makes through
/// the lower-level API, so <c>EnrolmentFlow</c> reports each one here.
/// </summary>
/// <param name="User">The user whom the tokens of all operations must name.</param>
/// <param name="NoteSuccessor">Gets a record and the record that replaces it, before the first Deposit.</param>
/// <param name="NoteFormerSecret">
/// Gets the record that a change replaces, and the nodes that may hold it under a former secret: before the Deposits, and again at the end.
/// A renewal names no nodes, because the record's secret stays in use.
/// </param>
/// <param name="NoteMissedNodes">Gets each new record, and the present nodes that have not stored it.</param>
internal sealed record AccountLink(
    SingleUser User,
    Action<RecordId, RecordId> NoteSuccessor,
    Action<RecordId, IEnumerable<NodeId>>? NoteFormerSecret = null,
    Action<RecordId, ImmutableArray<NodeId>>? NoteMissedNodes = null
);
