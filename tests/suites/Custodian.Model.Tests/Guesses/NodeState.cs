using System.Collections.Immutable;

namespace Custodian.Model.Tests.Guesses;

/// <summary>One honest node.</summary>
/// <param name="Stored">The account, as the rules see it.</param>
/// <param name="Grants">The model's own list, oldest first. All counts come from here, and none from the rules' counters.</param>
internal sealed record NodeState(Account Stored, ImmutableArray<Grant> Grants)
{
    /// <summary>The account in the backup that the operator may restore next.</summary>
    internal Account? Backup { get; init; }

    internal int Restores { get; init; }

    /// <summary>The grants that can still play a part. The others only count.</summary>
    internal IEnumerable<Grant> Open => Grants.Where(IsOpen);

    /// <summary>A number that no attempt_id and no point has.</summary>
    internal byte Unused => (byte)(Grants.Select(g => g.Point).DefaultIfEmpty().Max() + 1);

    internal NodeState With(Grant former, Grant changed) => this with { Grants = Grants.Replace(former, changed) };

    /// <summary>The number of points that the thief has had evaluated in each run. A confirmed attempt of the user ends a run.</summary>
    internal List<int> RunsAt(ClientRecord record)
    {
        List<int> runs = [0];
        foreach (Grant grant in Grants.Where(g => g.Record == record))
        {
            if (grant.Receiver == Receiver.Thief)
            {
                runs[^1]++;
            }
            else if (grant.Receiver == Receiver.UserWhoConfirmed)
            {
                runs.Add(0);
            }
        }

        return runs;
    }

    /// <summary>Drops the grants that are over. Of those that the thief has, only the point stays.</summary>
    internal NodeState WithoutPast() =>
        this with
        {
            Grants =
            [
                .. Grants
                    .Where(g => IsOpen(g) || g.Receiver == Receiver.Thief)
                    .Select(g => IsOpen(g) ? g : g with { Attempt = 0, Sequence = 0 }),
            ],
        };

    /// <summary>
    /// A text that two states share if they differ only in names. The rules compare attempt_ids and points only for equality, and sequences
    /// only by order. So the text numbers the former as they appear, and ranks the latter. This makes the states finite, although the thief
    /// may send requests, and the HSM may fail, without end.
    /// </summary>
    internal string Shape(IEnumerable<ClientRecord> records) => $"{Restores}|{string.Join('|', records.Select(r => ShapeAt(r.Id)))}";

    private static int Number<T>(List<T> seen, T value)
    {
        if (!seen.Contains(value))
        {
            seen.Add(value);
        }

        return seen.IndexOf(value);
    }

    private bool IsOpen(Grant grant) =>
        grant.AtHsm > 0 || grant.IsOfUser || CopiesOf(grant.Record.Id).Any(r => r?.FindCharge(grant.AttemptId)?.Sequence == grant.Sequence);

    private StoredRecord?[] CopiesOf(RecordId id) => Backup is null ? [Stored.Find(id)] : [Stored.Find(id), Backup.Find(id)];

    private string ShapeAt(RecordId id)
    {
        Grant[] grants = [.. Grants.Where(g => g.Record.Id == id)];
        HashSet<ulong> sequences = [0, .. CopiesOf(id).SelectMany(SequencesOf), .. grants.Select(g => g.Sequence)];
        (List<AttemptId?> attempts, List<byte> points) = ([null], [0]);
        IEnumerable<string> parts =
        [
            $"{Stored.FindTombstone(id)?.Generation} {Backup?.FindTombstone(id)?.Generation}",
            .. CopiesOf(id).SelectMany(PartsOf),
            .. grants.Select(g => $"{Request(g.AttemptId, g.Point, g.Sequence)} {g.AtHsm} {g.Receiver}"),
        ];
        return string.Join(',', parts);

        static IEnumerable<ulong> SequencesOf(StoredRecord? record) =>
            record is null ? [] : [record.LastSequence, record.ConfirmedSequence, .. record.Charges.Select(c => c.Sequence)];

        IEnumerable<string> PartsOf(StoredRecord? record) =>
            record is null
                ? ["none"]
                :
                [
                    $"{record.Header.Generation} {record.State}",
                    $"{Rank(record.LastSequence)} {Rank(record.ConfirmedSequence)} {Number(attempts, record.ConfirmedAttempt)}",
                    .. record.Charges.Select(c => $"{Request(c.Attempt, c.BlindedDigest.Span[0], c.Sequence)} {c.Evaluations}"),
                ];

        int Rank(ulong sequence) => sequences.Count(other => other < sequence);

        string Request(AttemptId attempt, byte point, ulong sequence) =>
            $"{Number(attempts, attempt)} {Number(points, point)} {Rank(sequence)}";
    }
}
