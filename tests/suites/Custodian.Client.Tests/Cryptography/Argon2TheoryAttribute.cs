using System.Runtime.CompilerServices;

namespace Custodian.Cryptography.Tests;

/// <summary>A test that needs Debian's argon2 command. It is skipped with a reason if that is not installed.</summary>
internal sealed class Argon2TheoryAttribute : TheoryAttribute
{
    public Argon2TheoryAttribute([CallerFilePath] string? file = null, [CallerLineNumber] int line = -1)
        : base(file, line)
    {
        if (Installed.Find("argon2") is null)
        {
            Skip = "needs argon2";
        }
    }
}
