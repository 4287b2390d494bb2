using System.Xml.Linq;

namespace Custodian.EndToEnd.Tests.Failover.Servers;

/// <summary>An S3 server with one bucket.</summary>
internal sealed class S3Server(string folder) : ScriptedServer("s3", folder)
{
    internal const string Bucket = "custodian";

    protected override string[] Arguments => ["s3", Folder];

    /// <summary>The last part of the key of each object.</summary>
    internal async Task<HashSet<string>> ListAsync()
    {
        const string Request = """. "$0/deploy/lib/s3.sh" && s3_request "$@" """;
        ProcessOutcome listed = await ChildProcess.RunAsync("bash", ["-c", Request, Programs.Root, Folder, Bucket]);
        ILookup<string, string> fields = XElement
            .Parse(Expect.Success(listed).Output)
            .Descendants()
            .ToLookup(e => e.Name.LocalName, e => e.Value);
        Assert.Equal(["false"], fields["IsTruncated"]);
        return [.. fields["Key"].Select(key => key.Split('/')[^1])];
    }
}
