using System.Text;
using Custodian.Server.Data.Sqlite;
using Custodian.Vault.Service.Contents;

namespace Custodian.Vault.Service.Verify;

/// <summary>The result of a verification.</summary>
internal sealed record VerifiedVault(long Accounts, long Changes, long Contents, long LogEntries, IReadOnlyList<string> Findings)
{
    internal bool IsSound => Findings.Count == 0;
}

/// <summary>Checks a vault's data, or a backup. Findings name accounts by the first eight bytes of their rows' names.</summary>
internal sealed class VaultVerifier(DatabaseOptions database, VaultId vault)
{
    private const int MostFindings = 1000;

    private readonly List<string> _findings = [];

    /// <summary>Where the contents are; null for the data folder.</summary>
    internal IWholeContents? Contents { get; init; }

    /// <summary>Whether it checks only the database. Default false.</summary>
    internal bool SkipsContents { get; init; }

    /// <exception cref="StorageException">The database cannot be read.</exception>
    internal async Task<VerifiedVault> RunAsync(CancellationToken cancellation)
    {
        using Sql sql = database.OpenReader();
        sql.BeginRead();
        if (VaultDatabase.ReadIdentity(sql).Vault is var found && found != vault)
        {
            _findings.Add($"the database is of vault {found}");
        }

        CheckFile(sql);
        (long accounts, long changes) = CheckChains(sql);
        GrantEventCheck.Run(sql, _findings);
        PassCheck.Run(sql, _findings);
        long entries = CheckLog(sql);

        // Reading the contents can take days. The database would have to keep its old rows for so long.
        sql.RollBackIfOpen();
        IWholeContents whole = Contents ?? new ContentFolder(Path.GetDirectoryName(database.Path)!);
        long contents = SkipsContents ? 0 : await ContentCheck.RunAsync(sql, whole, _findings, cancellation);
        return new VerifiedVault(accounts, changes, contents, entries, [.. _findings.Take(MostFindings)]);
    }

    /// <summary>A damaged log proves nothing about the suspensions.</summary>
    private long CheckLog(Sql sql)
    {
        var suspensions = new SuspensionCheck();
        int before = _findings.Count;
        long entries = VaultLogCheck.Run(sql, _findings, suspensions.Follow);
        if (_findings.Count == before)
        {
            suspensions.Finish(sql, _findings);
        }

        return entries;
    }

    private void CheckFile(Sql sql)
    {
        if (!VaultSchema.Current.Describes(sql))
        {
            _findings.Add("the tables are not those that this program makes");
        }

        if (MissingIndexes.Describe(VaultSchema.Current.FindMissingIndexes(sql)) is { } missing)
        {
            _findings.Add(missing);
        }

        if (sql is not SqliteFile file)
        {
            // PostgreSQL has its own tools for its files.
            return;
        }

        try
        {
            StructureCheck.Run(file, AddDamage, _findings.Add);
        }
        catch (StorageException damaged)
        {
            AddDamage(StorageException.WordsOf(damaged));
        }

        void AddDamage(string what) => _findings.Add($"the database's file is damaged: {what}");
    }

    /// <summary>Each account's Changes must follow one another up to its head.</summary>
    private (long Accounts, long Changes) CheckChains(Sql sql)
    {
        (long accounts, long changes) = (0, 0);
        foreach (AccountHead head in AccountTable.ReadAll(sql))
        {
            accounts++;
            (long Counter, ObjectHash Hash)? last = null;
            foreach ((long counter, byte[] signed) in ChangeTable.Read(sql, head.Id, after: long.MinValue))
            {
                if (last is { } before && !Follows(signed, before.Counter, before.Hash))
                {
                    _findings.Add($"account {NameOf(head)}: its change {counter} does not follow the one before");
                }

                last = (counter, ObjectHash.Of(signed));
                changes++;
            }

            if (head.Keys.Length > 0 && (last?.Counter != head.Counter || last?.Hash != head.Newest))
            {
                _findings.Add($"account {NameOf(head)}: its newest changes are missing");
            }
        }

        return (accounts, changes);
    }

    private static bool Follows(byte[] signed, long counter, ObjectHash hash)
    {
        try
        {
            var change = VaultChange.ReadUnverified(Encoding.UTF8.GetString(signed));
            return change.Counter == counter + 1 && change.Previous == hash;
        }
        catch (VaultFormatException)
        {
            return false;
        }
    }

    private static string NameOf(AccountHead head) => Convert.ToHexStringLower(head.Row.AsSpan(0, 8));
}
