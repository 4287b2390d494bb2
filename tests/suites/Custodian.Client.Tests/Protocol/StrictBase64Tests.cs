namespace Custodian.Protocol.Tests;

public class StrictBase64Tests
{
    [Theory]
    [InlineData("AA==", new byte[] { 0 })]
    [InlineData("AAE=", new byte[] { 0, 1 })]
    [InlineData("AAEC", new byte[] { 0, 1, 2 })]
    public void Decode_TextAsWritten_GivesItsBytes(string text, byte[] expected) => Assert.Equal(expected, StrictBase64.Decode(text));

    [Theory]
    [InlineData("")]
    [InlineData("AAE")]
    [InlineData("AAEC\r")]
    [InlineData("AA\nEC")]
    [InlineData(" AAEC")]
    [InlineData("    ")]
    [InlineData("AB==")]
    [InlineData("AAF=")]
    [InlineData("AA-_")]
    [InlineData("AA==AAEC")]
    public void Decode_AnotherText_IsRefused(string text) => Assert.Null(StrictBase64.Decode(text));
}
