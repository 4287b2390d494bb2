namespace Custodian.Model.Tests.Store;

/// <summary>A charged attempt.</summary>
internal sealed record PlainCharge(int Attempt, int Point, long ChargedMs, ulong Sequence)
{
    internal long Ms { get; set; } = ChargedMs;

    internal int Evaluations { get; set; } = 1;
}

/// <summary>A record that is not destroyed.</summary>
internal sealed record PlainRecord(char Name, ulong Generation, int Allowed, bool OtherShare, long DepositedMs)
{
    internal long StoredMs { get; set; } = DepositedMs;

    internal char State { get; set; } = 'P';

    internal List<PlainCharge> Charges { get; init; } = [];

    internal ulong Last { get; set; }

    internal int? Confirmed { get; set; }

    internal ulong ConfirmedSequence { get; set; }

    internal bool IsFullWithPlaceholder => Charges.Count >= Allowed && Charges.Exists(c => c.Attempt < 0);

    internal int Used => IsFullWithPlaceholder ? Allowed - 1 : Charges.Count;

    internal int Left => Math.Max(0, Allowed - Used);
}

/// <summary>The account of one user in a <see cref="PlainNode"/>.</summary>
internal sealed class PlainAccount
{
    private const int MostTombstones = 16;

    internal List<PlainRecord> Live { get; init; } = [];

    internal List<(char Name, ulong Generation)> Gone { get; init; } = [];

    internal ulong Highest { get; set; }

    internal ulong Forgotten { get; set; }

    internal int? Born { get; set; }

    internal PlainRecord? Find(char name) => Live.Find(r => r.Name == name);

    internal PlainRecord? In(char state) => Live.Find(r => r.State == state);

    internal bool IsGone(char name) => Gone.Exists(g => g.Name == name);

    /// <summary>
    /// Keeps the 16 tombstones with the highest generations. A record that is as old as a removed tombstone can never be stored again.
    /// </summary>
    internal string Bury(PlainRecord record)
    {
        Live.Remove(record);
        Gone.Add((record.Name, record.Generation));
        if (Gone.Count > MostTombstones)
        {
            (char Name, ulong Generation) oldest = Gone.MinBy(g => g.Generation);
            Gone.Remove(oldest);
            Forgotten = Math.Max(Forgotten, oldest.Generation);
        }

        return "D 0";
    }

    internal string Describe(PlainNode node) =>
        string.Join(
            ' ',
            Live.OrderBy(r => r.Name)
                .Select(r =>
                    $"{r.State}{r.Name}:{string.Join(',', r.Charges.Select(c => $"{(c.Attempt < 0 ? "lost" : $"{c.Attempt}")}*{c.Evaluations}#{c.Sequence}"))}"
                    + $"/{r.Last}[{(r.Confirmed is { } c ? $"{c}" : "-")}#{r.ConfirmedSequence}]{r.Left}w{node.WaitMs(r)}"
                )
                .Concat(Gone.Select(g => $"D{g.Name}{g.Generation}"))
                .Append($"highest {Highest} forgotten {Forgotten}")
        );

    internal PlainAccount Copy() =>
        new()
        {
            Live = [.. Live.Select(r => r with { Charges = [.. r.Charges.Select(c => c with { })] })],
            Gone = [.. Gone],
            Highest = Highest,
            Forgotten = Forgotten,
            Born = Born,
        };
}
