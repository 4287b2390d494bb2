using System.Text;

namespace Custodian.Vault.Service.Verify;

/// <summary>Checks the rows that let a key read an account without its login. A serving vault believes them without their signatures.</summary>
internal static class PassCheck
{
    /// <summary>Adds what is wrong to the findings. A table that cannot be read is a finding, too.</summary>
    internal static void Run(Sql sql, List<string> findings)
    {
        if (!SlotTable.HasKinds(sql))
        {
            return;
        }

        try
        {
            if (SlotTable.ReadAllPasses(sql).Count(pass => !IsSigned(pass, AccountTable.Find(sql, pass.Account))) is > 0 and var count)
            {
                findings.Add($"passes that their accounts have not signed: {count}");
            }
        }
        catch (Exception unreadable) when (unreadable is StorageException or InvalidCastException)
        {
            findings.Add($"the passes cannot be read: {StorageException.WordsOf(unreadable)}");
        }
    }

    private static bool IsSigned(StoredPass pass, AccountHead head)
    {
        try
        {
            var keys = AccountKeys.Verify(Encoding.UTF8.GetString(head.Keys));
            return pass.Key.AsSpan().SequenceEqual(SheetPass.Verify(pass.Jws, keys.Account, keys.Signing).KeyHash.ToArray());
        }
        catch (VaultFormatException)
        {
            return false;
        }
    }
}
