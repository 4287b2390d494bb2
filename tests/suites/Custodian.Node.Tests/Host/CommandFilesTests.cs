using System.Text.RegularExpressions;
using Custodian.Node.Tests.Storage;
using Custodian.Server;
using Custodian.Server.Files;
using Microsoft.Data.Sqlite;

namespace Custodian.Node.Tests.Host;

/// <summary>Tests which files a command needs, and its messages about files that it cannot use.</summary>
public sealed class CommandFilesTests : IDisposable
{
    private readonly NodeOnDisk _node = new();

    /// <summary>A node of an older version serves. It could write no more after an upgrade.</summary>
    [Fact]
    public async Task RestoreAccept_NodeServesWithAnOlderSchema_LeavesTheSchema()
    {
        Assert.Equal(ExitCode.Done, (await _node.RunAsync("init")).Status);
        using SqliteConnection connection = Patient.Connect(_node["data/custodian.db"]);
        connection.Run(StoreFolder.BackTo(3));
        using (DataLock.TryShare(_node["data"]))
        {
            (int status, string said) = await _node.RunAsync("restore", "--accept", "yes");

            Assert.Equal(ExitCode.Failed, status);
            Assert.Contains("older schema 3", said, StringComparison.Ordinal);
            Assert.Equal(3, connection.Number("PRAGMA user_version"));
        }

        Assert.Equal(ExitCode.NotFound, (await _node.RunAsync("restore", "--accept", "yes")).Status);
        Assert.Equal(NodeSchema.Migrations[^1].To, connection.Number("PRAGMA user_version"));
    }

    [Fact]
    public async Task LogRegistration_BeforeTheFirstStart_HasTheEd25519KeyTheOriginAndTheRequestsOfADay()
    {
        Assert.Equal(ExitCode.Done, (await _node.RunAsync("init")).Status);
        string key = (await _node.RunAsync("log", "keys")).Said.Split('\n')[^3];

        (int status, string said) = await _node.RunAsync("log", "registration", "--override", "witness:public_interval_s=3600");

        Assert.Equal(ExitCode.Done, status);
        Assert.Matches($"^vkey {Regex.Escape(key)}\norigin node-1/log/[0-9]+\nqpd 48\n$", said);
    }

    /// <summary>Scripts fetch the words before they stop the node. A person must not type them in vain.</summary>
    [Fact]
    [Trait("Stage", "node")]
    public async Task RestoreReplace_NodeServes_ShowsTheWordsAndSaysToStopItFirst()
    {
        Assert.Equal(ExitCode.Done, (await _node.RunAsync("init")).Status);
        Assert.Equal(ExitCode.Done, (await _node.RunAsync("backup", "--to", _node["copy"])).Status);
        using (DataLock.TryShare(_node["data"]))
        {
            (int status, string said) = await _node.RunAsync("restore", "--from", _node["copy"], "--replace");

            Assert.Equal(ExitCode.Usage, status);
            Assert.Contains("stop the node", said, StringComparison.Ordinal);
            Assert.Contains("add --accept", said, StringComparison.Ordinal);
        }
    }

    /// <summary>The second process must not upgrade the schema, reseal records, or use up a try of the PIN.</summary>
    [Fact]
    public async Task Serve_AnotherProcessServes_IsRefusedBeforeItUsesTheHsmOrTheDatabase()
    {
        Assert.Equal(ExitCode.Done, (await _node.RunAsync("init")).Status);
        using SqliteConnection connection = Patient.Connect(_node["data/custodian.db"]);
        connection.Run(StoreFolder.BackTo(3));
        string ready = _node["ready"];
        File.WriteAllText(ready, "the address of the first process");
        string[] serve = ["serve", "--override", "listen=127.0.0.1:0", "--ready-file", ready];
        using (FileClaim.TryTake(_node["data/serve.lock"]))
        {
            (int status, string said) = await _node.RunAsync(serve);

            Assert.Equal((ExitCode.Failed, $"custodian: another 'custodian serve' uses {_node["data"]}; stop it first\n"), (status, said));
            Assert.Equal(3, connection.Number("PRAGMA user_version"));
            Assert.True(File.Exists(ready));
        }
    }

    /// <summary>A script that waits for the file would go on while this process still starts.</summary>
    [Fact]
    public async Task Serve_ReadyFileLeftByACrash_IsDeletedAtOnce()
    {
        Assert.Equal(ExitCode.Done, (await _node.RunAsync("init")).Status);
        File.WriteAllText(_node["ready"], "the address of the last process");

        // The certificate is no certificate, so the node does not start.
        string[] serve = ["serve", "--override", "listen=127.0.0.1:0", "--ready-file", _node["ready"]];
        Assert.Equal(ExitCode.Failed, (await _node.RunAsync(serve)).Status);

        Assert.False(File.Exists(_node["ready"]));
    }

    /// <summary>The operator moved the database away, and not its log.</summary>
    [Fact]
    public async Task Init_BesideTheLogOfALostDatabase_IsRefusedAndMakesNoKeys()
    {
        Directory.CreateDirectory(_node["data"]);
        File.WriteAllText(_node["data/custodian.db-wal"], "pages of the lost database");

        (int status, string said) = await _node.RunAsync("init");

        Assert.Equal(ExitCode.Failed, status);
        Assert.Contains("custodian.db-wal is the log of a former database", said, StringComparison.Ordinal);
        File.Delete(_node["data/custodian.db-wal"]);
        Assert.Equal(ExitCode.Done, (await _node.RunAsync("init")).Status);
    }

