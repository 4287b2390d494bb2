using System.Security.Cryptography.X509Certificates;
using System.Text.Json;
using System.Text.Json.Nodes;
using Custodian.EndToEnd.Tests.Harness;
using Custodian.Server.Data;
using Custodian.Server.Data.Sqlite;
using Custodian.Server.Settings;
using Custodian.Vault.Service.Commands;
using Custodian.Vault.Service.Host;
using Custodian.Vault.Service.Store;
using Custodian.Vault.Tests.Contents;
using Microsoft.Data.Sqlite;

namespace Custodian.Vault.Tests.Service;

/// <summary>A vault's configuration and data in a temporary folder, with a certificate and an issuer of its own.</summary>
internal sealed class VaultFolder : IDisposable
{
    private readonly bool _isOwn;

    /// <param name="isShared">Whether the vault is on PostgreSQL. By default, it is on the database of this pass.</param>
    internal VaultFolder(string? path = null, bool? isShared = null)
    {
        IsShared = isShared ?? TestDatabase.IsPostgres;
        _isOwn = path is null;
        Path = path ?? Directory.CreateTempSubdirectory("custodian-vault-").FullName;
        using X509Certificate2 certificate = OwnCertificate.Make("vault", TimeSpan.FromDays(400));
        OwnCertificate.Write(certificate, Path);
        File.WriteAllText(At("jwks.json"), Issuer.Jwks);
        JsonNode configuration = JsonSerializer.SerializeToNode(
            new
            {
                vault_id = Person.Vault.Value,
                listen = "127.0.0.1:0",
                data = "data",
                tls = new { certificate = "tls.pem", key = "tls.key" },
                issuers = new[] { new { issuer = Issuer.Name, jwks_file = "jwks.json" } },
                quota = new { reserve_mib = 0 },
            }
        )!;
        Patient.ApplyToServer(configuration.AsObject());
        foreach (string setting in IsShared ? TestDatabase.Settings(Data).Concat(TestBucket.Settings(Data)) : [])
        {
            string[] parts = setting.Split('=', 2);
            string[] names = parts[0].Split(':');
            names[..^1].Aggregate(configuration, (section, name) => section[name] ??= new JsonObject())[names[^1]] = parts[1];
        }

        File.WriteAllText(At("vault.json"), configuration.ToJsonString());
    }

    internal string Path { get; }

    internal string Data => At("data");

    internal bool IsShared { get; }

    internal DatabaseOptions Database => IsShared ? VaultDatabase.Options(Data).OnPostgres() : VaultDatabase.Options(Data);

    internal TokenIssuer Issuer { get; } = new() { Name = "https://login.example" };

    internal string At(string name) => System.IO.Path.Combine(Path, name);

    /// <summary>Runs a command of the vault in this process.</summary>
    internal async Task<int> RunAsync(string command, params string[] further) =>
        await VaultCommand.RunAsync([.. command.Split(' '), "--config", At("vault.json"), .. further]);

    /// <summary>Deletes the database. The vault must not be serving.</summary>
    internal void DeleteDatabase() => Array.ForEach(Directory.GetFiles(Data, "vault.db*"), File.Delete);

    /// <summary>Edits the database, also while the vault serves.</summary>
    internal void Edit(string sql)
    {
        if (IsShared)
        {
            Database.Edit(sql);
            return;
        }

        using Sql connection = OpenSql();
        connection.Execute(sql);
    }

    /// <summary>Drops what later schemas have added to the database. The vault must not be serving.</summary>
    internal void GoBackTo(int schema)
    {
        IEnumerable<string> added = VaultSchema.Migrations[schema..].SelectMany(step => step.Script.Split('\n'));
        Edit(string.Concat(added.Reverse().Select(Undo)) + $"PRAGMA user_version = {schema}");

        static string Undo(string line) =>
            line.Split(' ') switch
            {
                ["CREATE", ("TABLE" or "INDEX") and var kind, var name, ..] => $"DROP {kind} {name};",
                ["ALTER", "TABLE", var table, "ADD", "COLUMN", var column, ..] => $"ALTER TABLE {table} DROP COLUMN {column};",
                _ => "",
            };
    }

    /// <summary>Opens the database from outside. The connection waits patiently for the vault's locks.</summary>
    internal SqliteConnection OpenDatabase() => EndToEnd.Tests.Harness.Database.Open(System.IO.Path.Combine(Data, "vault.db"));

    /// <summary>The same, for the vault's own table functions.</summary>
    internal Sql OpenSql() => IsShared ? Database.OpenWriter() : SqliteFile.Open(System.IO.Path.Combine(Data, "vault.db"), Patience.Limit);

    /// <summary>Deletes the database, and restores a backup. The vault must not be serving.</summary>
    internal async Task RestoreAsync(string backup)
    {
        DeleteDatabase();
        Assert.Equal(0, await RunAsync("restore", "--from", backup));
    }

    /// <summary>How many whole contents the vault keeps. A bucket deletes its objects only weeks later, so there the rows count.</summary>
    internal long CountContents() =>
        IsShared
            ? Database.Read(sql => sql.Number("SELECT (SELECT count(*) FROM versions) + (SELECT count(*) FROM uploads WHERE is_whole = 1)"))
            : Directory.GetFiles(At("data/content")).Length;

    /// <summary>Waits until the vault has written so many bytes of an unfinished upload.</summary>
    internal Task WaitForUploadAsync(long length) =>
        Eventually.HoldsAsync(() => new DirectoryInfo(At("data/uploads")).EnumerateFiles().Any(file => file.Length == length));

    internal VaultConfiguration Load(params string[] settings)
    {
        LoadedConfiguration<VaultConfiguration> loaded = ConfigurationLoader.Load(At("vault.json"), settings, VaultConfiguration.Read);
        return loaded.Configuration ?? throw new InvalidOperationException(string.Join("; ", loaded.Mistakes));
    }

    internal string TokenFor(string subject) => Issuer.TokenFor(Person.Vault.Value, subject, claims => claims["scope"] = "vault");

    /// <summary>A token with this <c>iat</c>.</summary>
    internal string TokenFor(string subject, long issued) =>
        Issuer.TokenFor(Person.Vault.Value, subject, claims =>
            (claims["scope"], claims["iat"], claims["exp"]) = ("vault", issued, issued + 3000)
        );

    public void Dispose()
    {
        Issuer.Dispose();
        if (_isOwn)
        {
            Directory.Delete(Path, recursive: true);
        }
    }
}
