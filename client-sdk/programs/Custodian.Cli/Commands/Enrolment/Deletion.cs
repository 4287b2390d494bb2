using Custodian.Cli.Secrets;
using Custodian.Cli.State.Keys;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Enrolment;

/// <summary>
/// One run of <c>custody delete</c>. <see cref="DeletionRule"/> decides, and this class asks the servers and the person. It checks before
/// the first question, so that nobody types a secret in vain, and again just before it deletes.
/// </summary>
/// <param name="isConfirmed">Whether the command line has <c>--yes</c>.</param>
internal sealed class Deletion(KeyCommandContext call, bool isConfirmed) : IDisposable
{
    private readonly KnownKeys _known = new(call.State, call.Environment);
    private readonly HashSet<string> _told = [];
    private AccountDescription _held = null!;
    private SheetsAtDeletion? _sheets;

    /// <summary>What the custodians may keep under the person's other numbers.</summary>
    internal Dictionary<int, AccountDescription> OtherCopies { get; private set; } = [];

    /// <inheritdoc cref="SheetsAtDeletion.Left"/>
    internal int[] SheetsLeft => _sheets?.Left ?? [];

    internal async Task<DeleteResult> WithSecretAsync(CancellationToken cancellation)
    {
        await DescribeAsync(cancellation);
        if (_held.Record is null)
        {
            return await WithStoredKeysAsync(mayDeleteKey: false, cancellation);
        }

        await CheckAsync(recovered: null, isSecretToCome: true, cancellation);
        using SecretText secret = await call.Secrets.AskAsync("secret", cancellation);
        using RecoverResult recovered = await call.Client.RecoverAsync(secret.Span, call.Progress, cancellation);
        await SettlementWait.AwaitAllAndWarnAsync(call, recovered, ForeignAttempts.Advice, cancellation);
        await DescribeAsync(cancellation);
        await CheckUntilUnchangedAsync(recovered, cancellation);

        // If the deletion is interrupted, the secret may recover nothing any more. The next run then finishes with this owner key.
        call.State?.KeepOwnerKey(call.Reporter, recovered);
        await _sheets!.DeleteAsync(recovered.PrivateKey, cancellation);

        // An older record's owner key cannot delete a newer record, so the SDK needs the secret to replace both first.
        return recovered.IsOlderRecord
            ? await call.Client.DeleteAsync(secret.Span, call.Progress, cancellation)
            : await call.Client.DeleteRecoveredAsync(recovered, call.Progress, cancellation);
    }

    internal async Task<DeleteResult> WithOwnerKeyAsync(string path, CancellationToken cancellation)
    {
        using SecretBytes ownerKey = OwnerKeyFile.Read(path);
        await DescribeAsync(cancellation);
        await CheckUntilUnchangedAsync(recovered: null, cancellation);
        return await call.Client.DeleteAsync(ownerKey, call.Progress, cancellation);
    }

    internal async Task<DeleteResult> WithForgottenSecretAsync(CancellationToken cancellation)
    {
        StoredOwnerKey.RequireAllowed(call);
        await DescribeAsync(cancellation);
        return await WithStoredKeysAsync(mayDeleteKey: true, cancellation);
    }

    public void Dispose() => _known.Dispose();

    /// <param name="mayDeleteKey">
    /// False without <c>--forgotten</c>. The stored owner keys then delete only remains, from which nobody can recover a key.
    /// </param>
    private async Task<DeleteResult> WithStoredKeysAsync(bool mayDeleteKey, CancellationToken cancellation)
    {
        // The first search only refuses early. The question may take long, so the record is chosen again after it.
        FindStoredKey(mayDeleteKey).Dispose();
        await CheckUntilUnchangedAsync(recovered: null, cancellation);
        using SecretBytes ownerKey = FindStoredKey(mayDeleteKey);
        return await call.Client.DeleteAsync(ownerKey, call.Progress, cancellation);
    }

    private SecretBytes FindStoredKey(bool mayDeleteKey)
    {
        ImmutableArray<RecordId> remains = new DeletionRule(call.Set, _held, recovered: null).Remains;
        IEnumerable<RecordId> records = mayDeleteKey && _held.Record is { } present ? [present.Id] : remains;
        Exception missing = (Exception?)_held.Absence ?? Failures.NoOwnerKeyHere();
        return records.Select(record => call.State?.OwnerKeyOf(record)).FirstOrDefault(key => key is not null) ?? throw missing;
    }

