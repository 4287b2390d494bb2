using System.Runtime.InteropServices;
using Custodian.Node.Hsm;
using Custodian.Server;

namespace Custodian.Node.Tests.Host;

public sealed partial class PinSourceTests : IDisposable
{
    private const string Variable = "CUSTODIAN_PIN";
    private const string Credentials = "CREDENTIALS_DIRECTORY";
    private const UnixFileMode Owner = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    private readonly string _folder = Directory.CreateTempSubdirectory("custodian-pin-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData("user-pin-1234")]
    [InlineData("user-pin-1234\n")]
    [InlineData("user-pin-1234\r\n")]
    [InlineData("\uFEFFuser-pin-1234\r\n")]
    [InlineData("\uFEFFuser-pin-1234\n\n")]
    public void Read_FileOfItsOwnersAlone_GivesItsOneLine(string text)
    {
        using HsmPin pin = PinSource.Read(Write("pin", text, Owner));
        Assert.Equal("[secret]", pin.ToString());
        using HsmPin same = PinSource.Read(Write("same", "user-pin-1234", UnixFileMode.UserRead));
        Assert.Equal(BytesOf(same), BytesOf(pin));
    }

    /// <summary>The token would count each of these as a wrong PIN, so they must be refused earlier.</summary>
    [Theory]
    [InlineData("user-pin-1234\n# the node's PIN\n")]
    [InlineData("\uFEFF\r\n")]
    public void Read_TextThatIsNoPin_IsRefusedWithoutATryOfTheToken(string text)
    {
        string message = Assert.Throws<OperatorException>(() => PinSource.Read(Write("pin", text, Owner))).Message;
        Assert.Equal("the HSM's PIN must be 1 to 255 bytes on one line", message);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Read_Utf16_IsRefusedWithWhatToDo(bool bigEndian)
    {
        string file = Write("pin", "", Owner);
        File.WriteAllText(file, "1234\r\n", new UnicodeEncoding(bigEndian, byteOrderMark: true));
        Assert.Contains("save it as UTF-8", Assert.Throws<OperatorException>(() => PinSource.Read(file)).Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(UnixFileMode.GroupRead)]
    [InlineData(UnixFileMode.GroupWrite)]
    [InlineData(UnixFileMode.OtherRead)]
    [InlineData(UnixFileMode.OtherWrite)]
    public void Read_FileThatOthersMayReadOrWrite_IsRefusedWithWhatToDoAndWithoutThePin(UnixFileMode others)
    {
        string file = Write("pin", "user-pin-1234", Owner | others);
        string message = Assert.Throws<OperatorException>(() => PinSource.Read(file)).Message;
        Assert.Equal($"others may read the PIN in {file}; run: chmod 600 {file}", message);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(256)]
    [InlineData(100_000)]
    public void Read_FileOfAnotherLength_IsRefusedWithoutThePin(int length)
    {
        string message = Assert.Throws<OperatorException>(() => PinSource.Read(Write("pin", new string('7', length), Owner))).Message;
        Assert.DoesNotContain("77", message, StringComparison.Ordinal);
    }

    [Fact]
    public void Read_LongestPin_IsTaken()
    {
        using HsmPin pin = PinSource.Read(Write("pin", "\uFEFF" + new string('7', 255) + "\r\n", Owner));
        Assert.Equal(255, LengthOf(pin));
    }

    [Fact]
    public void Read_SystemdCredential_IsTakenWhereNoFileIsNamed()
    {
        // systemd sets the mode of credentials. They are in a file system that only the unit sees.
        Write("custodian-pin", "user-pin-1234", Owner | UnixFileMode.GroupRead);
        Environment.SetEnvironmentVariable(Credentials, _folder);
        try
        {
            using HsmPin pin = PinSource.Read(pinFile: null);
            Assert.Equal(13, LengthOf(pin));

            // The unit gives a lone line end to a node that has no PIN.
            Write("custodian-pin", "\n", Owner);
            Assert.False(PinSource.IsInEnvironment);
            Write("custodian-pin", "7", Owner);
            Assert.True(PinSource.IsInEnvironment);
        }
        finally
        {
            Environment.SetEnvironmentVariable(Credentials, null);
        }
    }

    [Fact]
    public void Read_Variable_IsGoneFromBothEnvironmentsAndItsTextIsWiped()
    {
        Environment.SetEnvironmentVariable(Variable, "user-pin-1234");
        Assert.Equal(0, SetNative(Variable, "user-pin-1234", 1));
        nint text = GetNative(Variable);
        using HsmPin pin = PinSource.Read(pinFile: null);
        Assert.Null(Environment.GetEnvironmentVariable(Variable));
        Assert.Equal(0, GetNative(Variable));
        byte[] left = new byte[13];
        Marshal.Copy(text, left, 0, left.Length);
        Assert.DoesNotContain("pin", Encoding.Latin1.GetString(left), StringComparison.Ordinal);
    }

    [Fact]
    public void Read_NoPinAnywhere_NamesEveryPlace()
    {
        string message = Assert.Throws<OperatorException>(() => PinSource.Read(pinFile: null)).Message;
        Assert.Contains("hsm:pin_file", message, StringComparison.Ordinal);
        Assert.Contains(Variable, message, StringComparison.Ordinal);
    }

    [LibraryImport("libc", EntryPoint = "setenv", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int SetNative(string name, string value, int overwrite);

    [LibraryImport("libc", EntryPoint = "getenv", StringMarshalling = StringMarshalling.Utf8)]
    private static partial nint GetNative(string name);

    /// <summary>The length that the module gets.</summary>
    [System.Runtime.CompilerServices.UnsafeAccessor(System.Runtime.CompilerServices.UnsafeAccessorKind.Field, Name = "length")]
    private static extern ref int LengthOf(HsmPin pin);

    [System.Runtime.CompilerServices.UnsafeAccessor(System.Runtime.CompilerServices.UnsafeAccessorKind.Method, Name = "get_Bytes")]
    private static extern ReadOnlySpan<byte> BytesInPlace(HsmPin pin);

    private static byte[] BytesOf(HsmPin pin) => BytesInPlace(pin).ToArray();

    private string Write(string name, string text, UnixFileMode mode)
    {
        string file = Path.Combine(_folder, name);
        File.WriteAllText(file, text);
        File.SetUnixFileMode(file, mode);
        return file;
    }
}
