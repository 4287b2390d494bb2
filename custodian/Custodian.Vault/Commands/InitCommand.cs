using System.CommandLine;
using Custodian.Server.Files;
using Custodian.Server.Host;
using Custodian.Server.Operating;
using Custodian.Vault.Service.Contents;
using Custodian.Vault.Service.Host;
using Custodian.Vault.Service.Log;

namespace Custodian.Vault.Service.Commands;

/// <summary><c>custodian-vault init</c>: makes the data folder and the database.</summary>
/// <remarks>A crash before the database is made leaves at most the key of the log. The next init uses this key. After a crash
/// between the database and the bucket's claim, <c>serve</c> names the object to make.</remarks>
internal static class InitCommand
{
    internal static Command Build()
    {
        var options = new VaultOptions();
        Option<bool> newKeys = InitOptions.NewKeysOption();
        Command init = options.Build(
            "init",
            """
            Makes a new vault: its data folder, its database and the key that signs its log. Prints what it made.
            With --vault-id, it first writes the settings, unless the file exists. It then prints the vault's card for 'custody deployment make',
            and all else on standard error. You can repeat that command.
            Next, keep a copy of the key apart from the backups, and run 'custodian-vault serve'.
            """,
            [newKeys],
            (parsed, configuration, cancellation) =>
            {
                RefuseUnwantedKey(parsed, configuration);
                return RunAsync(configuration, parsed.GetValue(options.Json), first: null, cancellation);
            }
        );
        var id = new Option<string?>("--vault-id") { Description = "the vault's name, such as vault.acme.example; it can never change" };
        var flags = new InitOptions("vault", VaultConfiguration.UsualPort);
        return options.WithFlags(
            init,
            [id, .. flags.All],
            (settings, parsed) =>
            {
                settings.Add("vault_id", id.Name, parsed.GetValue(id));
                flags.AddTo(settings, parsed);
            },
            RunWithFlagsAsync
        );

        void RefuseUnwantedKey(ParseResult parsed, VaultConfiguration configuration)
        {
            if (!parsed.GetValue(newKeys) && !File.Exists(configuration.LogKeyFile))
            {
                configuration.RefuseNewKeysIfListed();
            }
        }

        async Task<int> RunWithFlagsAsync(
            ParseResult parsed,
            VaultConfiguration configuration,
            FirstSettings settings,
            CancellationToken cancellation
        )
        {
            CardOptions.Reach reach = flags.Card.Read(parsed, configuration);
            bool isMade = settings.FindServer(configuration);
            RefuseUnwantedKey(parsed, configuration);
            string? maxAge = configuration.Database.IsShared ? null : $"{BackupAge.UsualDays}";
            settings.Add(ServerSettings.BackupMaxAge, ServerSettings.BackupMaxAge, given: null, maxAge);
            if (flags.TryPrint(settings, parsed))
            {
                return ExitCode.Done;
            }

            if (isMade)
            {
                Terminal.Note("this vault is made already; here is its card again");
            }
            else
            {
                settings.Write(configuration);
                await RunAsync(configuration, parsed.GetValue(options.Json), settings, cancellation);
            }

            CardCommand.Print(configuration, reach);
            return ExitCode.Done;
        }
    }

    /// <param name="first">The settings from flags. A card follows then, so the report goes to standard error.</param>
    private static async Task<int> RunAsync(
        VaultConfiguration configuration,
        bool json,
        FirstSettings? first,
        CancellationToken cancellation
    )
    {
        string data = configuration.DataFolder;
        DurableFile.MakeFolder(data);
        NetworkFolder.Refuse(data);
        using DataLock? alone = await DataLock.TryTakeAloneAsync(data, TimeSpan.Zero, cancellation);
        DatabaseOptions database = configuration.Database;
        if (alone is null || database.Exists())
        {
            throw new OperatorException(
                $"{database.Name} exists, so this vault is initialised already; start it with 'custodian-vault serve'"
            );
        }

        database.Try();
        using BucketContents? bucket = configuration.OpenBucket();
        if (bucket is not null)
        {
            await bucket.ExamineAsync(cancellation);
            await BucketClaim.RequireFreeAsync(bucket, cancellation);
        }

        new ContentFolder(data).Make();
        LogKey.Make(configuration.LogKeyFile);
        using var key = configuration.LoadLogKey();
        VaultDatabase.Create(database, configuration.VaultId, key.Ecdsa.ToString());
        if (bucket is not null)
        {
            await BucketClaim.WriteAsync(bucket, database.Read(VaultDatabase.ReadIdentity), CancellationToken.None);
        }

        var made = new
        {
            VaultId = configuration.VaultId.Value,
            Database = database.Name,
            LogKeyFile = configuration.LogKeyFile,
            LogKeys = key.Public,
        };
        Terminal.Print(json, made, Write, first is null ? Console.Out : Console.Error);
        return ExitCode.Done;

        void Write(TextWriter text)
        {
            text.WriteLine($"vault     {made.VaultId}");
            text.WriteLine($"database  {made.Database}");
            text.WriteLine($"log key   {made.LogKeyFile}; no backup has it, so keep a copy of it apart from them");
            if (database.IsShared)
            {
                text.WriteLine("replicas  copy the log key to each, as log:key_file or as the systemd credential 'log-key'");
            }

            foreach (string line in made.LogKeys)
            {
                text.WriteLine($"verifies  {line}");
            }

            if (first is null)
            {
                text.WriteLine("next      custodian-vault serve, with the same --config");
            }

            first?.WriteNextSteps(configuration, text);
        }
    }
}
