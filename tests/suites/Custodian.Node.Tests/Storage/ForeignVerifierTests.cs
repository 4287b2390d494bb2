using System.Diagnostics;
using System.Globalization;
using System.Runtime.CompilerServices;
using Custodian.Server.Log;

namespace Custodian.Node.Tests.Storage;

/// <summary>Go's packages for transparency logs must accept the node's checkpoints and proofs, and reject changed ones.</summary>
[Trait("Stage", "node")]
public sealed class ForeignVerifierTests : StoreTests
{
    [GoFact]
    public async Task Go_ChecksCheckpointAndEveryProof()
    {
        await using NodeStore store = _folder.Open();
        (AccountId account, _) = await store.AddNewAsync();
        await store.FillLogAsync(account, 299);
        AuditTree tree = await AuditTree.LoadAsync(store.Database, store.Log, CancellationToken.None);
        await tree.GrowAsync(CancellationToken.None);
        Checkpoint checkpoint = tree.Checkpoint(store.Node);
        string text = checkpoint.Text;
        StringBuilder input = new StringBuilder(new SignedNote(text, [store.Signing.SignCheckpoint(text)]).ToString()).Append("entries\n");
        foreach (AuditRow row in await store.ReadAuditAsync())
        {
            IReadOnlyList<byte[]> proof = await tree.ProveInclusionAsync(row.Id - 1, row.Bytes, checkpoint, CancellationToken.None);
            input.AppendLine(
                CultureInfo.InvariantCulture,
                $"{row.Id - 1} {Convert.ToHexStringLower(row.Bytes.Span)} {string.Join(' ', proof.Select(Convert.ToHexStringLower))}"
            );
        }

        string checker = await RunAsync("go", $"build -o {_folder.PathOf("checklog")} {GoFactAttribute.Source}", "");
        Assert.Equal("", checker);
        string key = store.Signing.LogKey.ToString();
        Assert.Equal(
            "node-a.example/log/0: 300 of 300 entries checked\n",
            await RunAsync(_folder.PathOf("checklog"), key, input.ToString())
        );

        string altered = input.ToString().Replace("\n299 ", "\n298 ", StringComparison.Ordinal);
        Assert.Contains("entry 298", await RunAsync(_folder.PathOf("checklog"), key, altered), StringComparison.Ordinal);
    }

    /// <summary>Runs a program. Returns its output, including errors.</summary>
    private async Task<string> RunAsync(string program, string arguments, string input)
    {
        var start = new ProcessStartInfo(program, arguments)
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment =
            {
                ["GO111MODULE"] = "off",
                ["GOPATH"] = GoFactAttribute.Packages,
                ["GOCACHE"] = _folder.PathOf("go"),
            },
        };
        using Process process = Process.Start(start)!;
        Task<string> error = process.StandardError.ReadToEndAsync();
        await process.StandardInput.WriteAsync(input);
        process.StandardInput.Close();
        string output = await process.StandardOutput.ReadToEndAsync();
        await process.WaitForExitAsync();
        return output + await error;
    }
}

/// <summary>A test that needs Go and its package golang.org/x/mod, as Debian installs them.</summary>
internal sealed class GoFactAttribute : FactAttribute
{
    internal static string Packages => Installed.Require("/usr/share/gocode/src/golang.org/x/mod/sumdb/tlog").Split("/src/")[0];

    public GoFactAttribute([CallerFilePath] string? file = null, [CallerLineNumber] int line = -1)
        : base(file, line)
    {
        if (Installed.Find("go") is null || !Installed.Has("/usr/share/gocode/src/golang.org/x/mod/sumdb/tlog"))
        {
            Skip = "needs golang-go and golang-golang-x-mod-dev";
        }
    }

    internal static string Source
    {
        get
        {
            DirectoryInfo? folder = new(AppContext.BaseDirectory);
            while (!File.Exists(Path.Combine(folder!.FullName, "Custodian.sln")))
            {
                folder = folder.Parent;
            }

            return Path.Combine(folder.FullName, "tests/tools/go/checklog/main.go");
        }
    }
}
