using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace Custodian.Cli;

/// <summary>
/// Standard output on Unix. The stream of .NET reports success if nobody reads the pipe any more. A script would then see the exit
/// status 0, although its key or file has not arrived.
/// </summary>
internal sealed class StandardOutput : Stream
{
    private const int Descriptor = 1;
    private const int Interrupted = 4;

    /// <summary>If the parent process has closed it, .NET uses the descriptor's number for something else.</summary>
    private readonly bool _isOpen = Libc.IsInherited(Descriptor);

    public override bool CanRead => false;

    public override bool CanSeek => false;

    public override bool CanWrite => true;

    public override long Length => throw new NotSupportedException();

    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    public override void Write(ReadOnlySpan<byte> buffer)
    {
        while (!buffer.IsEmpty)
        {
            nint written = _isOpen ? Libc.Write(Descriptor, buffer, buffer.Length) : throw new IOException("it is closed");
            int error = Marshal.GetLastPInvokeError();
            if (written >= 0)
            {
                buffer = buffer[(int)written..];
            }
            else if (error == Interrupted || error == Libc.WouldBlock)
            {
                // The parent process may have made the pipe non-blocking.
                Libc.WaitUntilWritable(Descriptor);
            }
            else
            {
                throw new IOException(Marshal.GetPInvokeErrorMessage(error));
            }
        }
    }

    public override void Write(byte[] buffer, int offset, int count) => Write(buffer.AsSpan(offset, count));

    /// <summary>The shell may have redirected it to a file, as in <c>custody recover --out - &gt; key.pem</c>.</summary>
    public override void Flush()
    {
        if (_isOpen)
        {
            using SafeFileHandle output = new(Descriptor, ownsHandle: false);
            DiskSync.File(output, "standard output");
        }
    }

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();
}
