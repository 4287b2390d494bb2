namespace Custodian.Node.Keys;

/// <summary>
/// Finds a serving node's <see cref="LackingKey"/>s. A search reads every record, so it runs only if the HSM lacks a listed key. That is
/// also the case after a retirement, so the result is kept until the set of absent keys changes.
/// </summary>
internal sealed class LackingKeySearch(NodeStore store)
{
    /// <summary>About ten minutes. The alert must end when the last affected user has renewed.</summary>
    private const int CallsBetweenSearches = 120;

    private string[] _absent = [];
    private LackingKey[] _lacking = [];
    private int _callsSinceSearch;

    /// <exception cref="StorageException">The database cannot be read.</exception>
    internal async Task<LackingKey[]> FindAsync(KeyStatus status, CancellationToken cancellation)
    {
        string[] absent = [.. (status.List?.Authorised ?? []).Except(status.Keys.Fit).Select(TokenKeys.LabelOf)];
        bool isSearchDue = _lacking.Length > 0 && ++_callsSinceSearch >= CallsBetweenSearches;
        if (isSearchDue || !absent.SequenceEqual(_absent))
        {
            KeyUse use = await store.Database.ScanAsync(KeyTables.ReadUse, cancellation);
            _lacking = [.. LackingKey.FindAll(use, status.Keys).Where(key => absent.Contains(key.Label))];
            _absent = absent;
            _callsSinceSearch = 0;
        }

        return _lacking;
    }
}
