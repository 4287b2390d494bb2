using Custodian.Cli.Secrets;

namespace Custodian.Cli.Tests.Secrets;

/// <summary>The stage <c>platforms</c> types at a console. These tests add what Wine's console cannot be made to do.</summary>
public sealed class TypedInputTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(1023)]
    [InlineData(5000)]
    public void Read_PairOfSurrogatesAnywhere_GivesUtf8UpToControlZ(int before)
    {
        string text = new string('€', before) + "😀 fünf\r\n";
        using TypedInput input = new(new MemoryStream(Encoding.Unicode.GetBytes(text + "\u001aignored\r\n")));
        using MemoryStream read = new();

        input.CopyTo(read, bufferSize: 7);

        Assert.Equal(Encoding.UTF8.GetBytes(text), read.ToArray());
    }

    [Fact]
    public void Read_InterruptedByControlC_DoesNotEndTheText()
    {
        using TypedInput input = new(new MemoryStream(Encoding.Unicode.GetBytes("half of it\r\n")));

        Assert.Throws<OperationCanceledException>(() => input.CopyTo(Stream.Null));
    }
}
