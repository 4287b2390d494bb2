using Custodian.Client.Tests.Cli;

namespace Custodian.Vault.Tests.Formats;

/// <summary>What the first and the last line of a root say.</summary>
public sealed class RootLinesTests
{
    private const string Thumbprint = "gmI_xh-GQetSZGjRGbssu7fnBq8Uxorewq9lCMjEFL8";

    [Theory]
    [InlineData($"key\nReplaces the keys of {Thumbprint}\n", Thumbprint)]
    [InlineData($"Replaces the keys of {Thumbprint}\n", null)]
    [InlineData($"key\nReplaces the keys of {Thumbprint}", null)]
    [InlineData($"key\nReplaces the keys of {Thumbprint}\nmore\n", null)]
    [InlineData("key\nReplaces the keys of gmI/xh-GQetSZGjRGbssu7fnBq8Uxorewq9lCMjEFL8\n", null)]
    public void Of_Mark_CountsOnlyAsTheWholeLastLine(string root, string? replaced) =>
        Assert.Equal(replaced, RootLines.Of(Encoding.ASCII.GetBytes(root)).Replaces?.ToString());

    [Fact]
    public void Of_RootsOfTheApp_NameTheirLevel() =>
        Assert.Equal(
            [new RootLines(true, false, null), new RootLines(false, false, null), new RootLines(false, true, null)],
            [RootLines.Of(AppRoots.OfService), RootLines.Of(AppRoots.OfCustodians), RootLines.Of(AppRoots.OfOwner)]
        );

    [Fact]
    public void Of_AnyRoot_ReadsItsMarkAndNoneFromAPartOfIt()
    {
        Draws draws = new("roots");
        for (int round = 0; round < 200; round++)
        {
            var signing = ObjectHash.Of(draws.Bytes(32));
            byte[] root = [.. draws.Bytes(draws.Next(200)), .. Encoding.ASCII.GetBytes($"\nReplaces the keys of {signing}\n")];

            Assert.Equal(new RootLines(false, false, signing), RootLines.Of(root));
            Assert.Null(RootLines.Of(root.AsSpan(0, draws.Next(root.Length))).Replaces);
        }
    }
}
