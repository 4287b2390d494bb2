using System.Collections.Immutable;
using Custodian.Server.Notices;
using Custodian.Server.Restore;
using Custodian.Server.Revocation;

namespace Custodian.Node.Store;

/// <summary>
/// The tables, as a list of migrations from an empty file to the newest schema. Opening a database upgrades it; there is no way back.
/// </summary>
/// <remarks>
/// <para>Row keys are integers. The order of the keys limits how much a batch can write, not fsync.</para>
/// <para><c>records</c> has the data that an Evaluate changes, so it is small. The deposited data is in <c>bodies</c>, encrypted, and never
/// changes. The HSM's sealed parts are in <c>sealed_parts</c>. Its rows are only appended, or overwritten in place with the same length,
/// because SQLite leaves stale copies in a page when it moves rows, and <c>secure_delete</c> does not erase those. A destroyed record's
/// slot is overwritten with zeros and listed in <c>free_slots</c> for the next record of its size.</para>
/// <para><c>audit.account</c> is the first eight bytes of the account row's name. So an account's entries can be found even if somebody
/// removed its row.</para>
/// <para><c>restoration</c> is a single row about the restore that a database comes from (see <see cref="NodeRestore"/>).
/// <c>refused_accounts</c> lists for the operator the accounts that a running node refused as tampered. No rule uses these two.
/// <c>key_uses</c> says since when new data is made under each key. It shows whether a client may still hold data under an older key.
/// <c>key_list</c> is a single row with the keys that the node makes new data under (<see cref="KeyList"/>).</para>
/// <para><c>log_blocks</c> has a hash for each 256 entries of the audit log, and <c>log_checkpoint</c> the newest signed checkpoint. Both
/// can be made again from the entries.</para>
/// <para><c>witnessed_logs</c> has the newest checkpoint that this node holds of each other node, and <c>log_forks</c> pairs of checkpoints
/// that contradict each other. <c>safe_checkpoint</c> is the newest of this node's own that a majority of its peers cosigned, and
/// <c>audit_key_peers</c> says which version of this node's audit key each peer has accepted alone.</para>
/// </remarks>
internal static class NodeSchema
{
    /// <summary>The first schema with a list of the node's keys.</summary>
    internal const int WithKeyList = 3;

    /// <summary>The first schema with the tables for the log's tree.</summary>
    internal const int WithLogTree = 4;

    /// <summary>The first schema with the <see cref="SheetTable"/>.</summary>
    internal const int WithSheets = 6;

