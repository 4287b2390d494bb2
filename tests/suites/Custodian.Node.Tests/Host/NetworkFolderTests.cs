using Custodian.Server.Host;

namespace Custodian.Node.Tests.Host;

public sealed class NetworkFolderTests
{
    [Theory]
    [InlineData("nfs", true)]
    [InlineData("cifs", true)]
    [InlineData("smb2", true)]
    [InlineData("ext4", false)]
    [InlineData("btrfs", false)]
    [InlineData("tmpfs", false)]
    public void IsNetwork_FileSystem_IsToldByItsName(string format, bool expected) =>
        Assert.Equal(expected, NetworkFolder.IsNetwork(format));

    [Fact]
    public void FormatOf_LocalFolder_IsNull() => Assert.Null(NetworkFolder.FormatOf(Path.GetTempPath()));
}
