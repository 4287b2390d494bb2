using System.ComponentModel;
using System.Diagnostics;

namespace Custodian.Cli;

/// <summary>The system's browser.</summary>
internal static class Browser
{
    /// <summary>Opens a page. False if the system has no program for that.</summary>
    internal static bool TryOpen(Uri address)
    {
        // The browser's own output would stand between our lines.
        ProcessStartInfo start = OperatingSystem.IsWindows()
            ? new(address.AbsoluteUri) { UseShellExecute = true }
            : new(OperatingSystem.IsMacOS() ? "open" : "xdg-open", [address.AbsoluteUri])
            {
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            };
        try
        {
            Process.Start(start)?.Dispose();
            return true;
        }
        catch (Win32Exception)
        {
            return false;
        }
    }
}
