namespace Custodian.Platform;

/// <summary>
/// Reads, renames and deletes files that other programs may have open, such as a virus scanner, a sync client or an editor. On Windows,
/// the plain calls fail then, so <c>BannedSymbols.Files.txt</c> forbids them on devices.
/// </summary>
[SuppressMessage("ApiDesign", "RS0030:Do not use banned APIs", Justification = "the one place that renames and deletes")]
internal static class SharedFile
{
    private const int AccessDenied = unchecked((int)0x80070005);
    private const int SharingViolation = unchecked((int)0x80070020);

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    /// <summary>Opens a file that another program may be writing. The stream has no buffer, so it keeps no copy of a secret.</summary>
    internal static FileStream OpenRead(string path) =>
        new(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete, bufferSize: 0, FileOptions.SequentialScan);

    /// <exception cref="TooLargeException">The file is past the limit. The same holds for the other readers.</exception>
    internal static string ReadText(string path, ReadLimit limit) => Read(path, limit, content => content.ToText());

    internal static async Task<string> ReadTextAsync(string path, ReadLimit limit, CancellationToken cancellation)
    {
        using FileStream file = OpenRead(path);
        return await LimitedBuffer.ReadTextAsync(file, path, limit, cancellation).ConfigureAwait(false);
    }

    internal static byte[] ReadBytes(string path, ReadLimit limit) => Read(path, limit, content => content.ToArray());

    internal static void Move(string from, string to, bool overwrite = false) => Retry(() => File.Move(from, to, overwrite));

    internal static void Delete(string path) => Retry(() => File.Delete(path));

    /// <summary>Whether another program may have the file open. For a replacement, Windows only says that access is denied.</summary>
    internal static bool MayBeHeld(Exception error) => OperatingSystem.IsWindows() && error.HResult is (AccessDenied or SharingViolation);

    /// <summary>Repeats a change for some seconds while another program has the file open. Windows has no way to wait for that.</summary>
    internal static void Retry(Action change)
    {
        if (!SpinWait.SpinUntil(TryChange, Patience))
        {
            change();
        }

        bool TryChange()
        {
            try
            {
                change();
                return true;
            }
            catch (Exception error) when (MayBeHeld(error))
            {
                return false;
            }
        }
    }

    private static T Read<T>(string path, ReadLimit limit, Func<LimitedBuffer, T> convert)
    {
        using FileStream file = OpenRead(path);
        using var content = LimitedBuffer.For(file, path, limit);
        file.CopyTo(content);
        return convert(content);
    }
}
