using System.Buffers.Binary;
using System.Runtime.CompilerServices;

namespace Custodian.EndToEnd.Tests.Secrets;

/// <summary>Bytes that cannot occur by chance, with a name.</summary>
internal sealed record Mark(string Name, byte[] Bytes);

/// <summary>A place where a piece of a mark was found.</summary>
internal sealed record Sighting(string Mark, int Offset, string Place)
{
    public override string ToString() => $"{Mark} from byte {Offset}, in {Place}";
}

/// <summary>
/// Searches for many marks in one pass. It also finds parts of a mark. For that, it looks at 16 bytes from every 8th byte of the data, and
/// knows all pieces of 16 bytes of each mark. So it finds every 23 consecutive bytes of a mark, wherever they begin.
/// </summary>
internal sealed class MarkSearch
{
    /// <summary>The length of a piece in bytes. Neighbouring chunks of the searched data must overlap by as much.</summary>
    internal const int Piece = 16;

    /// <summary>The distance in bytes between the places in the data where a piece can begin.</summary>
    internal const int Step = 8;

    /// <summary>So many consecutive bytes of a mark are always found.</summary>
    internal const int Found = Piece + Step - 1;

    private const int MostSightings = 20;

    private readonly bool[] _starts = new bool[1 << 16];
    private readonly Dictionary<UInt128, (string Mark, int Offset)> _pieces = [];
    private readonly List<Sighting> _sightings = [];

    internal MarkSearch(IEnumerable<Mark> marks)
    {
        foreach (Mark mark in marks)
        {
            Assert.True(mark.Bytes.Length >= Found, $"{mark.Name} is too short to be always found");
            for (int at = 0; at + Piece <= mark.Bytes.Length; at++)
            {
                Add(mark, at);
            }
        }
    }

    /// <summary>The first few places where marks were found.</summary>
    internal IReadOnlyList<Sighting> Sightings => _sightings;

    /// <summary>The names of the marks that were found.</summary>
    internal IEnumerable<string> Seen => _sightings.Select(s => s.Mark).Distinct();

    /// <summary>The number of searched bytes.</summary>
    internal long Searched { get; private set; }

    /// <summary>Searches bytes. Calls <paramref name="place"/> to name the place only if it finds a mark.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    internal void Look(ReadOnlySpan<byte> bytes, Func<int, string> place)
    {
        Searched += bytes.Length;
        for (int at = 0; at <= bytes.Length - Piece; at += Step)
        {
            ushort start = BinaryPrimitives.ReadUInt16LittleEndian(bytes[at..]);
            if (start == 0)
            {
                // Most memory is zeros, and no piece begins with eight zeros. So runs of zeros are skipped.
                int zeros = bytes[at..].IndexOfAnyExcept((byte)0);
                at = zeros < 0 ? bytes.Length : at + (zeros / Step * Step);
                if (at > bytes.Length - Piece)
                {
                    return;
                }

                start = BinaryPrimitives.ReadUInt16LittleEndian(bytes[at..]);
            }

            if (_starts[start] && _pieces.TryGetValue(BinaryPrimitives.ReadUInt128LittleEndian(bytes[at..]), out var piece))
            {
                Note(new Sighting(piece.Mark, piece.Offset, place(at)));
            }
        }
    }

    // The number is limited for each mark, so that a frequent mark does not hide the others.
    private void Note(Sighting sighting)
    {
        if (_sightings.Count(s => s.Mark == sighting.Mark) < MostSightings)
        {
            _sightings.Add(sighting);
        }
    }

    private void Add(Mark mark, int at)
    {
        ReadOnlySpan<byte> piece = mark.Bytes.AsSpan(at, Piece);
        Assert.NotEqual(0UL, BinaryPrimitives.ReadUInt64LittleEndian(piece));
        _starts[BinaryPrimitives.ReadUInt16LittleEndian(piece)] = true;
        _pieces.TryAdd(BinaryPrimitives.ReadUInt128LittleEndian(piece), (mark.Name, at));
    }
}
