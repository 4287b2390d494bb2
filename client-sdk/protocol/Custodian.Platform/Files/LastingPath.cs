namespace Custodian.Platform;

/// <summary>
/// Decides whether a program may remember a path. A shell gives <c>/dev/fd/63</c> for <c>&lt;(command)</c>. In the next process, that path
/// leads to another file, such as one of the program's own libraries.
/// </summary>
internal static class LastingPath
{
    /// <summary>Linux follows no more links than this.</summary>
    private const int MostLinks = 40;

    /// <summary>The full path; null if it has a meaning only in this process, as <c>/dev/stdin</c> has.</summary>
    internal static string? Of(string path)
    {
        string full = Path.GetFullPath(path);
        string step = full;
        for (int links = 0; links < MostLinks && !IsOfProcess(step) && new FileInfo(step).LinkTarget is { } target; links++)
        {
            step = Path.GetFullPath(target, Path.GetDirectoryName(step)!);
        }

        return IsOfProcess(step) ? null : full;
    }

    private static bool IsOfProcess(string path) => path.Split('/') is ["", "dev", "fd", ..] or ["", "proc", ..];
}
