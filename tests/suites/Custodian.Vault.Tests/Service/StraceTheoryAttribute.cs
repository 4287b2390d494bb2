namespace Custodian.Vault.Tests.Service;

/// <summary>A test that needs strace; skipped without it.</summary>
internal sealed class StraceTheoryAttribute : TheoryAttribute
{
    public StraceTheoryAttribute()
    {
        if (Installed.Find("strace") is null)
        {
            Skip = "needs strace";
        }
    }
}
