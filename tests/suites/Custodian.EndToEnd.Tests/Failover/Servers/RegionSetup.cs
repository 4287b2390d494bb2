namespace Custodian.EndToEnd.Tests.Failover.Servers;

/// <summary>Configures and initialises the servers of a region, as their operator does. It starts none of them.</summary>
/// <param name="realm">Its first node gets replicas. The others keep SQLite, and are witnesses.</param>
/// <param name="database">A running cluster.</param>
internal sealed class RegionSetup(Realm realm, PostgresCluster database)
{
    private string VaultKeysFile => Path.Combine(realm.Folder, "vault-keys.json");

    internal async Task<ReplicatedServer> MakeNodeAsync()
    {
        NodeProcess first = realm.Nodes[0];

        // The realm has initialised the node on SQLite. It begins again with an empty token.
        Directory.Delete(Path.Combine(first.Folder, "data"), recursive: true);
        Array.ForEach(Directory.GetDirectories(Path.Combine(first.Folder, "tokens")), token => Directory.Delete(token, recursive: true));
        await first.MakeTokenAsync("custodian");
        first.Reconfigure(settings =>
        {
            Share(settings);
            settings["database"]!["postgres"]!["accept_unnoticed_rollback"] = true;
        });
        var node = new ReplicatedServer("node", first.Folder, new ServerCommand(Programs.Custodian, first.ConfigFile, first.Environment))
        {
            Id = first.NodeId,
            Schema = "custodian",
            LogTable = "audit",
            Scope = "custody",
        };
        Expect.Success(await node.Command.RunAsync("init"));
        realm.Route(first, node.Balancer.Address);
        return node;
    }

    /// <summary>Makes the vault, and lets all nodes witness it and one another.</summary>
    internal async Task<ReplicatedServer> MakeVaultAsync(S3Server s3)
    {
        string folder = Directory.CreateDirectory(Path.Combine(realm.Folder, "vault")).FullName;
        string file = Path.Combine(folder, "vault.json");
        realm.Surroundings.Authority.Issue(folder);
        await File.WriteAllTextAsync(file, VaultSettings(s3).ToJsonString());
        var vault = new ReplicatedServer("vault", folder, new ServerCommand(Programs.Vault, file))
        {
            Id = WitnessedVault.Name,
            Schema = "custodian_vault",
            LogTable = "log",
            Scope = "vault",
        };
        Expect.Success(await vault.Command.RunAsync("init"));
        await File.WriteAllTextAsync(VaultKeysFile, Expect.Success(await vault.Command.RunAsync("log", "keys", "--json")).Output);
        foreach (NodeProcess node in realm.Nodes)
        {
            await WitnessedNodes.ExchangeKeysAsync(realm, node);
            node.Reconfigure(AddWitnesses);
        }

        return vault;
    }

    private JsonObject VaultSettings(S3Server s3)
    {
        var settings = new JsonObject
        {
            ["vault_id"] = WitnessedVault.Name,
            ["listen"] = $"{NodeProcess.Host}:0",
            ["data"] = "data",
            ["tls"] = new JsonObject { ["certificate"] = "tls.pem", ["key"] = "tls.key" },
            ["issuers"] = new JsonArray(
                new JsonObject { ["issuer"] = realm.Issuer.Name, ["jwks_file"] = Path.Combine(realm.Nodes[0].Folder, "jwks.json") }
            ),
            ["quota"] = new JsonObject { ["reserve_mib"] = 0 },
            ["witness"] = Witnesses(),
            ["contents"] = new JsonObject
            {
                ["s3"] = new JsonObject
                {
                    ["endpoint"] = File.ReadAllText(s3["tls-endpoint"]),
                    ["ca_file"] = s3["ca.pem"],
                    ["region"] = "us-east-1",
                    ["bucket"] = S3Server.Bucket,
                    ["access_key_id"] = File.ReadAllText(s3["access-key-id"]),
                    ["secret_key_file"] = PrivateCopyOf(s3["secret-key"]),
                    ["keep_deleted_days"] = 0,
                },
            },
        };
        Patient.ApplyToServer(settings);
        Share(settings);
        settings["log"]!["key_file"] = "log.key";
        return settings;
    }

    /// <summary>The time-outs for the database keep their defaults, because they decide how soon calls go on.</summary>
    private void Share(JsonObject settings)
    {
        settings["log"] = new JsonObject { ["public"] = true };
        settings["database"] = new JsonObject
        {
            ["postgres"] = new JsonObject
            {
                ["hosts"] = new JsonArray([.. database.Servers.Select(server => (JsonNode)$"{server.EndPoint}")]),
                ["database"] = "custodian",
                ["user"] = "custodian",
                ["password_file"] = PrivateCopyOf(database.Primary["password"]),
                ["ca_file"] = database.Primary["ca.pem"],
                ["accept_loss_at_crash"] = true,
            },
        };
    }

    private void AddWitnesses(JsonObject settings)
    {
        settings["database"]?["postgres"]!.AsObject().Remove("accept_unnoticed_rollback");
        JsonNode witness = settings["witness"] = Witnesses();
        witness["logs"] = new JsonArray(WitnessedVault.Name);
        witness["log_keys"] = VaultKeysFile;
    }

    private JsonObject Witnesses() => new() { ["set_files"] = realm.SetFile, ["keys"] = WitnessedNodes.KeysFileOf(realm) };

    private string PrivateCopyOf(string secret)
    {
        string copy = realm.NewFile(Path.GetFileName(secret));
        File.Copy(secret, copy);
        File.SetUnixFileMode(copy, UnixFileMode.UserRead | UnixFileMode.UserWrite);
        return copy;
    }
}
