using System.Diagnostics;
using System.Runtime.CompilerServices;

namespace Custodian.Node.Tests.Postgres;

/// <summary>A test that needs PgBouncer. It is skipped with a reason if that is missing.</summary>
internal sealed class PgBouncerTheoryAttribute : TheoryAttribute
{
    public PgBouncerTheoryAttribute([CallerFilePath] string? file = null, [CallerLineNumber] int line = -1)
        : base(file, line)
    {
        if (PgBouncer.Program is null)
        {
            Skip = "needs pgbouncer";
        }
    }
}

/// <summary>PgBouncer on a Unix socket, in front of the tests' PostgreSQL.</summary>
internal sealed class PgBouncer : IAsyncDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly Process _process;

    /// <param name="settings">Further lines of its configuration.</param>
    private PgBouncer(string settings)
    {
        // It refuses to run as root, so another user must be able to make the socket.
        File.SetUnixFileMode(_folder.Path, (UnixFileMode)0b111_111_111);
        string file = _folder.Write(
            "pgbouncer.ini",
            $"""
            [databases]
            custodian = host={TestDatabase.Folder} port={TestDatabase.Port} user=custodian
            [pgbouncer]
            unix_socket_dir = {_folder.Path}
            listen_port = {Host.Port}
            auth_type = any
            {(Environment.IsPrivilegedProcess ? "user = nobody" : "")}
            {settings}

            """
        );
        _process = Process.Start(new ProcessStartInfo(Program!, [file]) { RedirectStandardError = true })!;
    }

    internal static string? Program { get; } = Installed.Find("pgbouncer");

    internal PostgresHost Host => new(_folder.Path, 6432);

    internal static async Task<PgBouncer> StartAsync(string settings)
    {
        var pooler = new PgBouncer(settings);
        string said = "";
        while (await pooler._process.StandardError.ReadLineAsync().WaitAsync(Patience.Limit) is { } line)
        {
            if (line.Contains("process up", StringComparison.Ordinal))
            {
                return pooler;
            }

            said += line;
        }

        await pooler.DisposeAsync();
        throw new InvalidOperationException($"PgBouncer ended before it listened: {said}");
    }

    public async ValueTask DisposeAsync()
    {
        _process.Kill();
        await _process.WaitForExitAsync();
        _process.Dispose();
        _folder.Dispose();
    }
}
