using Custodian.Node.Keys;

namespace Custodian.Node.Commands;

/// <summary><c>custodian keys rotate</c>: makes the next version of a key and puts it on the database's list.</summary>
internal sealed class KeysRotateCommand(NodeConfiguration configuration, KeyPurpose purpose, CancellationToken cancellation)
{
    /// <summary>Each replica looks at its token every five seconds.</summary>
    private static readonly TimeSpan ReplicaWait = TimeSpan.FromSeconds(30);

    /// <summary>A replica on another TPM sees the key only after the operator has imported it there.</summary>
    private static readonly TimeSpan ImportWait = TimeSpan.FromMinutes(15);

    internal static Command Build()
    {
        var common = new CommonOptions();
        Option<KeyPurpose> purpose = KeysCommand.PurposeOption();
        Option<string?> clone = CloneChoice.OptionOfChange();
        var newPassphrase = new Option<bool>("--new-passphrase")
        {
            Description =
                "on a TPM: also ask for a new passphrase, for this and all later clone files. Former files keep their passphrase, so "
                + "only a new wrap key locks their holders out, and only of new records",
        };
        return common.Build(
            "rotate",
            """
            Makes the next version of a key. A serving node uses it within a second for all new data, and refuses no call meanwhile.
            With replicas, the command first waits until the HSM of each shows the key.
            Then clone or back up a PKCS#11 token, or keep the new clone file of a TPM: new data opens only with the new key.
            Older data stays under the older key. After a new seal key, 'custodian keys reseal' moves it. Records leave a wrap key only when
            their users enrol again or change the secret.
            If the command was interrupted, run it again with the same options and passphrases; at most an unused key remains.
            """,
            [purpose, clone, newPassphrase],
            (parsed, configuration, cancellation) =>
                new KeysRotateCommand(configuration, parsed.GetValue(purpose), cancellation).RunAsync(
                    parsed.GetValue(clone),
                    parsed.GetValue(newPassphrase),
                    parsed.GetValue(common.Json)
                )
        );
    }

    private async Task<int> RunAsync(string? cloneFile, bool changesPassphrase, bool json)
    {
        using var clone = CloneChoice.Ask(configuration.Hsm, cloneFile);
        using HsmPin? newPassphrase = changesPassphrase ? clone.AskForNewPassphrase() : null;
        await using KeyLock keyLock = await KeyLock.TakeAsync(configuration, cancellation);
        using HsmPin pin = configuration.Hsm.ReadPin();
        TokenKeyDescription made = await MakeKeyAsync(pin, clone, newPassphrase);
        KeyStatus status = await ListKeyAsync(made, pin);
        string? problem = status.Refusal;
        if (problem is null && !status.Keys.InUse.Contains(made.Key))
        {
            string reason = status.Keys.Unused.FirstOrDefault(key => key.Label == made.Label)?.Why ?? "the token does not show it";
            problem = $"the node does not use {made.Label}: {reason}";
        }

        var result = new
        {
            made.Label,
            made.Algorithm,
            made.Use,
            made.Missing,
            CloneFile = CloneChoice.FindNewest(configuration.Hsm),
            Still = problem,
        };
        Terminal.Print(json, result, text => Write(made, problem, text));
        return problem is null ? ExitCode.Done : ExitCode.Failed;
    }

    private async Task<TokenKeyDescription> MakeKeyAsync(HsmPin pin, CloneChoice clone, HsmPin? newPassphrase)
    {
        KeyStatus status;
        KeyUse use;
        await using (NodeRuntime runtime = await NodeRuntime.OpenAsync(configuration, cancellation, pin: pin))
        {
            KeysCommand.RefuseWrapKeyInMemory(runtime, purpose);
            status = await KeyStatus.ReadAsync(runtime.Store, runtime.Hsm, cancellation);
            use = await runtime.Store.Database.ScanAsync(KeyTables.ReadUse, cancellation);
        }

        // With an older list, the next version could be one that was retired.
        if (status.List is not { } list || (use.Secrets is { } secrets && list.Find(KeyPurpose.Seal, secrets.Seal) is null))
        {
            throw new OperatorException(status.Refusal ?? KeyStatus.NoList);
        }

        // Edited rows can raise the new version, but never lower it.
        uint above = use.Named(purpose).Where(version => version < int.MaxValue).DefaultIfEmpty().Max();
        return await TokenKeys.RotateAsync(
            clone.AddTo(configuration.HsmOptions(pin, list.Authorised), newPassphrase),
            purpose,
            above,
            cancellation
        );
    }

    /// <summary>
    /// Until the key is listed, nothing is made under it. So a crash before that leaves an unused key, which <c>status</c> names. The
    /// repeated command makes another key, because it cannot know who made an unlisted one.
    /// </summary>
    private async Task<KeyStatus> ListKeyAsync(TokenKeyDescription made, HsmPin pin)
    {
        try
        {
            await using NodeRuntime runtime = await NodeRuntime.OpenAsync(configuration, cancellation, pin: pin);
            await RequireReplicasAsync(runtime.Store.Database, made);
            await runtime.Store.ChangeKeyListAsync(
                list =>
                    list?.With(new ListedKey(made.Key, MayReseal: false))
                    ?? throw new StorageException(StorageFault.Tampered, KeyStatus.NoList),
                cancellation
            );
            return await KeyStatus.ReadAsync(runtime.Store, runtime.Hsm, cancellation);
        }
        catch (Exception failure) when (failure is HsmException or StorageException or OperatorException)
        {
            Terminal.Note(
                $"made {made.Label}, {KeyStatus.IdentityOf(made.Key)}, but then failed; if 'custodian keys list' calls it unlisted, run 'custodian keys adopt'"
            );
            throw;
        }
    }

    /// <summary>Otherwise one replica could make data under the key that another cannot open.</summary>
    private async Task RequireReplicasAsync(Database database, TokenKeyDescription made)
    {
        TimeSpan wait = ReplicaWait;
        if (CloneChoice.FindNewest(configuration.Hsm) is { } clone && (await ReplicaKeys.ReadAllAsync(database, cancellation)).Count > 1)
        {
            wait = ImportWait;
            Terminal.Note($"now take {clone} to each other replica, and run 'custodian keys import' there; this command waits for that");
        }

        if (await ReplicaKeys.WaitUntilSeenAsync(database, made.Key, wait, cancellation) is { Length: > 0 } blind)
        {
            throw new OperatorException(
                $"these replicas do not see {made.Label} after {wait.TotalSeconds:0} s, so the node does not use it: {string.Join(", ", blind)}; "
                    + "check that their HSM has the key, or restart them, before you adopt it"
            );
        }
    }

    private void Write(TokenKeyDescription made, string? problem, TextWriter text)
    {
        text.WriteLine($"key       {made.Label}  {made.Algorithm}, {made.Use}");
        foreach (string missing in made.Missing)
        {
            text.WriteLine($"          the module does not protect it here: {missing}");
        }

        string older = purpose switch
        {
            KeyPurpose.Seal => "older records stay under the older key until 'custodian keys reseal'",
            KeyPurpose.Wrap => "older records stay under the older key",
            _ => "older signatures verify with the public keys that 'custodian keys list' prints",
        };
        text.WriteLine(problem is null ? $"next      a serving node uses it within a second; {older}" : $"problem   {problem}");
        CloneChoice.Advise(configuration.Hsm, text);
        if (configuration.Hsm.Device is Pkcs11Device)
        {
            text.WriteLine(
                "backup    clone or back up the token now, and test the copy: new data and new backups of the database open only with this key"
            );
        }
    }
}
