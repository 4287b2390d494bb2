namespace Custodian.Platform;

/// <summary>How many bytes a device reads of a file or of a command's output. docs/custody/rare-cases.md lists the limits.</summary>
internal enum ReadLimit
{
    /// <summary>Settings, cards, certificates, keys and tokens.</summary>
    Small = 1 << 20,

    /// <summary>A file that holds several small ones, such as a recovery kit, or a note that grows with use.</summary>
    Medium = 16 << 20,

    /// <summary>The evidence that <c>custody history --save</c> writes.</summary>
    History = 64 << 20,

    /// <summary>The web app, the browser extension, and each file in them.</summary>
    Package = 128 << 20,

    /// <summary>All that a device knows of a vault. A string could not hold more.</summary>
    VaultState = 1024 << 20,
}

/// <summary>A file or a command's output is past its <see cref="ReadLimit"/>. The message names both.</summary>
internal sealed class TooLargeException(string name, int mostBytes) : IOException($"{name}{Phrase}{mostBytes >> 20} MiB")
{
    internal const string Phrase = " is larger than ";

    internal static void ThrowIfPast(string name, long length, int mostBytes)
    {
        if (length > mostBytes)
        {
            throw new TooLargeException(name, mostBytes);
        }
    }
}
