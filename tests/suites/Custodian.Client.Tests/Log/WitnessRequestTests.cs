using Custodian.Protocol.Log;

namespace Custodian.Client.Tests.Log;

/// <summary>Tests the body of <c>add-checkpoint</c> in the format of C2SP tlog-witness.</summary>
public sealed class WitnessRequestTests
{
    private static readonly string Hash = Convert.ToBase64String(SHA256.HashData("a"u8));

    private static readonly string Note =
        $"node-1/log/7\n20\n{Hash}\n\n\u2014 node-1/log {Convert.ToBase64String(RandomNumberGenerator.GetBytes(76))}\n";

    [Fact]
    public void Parse_OfWhatEncodeMakes_GivesItBack()
    {
        string body = $"old 12\n{Hash}\n{Hash}\n\n{Note}";

        Assert.True(WitnessRequest.TryParse(Encoding.UTF8.GetBytes(body), out WitnessRequest? request, out _));

        Assert.Equal((12L, 2, 20L), (request.Old, request.Proof.Length, request.Checkpoint.Size));
        Assert.Equal(body, Encoding.UTF8.GetString(request.Encode()));
    }

    [Theory]
    [InlineData("")]
    [InlineData("old 0\n")]
    [InlineData("old 0\n\n", "checkpoint")]
    [InlineData("old 00\n\n{note}", "old size")]
    [InlineData("old +1\n\n{note}", "old size")]
    [InlineData("old -1\n\n{note}", "old size")]
    [InlineData("old  1\n\n{note}", "old size")]
    [InlineData("old 9223372036854775808\n\n{note}", "old size")]
    [InlineData("old 9223372036854775807\n\n{note}", "old size")]
    [InlineData("old 21\n\n{note}", "old size")]
    [InlineData("size 1\n\n{note}", "old size")]
    [InlineData("{hash}\nold 1\n\n{note}", "old size")]
    [InlineData("old 1\nAAAA\n\n{note}", "proof")]
    [InlineData("old 1\n{hash}=\n\n{note}", "proof")]
    [InlineData("old 1\n{hash} \n\n{note}", "proof")]
    [InlineData("old 1\n{64 hashes}\n{note}", "proof")]
    [InlineData("old 1\n\nnode-1/log/7\n20\n{hash}\n", "checkpoint")]
    [InlineData("old 1\n\n{note}more", "checkpoint")]
    public void Parse_WrongLines_NamesTheField(string body, string field = "body")
    {
        string sent = body.Replace("{note}", Note, StringComparison.Ordinal)
            .Replace("{64 hashes}", string.Concat(Enumerable.Repeat($"{Hash}\n", 64)), StringComparison.Ordinal)
            .Replace("{hash}", Hash, StringComparison.Ordinal);

        Assert.False(WitnessRequest.TryParse(Encoding.UTF8.GetBytes(sent), out _, out FieldFault? fault));

        Assert.Equal(field, fault.Field);
    }

    [Fact]
    public void Parse_AnyBytes_IsRefusedOrReadsAsItWasWritten()
    {
        byte[] good = Encoding.UTF8.GetBytes($"old 12\n{Hash}\n{Hash}\n\n{Note}");
        foreach (byte[] body in Mutants.Of(good, Effort.Rounds(2000, 100_000), "witness requests"))
        {
            if (WitnessRequest.TryParse(body, out WitnessRequest? request, out _))
            {
                Assert.Equal(body, request.Encode());
            }
        }
    }
}
