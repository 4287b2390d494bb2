using System.Runtime.CompilerServices;

namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>A test that needs a program on the PATH. It is skipped with a reason if that is missing.</summary>
internal sealed class ProgramFactAttribute : FactAttribute
{
    public ProgramFactAttribute(string program, [CallerFilePath] string? file = null, [CallerLineNumber] int line = -1)
        : base(file, line) => Skip = Requirement.MissingOf(program);
}

/// <inheritdoc cref="ProgramFactAttribute"/>
internal sealed class ProgramTheoryAttribute : TheoryAttribute
{
    public ProgramTheoryAttribute(string program, [CallerFilePath] string? file = null, [CallerLineNumber] int line = -1)
        : base(file, line) => Skip = Requirement.MissingOf(program);
}

/// <summary>A test with npm's oidc-provider. It is skipped with a reason if Node.js or the package is not installed.</summary>
internal sealed class OidcProviderFactAttribute : FactAttribute
{
    private static readonly bool Present = OidcProvider.IsInstalled && Requirement.MissingOf("node") is null;

    /// <param name="program">A further program that the test needs.</param>
    public OidcProviderFactAttribute(string program = "node", [CallerFilePath] string? file = null, [CallerLineNumber] int line = -1)
        : base(file, line) => Skip = Present ? Requirement.MissingOf(program) : "needs node and npm";
}

internal static class Requirement
{
    /// <summary>Why a test with this program is skipped; null if it is on the PATH.</summary>
    internal static string? MissingOf(string program) => Installed.Find(program) is null ? $"needs {program}" : null;
}
