using System.Globalization;

namespace Custodian.Hsm.Tests.Isolation;

/// <summary>The resident memory of a process, as the kernel counts it.</summary>
internal static class ResidentMemory
{
    /// <summary>In bytes; 0 if the process has ended.</summary>
    internal static long Of(int processId)
    {
        try
        {
            var pages = long.Parse(File.ReadAllText($"/proc/{processId}/statm").Split(' ')[1], CultureInfo.InvariantCulture);
            return pages * Environment.SystemPageSize;
        }
        catch (IOException)
        {
            return 0;
        }
    }
}