    /// <summary>All migrations in order.</summary>
    internal static ImmutableArray<Migration> Migrations { get; } =
    [
        new(
            1,
            """
            CREATE TABLE node (
              id INTEGER PRIMARY KEY CHECK (id = 1),
              node_id TEXT NOT NULL,
              secrets BLOB NOT NULL,
              created_ms INTEGER NOT NULL,
              is_copy INTEGER NOT NULL DEFAULT 0
            ) STRICT;
            CREATE TABLE accounts (
              id INTEGER PRIMARY KEY,
              row BLOB NOT NULL UNIQUE,
              highest_generation INTEGER NOT NULL,
              forgotten_generation INTEGER NOT NULL,
              tombstones BLOB NOT NULL,
              newest_audit BLOB NOT NULL,
              mac BLOB NOT NULL
            ) STRICT;
            CREATE TABLE records (
              id INTEGER PRIMARY KEY,
              account INTEGER NOT NULL REFERENCES accounts (id),
              record_id BLOB NOT NULL,
              state INTEGER NOT NULL,
              charges BLOB NOT NULL,
              last_sequence INTEGER NOT NULL,
              confirmed_attempt BLOB NOT NULL,
              confirmed_sequence INTEGER NOT NULL,
              stored_ms INTEGER NOT NULL,
              slot INTEGER NOT NULL,
              body_tag BLOB NOT NULL,
              mac BLOB NOT NULL
            ) STRICT;
            CREATE INDEX records_of_account ON records (account);
            CREATE TABLE bodies (
              id INTEGER PRIMARY KEY REFERENCES records (id),
              body BLOB NOT NULL
            ) STRICT;
            CREATE TABLE sealed_parts (
              slot INTEGER PRIMARY KEY,
              part BLOB NOT NULL
            ) STRICT;
            CREATE TABLE free_slots (
              slot INTEGER PRIMARY KEY,
              size INTEGER NOT NULL
            ) STRICT;
            CREATE INDEX free_slots_of_size ON free_slots (size);
            CREATE TABLE audit (
              id INTEGER PRIMARY KEY,
              account INTEGER NOT NULL,
              entry BLOB NOT NULL,
              mac BLOB NOT NULL,
              chain BLOB NOT NULL
            ) STRICT;
            CREATE INDEX audit_of_account ON audit (account, id);
            """
        ),
        new(
            2,
            """
            CREATE TABLE restoration (
              id INTEGER PRIMARY KEY CHECK (id = 1),
              copied_ms INTEGER NOT NULL,
              behind_ms INTEGER NOT NULL,
              accepted_ms INTEGER NOT NULL
            ) STRICT;
            CREATE TABLE refused_accounts (
              id INTEGER PRIMARY KEY,
              row BLOB NOT NULL UNIQUE,
              first_ms INTEGER NOT NULL,
              what TEXT NOT NULL
            ) STRICT;
            """
        ),
        new(
            3,
            """
            CREATE TABLE key_uses (
              purpose INTEGER NOT NULL,
              version INTEGER NOT NULL,
              first_ms INTEGER NOT NULL,
              PRIMARY KEY (purpose, version)
            ) STRICT;
            CREATE TABLE key_list (
              id INTEGER PRIMARY KEY CHECK (id = 1),
              list BLOB NOT NULL,
              mac BLOB NOT NULL
            ) STRICT;
            """
        ),
        new(
            4,
            """
            CREATE TABLE log_blocks (
              id INTEGER PRIMARY KEY,
              hash BLOB NOT NULL,
              mac BLOB NOT NULL
            ) STRICT;
            CREATE TABLE log_checkpoint (
              id INTEGER PRIMARY KEY CHECK (id = 1),
              note TEXT NOT NULL
            ) STRICT;
            """
        ),
        new(
            5,
            """
            CREATE TABLE witnessed_logs (
              node_id TEXT NOT NULL PRIMARY KEY,
              note TEXT NOT NULL
            ) STRICT;
            CREATE TABLE log_forks (
              origin TEXT NOT NULL PRIMARY KEY,
              node_id TEXT NOT NULL,
              found_ms INTEGER NOT NULL,
              one TEXT NOT NULL,
              other TEXT NOT NULL
            ) STRICT;
            CREATE TABLE safe_checkpoint (
              id INTEGER PRIMARY KEY CHECK (id = 1),
              note TEXT NOT NULL
            ) STRICT;
            CREATE TABLE audit_key_peers (
              node_id TEXT NOT NULL PRIMARY KEY,
              version INTEGER NOT NULL
            ) STRICT;
            """,
            NodePostgresTables.Schema5
        ),
        new(
            6,
            $"{EndedLoginTable.Script}\n{NoticeTables.Script}\n{SheetTable.Script}",
            $"{EndedLoginTable.PostgresScript}\n{NoticeTables.PostgresScript}\n{SheetTable.PostgresScript}"
        ),
    ];

    /// <summary>The schema of this program. Its application_id is "CUST".</summary>
    internal static Schema Current { get; } = new(0x43555354, Migrations, "is not the database of a node, or is damaged");

    /// <summary>Upgrades a database to the newest schema.</summary>
    /// <param name="first">The list of keys for a database that has none yet. It is written in the same step as its table.</param>
    /// <exception cref="StorageException">The database has a newer schema than this program.</exception>
    internal static void Upgrade(Sql sql, NodeSecrets secrets, KeyList first, TimeProvider time) => Current.Upgrade(sql, step =>
        {
            if (step == WithKeyList)
            {
                KeyListRow.Write(sql, secrets, first);
            }

            if (step == WithLogTree)
            {
                // A database that went back to the older schema may have signed other entries before.
                bool isAwaited = RestoreSteps.ReadRow(sql, NodeRestore.Words) is { AwaitsAcceptance: true };
                new AuditWriter(sql, NodeDatabase.ReadIdentity(sql).Node, secrets, time).Continue(checkpoint: null, isAwaited);
            }
        });

    /// <summary>Refuses a database that no call could use: one of an older schema, or without a table or column of the accounts.</summary>
    /// <exception cref="StorageException"><see cref="StorageFault.Unavailable"/>.</exception>
    internal static void RequireUsable(Sql sql)
    {
        Current.RefuseOlder(sql, "custodian serve");
        sql.Finds(
            """
            SELECT a.id, a.row, highest_generation, forgotten_generation, tombstones, newest_audit, a.mac,
                   r.id, r.account, record_id, state, charges, last_sequence, confirmed_attempt, confirmed_sequence, stored_ms, r.slot,
                   body_tag, r.mac, b.id, body, s.slot, part, f.slot, size, e.id, e.account, entry, e.mac, chain
            FROM accounts a, records r, bodies b, sealed_parts s, free_slots f, audit e LIMIT 0
            """
        );
    }
}
