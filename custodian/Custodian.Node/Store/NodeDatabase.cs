namespace Custodian.Node.Store;

/// <summary>The node that a database belongs to.</summary>
/// <param name="SealedSecrets">The node's secrets, sealed by its HSM.</param>
/// <param name="CreatedMs">When the database was made, in Unix milliseconds.</param>
internal sealed record NodeIdentity(NodeId Node, ReadOnlyMemory<byte> SealedSecrets, long CreatedMs);

/// <summary>Creates a node's database, and reads which node a database belongs to.</summary>
internal static class NodeDatabase
{
    internal static DatabaseOptions Options(string path) => new() { Path = path, Schema = NodeSchema.Current };

    /// <summary>
    /// Makes a new node's secrets, has the HSM seal them, and creates the database. The file appears complete or not at all. After a crash,
    /// the next call replaces the <c>.new</c> file.
    /// </summary>
    /// <exception cref="IOException">The file exists or cannot be written.</exception>
    /// <exception cref="HsmException">The HSM did not seal the secrets.</exception>
    /// <param name="keys">The keys to list. Null for those that the HSM uses.</param>
    internal static async Task CreateAsync(
        DatabaseOptions options,
        NodeId node,
        IHsm hsm,
        TimeProvider time,
        IReadOnlyList<TokenKey>? keys = null
    )
    {
        using NodeSecrets secrets = NodeSecrets.Draw();
        byte[] sealedSecrets = await secrets.SealAsync(hsm, node).ConfigureAwait(false);
        KeyList list = KeyList.Of(keys ?? (await hsm.RefreshKeysAsync().ConfigureAwait(false)).InUse);
        Create(options, new NodeIdentity(node, sealedSecrets, time.GetUtcNow().ToUnixTimeMilliseconds()), sql =>
        {
            KeyListRow.Write(sql, secrets, list);
            var audit = new AuditWriter(sql, node, secrets, time);
            audit.Continue(checkpoint: null, awaitsAcceptance: false);
        });
    }

    /// <summary>Creates the database with secrets that are sealed already.</summary>
    /// <param name="identity">The node, with its sealed secrets.</param>
    /// <param name="further">Writes further data, in the same step.</param>
    /// <exception cref="IOException">The file exists or cannot be written.</exception>
    internal static void Create(DatabaseOptions options, NodeIdentity identity, Action<Sql>? further = null) =>
        options.Create(sql =>
        {
            NodeSchema.Current.Upgrade(sql);
            sql.Write(
                "INSERT INTO node (id, node_id, secrets, created_ms) VALUES (1, ?1, ?2, ?3)",
                identity.Node.Value,
                identity.SealedSecrets.ToArray(),
                identity.CreatedMs
            );
            further?.Invoke(sql);
        });

    /// <summary>Reads which node the database belongs to. Changes nothing.</summary>
    /// <exception cref="StorageException">There is no database, or it is of another program or a newer schema.</exception>
    internal static NodeIdentity ReadIdentity(DatabaseOptions options) => options.Read(ReadIdentity);

    /// <summary>As above, with an open connection.</summary>
    /// <exception cref="StorageException">The database is of another program or a newer schema.</exception>
    internal static NodeIdentity ReadIdentity(Sql sql)
    {
        try
        {
            NodeSchema.Current.RefuseNewer(sql);
            return sql.ReadFirst("SELECT node_id, secrets, created_ms FROM node WHERE id = 1", found =>
                NodeId.TryParse(found.Text(0), out NodeId node) ? new NodeIdentity(node, found.Blob(1), found.Number(2)) : null
            ) ?? throw Nameless(sql.Name);
        }
        catch (InvalidCastException)
        {
            throw Nameless(sql.Name);
        }
    }

    /// <summary>Reads the database's schema version.</summary>
    /// <exception cref="StorageException">It cannot be read.</exception>
    internal static int SchemaOf(DatabaseOptions options) => options.Read(sql => sql.SchemaVersion);

    /// <summary>Has the HSM open the secrets of a database.</summary>
    /// <exception cref="StorageException">They are under another token's keys, or damaged.</exception>
    /// <exception cref="HsmException">The HSM failed.</exception>
    internal static async Task<NodeSecrets> OpenSecretsAsync(DatabaseOptions options, NodeIdentity identity, IHsm hsm)
    {
        try
        {
            return await NodeSecrets.OpenAsync(hsm, identity.Node, identity.SealedSecrets).ConfigureAwait(false);
        }
        catch (HsmException failure) when (failure.IsOfOtherMode)
        {
            throw new StorageException(
                StorageFault.Unavailable,
                $"the node's secrets in {options.Name} do not open: {failure.Message.TrimEnd('.')}; 'custodian init' decides where a node evaluates and with which kind of HSM, and this cannot be changed",
                failure
            );
        }
        catch (HsmException failure) when (failure.IsOfMissingKey)
        {
            throw new StorageException(
                StorageFault.Unavailable,
                $"this HSM's token lacks the key that the node's secrets in {options.Name} are under: {failure.Message.TrimEnd('.')}; bring that key "
                    + "back from the HSM's backup, or import a TPM's newest clone file; if it was retired on purpose, the file is lost, "
                    + "and a newer backup opens",
                failure
            )
            {
                Restore = (options.Name, "if the database was edited, restore a backup"),
            };
        }
        catch (HsmException failure) when (failure.Class == HsmErrorClass.Data)
        {
            throw new StorageException(
                StorageFault.Unavailable,
                $"this HSM's token does not open the node's secrets in {options.Name}: they were sealed under another token's keys, or are damaged; "
                    + "if the node had another token, bring it back, or import a TPM's newest clone file",
                failure
            )
            {
                Restore = (options.Name, "otherwise 'custodian restore' a backup that was made under this one"),
            };
        }
    }

    private static StorageException Nameless(string path) =>
        new(StorageFault.Tampered, $"the database {path} does not say which node it belongs to")
        {
            Restore = (path, "put a backup in place with 'custodian restore --from FILE --replace'"),
        };
}
