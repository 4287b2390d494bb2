namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>A test that needs programs on the PATH. It is skipped with a reason if one is missing.</summary>
internal sealed class ProgramFactAttribute : FactAttribute
{
    public ProgramFactAttribute(params string[] programs) => Skip = Requirement.MissingOf(programs);
}

/// <inheritdoc cref="ProgramFactAttribute"/>
internal sealed class ProgramTheoryAttribute : TheoryAttribute
{
    public ProgramTheoryAttribute(params string[] programs) => Skip = Requirement.MissingOf(programs);
}

/// <summary>A test with npm's oidc-provider. It is skipped with a reason if Node.js or the package is not installed.</summary>
internal sealed class OidcProviderFactAttribute : FactAttribute
{
    private static readonly bool Present = OidcProvider.IsInstalled && Requirement.MissingOf("node") is null;

    /// <param name="programs">Further programs that the test needs.</param>
    public OidcProviderFactAttribute(params string[] programs) => Skip = Present ? Requirement.MissingOf(programs) : "needs node and npm";
}

internal static class Requirement
{
    /// <summary>Why a test with these programs is skipped; null if all are on the PATH.</summary>
    internal static string? MissingOf(params string[] programs) =>
        programs.All(p => Installed.Find(p) is not null) ? null : $"needs {string.Join(" and ", programs)}";
}
