using System.CommandLine;
using Custodian.Server.Files;
using Custodian.Server.Host;
using Custodian.Vault.Service.Contents;
using Custodian.Vault.Service.Host;
using Custodian.Vault.Service.Log;

namespace Custodian.Vault.Service.Commands;

/// <summary><c>custodian-vault init</c>: makes the data folder.</summary>
/// <remarks>A crash leaves at most the key of the log. The next init uses this key.</remarks>
internal static class InitCommand
{
    internal static Command Build()
    {
        var options = new VaultOptions();
        return options.Build(
            "init",
            """
            Makes a new vault: its data folder, its database and the key that signs its log. Prints what it made.
            Next, keep a copy of the key apart from the backups, and run 'custodian-vault serve'.
            """,
            [],
            (parsed, configuration, cancellation) => RunAsync(configuration, parsed.GetValue(options.Json), cancellation)
        );
    }

    private static async Task<int> RunAsync(VaultConfiguration configuration, bool json, CancellationToken cancellation)
    {
        string data = configuration.DataFolder;
        DurableFile.MakeFolder(data);
        NetworkFolder.Refuse(data);
        using DataLock? alone = await DataLock.TryTakeAloneAsync(data, TimeSpan.Zero, cancellation);
        DatabaseOptions database = VaultDatabase.Options(data);
        if (alone is null || File.Exists(database.Path))
        {
            throw new OperatorException(
                $"{database.Path} exists, so this vault is initialised already; start it with 'custodian-vault serve'"
            );
        }

        new ContentFolder(data).Make();
        LogKey.Make(data);
        using var key = LogKey.Load(data, configuration.VaultId);
        VaultDatabase.Create(database, configuration.VaultId, TimeProvider.System);
        var made = new
        {
            VaultId = configuration.VaultId.Value,
            Database = database.Path,
            LogKeyFile = LogKey.PathIn(data),
            LogKeys = key.Public,
        };
        Terminal.Print(json, made, text =>
        {
            text.WriteLine($"vault     {made.VaultId}");
            text.WriteLine($"database  {made.Database}");
            text.WriteLine($"log key   {made.LogKeyFile}; no backup has it, so keep a copy of it apart from them");
            foreach (string line in made.LogKeys)
            {
                text.WriteLine($"verifies  {line}");
            }

            text.WriteLine("next      custodian-vault serve, with the same --config");
        });
        return ExitCode.Done;
    }
}
