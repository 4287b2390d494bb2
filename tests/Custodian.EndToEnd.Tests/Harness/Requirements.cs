using System.Diagnostics;

namespace Custodian.EndToEnd.Tests.Harness;

/// <summary>A test that needs programs on the PATH. It is skipped with a reason if one is missing.</summary>
internal sealed class ProgramFactAttribute : FactAttribute
{
    public ProgramFactAttribute(params string[] programs) => Skip = Requirement.MissingOf(programs);
}

/// <summary>
/// A test with npm's oidc-provider. It is skipped with a reason if Node.js is missing or npm cannot download the package.
/// </summary>
internal sealed class OidcProviderFactAttribute : FactAttribute
{
    private static readonly string? Missing = Requirement.MissingOf("node", "npm")
        ?? (IsPublished() ? null : $"needs a registry where npm finds {OidcProvider.Package}");

    /// <param name="programs">Further programs that the test needs.</param>
    public OidcProviderFactAttribute(params string[] programs) => Skip = Missing ?? Requirement.MissingOf(programs);

    // If the registry cannot be reached, npm retries for minutes. So this check has its own time limit.
    private static bool IsPublished() =>
        Requirement.RunsWithin(
            TimeSpan.FromSeconds(20),
            "/bin/sh",
            "-c",
            $"exec npm view {OidcProvider.Package} version --fetch-retries=0 --fetch-timeout=15000"
        );
}

internal static class Requirement
{
    /// <summary>Why a test with these programs is skipped; null if all are on the PATH.</summary>
    internal static string? MissingOf(params string[] programs) =>
        programs.All(p => Runs("/bin/sh", "-c", $"command -v {p}")) ? null : $"needs {string.Join(" and ", programs)}";

    internal static bool Runs(string program, params string[] arguments) => RunsWithin(TimeSpan.FromMinutes(1), program, arguments);

    /// <summary>Whether a program exists and succeeds in time. If it takes too long, it is killed.</summary>
    internal static bool RunsWithin(TimeSpan patience, string program, params string[] arguments)
    {
        if (!File.Exists(program))
        {
            return false;
        }

        using Process process = Process.Start(
            new ProcessStartInfo(program, arguments) { RedirectStandardOutput = true, RedirectStandardError = true }
        )!;
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
        if (process.WaitForExit(patience))
        {
            return process.ExitCode == 0;
        }

        process.Kill(entireProcessTree: true);
        return false;
    }
}
