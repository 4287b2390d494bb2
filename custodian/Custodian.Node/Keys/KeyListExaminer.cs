namespace Custodian.Node.Keys;

/// <summary>Checks whether the token has the keys that the node's database lists.</summary>
internal static class KeyListExaminer
{
    private const string Needed = "the keys that the node's database lists";

    /// <summary>Needs a database. Returns nothing if the token has no keys or cannot serve.</summary>
    internal static async Task<IReadOnlyList<ExaminedPart>> ExamineAsync(
        NodeConfiguration configuration,
        HsmOptions options,
        ModuleExamination found,
        CancellationToken cancellation
    )
    {
        if (!found.CanServe || (await TokenKeys.FindAsync(options, cancellation)).Count == 0)
        {
            return [];
        }

        try
        {
            DatabaseOptions database = configuration.Database;
            await using LocalHsm hsm = await LocalHsm.OpenAsync(options, cancellation);

            // This check comes first, because the node's own secrets may be under a lacking key too.
            KeyUse use = database.Read(KeyTables.ReadUse);
            if (FindLacking(use, await hsm.RefreshKeysAsync()) is { Length: > 0 } lacking)
            {
                return lacking;
            }

            using NodeSecrets secrets = await NodeRuntime.OpenSecretsAsync(configuration, database, hsm);
            if (NodeDatabase.SchemaOf(database) < NodeSchema.WithKeyList)
            {
                return
                [
                    new(
                        Needed,
                        "a database of an older version",
                        Fitness.Good,
                        "'custodian serve' makes the list when it upgrades the database"
                    ),
                ];
            }

            ReadOnlyMemory<byte> sealedSecrets = NodeDatabase.ReadIdentity(database).SealedSecrets;
            KeyStatus status = await KeyStatus.CompareAsync(database.Read(sql => KeyListRow.Read(sql, secrets)), sealedSecrets, hsm);

            // Only the list shows whether the HSM's key of a version is the one that the records are under.
            return [.. FindLacking(use, status.Keys), .. Compare(status)];
        }
        catch (Exception failure) when (failure is HsmException or StorageException or OperatorException)
        {
            return
            [
                new(
                    Needed,
                    $"cannot be read: {failure.Message.TrimEnd('.')}",
                    Fitness.Weaker,
                    "nobody can tell which keys of this token are the node's"
                ),
            ];
        }
    }

    private static ExaminedPart[] FindLacking(KeyUse use, KeyInventory keys) =>
        [
            .. LackingKey
                .FindAll(use, keys)
                .Select(key => new ExaminedPart("the key of every record", key.Text, Fitness.Unfit, LackingKey.Remedy)),
        ];

    private static IReadOnlyList<ExaminedPart> Compare(KeyStatus status) =>
        [
            status.Refusal is { } refusal
                ? new(Needed, refusal, Fitness.Unfit, "serve refuses to start")
                : new(Needed, string.Join(", ", status.Keys.InUse.Select(TokenKeys.LabelOf)) + " are in use", Fitness.Good, ""),
            .. status
                .Warnings.Except(status.Keys.Unused)
                .Select(key => new ExaminedPart("no other keys with the node's labels", $"{key.Label}: {key.Why}", Fitness.Weaker, "")),
        ];
}
