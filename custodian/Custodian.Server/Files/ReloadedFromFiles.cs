using System.Collections.Immutable;
using System.Security.Cryptography;

namespace Custodian.Server.Files;

/// <summary>
/// A value made from files. If their content has changed, the next read makes a new value, so operators need no restart. If that fails, the
/// last good value stays in use. Thread-safe.
/// </summary>
/// <remarks>
/// Compares the content, and not the time and length. The time of a symbolic link does not change with its target, and new content is often
/// as long as the old. Reading a small file takes about 10 µs. Only a digest is kept, since a file may hold a private key.
/// </remarks>
/// <param name="parse">Makes the value from the contents of the files, in their order.</param>
/// <param name="initial">The value until there is a good one.</param>
/// <param name="report">Gets the reason if the files give no value; once for each content.</param>
internal sealed class ReloadedFromFiles<T>(ImmutableArray<string> paths, Func<byte[][], T> parse, T initial, Action<Exception> report)
    where T : class
{
    /// <summary>How long a caller waits while another one reads the files. They may be on a network folder whose server is gone.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(1);

    private static readonly byte[] Unreadable = [];

    private readonly Lock _gate = new();
    private byte[]? _seen;
    private volatile T _value = initial;
    private volatile bool _hangs;

    /// <summary>The value for the present content. If the files cannot be read, the last good value.</summary>
    internal T Read()
    {
        // Only one thread reads at a time. Otherwise an older content could replace a newer one, and bring back a withdrawn key.
        if (_gate.TryEnter(_hangs ? TimeSpan.Zero : Patience))
        {
            try
            {
                Look();
                _hangs = false;
            }
            finally
            {
                _gate.Exit();
            }
        }
        else if (!_hangs)
        {
            _hangs = true;
            report(new IOException($"reading {string.Join(" and ", paths)} takes longer than {Patience.TotalSeconds:0} s"));
        }

        return _value;
    }

    private void Look()
    {
        try
        {
            Update([.. paths.Select(File.ReadAllBytes)]);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            if (IsNew(Unreadable))
            {
                report(failure);
            }
        }
    }

    private void Update(byte[][] contents)
    {
        try
        {
            if (IsNew([.. contents.SelectMany(SHA256.HashData)]))
            {
                _value = parse(contents);
            }
        }
        catch (Exception failure)
        {
            report(failure);
        }
        finally
        {
            Array.ForEach(contents, content => CryptographicOperations.ZeroMemory(content));
        }
    }

    private bool IsNew(byte[] state)
    {
        bool isNew = _seen is null || !_seen.AsSpan().SequenceEqual(state);
        _seen = state;
        return isNew;
    }
}
