using System.Text;
using Custodian.Client.Files;

namespace Custodian.Client;

/// <summary>
/// Remembers tries in a file of this device: a line of 64 hexadecimal digits for each. Several processes may use one file. Thread-safe.
/// </summary>
/// <remarks>
/// A crash in the middle of a line spoils no other: only the last 64 characters of a line count. A file of the same name with <c>.lock</c>
/// at the end keeps other processes from writing at the same moment.
/// </remarks>
public sealed class FileAttemptStore : IAttemptStore
{
    private const int DigitsOfDigest = 64;
    private const int Most = 4096;

    private readonly Lock _lock = new();
    private readonly string _path;
    private readonly HashSet<string> _known = [];
    private long _read;

    /// <summary>Names the file. It and its folder are made with the first try.</summary>
    /// <exception cref="ArgumentException">The name is empty.</exception>
    public FileAttemptStore(string path)
    {
        ArgumentException.ThrowIfNullOrEmpty(path);
        _path = Path.GetFullPath(path);
    }

    /// <inheritdoc/>
    /// <exception cref="IOException">The file cannot be written.</exception>
    public void Add(ReadOnlySpan<byte> digest)
    {
        string line = Convert.ToHexStringLower(digest) + "\n";
        lock (_lock)
        {
            OwnerFile.MakeFolder(Path.GetDirectoryName(_path)!);
            using FileStream alone = LockFile();
            if (new FileInfo(_path) is { Exists: true, Length: > Most * (DigitsOfDigest + 1) })
            {
                Shorten();
            }

            SharedFile.Retry(() => Append(line));
        }
    }

    /// <inheritdoc/>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public bool Contains(ReadOnlySpan<byte> digest)
    {
        lock (_lock)
        {
            FileInfo file = new(_path);
            if (file.Exists && file.Length != _read)
            {
                _read = file.Length;
                _known.Clear();
                _known.UnionWith(Digests());
            }

            return _known.Contains(Convert.ToHexStringLower(digest));
        }
    }

    /// <summary>Waits until no other process writes. Each writes one line.</summary>
    private FileStream LockFile()
    {
        FileStream? file = null;
        SpinWait.SpinUntil(() => (file = OwnerFile.TryLock($"{_path}.lock")) is not null);
        return file!;
    }

    private void Append(string line)
    {
        using FileStream file = PrivateAccess.OpenWrite(_path, FileMode.OpenOrCreate, FileShare.ReadWrite);
        file.Seek(0, SeekOrigin.End);
        file.Write(Encoding.ASCII.GetBytes(line));
    }

    private IEnumerable<string> Digests() =>
        SharedFile
            .ReadText(_path, ReadLimit.Medium)
            .Split('\r', '\n')
            .Where(line => line.Length >= DigitsOfDigest)
            .Select(line => line[^DigitsOfDigest..]);

    private void Shorten()
    {
        string lines = string.Concat(Digests().TakeLast(Most / 2).Select(digest => digest + "\n"));
        OwnerFile.Replace(_path, $"{_path}.part", Encoding.ASCII.GetBytes(lines));
    }
}
