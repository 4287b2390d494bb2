namespace Custodian.Testing;

/// <summary>
/// The files of Debian packages that tests use. A test finds only what its tier installs, even if this machine has more. For programs,
/// <c>tests/run.sh</c> sets the PATH. For other files, it sets <c>TESTS_FILES</c>. Without that variable, every file counts.
/// </summary>
internal static class Installed
{
    private static readonly string[]? OfTier = Environment.GetEnvironmentVariable("TESTS_FILES")?.Split(':');

    /// <summary>Whether a file or folder is there, and this tier installs it.</summary>
    internal static bool Has(string path) => Path.Exists(path) && (OfTier is null || OfTier.Contains(path));

    /// <summary>The path of a file in the first folder of the PATH that has it; null if there is none.</summary>
    internal static string? Find(string name) =>
        (Environment.GetEnvironmentVariable("PATH") ?? "")
            .Split(':')
            .Select(folder => Path.Combine(folder, name))
            .FirstOrDefault(File.Exists);

    /// <summary>Returns the path of a file that the test needs.</summary>
    /// <exception cref="FileNotFoundException">This tier does not install it.</exception>
    internal static string Require(string path) =>
        Has(path)
            ? path
            : throw new FileNotFoundException($"this test needs {path}; tests/lib/tools.sh must install it for the test's tier");
}
