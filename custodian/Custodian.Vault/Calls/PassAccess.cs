using Custodian.Server.Limits;
using Custodian.Server.Notices;

namespace Custodian.Vault.Service.Calls;

/// <summary>The caller who has the key of a sheet's pass.</summary>
/// <param name="Row">The name of the row of the login that the token names.</param>
/// <param name="Key">The hash of the pass's public key.</param>
internal sealed record PassHolder(byte[] Row, ObjectHash Key) : Custodian.Server.KeyHolder;

/// <summary>Lets the pass of a recovery sheet open and read an account, and notes each use (docs/spec/sheets.md, section 6).</summary>
internal sealed class PassAccess(VaultStore store, RollbackGate database, CallRates rates, TimeProvider time) : IKeyDirectory
{
    public string TokenType => KeyToken.PassType;

    public string Audience => store.Vault.Value;

    public bool Allows(string method) => method is "Open" or "Read" or "GetIndex";

    public async Task<Custodian.Server.KeyHolder?> FindAsync(KeyToken token, CancellationToken waiting)
    {
        (string issuer, string subject) = token.Owner!.Value;
        var holder = new PassHolder(store.Rows.Of(new VaultAccount(store.Vault, issuer, subject)), ObjectHash.Of(token.PublicKey));
        return await store.Database.ReadAsync(sql => AccountTable.FindByPass(sql, holder.Row, holder.Key), waiting) is null ? null : holder;
    }

    public Task<Caller> FindCallerAsync(Custodian.Server.KeyHolder holder, CancellationToken waiting) =>
        Task.FromResult(Caller.OfSheets(((PassHolder)holder).Row));

    /// <summary>The account that holds the pass, as of this transaction.</summary>
    /// <exception cref="RefusedException">The pass was removed since its token was checked.</exception>
    internal static AccountHead AccountOf(Sql sql, PassHolder holder) =>
        AccountTable.FindByPass(sql, holder.Row, holder.Key) ?? throw new RefusedException(RefusalReason.TokenRejected);

    /// <summary>Notes an Open or a GetIndex. Call this before the answer is read.</summary>
    internal Task NoteOpenAsync(PassHolder holder, CallScope scope) => UseAsync(holder, About(holder), (_, head) => head, scope);

    /// <summary>Finds one of the account's own versions, and notes its reading.</summary>
    /// <exception cref="RefusedException">The account has no such version.</exception>
    internal Task<StoredVersion> FindVersionAsync(PassHolder holder, AttributeId itemId, uint version, CallScope scope) =>
        UseAsync(
            holder,
            About(holder) with
            {
                Attribute = itemId,
                Version = version,
            },
            (sql, head) => VersionTable.Find(sql, head.LiveId, itemId, version) ?? throw new RefusedException(RefusalReason.RecordNotFound),
            scope
        );

    /// <summary>Released clients refuse a history with an event that they do not know. So each use is a reading.</summary>
    private static LoggedEvent About(PassHolder holder) => new(VaultEvent.Read, holder.Key);

    /// <summary>Entry and notice are committed before the first byte is sent. A crash after that leaves a use that sent nothing.</summary>
    private Task<T> UseAsync<T>(PassHolder holder, LoggedEvent about, Func<Sql, AccountHead, T> find, CallScope scope)
    {
        // A database that is older than it was may have a pass that was removed since.
        database.Require();
        database.RequireLog();
        return store.Database.WriteAsync(
            sql =>
            {
                database.Require();
                AccountHead head = AccountOf(sql, holder);
                T found = find(sql, head);
                Note(sql, head, about, scope);
                return found;
            },
            scope.Waiting
        );
    }

    private void Note(Sql sql, AccountHead head, LoggedEvent about, CallScope scope)
    {
        long nowMs = time.GetUtcNow().ToUnixTimeMilliseconds();
        byte[] use = new LengthPrefixed()
            .Lp(about.Signed!.Value.ToArray())
            .Lp(about.Attribute?.ToArray() ?? [])
            .U32(about.Version)
            .ToArray();
        if (!ReadTable.TryAdd(sql, head.Row, use, nowMs))
        {
            return;
        }

        if (rates.ByWrites(scope.Origin) is { } often)
        {
            throw new RefusedException(often);
        }

        new VaultLogWriter(sql, store.Vault, nowMs).Append(head.Row, about, scope.Login);
        new VaultNotices(sql, store, nowMs).Tell(head, NoticeKind.VaultPassUsed);
    }
}
