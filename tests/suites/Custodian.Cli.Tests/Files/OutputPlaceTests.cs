using System.Runtime.InteropServices;
using System.Runtime.Versioning;
using Custodian.Cli.Files;

namespace Custodian.Cli.Tests.Files;

/// <summary>A person names a pipe, a device or a link as the place of a result.</summary>
[SupportedOSPlatform("linux")]
public sealed partial class OutputPlaceTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("pipe", false)]
    [InlineData("pipe", true)]
    [InlineData("link to a pipe", true)]
    [InlineData("link to a terminal", true)]
    public void Claim_PipeOrDevice_IsRefusedWithoutAdviceToForceIt(string name, bool overwrite)
    {
        using PseudoTerminal terminal = new();
        Assert.Equal(0, MakePipe(_folder["pipe"], (uint)(UnixFileMode.UserRead | UnixFileMode.UserWrite)));
        File.CreateSymbolicLink(_folder["link to a pipe"], _folder["pipe"]);
        File.CreateSymbolicLink(_folder["link to a terminal"], terminal.Path);

        var failure = Assert.Throws<CommandFailedException>(() => PrivateFile.Claim(_folder[name], overwrite));

        Assert.Equal(ExitCode.Output, failure.ExitCode);
        Assert.Contains("--out -", failure.Hint, StringComparison.Ordinal);
        Assert.DoesNotContain("--force", failure.Hint, StringComparison.Ordinal);
    }

    /// <summary>The link may lead to an encrypted disk. The person must know that the content is not there.</summary>
    [Fact]
    public void Claim_LinkToAFile_IsReplacedOnlyByForceAndWithAWarning()
    {
        string target = _folder.Write("safe.pem", "former");
        File.CreateSymbolicLink(_folder["key.pem"], target);

        var failure = Assert.Throws<CommandFailedException>(() => PrivateFile.Claim(_folder["key.pem"], overwrite: false));
        using var file = PrivateFile.Claim(_folder["key.pem"], overwrite: true);

        Assert.DoesNotContain("--force", failure.Hint, StringComparison.Ordinal);
        Assert.Contains("was a link", file.Commit("new"u8), StringComparison.Ordinal);
        Assert.Equal("former", File.ReadAllText(target));
    }

    [Fact]
    public void Commit_NameOfTheLongestLength_IsWritten()
    {
        string name = new('住', 85);
        using var file = PrivateFile.Claim(_folder[name], overwrite: false);

        file.Commit("content"u8);

        Assert.Equal([name], _folder.Names());
    }

    [LibraryImport("libc", EntryPoint = "mkfifo", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int MakePipe(string path, uint mode);
}
