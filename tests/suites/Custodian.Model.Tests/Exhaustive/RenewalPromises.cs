namespace Custodian.Model.Tests.Exhaustive;

/// <summary>Checks the promises of protocol.md section 14, "Renew", in one era. A gone node holds nothing.</summary>
internal sealed class RenewalPromises(World world, int era)
{
    internal const string KeyIsLost = "a key that nobody gave up is gone";
    internal const string SecretFails = "the secret does not recover any more";
    internal const string FewerShares = "a key has fewer shares than before";
    internal const string GoneCouldComplete = "a record with another key is destroyed, although gone nodes could complete it";
    internal const string UnknownIsDestroyed = "a device destroys a record that names a node outside its set";
    internal const string NotFinished = "an unlock without faults does not end with one record at every present node";

    private readonly int[] _present = [.. world.History.Nodes(era, Standing.Present)];
    private readonly int[] _retired = [.. world.History.Nodes(era, Standing.Retired)];

    /// <summary>Returns the promises that one operation breaks.</summary>
    /// <param name="before">The nodes before the operation.</param>
    /// <param name="after">The nodes at any instant of it.</param>
    /// <param name="stage">The operation at that instant.</param>
    /// <param name="deviceEra">The era of the device's set.</param>
    internal IEnumerable<string> Broken(Holdings before, Holdings after, Stage stage, int deviceEra)
    {
        ModelRecord given = stage.Given!;
        string[] keys = [.. before.Held.Select(r => r.Key).Distinct()];
        if (keys.Except(after.Held.Select(r => r.Key)).Any())
        {
            yield return KeyIsLost;
        }

        if (before.Records.Any(r => r.Era > deviceEra && after.Copies(r) < before.Copies(r)))
        {
            yield return UnknownIsDestroyed;
        }

        // The other promises concern what the user has not asked for.
        if (stage.Operation is not (Operation.Unlock or Operation.Renew))
        {
            yield break;
        }

        if (!after.Held.Any(r => r.Secret == given.Secret && r.Key == given.Key))
        {
            yield return SecretFails;
        }

        // A recovery may finish a change that has reached more present nodes than the former record has, and fewer nodes in all.
        int[] counted = stage.Operation == Operation.Renew ? [.. _present, .. _retired] : _present;
        if (deviceEra == era && keys.Any(key => after.Shares(key, counted) < before.Shares(key, counted)))
        {
            yield return FewerShares;
        }

        bool CouldBeCompleted(ModelRecord record) =>
            before.Copies(record) + record.Header.Participants.Count(p => world.History.Sets[deviceEra].IsGone(p.Node)) >= world.Threshold;
        if (before.Records.Any(r => r.Key != given.Key && CouldBeCompleted(r) && after.Settled(r) < before.Settled(r)))
        {
            yield return GoneCouldComplete;
        }
    }

    /// <summary>
    /// Whether a record for the present nodes is in effect at all of them, and no node that answers has one that it has replaced with the
    /// same key. A renewal leaves nothing else at the present nodes. A recovery alone leaves PENDING remains, and records of other keys.
    /// </summary>
    internal bool IsFinished(Holdings end, Stage last)
    {
        ModelRecord record = last.Mine ?? last.Given!;
        bool isInEffect = last.Step == Step.Succeeded && record.Era == era && _present.All(node => end.IsActiveAt(node, record));
        bool isAlone = _present.All(node => end.At(node).Count() == 1);
        return isInEffect && !end.Records.Intersect(record.KeptIn).Any() && (isAlone || last.Operation == Operation.Unlock);
    }
}
