using System.Security.Cryptography;
using System.Text;
using Microsoft.Win32.SafeHandles;

namespace Custodian.Node.Hsm;

/// <summary>
/// Reads the HSM's PIN from a file that only its owner may read, from the variable CUSTODIAN_PIN, or from systemd's credential
/// 'custodian-pin'. Never from the command line, where every user of the machine could read it.
/// </summary>
/// <remarks>
/// The variable is the weakest of the three. The same user and root can read it in /proc/PID/environ until this class has read it. Then it
/// is erased there, and child processes do not get it. But .NET's copy of the text stays in this process's memory until that memory is
/// reused, and the shell's history or the supervisor's file may still have the PIN.
/// </remarks>
internal static class PinSource
{
    private const string Variable = "CUSTODIAN_PIN";
    private const string Credential = "custodian-pin";
    private const int LongestPin = 255;
    private const UnixFileMode Others = UnixFileMode.GroupRead | UnixFileMode.GroupWrite | UnixFileMode.OtherRead | UnixFileMode.OtherWrite;

    private static ReadOnlySpan<byte> ByteOrderMark => "\uFEFF"u8;

    /// <summary>Whether the variable or the credential has a PIN.</summary>
    internal static bool IsInEnvironment => Environment.GetEnvironmentVariable(Variable) is { Length: > 0 } || CredentialFile is not null;

    /// <summary>If /etc/custodian/pin is missing, the service gets a credential of only a line end. That counts as none.</summary>
    private static string? CredentialFile =>
        Environment.GetEnvironmentVariable("CREDENTIALS_DIRECTORY") is { Length: > 0 } folder
        && new FileInfo(Path.Combine(folder, Credential)) is { Exists: true, Length: > 0 } file
        && !(file.Length == 1 && File.ReadAllBytes(file.FullName) is [(byte)'\n'])
            ? file.FullName
            : null;

    /// <summary>The PIN in pinned memory; the caller disposes it.</summary>
    /// <exception cref="OperatorException">There is no PIN, or it is not kept safely.</exception>
    internal static HsmPin Read(string? pinFile)
    {
        if (pinFile is not null)
        {
            return ReadFile(pinFile, checkMode: true);
        }

        if (Environment.GetEnvironmentVariable(Variable) is { Length: > 0 } text)
        {
            Environment.SetEnvironmentVariable(Variable, null);
            NativeEnvironment.Erase([.. Encoding.ASCII.GetBytes(Variable), 0]);
            byte[] bytes = GC.AllocateArray<byte>(Encoding.UTF8.GetByteCount(text), pinned: true);
            return Pin(bytes, Encoding.UTF8.GetBytes(text, bytes));
        }

        if (CredentialFile is { } credential)
        {
            return ReadFile(credential, checkMode: false);
        }

        throw new OperatorException(
            $"no PIN for the HSM: name a file as hsm:pin_file, set {Variable}, or load the systemd credential '{Credential}'"
                + " (in the Debian package, /etc/custodian/pin); on a TPM, 'custodian keys import' makes a new PIN"
        );
    }

    private static HsmPin ReadFile(string path, bool checkMode)
    {
        if (checkMode && (File.GetUnixFileMode(path) & Others) != 0)
        {
            throw new OperatorException($"others may read the PIN in {path}; run: chmod 600 {path}");
        }

        // Into memory that the collector does not copy, past every buffer; a byte more than a mark, a PIN and its line end may have.
        byte[] room = GC.AllocateArray<byte>(ByteOrderMark.Length + LongestPin + 3, pinned: true);
        using SafeFileHandle file = File.OpenHandle(path);
        int length = 0;
        while (length < room.Length && RandomAccess.Read(file, room.AsSpan(length), length) is > 0 and int read)
        {
            length += read;
        }

        return Pin(room, length);
    }

    private static HsmPin Pin(byte[] raw, int length)
    {
        try
        {
            return new HsmPin(Line(raw.AsSpan(0, length)));
        }
        finally
        {
            CryptographicOperations.ZeroMemory(raw);
        }
    }

    /// <summary>
    /// The PIN without the byte order mark and the line end that a text editor adds. Other text that cannot be a PIN is refused here,
    /// before it costs one of the token's tries. Only one mark is removed. So if a token was made with a PIN that begins with a mark, a
    /// file with two marks opens it.
    /// </summary>
    private static ReadOnlySpan<byte> Line(ReadOnlySpan<byte> content)
    {
        if (content is [0xFF, 0xFE, ..] or [0xFE, 0xFF, ..])
        {
            throw new OperatorException("the HSM's PIN is saved as UTF-16; save it as UTF-8");
        }

        ReadOnlySpan<byte> line = (content.StartsWith(ByteOrderMark) ? content[ByteOrderMark.Length..] : content).TrimEnd("\r\n"u8);
        return !line.IsEmpty && line.Length <= LongestPin && line.IndexOfAny("\r\n"u8) < 0
            ? line
            : throw new OperatorException($"the HSM's PIN must be 1 to {LongestPin} bytes on one line");
    }
}
