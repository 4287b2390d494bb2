using System.Security.Cryptography;
using System.Text;
using Custodian.Server.Limits;
using Custodian.Server.Notices;
using Custodian.Vault.Protocol.Wire;
using Google.Protobuf;

namespace Custodian.Vault.Service.Calls;

/// <summary>The small calls: GetKeys, Ask, Dismiss and Reset.</summary>
internal sealed class AccountFlow(
    VaultProfile profile,
    VaultStore store,
    RollbackGate gate,
    CallRates rates,
    CallLimits limits,
    TimeProvider time
)
{
    private const int MaxAskBytes = 64 * 1024;
    private const long AsksOfAsker = 10;

    /// <summary>The limit for all asks to one owner together, in bytes. The owner's devices read all of them each time.</summary>
    private const long AsksOfOwner = 8 << 20;

    /// <summary>
    /// Gives the public keys of another account. The vault cannot prove them: only the thumbprint in the owner's invitation does.
    /// </summary>
    internal async Task<Outcome<GetKeysResponse>> GetKeysAsync(GetKeysRequest wire, Caller caller, CallScope scope)
    {
        profile.AccountOf(caller, wire.VaultId);
        byte[] row = RowOf(wire.Iss, wire.Sub);
        return await store.Database.ReadAsync(Read, scope.Waiting) ?? throw new RefusedException(RefusalReason.RecordNotFound);

        // One transaction reads both. Otherwise new keys in between would look as if the account had no hybrid key.
        GetKeysResponse? Read(Sql sql) =>
            AccountTable.Find(sql, row) is { Keys.Length: > 0 } head
                ? new GetKeysResponse { Keys = Encoding.UTF8.GetString(head.Keys), HybridKey = SlotTable.ReadHybridKey(sql, head.LiveId) }
                : null;
    }

    /// <summary>Keeps a question for the owner's next Open. Only the owner can decrypt it.</summary>
    internal async Task<Outcome<AskResponse>> AskAsync(AskRequest wire, Caller caller, CallScope scope)
    {
        byte[] asker = store.Rows.Of(profile.AccountOf(caller, wire.VaultId));
        if (Encoding.UTF8.GetByteCount(wire.Ask) is 0 or > MaxAskBytes)
        {
            throw RefusedException.Invalid("ask", $"1 to {MaxAskBytes} bytes");
        }

        AccountHead owner = await FindAsync(wire.Iss, wire.Sub, scope.Waiting);

        if (rates.ByUnsignedWrites(CallRates.KeyOf(caller)) is { } often)
        {
            return often;
        }

        store.Contents.RequireReserve(profile.Quotas.ReserveBytes);
        byte[] id = RandomNumberGenerator.GetBytes(Identifier16.Size);
        long mostBytes = profile.Quotas.AskBytesOf(isNamed: limits.Accounts.Any(named => named.Key == CallRates.KeyOf(caller)));
        await store.Database.WriteAsync(sql => AddAsk(sql, owner.Row, asker, id, wire.Ask, mostBytes), scope.Waiting);
        return new AskResponse { AskId = UnsafeByteOperations.UnsafeWrap(id) };
    }

    /// <summary>Removes asks that the owner has answered or declined. An id that is not among the owner's asks is no error.</summary>
    internal async Task<Outcome<DismissResponse>> DismissAsync(DismissRequest wire, Caller caller, CallScope scope)
    {
        VaultAccount account = profile.AccountOf(caller, wire.VaultId);
        AccountHead owner = await FindAsync(account.Issuer, account.Subject, scope.Waiting);
        var dismissal = Dismissal.Verify(wire.Dismissal, account, owner.Signing!);
        return await store.Database.WriteAsync(sql => RemoveAsks(sql, owner, dismissal), scope.Waiting);
    }

    /// <summary>
    /// Begins the reset of an account whose root is lost. A token is enough to ask for a reset, so a reset destroys nothing: any
    /// Change within 30 days cancels it, and after that the account is only set aside.
    /// </summary>
    internal async Task<Outcome<ResetResponse>> ResetAsync(ResetRequest wire, Caller caller, CallScope scope)
    {
        byte[] row = store.Rows.Of(profile.AccountOf(caller, wire.VaultId));
        return new ResetResponse { ResetMs = await store.Database.WriteAsync(sql => BeginReset(sql, row, scope.Login), scope.Waiting) };
    }

    private byte[] RowOf(string issuer, string subject)
    {
        if (issuer.Length > VaultAccount.MaxNameLength || subject.Length is 0 or > VaultAccount.MaxNameLength)
        {
            throw RefusedException.Invalid("sub", $"1 to {VaultAccount.MaxNameLength} characters, as iss");
        }

        return store.Rows.Of(new VaultAccount(profile.Vault, issuer, subject));
    }

    private async Task<AccountHead> FindAsync(string issuer, string subject, CancellationToken waiting)
    {
        byte[] row = RowOf(issuer, subject);
        AccountHead head = await store.Database.ReadAsync(sql => AccountTable.Find(sql, row), waiting);
        return head.Keys.Length == 0 ? throw new RefusedException(RefusalReason.RecordNotFound) : head;
    }

    /// <summary>
    /// Keeps an ask. One that is sent again replaces the first. When there are too many, old ones go: everybody's newest ask stays before
    /// anybody's second one, so no asker can push out the others.
    /// </summary>
    /// <exception cref="RefusedException">The asker would have too much waiting, so the write is undone.</exception>
    private bool AddAsk(Sql sql, byte[] owner, byte[] asker, byte[] id, string ask, long mostBytes)
    {
        gate.Require();
        long before = AskUsage.ReadOfPair(sql, owner, asker);
        byte[] bytes = Encoding.UTF8.GetBytes(ask);
        sql.Run("DELETE FROM asks WHERE owner = ?1 AND asker = ?2 AND ask = ?3", owner, asker, bytes);
        sql.Write(
            $"INSERT INTO asks (id, ask_id, owner, asker, asked_ms, ask) VALUES ({RowKeys.Rising(sql, "asks")}, ?1, ?2, ?3, ?4, ?5)",
            id,
            owner,
            asker,
            NowMs(),
            bytes
        );
        sql.Run(
            """
            WITH numbered AS (
              SELECT id, length(ask) AS bytes, row_number() OVER (PARTITION BY asker ORDER BY id DESC) AS number FROM asks WHERE owner = ?1
            ), summed AS (
              SELECT id, number, sum(bytes) OVER (ORDER BY number, id DESC) AS total FROM numbered
            )
            DELETE FROM asks WHERE id IN (SELECT id FROM summed WHERE number > ?2 OR total > ?3)
            """,
            owner,
            AsksOfAsker,
            AsksOfOwner
        );
        AskUsage.Add(sql, asker, AskUsage.ReadOfPair(sql, owner, asker) - before);
        if (AskUsage.Read(sql, asker) > mostBytes)
        {
            string expected =
                $"within the {mostBytes >> 20} MiB that one login may have in waiting asks; the vault's operator can allow more";
            throw new RefusedException(new Refusal(RefusalReason.QuotaExceeded, new FieldFault("ask", expected)));
        }

        return true;
    }

    private DismissResponse RemoveAsks(Sql sql, AccountHead owner, Dismissal dismissal)
    {
        gate.Require();

        // The owner may have replaced a stolen key since the signature was checked.
        if (AccountTable.Find(sql, owner.Row).KeysChange != owner.KeysChange)
        {
            throw new RefusedException(RefusalReason.Changed);
        }

        foreach (UInt128 ask in dismissal.Asks)
        {
            // The function keeps the database from searching by the owner, who can have thousands of asks.
            sql.Run("DELETE FROM asks WHERE substr(owner, 1) = ?1 AND ask_id = ?2", owner.Row, Identifier16.ToArray(ask));
        }

        return new DismissResponse();
    }

    private long BeginReset(Sql sql, byte[] row, ReadOnlyMemory<byte> login)
    {
        gate.Require();
        AccountHead head = AccountTable.Find(sql, row);
        if (head.Keys.Length == 0)
        {
            throw new RefusedException(RefusalReason.RecordNotFound);
        }

        if (head.ResetMs != 0)
        {
            return head.ResetMs;
        }

        long now = NowMs();
        head = head with { ResetMs = now + (long)AccountHead.ResetTime.TotalMilliseconds };
        AccountTable.Write(sql, head);
        var log = new VaultLogWriter(sql, store.Vault, now);
        log.Append(row, new LoggedEvent(VaultEvent.ResetAsked, Signed: null), login);
        new VaultNotices(sql, store, now).Tell(head, NoticeKind.VaultReset);
        return head.ResetMs;
    }

    private long NowMs() => time.GetUtcNow().ToUnixTimeMilliseconds();
}
