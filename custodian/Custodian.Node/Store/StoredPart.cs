namespace Custodian.Node.Store;

/// <summary>A record's sealed part as stored. Nothing in it has been authenticated.</summary>
/// <param name="Id">The record row's key. Keys increase.</param>
/// <param name="Row">The name of the account's row.</param>
internal sealed record StoredPart(long Id, byte[] Row, RecordId Record, byte[] Part)
{
    /// <summary>The version of the seal key that the part names; 0 if it names none.</summary>
    internal uint SealVersion => BlobVersions.TryRead(Part, out BlobVersions versions) ? versions.Seal : 0;
}
