using System.Buffers;
using Custodian.Vault.Protocol.Wire;
using Custodian.Vault.Transport;
using Google.Protobuf;

namespace Custodian.Vault.Tests.Client;

/// <summary>A device reads the messages of a download as protobuf does.</summary>
public sealed class DownloadPartTests
{
    [Theory]
    [InlineData("")]
    [InlineData("1200")]
    [InlineData("1203010203")]
    [InlineData("128300010203")] // a length with a needless byte
    [InlineData("12010112020203")] // data twice
    [InlineData("1201017801")] // data, and a field of a later version
    [InlineData("0a030a0141")] // the start
    [InlineData("1201010a030a0141")] // data, and then the start
    public void Parse_AnyMessage_AgreesWithProtobuf(string hex)
    {
        byte[] bytes = Convert.FromHexString(hex);
        ReadResponse expected = ReadResponse.Parser.ParseFrom(bytes);

        using var part = DownloadPart.Parse(new ReadOnlySequence<byte>(bytes));

        Assert.Equal(expected.Start, part.Start);
        Assert.Equal(expected.Data.ToByteArray(), part.Data.ToArray());
    }

    [Theory]
    [InlineData("12")]
    [InlineData("120401")]
    [InlineData("12ffffffff0f01")]
    public void Parse_MalformedMessage_Throws(string hex) =>
        Assert.Throws<InvalidProtocolBufferException>(() => DownloadPart.Parse(new ReadOnlySequence<byte>(Convert.FromHexString(hex))));
}
