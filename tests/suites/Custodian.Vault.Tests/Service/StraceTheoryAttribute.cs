using System.Runtime.CompilerServices;

namespace Custodian.Vault.Tests.Service;

/// <summary>A test that needs strace; skipped without it.</summary>
internal sealed class StraceTheoryAttribute : TheoryAttribute
{
    public StraceTheoryAttribute([CallerFilePath] string? file = null, [CallerLineNumber] int line = -1)
        : base(file, line)
    {
        if (Installed.Find("strace") is null)
        {
            Skip = "needs strace";
        }
    }
}
