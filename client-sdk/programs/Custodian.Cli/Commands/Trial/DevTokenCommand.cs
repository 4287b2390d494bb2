using Custodian.Cli.Development;
using Custodian.Cli.State.Setup;
using Custodian.Cli.Tokens;

namespace Custodian.Cli.Commands.Trial;

/// <summary><c>custody dev-token</c>.</summary>
internal static class DevTokenCommand
{
    private const string Summary = "FOR DEVELOPMENT ONLY: sign a token for each custodian of a set, with the key that dev-issuer made";

    private const string Details = """
        Of the set file only the nodes' names are read. Each token is for one node alone, good for an hour at most, and written with mode
        0600; a token file that is there is replaced. No node takes it unless it was configured to trust the issuer.
        """;

    internal static Command Build(CommandEnvironment environment)
    {
        Option<string> folder = new("--dir")
        {
            Description = "the issuer's folder",
            HelpName = "DIR",
            Required = true,
        };
        Option<string> set = new("--set") { Description = "the set of custodians", HelpName = "FILE" };
        Option<string> vault = new("--vault") { Description = "a vault, which gets a token too", HelpName = "FILE" };
        Option<string> subject = new("--subject")
        {
            Description = "whose account the tokens are for",
            HelpName = "NAME",
            Required = true,
        };
        Option<string> output = new("--out")
        {
            Description = "the token files: a name with {node_id} in it, or a folder for {node_id}.jwt",
            HelpName = "PATTERN",
            Required = true,
        };
        Option<TimeSpan?> lifetime = new("--lifetime")
        {
            Description = "how long the tokens are good, such as 15m; at most and by default 1h",
            HelpName = "TIME",
            CustomParser = OptionRules.Parser(Lifetime.Parse, "--lifetime must be like 90s, 15m or 1h, and at most 1h"),
        };
        Command command = new DocumentedCommand("dev-token", Summary, Details) { folder, set, vault, subject, output, lifetime };
        command.RefuseIf(
            result => result.GetValue(set) is null && result.GetValue(vault) is null,
            "name the servers with --set, --vault or both"
        );
        CommandBody.Attach(command, environment, (parsed, reporter, _) =>
        {
            using DevIssuer issuer = DevIssuer.Open(parsed.GetRequiredValue(folder));
            TokenBatch batch = new(
                parsed.GetRequiredValue(subject),
                environment.Time.GetUtcNow(),
                parsed.GetValue(lifetime) ?? Lifetime.Longest
            );
            NodeFilePattern pattern = NodeFilePattern.Parse(parsed.GetRequiredValue(output));
            IEnumerable<NamedFile> read =
                from option in new[] { set, vault }
                let path = parsed.GetValue(option)
                where path is not null
                select new NamedFile(option.Name, path);
            ImmutableArray<TokenTarget> servers = [.. Nodes(parsed.GetValue(set)), .. Vaults(parsed.GetValue(vault))];
            DistinctFiles.Require(
                new FileTokens(pattern).FilesOf(servers.Select(server => server.Id).Distinct()),
                [.. environment.Redirected, .. read, .. DevIssuer.FilesIn(parsed.GetRequiredValue(folder))]
            );
            Run(issuer, batch, servers, pattern, reporter);
            return Task.CompletedTask;
        });
        return command;
    }

    private sealed record TokenBatch(string Subject, DateTimeOffset Issued, TimeSpan Life);

    private static IEnumerable<TokenTarget> Nodes(string? set) =>
        set is null ? [] : SetNames.Read(set).Select(node => new TokenTarget(node, "custody"));

    private static IEnumerable<TokenTarget> Vaults(string? vault) =>
        vault is null ? [] : [new TokenTarget(NodeId.Parse(SavedVault.Load(vault, rootPath: null).Place.Id.Value), "vault")];

    private static void Run(
        DevIssuer issuer,
        TokenBatch batch,
        ImmutableArray<TokenTarget> servers,
        NodeFilePattern pattern,
        Reporter reporter
    )
    {
        JsonObject files = [];
        foreach (TokenTarget server in servers)
        {
            string path = Path.GetFullPath(pattern.FileOf(server.Id));
            PrivateFolder.Create(Path.GetDirectoryName(path) ?? path);
            using PrivateFile file = PrivateFile.Claim(path, overwrite: true);
            file.Commit(Encoding.ASCII.GetBytes(issuer.Sign(batch.Subject, server, batch.Issued, batch.Life) + "\n"));
            files[server.Id.Value] = path;
        }

        string until = Wording.Iso(batch.Issued + batch.Life);
        reporter.Result(
            new JsonObject
            {
                ["issuer"] = issuer.Name,
                ["subject"] = batch.Subject,
                ["expires"] = until,
                ["tokens"] = files,
            },
            $"signed {Wording.Count(servers.Length, "token")} for {batch.Subject}, good until {until}\n"
        );
    }
}
