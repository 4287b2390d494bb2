using System.Reflection;

namespace Custodian.Testing;

/// <summary>The repository from which the tests were built. Some tests check its pages and scripts.</summary>
internal static class Repository
{
    internal static string Root { get; } =
        typeof(Repository).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>().Single(a => a.Key == "RepositoryRoot").Value!;

    internal static string PathOf(string name) => Path.Combine(Root, name);

    internal static string Read(string name) => File.ReadAllText(PathOf(name));
}
