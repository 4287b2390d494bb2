using System.ComponentModel;
using System.Runtime.InteropServices;
using System.Text.Json.Nodes;

namespace Custodian.Benchmarks;

/// <summary>Describes the machine and the software versions of the measurements.</summary>
internal static class Machine
{
    internal static JsonObject ToJson() =>
        new()
        {
            ["processor"] = File.ReadLines("/proc/cpuinfo")
                .FirstOrDefault(l => l.StartsWith("model name", StringComparison.Ordinal))
                ?.Split(": ")[^1],
            ["processors"] = Environment.ProcessorCount,
            ["memory_mb"] = GC.GetGCMemoryInfo().TotalAvailableMemoryBytes >> 20,
            ["system"] = RuntimeInformation.OSDescription,
            ["kernel"] = File.ReadAllText("/proc/sys/kernel/osrelease").Trim(),
        };

    /// <summary>The versions of the runtime and of these Debian packages, if they are installed.</summary>
    internal static JsonObject Versions(params string[] packages)
    {
        JsonObject versions = new() { ["dotnet"] = Environment.Version.ToString() };
        foreach (string package in packages)
        {
            if (Say("dpkg-query", "-W", "-f", "${Version}", package) is { Length: > 0 } version)
            {
                versions[package] = version;
            }
        }

        return versions;
    }

    /// <summary>The output of a program; null if it is missing or fails.</summary>
    internal static string? Say(string program, params string[] arguments) => Answer(program, "", arguments);

    /// <summary>The same for a program with input. Standard error is appended, because some programs write their answer there.</summary>
    internal static string? Answer(string program, string input, params string[] arguments) =>
        Run(program, input, arguments) is var (output, errors) ? output + errors : null;

    /// <summary>The standard output alone.</summary>
    internal static string? Output(string program, string input, params string[] arguments) => Run(program, input, arguments)?.Output;

    private static (string Output, string Errors)? Run(string program, string input, string[] arguments)
    {
        var start = new ProcessStartInfo(program, arguments)
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        try
        {
            using Process process = Process.Start(start)!;
            Task<string> errors = process.StandardError.ReadToEndAsync();
            process.StandardInput.Write(input);
            process.StandardInput.Close();
            string output = process.StandardOutput.ReadToEnd();
            process.WaitForExit();
            return process.ExitCode == 0 ? (output, errors.GetAwaiter().GetResult()) : null;
        }
        catch (Win32Exception)
        {
            return null;
        }
    }
}
