using Custodian.Server.Operating;

namespace Custodian.Node.Tests.Operating;

/// <summary>What <c>doctor</c> says about an SQLite file.</summary>
public sealed class DatabaseExaminerTests
{
    /// <summary>Root may write any file. So the test raises the header's write version, and SQLite then only reads the file.</summary>
    [Fact]
    public void Examine_FileCanOnlyBeRead_IsUnfit()
    {
        using var folder = new TemporaryFolder();
        DatabaseOptions options = Patient.Store(folder["custodian.db"]);
        options.Create(_ => { });
        byte[] bytes = File.ReadAllBytes(options.Path);
        Assert.Empty(DatabaseExaminer.Examine(options, "loss"));
        Assert.Equal(bytes, File.ReadAllBytes(options.Path));

        bytes[18] = 3;
        File.WriteAllBytes(options.Path, bytes);

        DatabaseFinding found = Assert.Single(DatabaseExaminer.Examine(options, "loss"));
        Assert.Equal(DatabaseFitness.Unfit, found.Fitness);
        Assert.Contains("cannot be written", found.Text, StringComparison.Ordinal);
    }
}
