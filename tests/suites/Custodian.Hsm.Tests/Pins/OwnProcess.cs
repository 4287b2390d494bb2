using System.Runtime.InteropServices;

namespace Custodian.Hsm.Tests.Pins;

/// <summary>The kernel's settings for this process.</summary>
internal static partial class OwnProcess
{
    private const int GetDumpable = 3;
    private const int SetDumpable = 4;

    /// <summary>Whether its user may dump and trace it.</summary>
    internal static bool MayBeDumped
    {
        get => Control(GetDumpable, 0, 0, 0, 0) != 0;
        set => Assert.Equal(0, Control(SetDumpable, value ? 1U : 0U, 0, 0, 0));
    }

    [LibraryImport("libc", EntryPoint = "prctl")]
    private static partial int Control(int option, nuint second, nuint third, nuint fourth, nuint fifth);
}
