namespace Custodian.Node.Store;

// The methods for the HSM's keys.
internal sealed partial class SqliteAccountStore
{
    public Task<KeyUse> ReadKeyUseAsync(CancellationToken cancellationToken) =>
        ReadFromPoolAsync(reader => KeyQueries.Use(reader.Connection), cancellationToken);

    public Task<List<StoredPart>> ReadPartsAsync(long from, CancellationToken cancellationToken) =>
        ReadFromPoolAsync(reader => KeyQueries.Parts(reader.Connection, from), cancellationToken);

    public Task<long?> ReadResealedAfterAsync(long ms, CancellationToken cancellationToken) =>
        ReadFromPoolAsync(reader => KeyQueries.ResealedAfter(reader.Connection, _secrets, ms, _time), cancellationToken);

    public Task<KeyList?> ReadKeyListAsync(CancellationToken cancellationToken) =>
        ReadFromPoolAsync(reader => KeyListRow.Read(reader.Connection, _secrets), cancellationToken);

    public Task ChangeKeyListAsync(Func<KeyList?, KeyList> change, CancellationToken cancellationToken) =>
        Task.Run(
            () =>
                OnOwnConnection(connection =>
                    connection.InTransaction(() => KeyListRow.Write(connection, _secrets, change(KeyListRow.Read(connection, _secrets))))
                ),
            cancellationToken
        );

    public Task NoteKeyUseAsync(KeyInventory keys, CancellationToken cancellationToken) =>
        Task.Run(
            () => OnOwnConnection(connection => connection.InTransaction(() => KeyQueries.NoteUse(connection, keys.InUse, NowMs()))),
            cancellationToken
        );

    public Task<bool> IsKeyUseAheadAsync(CancellationToken cancellationToken) =>
        ReadFromPoolAsync(reader => KeyQueries.IsUseAhead(reader.Connection, NowMs()), cancellationToken);

    public Task<byte[]> ReadSealedSecretsAsync(CancellationToken cancellationToken) =>
        Task.Run(() => NodeDatabase.ReadIdentity(_options).SealedSecrets.ToArray(), cancellationToken);

    public Task<bool> ReplaceSealedSecretsAsync(byte[] former, byte[] resealed, CancellationToken cancellationToken) =>
        Task.Run(
            () => OnOwnConnection(connection => connection.InTransaction(() => KeyQueries.ReplaceSecrets(connection, former, resealed))),
            cancellationToken
        );

    public Task<bool> TruncateLogAsync(CancellationToken cancellationToken) =>
        Task.Run(
            () =>
                OnOwnConnection(connection =>
                {
                    SqliteConnections.SetBusyTimeout(connection, WriteAheadLogErasure.Patience);
                    return connection.Number("PRAGMA wal_checkpoint(TRUNCATE)") == 0;
                }),
            cancellationToken
        );
}