    private async Task DescribeAsync(CancellationToken cancellation)
    {
        var others = call.DescribeOtherCopiesAsync(cancellation);
        var own = call.Client.DescribeAsync(call.Progress, cancellation);
        await Task.WhenAll(own, others);
        (_held, OtherCopies) = (await own, await others);
    }

    /// <summary>A person may leave a question open for hours, so the servers are asked again after each one.</summary>
    private async Task CheckUntilUnchangedAsync(RecoverResult? recovered, CancellationToken cancellation)
    {
        while (await CheckAsync(recovered, isSecretToCome: false, cancellation))
        {
            await DescribeAsync(cancellation);
        }
    }

    /// <summary>Raises the objections that the person has not answered yet, and then has them confirm the deletion.</summary>
    /// <returns>Whether the person was asked.</returns>
    private async Task<bool> CheckAsync(RecoverResult? recovered, bool isSecretToCome, CancellationToken cancellation)
    {
        DeletionRule rule = new(call.Set, _held, recovered);
        KeyDestruction keys = rule.Keys(OtherCopies.Values, record => _known.Of(record, recovered?.PrivateKey));

        // With --set, the device does not remember which copy is in use, so the latest one counts as that.
        bool isInUse = call.State?.IsKeyInUse ?? !OtherCopies.Any(copy => copy.Key > call.CopyNumber && copy.Value.Record is not null);
        List<Objection> found = [.. await VaultGuard.OfDeletionAsync(call, keys, isInUse, isSecretToCome, cancellation)];
        bool doesVaultUseOtherCopy = call.Keyrings is { } vault && keys.Staying.Any(vault.OpensWith);
        if (isInUse && doesVaultUseOtherCopy)
        {
            found.Add(Objections.OtherCopy);
        }

        if (!isInUse && !isSecretToCome && keys.MayLoseKey)
        {
            found.Add(Objections.OnlyCopy.About(call.CopyNumber));
        }

        if (rule.HasOtherRecord)
        {
            found.Add(Objections.OtherRecords.About("another version of your key"));
        }

        bool wasAsked = await call.ObjectAsync([.. found.Where(objection => _told.Add(objection.Message))], cancellation);

        // The sheets stay if the person goes on using the key: they delete a former copy, or their vault opens with a copy that stays.
        bool isLastInUse = call.CopyNumber == 0 ? OtherCopies.Count == 0 : call.State?.IsKeyInUse == true;
        _sheets ??= await SheetsAtDeletion.FindAsync(call, cancellation);
        _sheets.AreDeleted = (isSecretToCome || recovered is not null) && isLastInUse && !doesVaultUseOtherCopy;
        string[] silent = rule.SilentNodes.IsEmpty
            ? []
            : [$"these custodians do not answer, so their parts stay: {NodeReport.Join(rule.SilentNodes)}"];
        return await ConfirmAsync(
                [.. silent, .. keys.MayLoseKey ? VaultGuard.RemarksOnOtherVaults(call) : [], .. _sheets.Plan],
                cancellation
            ) || wasAsked;
    }

    /// <summary>Asks if there is something that the person has not heard yet. With <c>--yes</c>, the remarks become warnings.</summary>
    private async Task<bool> ConfirmAsync(string[] remarks, CancellationToken cancellation)
    {
        string key = OtherCopies.Count == 0 ? "your key" : $"copy {call.CopyNumber} of your key";
        SetId set = call.Set.Id.FreshStartOf ?? call.Set.Id;
        string what = $"this removes {key} from all {Wording.Count(call.Set.Nodes.Length, "custodian")} of {set}, for good";
        string[] untold = [.. remarks.Prepend(what).Where(_told.Add)];
        if (isConfirmed || untold is [])
        {
            Array.ForEach([.. untold.Except([what])], remark => call.Reporter.Warn(remark));
            return false;
        }

        call.Progress.Pause();
        await TypedConfirmation.RequireAsync(call.Environment, string.Join('\n', untold), "delete", cancellation);
        return true;
    }
}
