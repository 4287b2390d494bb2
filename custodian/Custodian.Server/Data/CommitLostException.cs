namespace Custodian.Server.Data;

/// <summary>A COMMIT failed, and nobody knows whether its data is durable.</summary>
internal sealed class CommitLostException(Exception? inner) : Exception("the outcome of a COMMIT is unknown", inner)
{
    /// <summary>No caller may be told that the write happened, or that it did not.</summary>
    internal const string Advice = "the outcome of the write is unknown; the same call may be sent again";

    internal StorageException ForCaller() => new(StorageFault.Unavailable, Advice, InnerException);
}
