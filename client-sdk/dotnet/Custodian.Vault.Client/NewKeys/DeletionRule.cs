using System.Collections.Immutable;
using Custodian.Client;

namespace Custodian.Vault;

/// <summary>
/// Decides whether one of the user's enrolments may be deleted (new-key.md section 6). Pure. An account refuses if there are
/// <see cref="SilentNodes"/> or <see cref="HasOtherRecord"/>, and both an account and <c>custody</c> refuse if a vault needs a key.
/// </summary>
/// <param name="set">The custodians.</param>
/// <param name="held">What they hold under the enrolment's number, from a recent query.</param>
/// <param name="recovered">The recovery with the user's secret; null if the secret is not known.</param>
public sealed class DeletionRule(CustodianSet set, AccountDescription held, RecoverResult? recovered)
{
    /// <summary>The present custodians that do not answer. Their shares would outlast the deletion.</summary>
    public ImmutableArray<NodeId> SilentNodes => [.. set.Participants.Select(node => node.Id).Where(node => !held.Nodes[node].HasAnswered)];

    /// <summary>Whether a record can be recovered besides the one that the user means. It may hold another key.</summary>
    public bool HasOtherRecord =>
        held.Leftovers.Any(other => other.IsHeld) || (recovered is not null && recovered.Record.Id != held.Record?.Id);

    /// <summary>
    /// The records of which too few shares are left to recover them, as after an interrupted deletion. Deleting them loses no key, so it
    /// needs neither the secret nor the vault. Empty unless it is certain that no other record exists.
    /// </summary>
    public ImmutableArray<RecordId> Remains => held.Absence is RecordNotFoundException ? [.. Shown] : [];

    private IEnumerable<RecordId> Shown => held.AtNodes.Values.SelectMany(records => records).Select(shown => shown.Record.Id).Distinct();

    /// <summary>The keys that the deletion destroys, and those that stay. Ask it whether a vault needs one of them.</summary>
    /// <param name="otherCopies">What the custodians hold under the user's other numbers.</param>
    /// <param name="keyOf">The key that a record is known to hold; null if the device does not know it.</param>
    public KeyDestruction Keys(IEnumerable<AccountDescription> otherCopies, Func<RecordId, SecretBytes?> keyOf)
    {
        IEnumerable<RecordId> records = held.Record is { } present
            ? [present.Id, .. held.Leftovers.Select(other => other.Record.Id)]
            : Shown;
        records = records.Except(Remains).Union(recovered is null ? [] : [recovered.Record.Id]);
        SecretBytes?[] keys = [.. records.Select(record => recovered?.KeyOf(record) ?? keyOf(record))];
        bool mayHideRecord = held.Record is null && held.Absence is not RecordNotFoundException;
        return new(
            [.. keys.OfType<SecretBytes>()],
            HasUnknownKey: mayHideRecord || keys.Any(key => key is null),
            [.. otherCopies.Where(IsRecoverable).Select(copy => keyOf(copy.Record!.Id)).OfType<SecretBytes>()]
        );
    }

    /// <summary>A locked record gives no key back, and a record that is only PENDING can still be deleted by its enrolment.</summary>
    private static bool IsRecoverable(AccountDescription copy) =>
        copy is { Record: { } record, Attempts: [{ IsExhausted: false }, ..] }
        && copy.AtNodes.Values.Count(at => at.Any(shown => shown.Record.Id == record.Id && shown.State == Client.RecordState.Active))
            >= record.Threshold;
}
