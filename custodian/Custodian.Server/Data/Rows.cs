namespace Custodian.Server.Data;

/// <summary>
/// The rows of one run of a statement. Dispose them once, and do not use them afterwards: the next run takes them over. Reading a value as
/// another type throws an <see cref="InvalidCastException"/>.
/// </summary>
internal abstract class Rows : IDisposable
{
    /// <summary>Moves to the next row. Returns false if there is none.</summary>
    /// <exception cref="StorageException">The database failed. Some failures roll back the whole transaction.</exception>
    internal abstract bool Read();

    internal abstract bool IsNull(int column);

    internal abstract long Number(int column);

    internal abstract byte[] Blob(int column);

    internal abstract string Text(int column);

    public abstract void Dispose();
}
