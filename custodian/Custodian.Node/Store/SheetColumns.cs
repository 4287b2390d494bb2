using System.Buffers.Binary;
using System.Text;

namespace Custodian.Node.Store;

/// <summary>
/// Encodes what a node keeps of a sheet. These bytes lie in columns that every record and account has. So the MACs cover them, and an
/// ordinary call reads nothing more. They are decoded only after the row's MAC was checked.
/// </summary>
internal static class SheetColumns
{
    private const int StateSize = (5 * sizeof(long)) + 3;
    private const int ClaimKeySize = 33;
    private const int CommitmentSize = 32;
    private const int EvaluationsSize = 2 * sizeof(long);

    /// <summary>It also keeps the column from having the forty zeros by which <see cref="NodeRestore.CountLimited"/> finds a charge.</summary>
    private const byte Layout = 1;

    /// <summary>
    /// A sheet has no charges, so its column <c>charges</c> has <c>u64(claimed) || u64(warned) || u8(warning, or 0 without a claim) ||
    /// u8(1) || u8(stopped) || u64(resumed) || u64(evaluated by token) || u64(evaluated by login)</c>. The owner is in the encrypted body.
    /// </summary>
    internal static byte[] Encode(StoredSheet sheet) =>
        new LengthPrefixed()
            .U64(Unsigned(sheet.Claim?.ClaimedMs ?? 0))
            .U64(Unsigned(sheet.Claim?.WarnedMs ?? 0))
            .U8((byte)(sheet.Claim?.Warning ?? 0))
            .U8(Layout)
            .U8(sheet.IsStopped ? (byte)1 : (byte)0)
            .U64(Unsigned(sheet.ResumedMs))
            .Raw(Encode(sheet.Evaluated))
            .ToArray();

    /// <exception cref="FormatException">The column has no state of a sheet.</exception>
    internal static StoredSheet Decode(ReadOnlySpan<byte> column, AccountId owner) =>
        column.Length == StateSize && column[16..19] is [<= (byte)ClaimWarning.Last and var warning, Layout, <= 1 and var stopped]
            ? new StoredSheet(owner)
            {
                Claim = warning == 0 ? null : new SheetClaim(Ms(column), (ClaimWarning)warning, Ms(column[8..])),
                IsStopped = stopped == 1,
                ResumedMs = Ms(column[19..]),
                Evaluated = DecodeEvaluations(column[^EvaluationsSize..]),
            }
            : throw new FormatException("a sheet's state of an unknown form");

    /// <summary>
    /// What follows a sheet's tombstone: <c>claim key || commitment || u64(evaluated by token) || u64(evaluated by login) || u8(length) ||
    /// set_id</c>.
    /// </summary>
    internal static byte[] Encode(DestroyedSheet sheet) =>
        [
            .. sheet.ClaimKey.Span,
            .. sheet.Commitment.Span,
            .. Encode(sheet.Evaluated),
            (byte)sheet.Set.Value.Length,
            .. Encoding.ASCII.GetBytes(sheet.Set.Value),
        ];

    /// <summary>Reads that from the start of the bytes, and moves behind it.</summary>
    /// <exception cref="FormatException">The bytes do not start with it.</exception>
    internal static DestroyedSheet TakeDestroyed(ref ReadOnlyMemory<byte> rest) =>
        new(
            ClaimKey: Take(ref rest, ClaimKeySize),
            Commitment: Take(ref rest, CommitmentSize),
            Evaluated: DecodeEvaluations(Take(ref rest, EvaluationsSize).Span),
            Set: SetId.Parse(Encoding.ASCII.GetString(Take(ref rest, Take(ref rest, 1).Span[0]).Span))
        );

    /// <summary>Takes bytes from the start, and moves behind them.</summary>
    /// <exception cref="FormatException">There are too few.</exception>
    internal static ReadOnlyMemory<byte> Take(ref ReadOnlyMemory<byte> rest, int length)
    {
        ReadOnlyMemory<byte> taken = rest.Length >= length ? rest[..length] : throw new FormatException("a list column of a broken length");
        rest = rest[length..];
        return taken;
    }

    private static byte[] Encode(SheetEvaluations times) =>
        new LengthPrefixed().U64(Unsigned(times.ByTokenMs)).U64(Unsigned(times.ByLoginMs)).ToArray();

    private static SheetEvaluations DecodeEvaluations(ReadOnlySpan<byte> bytes) => new(Ms(bytes), Ms(bytes[8..]));

    private static long Ms(ReadOnlySpan<byte> bytes) => BinaryPrimitives.ReadInt64BigEndian(bytes);

    private static ulong Unsigned(long ms) => unchecked((ulong)ms);
}
