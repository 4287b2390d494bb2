using System.Diagnostics;
using System.Runtime.Versioning;
using Custodian.Cli.Files;

namespace Custodian.Cli.Tests.Files;

[SupportedOSPlatform("linux")]
public sealed class DistinctFilesTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public DistinctFilesTests()
    {
        _folder.Write("key", "precious");
        Directory.CreateDirectory(_folder["sub"]);
        File.CreateSymbolicLink(_folder["here"], _folder.Path);
        File.CreateSymbolicLink(_folder["key-link"], "key");
        File.CreateSymbolicLink(_folder["key-link-link"], _folder["here/key-link"]);
        File.CreateSymbolicLink(_folder["new-link"], "new");
        using var link = Process.Start("ln", [_folder["key"], _folder["key-hard-link"]]);
        link.WaitForExit();
    }

    public void Dispose() => _folder.Dispose();

    /// <summary>Each row names one file in two ways. <c>new</c> does not exist.</summary>
    [Theory]
    [InlineData("key", "key")]
    [InlineData("key", "sub/../key")]
    [InlineData("key", "here/key")]
    [InlineData("key", "key-link")]
    [InlineData("key-link-link", "key-link")]
    [InlineData("key-hard-link", "here/key")]
    [InlineData("new", "new")]
    [InlineData("new", "here/new")]
    [InlineData("new", "new-link")]
    public void Require_OneFileUnderTwoNames_IsRefusedWhetherItIsReadOrWritten(string one, string other)
    {
        NamedFile first = new("--out", _folder[one]);
        NamedFile second = new("--owner-key", _folder[other]);

        Assert.All([() => DistinctFiles.Require([first, second], []), () => DistinctFiles.Require([second], [first])], (Action require) =>
        {
            var refused = Assert.Throws<CommandFailedException>(require);
            Assert.Equal(ExitCode.Output, refused.ExitCode);
            Assert.Equal($"{second.Path} cannot be written for --owner-key: it is the same file as --out", refused.Message);
        });
    }

    [Theory]
    [InlineData("key", "new")]
    [InlineData("key", "sub/key")]
    [InlineData("new", "NEW")]
    [InlineData("new", "sub/new")]
    [InlineData("no-folder/new", "no-folder/other")]
    [InlineData("/dev/null", "/dev/null")]
    [InlineData("sub", "sub")]
    [InlineData("\0", "\0")]
    public void Require_OtherFilesOrNone_PassesThem(string one, string other) =>
        DistinctFiles.Require([new NamedFile("--out", _folder[one]), new NamedFile("--owner-key", _folder[other])], []);

    [Fact]
    public void Require_InputsAreOneFile_PassesThem() =>
        DistinctFiles.Require([new("--out", _folder["new"])], [new("--key", _folder["key"]), new("--set", _folder["key-link"])]);

    /// <summary>.NET gives no file numbers on Windows, so only the path can be compared there.</summary>
    [Theory]
    [InlineData("here/key")]
    [InlineData("here/here/key-link")]
    public void Target_LinkToAFolder_IsResolved(string path) => Assert.Equal(_folder["key"], FileIdentity.Target(_folder[path]));

    [Fact]
    public void Of_RelativePath_IsTheFileInTheCurrentFolder()
    {
        string relative = Path.GetRelativePath(Directory.GetCurrentDirectory(), _folder["key"]);

        Assert.Equal(FileIdentity.Of(_folder["key"]), FileIdentity.Of(relative));
        Assert.NotNull(FileIdentity.Of(relative));
    }
}
