using Custodian.Node.Keys;

namespace Custodian.Node.Commands;

/// <summary><c>custodian keys reseal</c>: allows the serving node to move older data to the newest seal key.</summary>
internal static class KeysResealCommand
{
    internal static Command Build()
    {
        var common = new CommonOptions();
        return common.Build(
            "reseal",
            """
            Allows the serving node to move all older data to the newest seal key: first the records, at the rate of hsm:reseal_rate, then the
            node's own secrets. 'custodian keys list' shows how many records are left.
            First clone or back up the token and test the copy: afterwards nothing opens without the new key.
            Exit status 3: there is only one seal key.
            """,
            [],
            (parsed, configuration, cancellation) => RunAsync(configuration, parsed.GetValue(common.Json), cancellation)
        );
    }

    private static async Task<int> RunAsync(NodeConfiguration configuration, bool json, CancellationToken cancellation)
    {
        await using KeyLock keyLock = await KeyLock.TakeAsync(configuration, cancellation);
        await using NodeRuntime runtime = await NodeRuntime.OpenAsync(configuration, cancellation);
        KeyStatus status = await KeyStatus.ReadAsync(runtime.Store, runtime.Hsm, cancellation);
        if (status.Refusal is { } refusal)
        {
            throw new OperatorException(refusal);
        }

        TokenKey newest = status.Keys.Used(KeyPurpose.Seal);
        string label = TokenKeys.LabelOf(newest);
        if (newest.Version == 1)
        {
            throw new OperatorException(
                $"{label} is the only seal key, so there is nothing to move; make another with 'custodian keys rotate'",
                ExitCode.NotFound
            );
        }

        await runtime.Store.ChangeKeyListAsync(list => list!.With(new ListedKey(newest, MayReseal: true)), cancellation);
        long records = (await runtime.Store.Database.ScanAsync(KeyTables.ReadUse, cancellation)).SealedBefore(newest.Version);
        Terminal.Print(json, new { Label = label, RecordsToReseal = records }, text =>
            text.WriteLine(
                $"allowed   the serving node moves {records} records and its own secrets to {label}; 'custodian keys list' shows how many are left"
            )
        );
        if (configuration.Hsm.ResealRate == 0)
        {
            Terminal.Note("hsm:reseal_rate is 0, so a node with this configuration moves nothing; raise it and restart the node");
        }

        return ExitCode.Done;
    }
}
