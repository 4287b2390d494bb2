using System.Collections.Immutable;

namespace Custodian.Server.Data;

/// <summary>The type of a column's values.</summary>
internal enum ColumnType
{
    Number,
    Text,
    Blob,
}

/// <summary>A table that both databases have. No column holds NULL.</summary>
/// <param name="Key">The column with the key of each row, if that is one number. Null for other tables, which have few rows.</param>
internal sealed record TableShape(string Name, ImmutableArray<(string Name, ColumnType Type)> Columns, string? Key);
