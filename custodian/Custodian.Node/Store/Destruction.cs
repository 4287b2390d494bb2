namespace Custodian.Node.Store;

/// <summary>Asks the HSM whether a sealed part belongs to a record of this account.</summary>
internal delegate Task<bool> OpensPart(byte[] account, RecordId record, byte[] part, CancellationToken cancellationToken);

/// <summary>The result of a forced destruction.</summary>
/// <param name="Records">How many record rows were removed.</param>
/// <param name="Erased">How many sealed parts were overwritten with zeros.</param>
/// <param name="LogIsErased">Whether the write-ahead log no longer has the data. Otherwise the node's next start erases it there.</param>
internal sealed record Destruction(int Records, int Erased, bool LogIsErased);
