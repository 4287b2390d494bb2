using Custodian.Client.Tests.Log;
using Custodian.Protocol.Log;

namespace Custodian.Cli.Tests.Commands.Recovery;

/// <summary>Tests <c>custody history verify</c> with the saved history of one user at one custodian.</summary>
public sealed class HistoryVerifyTests : IDisposable
{
    private const string Issuer = "https://login.example";
    private const string Subject = "user-1";
    private static readonly SetId Set = SetId.Parse("acme");

    private readonly TemporaryFolder _folder = new();
    private readonly SigningNode _node = new("node-1");
    private readonly SigningNode _other = new("node-2");

    public HistoryVerifyTests()
    {
        _node.Add(AuditKind.Activated);
        _folder.Write("history.json", new HistoryEvidence(Set, [_node.Show(AccountId.Derive(Set, Issuer, Subject))]).ToJson());
    }

    [Fact]
    public async Task Verify_KeysOfTheCustodian_SaysWhoSigned()
    {
        (int status, string output, _) = await VerifyAsync(_node);

        Assert.Equal(ExitCode.Done, status);
        Assert.Contains("node-1 signed these events", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Verify_EntryOfAnOldVersion_IsMarkedAsNotChained()
    {
        _other.Add(AuditKind.Activated, isChained: false);
        _other.Add(AuditKind.Charged);
        _folder.Write("history.json", new HistoryEvidence(Set, [_other.Show(AccountId.Derive(Set, Issuer, Subject))]).ToJson());

        (int status, string output, _) = await VerifyAsync(_other);

        Assert.Equal(ExitCode.Done, status);
        Assert.Contains("nobody can check whether the oldest events at node-2 are complete", output, StringComparison.Ordinal);
        Assert.DoesNotContain("there are no others", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Verify_TheRightUser_SaysSo()
    {
        (int status, string output, _) = await VerifyAsync(_node, "--issuer", Issuer, "--subject", Subject);

        Assert.Equal(ExitCode.Done, status);
        Assert.Contains("it is the history of this user in the set acme", output, StringComparison.Ordinal);
    }

    /// <summary>Somebody hands over the history of a quiet account.</summary>
    [Theory]
    [InlineData(Issuer, "user-2")]
    [InlineData("https://other.example", Subject)]
    public async Task Verify_AnotherUser_Fails(string issuer, string subject)
    {
        (int status, string output, string messages) = await VerifyAsync(_node, "--issuer", issuer, "--subject", subject);

        Assert.Equal(ExitCode.Failed, status);
        Assert.Equal("", output);
        Assert.Contains("this is the history of another user, or of another set", messages, StringComparison.Ordinal);
    }

    /// <summary>Nobody signed the set's name in the file. The account's name contains it.</summary>
    [Fact]
    public async Task Verify_AnotherSetNamedInTheFile_Fails()
    {
        string file = _folder["history.json"];
        _folder.Write("history.json", (await File.ReadAllTextAsync(file)).Replace("\"acme\"", "\"other\"", StringComparison.Ordinal));

        Assert.Equal(ExitCode.Failed, (await VerifyAsync(_node, "--issuer", Issuer, "--subject", Subject)).Status);
    }

    /// <summary>A script must not take an unchecked file as proven.</summary>
    [Fact]
    public async Task Verify_KeysOfOtherCustodians_FailsAndShowsNothingElse()
    {
        (int status, string output, string messages) = await VerifyAsync(_other);

        Assert.Equal(ExitCode.Failed, status);
        Assert.Equal(
            """
            node-1: not proven: the file of keys has none of this node, so anybody may have written its part
            nothing is proven: none of the keys in the --keys file has signed this

            """,
            output
        );
        Assert.Contains("the file of keys has none of this node", messages, StringComparison.Ordinal);
    }

    public void Dispose()
    {
        _folder.Dispose();
        _node.Dispose();
        _other.Dispose();
    }

    private async Task<(int Status, string Output, string Messages)> VerifyAsync(SigningNode known, params string[] further)
    {
        _folder.Write("log-keys.json", SigningNode.KeysOf(known));
        using Console console = new();
        int status = await console.RunAsync(["history", "verify", _folder["history.json"], "--keys", _folder["log-keys.json"], .. further]);
        return (status, console.Output, console.Messages);
    }
}
