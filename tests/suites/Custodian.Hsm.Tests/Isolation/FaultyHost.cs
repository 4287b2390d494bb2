using System.Buffers.Binary;
using System.Globalization;
using Custodian.Hsm.Frames;
using Custodian.Hsm.Isolation.Host;

namespace Custodian.Hsm.Tests.Isolation;

/// <summary>The real host with the real module, but with one fault in its output.</summary>
internal static class FaultyHost
{
    /// <summary>The limit in bytes for a process that grows or leaks.</summary>
    internal const long MemoryLimit = 256L << 20;

    /// <summary>The memory in bytes that a leaking process reaches: well over its limit.</summary>
    internal const long Leaked = 280L << 20;

    /// <summary>The memory in bytes that a growing process reaches: a little over three quarters of its limit.</summary>
    internal const long Grown = 205L << 20;

    /// <summary>The suffix of the file in which a host counts its frames. The marker's name comes before it.</summary>
    internal const string Count = ".frames";

    internal static int Run(HostFaultKind fault, string marker) =>
        FirstHost.Run(marker, (input, output) => new HostLoop(input, new FaultyOutput(output, fault, marker + Count), Console.Error).Run());

    /// <summary>Passes the first frames on, then replaces one by the fault.</summary>
    private sealed class FaultyOutput(Stream output, HostFaultKind fault, string count) : MemoryStream
    {
        // The first frame reports that the host is ready. Four good answers follow, then the fault.
        private const int Faulty = 6;
        private readonly List<byte[]> taken = [];
        private int frames;

        public override void Write(ReadOnlySpan<byte> buffer)
        {
            if (++frames == Faulty)
            {
                Fail(buffer.ToArray());
            }
            else if (fault is HostFaultKind.Counted)
            {
                Counted(buffer);
            }
            else if (frames < Faulty || fault is HostFaultKind.Silence or HostFaultKind.Grow)
            {
                output.Write(buffer);
            }
        }

        private void Fail(byte[] frame)
        {
            switch (fault)
            {
                case HostFaultKind.Truncated:
                    output.Write(frame.AsSpan(0, frame.Length / 2));
                    HostProcess.ExitAtOnce(0);
                    break;
                case HostFaultKind.Oversized:
                    WriteLength(frame, FrameFormat.MaxSize - FrameFormat.LengthSize + 1);
                    break;
                case HostFaultKind.Undersized:
                    WriteLength(frame, FrameFormat.HeadSize - FrameFormat.LengthSize - 1);
                    break;
                case HostFaultKind.Garbage:
                    Array.Fill(frame, (byte)0xA5);
                    output.Write(frame);
                    break;
                case HostFaultKind.UnknownId:
                    BinaryPrimitives.WriteUInt64BigEndian(frame.AsSpan(FrameFormat.LengthSize + 1), ulong.MaxValue);
                    output.Write(frame);
                    break;
                case HostFaultKind.Request:
                    frame[FrameFormat.LengthSize] = (byte)FrameKind.Evaluate;
                    output.Write(frame);
                    break;
                case HostFaultKind.TrailingByte:
                    WriteLength([.. frame, 0], frame.Length + 1 - FrameFormat.LengthSize);
                    break;
                case HostFaultKind.WrongFields:
                    WriteLength(frame[..^8], frame.Length - 8 - FrameFormat.LengthSize);
                    break;
                case HostFaultKind.Twice:
                    output.Write(frame);
                    output.Write(frame);
                    break;
                case HostFaultKind.Abort:
                    Environment.FailFast(null);
                    break;
                case HostFaultKind.Exit:
                    HostProcess.ExitAtOnce(0);
                    break;
                case HostFaultKind.Leak:
                    Take(Leaked);
                    break;
                case HostFaultKind.Counted:
                    Counted(frame);
                    break;
                case HostFaultKind.Grow:
                    Take(Grown);
                    output.Write(frame);
                    break;
                case HostFaultKind.Silence:
                default:
                    break;
            }
        }

        // The count is written first: when a test has the answer, the count already includes it.
        private void Counted(ReadOnlySpan<byte> frame)
        {
            File.WriteAllText(count, frames.ToString(CultureInfo.InvariantCulture));
            output.Write(frame);
        }

        private void WriteLength(byte[] frame, int length)
        {
            BinaryPrimitives.WriteUInt32BigEndian(frame, (uint)length);
            output.Write(frame);
        }

        // Writes to the memory, so that it is resident, and keeps it.
        private void Take(long resident)
        {
            while (Environment.WorkingSet < resident)
            {
                var piece = new byte[4 << 20];
                Array.Fill(piece, (byte)1);
                taken.Add(piece);
                Thread.Yield();
            }
        }
    }
}
