using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using Custodian.Server.Settings;
using Microsoft.Extensions.Configuration;

namespace Custodian.Node.Tests.Postgres;

/// <summary>A wrong setting of the connection gets a message that names it, and no message has the password.</summary>
public sealed class ConnectingTests : IDisposable
{
    private const string Wrong = "not-the-password-7f3a";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory();
    private readonly Socket _closed = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);

    public ConnectingTests() => _closed.Bind(new IPEndPoint(IPAddress.Loopback, 0));

    private static string Password => File.ReadAllText(Path.Combine(TestDatabase.Folder, "password"));

    private PostgresHost Nobody => new("127.0.0.1", ((IPEndPoint)_closed.LocalEndPoint!).Port);

    [Theory]
    [InlineData("utf-8", "")]
    [InlineData("utf-8", "\r\n")]
    [InlineData("utf-16", "\n")]
    [Trait("Stage", "node")]
    public void Open_OverTlsWithTheFirstHostDown_FindsTheOther(string encoding, string end)
    {
        using var small = new SmallDatabase();
        SecretFile password = Saved(Password + end, Encoding.GetEncoding(encoding));

        DatabaseOptions options = small.With(s => OverTls(s) with { Hosts = [Nobody, .. OverTls(s).Hosts], Password = password });

        Assert.Equal(1, options.Read(sql => sql.Number("SELECT ssl FROM pg_stat_ssl WHERE pid = pg_backend_pid()")));
    }

    [Theory]
    [InlineData("hosts", "address")]
    [InlineData("password_file", "wrong")]
    [InlineData("password_file", "none")]
    [InlineData("password_file", "two lines")]
    [InlineData("user", "unknown user")]
    [InlineData("ca_file", "other authority")]
    [InlineData("ca_file", "no authority")]
    [InlineData("ca_file", "no PEM")]
    [InlineData("key", "key is no PEM")]
    [InlineData("database", "database")]
    [InlineData("schema", "schema")]
    [Trait("Stage", "node")]
    public void Open_OneSettingIsWrong_NamesIt(string setting, string mistake)
    {
        PostgresSettings good = OverTls(TestDatabase.Postgres(_folder.FullName));
        PostgresSettings wrong = mistake switch
        {
            "address" => good with { Hosts = [Nobody] },
            "wrong" => good with { Password = Saved(Wrong) },
            "none" => good with { Password = null },
            "two lines" => good with { Password = Saved($"{Wrong}\n{Wrong}") },
            "unknown user" => good with { User = "nobody" },
            "other authority" => good with { CaFile = Saved(OtherAuthority()).Path },
            "no authority" => good with { CaFile = null },
            "no PEM" => good with { CaFile = Saved("text").Path },
            "key is no PEM" => good with { CertificateFile = Saved(OtherAuthority()).Path, KeyFile = Saved(Wrong).Path },
            "database" => good with { Database = "missing" },
            _ => good,
        };

        StorageException refused = Assert.Throws<StorageException>((Patient.Store("unused") with { Postgres = wrong }).OpenReader);

        Assert.Contains($"database:postgres:{setting}", refused.Message, StringComparison.Ordinal);
        Assert.Equal(
            mistake.Contains("no PEM", StringComparison.Ordinal),
            refused.Message.Contains("read as PEM", StringComparison.Ordinal)
        );
        Assert.All([Password, Wrong], secret => Assert.DoesNotContain(secret, refused.ToString(), StringComparison.Ordinal));
    }

    [Fact]
    [Trait("Stage", "node")]
    public void Open_SocketInAFolderWithColons_Connects()
    {
        using var small = new SmallDatabase();
        string folder = Directory.CreateSymbolicLink(Path.Combine(_folder.FullName, "a:b:db1"), TestDatabase.Folder).FullName;

        Assert.True(small.With(s => s with { Hosts = [PostgresHost.Parse($"{folder}:{TestDatabase.Port}")!] }).Exists());
    }

    [Fact]
    [Trait("Stage", "node")]
    public void Open_SchemaOfAnotherProgram_NamesTheSetting()
    {
        using var small = new SmallDatabase();

        StorageException refused = Assert.Throws<StorageException>((small.Options with { Schema = NodeSchema.Current }).OpenWriter);

        Assert.EndsWith("is another program's; check database:postgres:schema", refused.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("db1.example", "db1.example", 5432)]
    [InlineData("DB_1:6543", "DB_1", 6543)]
    [InlineData("[fd00::1]:1", "fd00::1", 1)]
    [InlineData("/run/postgresql", "/run/postgresql", 5432)]
    [InlineData("/run/postgresql:5433", "/run/postgresql", 5433)]
    [InlineData("/cloudsql/acme:europe-west1:db1", "/cloudsql/acme:europe-west1:db1", 5432)]
    public void Parse_Host_IsReadAndPrintedAgain(string text, string host, int port)
    {
        Assert.Equal(new PostgresHost(host, port), PostgresHost.Parse(text));
        Assert.Equal(new PostgresHost(host, port), PostgresHost.Parse(PostgresHost.Parse(text)!.ToString()));
    }

    [Theory]
    [InlineData("hosts", "a,b")]
    [InlineData("hosts", "a:0")]
    [InlineData("hosts", "a:65536")]
    [InlineData("hosts", $"postgres://me:{Wrong}@db/custodian")]
    [InlineData("hosts", "")]
    [InlineData("schema", "Custodian")]
    [InlineData("schema", "a\"; DROP")]
    [InlineData("schema", "pg_catalog")]
    [InlineData("user", "")]
    [InlineData("password", Wrong)]
    [InlineData("password_file", "missing")]
    public void Read_BadValue_IsAMistakeOfThatSettingWithoutASecret(string setting, string value)
    {
        Dictionary<string, string?> values = new()
        {
            ["hosts"] = "db",
            ["database"] = "d",
            ["user"] = "u",
            [setting] = value,
        };
        var reader = new SettingsReader(
            new ConfigurationBuilder().AddInMemoryCollection(values.ToDictionary(v => $"database:postgres:{v.Key}", v => v.Value)).Build(),
            _folder.FullName
        );

        PostgresSettings.Read(reader, "custodian");
        reader.RefuseUnknown();

        Assert.Equal($"database:postgres:{setting}", Assert.Single(reader.Mistakes).Setting);
        Assert.DoesNotContain(Wrong, reader.Mistakes[0].Problem, StringComparison.Ordinal);
    }

    public void Dispose()
    {
        _closed.Dispose();
        _folder.Delete(recursive: true);
    }

    private static string OtherAuthority()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=other", key, HashAlgorithmName.SHA256);
        DateTimeOffset now = TimeProvider.System.GetUtcNow();
        using X509Certificate2 made = request.CreateSelfSigned(now.AddDays(-1), now.AddDays(1));
        return made.ExportCertificatePem();
    }

    private PostgresSettings OverTls(PostgresSettings settings) =>
        settings with
        {
            Hosts = [new PostgresHost("127.0.0.1", TestDatabase.Port)],
            CaFile = Path.Combine(TestDatabase.Folder, "ca.pem"),
            Password = Saved(Password),
        };

    private SecretFile Saved(string text, Encoding? encoding = null)
    {
        string path = Path.Combine(_folder.FullName, Path.GetRandomFileName());
        File.WriteAllText(path, text, encoding ?? Encoding.ASCII);
        return new SecretFile("database:postgres:password_file", path);
    }
}
