namespace Custodian.Server.Data.Postgres;

/// <summary>Rows that are in memory, so that other statements can run while somebody reads them.</summary>
/// <param name="fetchAfter">Takes the rows that were read, and returns the next page; an empty one at the end. Null if there is only one.</param>
internal sealed class FetchedRows(List<object?[]> page, Func<List<object?[]>, List<object?[]>>? fetchAfter = null) : Rows
{
    private List<object?[]> _page = page;
    private int _index = -1;

    internal override bool Read()
    {
        if (++_index == _page.Count && _page.Count > 0 && fetchAfter is not null)
        {
            (_page, _index) = (fetchAfter(_page), 0);
        }

        return _index < _page.Count;
    }

    internal override bool IsNull(int column) => Value(column) is null;

    internal override long Number(int column) => Value(column) as long? ?? throw OfAnotherType();

    internal override byte[] Blob(int column) => Value(column) as byte[] ?? throw OfAnotherType();

    internal override string Text(int column) => Value(column) as string ?? throw OfAnotherType();

    public override void Dispose() { }

    private static InvalidCastException OfAnotherType() => new("a column holds a value of another type");

    private object? Value(int column) => _index < _page.Count ? _page[_index][column] : null;
}
