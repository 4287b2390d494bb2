namespace Custodian.Server.Data;

/// <summary>An index or a constraint of PostgreSQL.</summary>
/// <param name="Name">The name that it gets when it is made. Operators may rebuild it under another one.</param>
/// <param name="Kind"><c>unique</c>, <c>index</c>, <c>references</c> or <c>check</c>. A primary key is <c>unique</c>.</param>
/// <param name="Columns">Their names, with a comma and a space between them.</param>
internal sealed record IndexShape(string Name, string Kind, string Table, string Columns)
{
    /// <summary>Without such an index, writes fail or store a row twice. Without the others, a server is slower or less guarded.</summary>
    internal bool IsUnique => Kind == "unique";

    /// <summary>All that must be equal in the database.</summary>
    internal string Definition => $"{Kind} {Table} ({Columns})";
}
