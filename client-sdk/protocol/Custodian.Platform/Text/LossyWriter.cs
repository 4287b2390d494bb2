using System.Text;

namespace Custodian.Platform;

/// <summary>Drops the text that it cannot write. A log on a full disk must not stop a command in the middle of its work.</summary>
internal sealed class LossyWriter(TextWriter writer) : TextWriter
{
    public override Encoding Encoding => writer.Encoding;

    public override void Write(char value) => Write(value.ToString());

    public override void WriteLine(string? value) => Write(value + NewLine);

    public override void Write(string? value)
    {
        try
        {
            writer.Write(value);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The exit status still tells how the command has ended.
        }
    }
}
