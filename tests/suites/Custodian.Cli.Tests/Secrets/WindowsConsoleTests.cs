using Custodian.Cli.Secrets;

namespace Custodian.Cli.Tests.Secrets;

public sealed class WindowsConsoleTests
{
    [Theory]
    [InlineData("secret\r", "secret")]
    [InlineData("secrxx\b\bet\r", "secret")]
    [InlineData("\b\ba\r", "a")]
    [InlineData("grün 🔑🔑\b\r", "grün 🔑")]
    [InlineData("arrow\0s\r", "arrows")]
    [InlineData("wrong\esecret\r", "secret")]
    [InlineData("paste\x16\r", "paste")]
    [InlineData("two\twords\r", "two\twords")]
    public void ReadHidden_KeysUpToEnter_AreTheLine(string keys, string line)
    {
        byte[] buffer = new byte[100];

        int length = WindowsConsole.ReadHidden(Keys(keys), buffer);

        Assert.Equal(line, Encoding.UTF8.GetString(buffer, 0, length));
    }

    [Fact]
    public void ReadHidden_LineLongerThanTheBuffer_FillsIt() =>
        Assert.Equal(10, WindowsConsole.ReadHidden(Keys(new string('ü', 20) + "\r"), new byte[10]));

    private static Func<ConsoleKeyInfo> Keys(string text)
    {
        int next = 0;
        return () =>
        {
            char key = text[next++];
            ConsoleKey name =
                key == '\r' ? ConsoleKey.Enter
                : key == '\b' ? ConsoleKey.Backspace
                : key == '\0' ? ConsoleKey.LeftArrow
                : key == '\e' ? ConsoleKey.Escape
                : ConsoleKey.A;
            return new ConsoleKeyInfo(key, name, shift: false, alt: false, control: false);
        };
    }
}
