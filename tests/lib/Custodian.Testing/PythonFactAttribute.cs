using System.Diagnostics;
using System.Runtime.CompilerServices;

namespace Custodian.Testing;

/// <summary>A test that needs Debian's Python with its packages. It is skipped with a reason if one is missing.</summary>
internal sealed class PythonFactAttribute : FactAttribute
{
    /// <summary>Debian's interpreter. Another one on the PATH does not find Debian's packages.</summary>
    internal static string Python => Installed.Require("/usr/bin/python3");

    private static readonly string[] Packages = ["grpc", "cryptography", "argon2"];

    public PythonFactAttribute([CallerFilePath] string? file = null, [CallerLineNumber] int line = -1)
        : base(file, line) =>
        Skip = Packages.All(package => Installed.Has($"/usr/lib/python3/dist-packages/{package}"))
            ? null
            : "needs python3-grpcio, python3-cryptography and python3-argon2";
}

/// <summary>The scripts in <c>tests/python</c>.</summary>
internal static class PythonScript
{
    /// <summary>Runs a script, which must succeed.</summary>
    internal static void Run(string name, params string[] arguments)
    {
        ProcessStartInfo start = new(PythonFactAttribute.Python, [Repository.PathOf($"tests/python/{name}"), .. arguments])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        using Process python = Process.Start(start)!;
        Task<string> errors = python.StandardError.ReadToEndAsync();
        string output = python.StandardOutput.ReadToEnd();
        python.WaitForExit();
        Assert.True(python.ExitCode == 0, output + errors.Result);
    }
}