    /// <summary>The database can be copied even when the HSM's module is gone.</summary>
    [Fact]
    public async Task Backup_NoFileButTheDatabaseIsThere_WritesTheCopy()
    {
        Assert.Equal(ExitCode.Done, (await _node.RunAsync("init")).Status);
        Array.ForEach(["tls.pem", "tls.key", "jwks.json", "pin"], name => File.Delete(_node[name]));

        (int status, string said) = await _node.RunAsync("backup", "--to", _node["copy"], "--override", "hsm:module=gone.so");

        Assert.True(status == ExitCode.Done, said);
        Assert.True(File.Exists(_node["copy"]));
    }

    [Theory]
    [InlineData("""{"keys":[{""", "cannot be used as a JWKS: it is not complete JSON")]
    [InlineData(null, "there is no file ")]
    public async Task Status_JwksFileIsHalfWrittenOrMissing_ShowsTheNodeWithAWarning(string? content, string warning)
    {
        Assert.Equal(ExitCode.Done, (await _node.RunAsync("init")).Status);
        File.Delete(_node["tls.key"]);
        File.Delete(_node["jwks.json"]);
        if (content is not null)
        {
            File.WriteAllText(_node["jwks.json"], content);
        }

        (int status, string said) = await _node.RunAsync("status");

        // The settings name no port, so the command cannot ask the node.
        Assert.Equal(ExitCode.NotReady, status);
        Assert.Contains("serving   unknown", said, StringComparison.Ordinal);
        Assert.Matches($"(?m)^warning   issuers:0:jwks_file: .*{warning}.*does not start again", said);
        Assert.Contains("passes its test", said, StringComparison.Ordinal);
    }

    /// <summary>A running node goes on with the former keys. So a mistake in all nodes' files would keep the set down after a patch day.</summary>
    [Fact]
    public async Task Status_KeysOfAWitnessedLogAreMissing_WarnsThatTheNodeWouldNotStart()
    {
        Assert.Equal(ExitCode.Done, (await _node.RunAsync("init")).Status);
        File.WriteAllText(_node["log-keys.json"], "{}");
        string[] witness = ["--override", "witness:logs:0=vault.example", "--override", "witness:log_keys=log-keys.json"];

        (_, string said) = await _node.RunAsync(["status", .. witness]);

        Assert.Matches("(?m)^warning   witness:log_keys: .*cannot be used.*does not start again", said);
    }

    [Fact]
    public async Task Serve_FilesOfTheServerAreMissing_NamesEachOfThem()
    {
        Array.ForEach(["tls.key", "jwks.json"], name => File.Delete(_node[name]));

        (int status, string said) = await _node.RunAsync("serve");

        Assert.Equal(ExitCode.Usage, status);
        Assert.Contains("tls:key: there is no file", said, StringComparison.Ordinal);
        Assert.Contains("issuers:0:jwks_file: there is no file", said, StringComparison.Ordinal);
    }

    [Theory]
    [Trait("Stage", "node")]
    [InlineData("custodian", ExitCode.Findings)]
    [InlineData("", ExitCode.Done)]
    public async Task Doctor_ProviderGivesNoKeys_SaysSoAndFailsForBoundLogins(string client, int expected)
    {
        using var provider = new Access.LoopbackProvider();
        string[] settings =
        [
            $"issuers:0:issuer={provider.Address}",
            "issuers:0:jwks_file=",
            $"issuers:0:client_ids={client}",
            "issuers:0:access_tokens=true",
        ];

        (int status, string said) = await _node.RunAsync(["doctor", .. settings.SelectMany(setting => new[] { "--override", setting })]);

        Assert.Equal(expected, status);
        Assert.Contains($"UNFIT    keys of {provider.Address}", said, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Doctor_NoTokenYet_NamesTheCommandThatMakesOne()
    {
        (int status, string said) = await _node.RunAsync("doctor", "--override", "hsm:token=fresh");

        Assert.Equal(ExitCode.Findings, status);
        Assert.Contains("'custodian init --make-token' makes one", said, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(ExitCode.Failed, "there is no folder /nowhere", "backup", "--to", "/nowhere/copy")]
    [InlineData(ExitCode.Failed, "there is no file /nowhere.json", "doctor", "--check-proof", "/nowhere.json")]
    [InlineData(ExitCode.Failed, "/tmp is there already; name a new file", "backup", "--to", "/tmp")]
    [InlineData(ExitCode.Usage, "--to is empty; see custodian backup --help", "backup", "--to", "")]
    [InlineData(ExitCode.Usage, "--from is 'x'; it must be a whole number; see custodian audit --help", "audit", "--from", "x")]
    [InlineData(
        ExitCode.Usage,
        "--version is '-1'; it must be a whole number; see custodian keys retire --help",
        "keys",
        "retire",
        "--purpose",
        "seal",
        "--version",
        "-1"
    )]
    [InlineData(
        ExitCode.Usage,
        "--purpose is 'sealing'; it must be seal, wrap or audit; see custodian keys rotate --help",
        "keys",
        "rotate",
        "--purpose",
        "sealing"
    )]
    [InlineData(ExitCode.Usage, "option '--version' is required; see custodian keys retire --help", "keys", "retire", "--purpose", "seal")]
    public async Task Command_WrongOption_IsToldInPlainWords(int expected, string message, params string[] command)
    {
        Assert.Equal(ExitCode.Done, (await _node.RunAsync("init")).Status);

        (int status, string said) = await _node.RunAsync(command);

        Assert.Equal((expected, $"custodian: {message}\n"), (status, said));
    }

    public void Dispose() => _node.Dispose();
}
