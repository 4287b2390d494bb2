using System.Globalization;

namespace Custodian.Hsm.Tpm;

/// <summary>
/// A file with the highest generation that a change of the keys has taken on this machine. An interrupted change may leave a clone file of
/// keys that the node never uses. The next change takes a higher generation, so that the operator keeps the right file.
/// </summary>
internal static class TakenGeneration
{
    private const string FileName = "tpm-generation";

    /// <summary>Takes the next generation for good.</summary>
    public static int TakeAfter(TpmKeySet present, TpmOptions options)
    {
        var next = Math.Max(present.Generation, Read(options.Folder)) + 1;
        options.ReplaceFile(Path.Combine(options.Folder, FileName), next.ToString(CultureInfo.InvariantCulture));
        return next;
    }

    /// <summary>A warning if a change has begun, and has not reached the key file.</summary>
    public static string[] WarnOfUnfinishedChange(string folder, TpmKeySet? keys) =>
        Read(folder) > keys?.Generation
            ? ["a change of the keys has not ended; if 'custodian keys rotate' or 'retire' was interrupted, run it again"]
            : [];

    private static int Read(string folder)
    {
        var path = Path.Combine(folder, FileName);
        return File.Exists(path) && ushort.TryParse(File.ReadAllText(path), CultureInfo.InvariantCulture, out var taken) ? taken : 0;
    }
}
