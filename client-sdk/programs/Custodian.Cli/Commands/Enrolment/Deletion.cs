using Custodian.Cli.Secrets;
using Custodian.Cli.State.Keys;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Enrolment;

/// <summary>
/// One run of <c>custody delete</c>. <see cref="DeletionRule"/> decides, and this class asks the servers and the person. It checks before
/// the first question, so that nobody types a secret in vain, and again just before it deletes.
/// </summary>
/// <param name="isConfirmed">Whether the command line has <c>--yes</c>.</param>
internal sealed class Deletion(KeyCommandContext call, VaultGuard vaults, bool isConfirmed) : IDisposable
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

        await CheckAsync(recovered: null, hasSecret: true, cancellation);
        using SecretText secret = await call.Secrets.AskAsync("secret", cancellation);
        using RecoverResult recovered = await call.Client.RecoverAsync(secret.Span, call.Progress, cancellation);
        await SettlementWait.AwaitAllAndWarnAsync(call, recovered, ForeignAttempts.Advice, cancellation);
        await DescribeAsync(cancellation);
        await CheckAsync(recovered, hasSecret: true, cancellation);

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
        await CheckTwiceAsync(cancellation);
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
        _ = Deletable();
        await CheckTwiceAsync(cancellation);
        DeleteResult? deleted = null;
        foreach (RecordId record in Deletable())
        {
            using SecretBytes ownerKey = SavedAccount.OwnerKey(call.State!.Folder, record)!;
            deleted = await call.Client.DeleteAsync(ownerKey, call.Progress, cancellation);
        }

        return deleted!;

        RecordId[] Deletable()
        {
            ImmutableArray<RecordId> records =
                mayDeleteKey && _held.Record is { } present ? [present.Id] : new DeletionRule(call.Set, _held, recovered: null).Remains;
            RecordId[] owned = [.. records.Where(record => call.State is { } state && SavedAccount.HasOwnerKeyOf(state.Folder, record))];
            return owned.Length > 0 ? owned : throw (Exception?)_held.Absence ?? Failures.NoOwnerKeyHere();
        }
    }

    private async Task DescribeAsync(CancellationToken cancellation)
    {
        var others = call.DescribeOtherCopiesAsync(cancellation);
        var own = call.Client.DescribeAsync(call.Progress, cancellation);
        await Task.WhenAll(own, others);
        (_held, OtherCopies) = (await own, await others);
    }

    /// <summary>A person may leave the question open for hours, so the servers are asked again after it.</summary>
    private async Task CheckTwiceAsync(CancellationToken cancellation)
    {
        await CheckAsync(recovered: null, hasSecret: false, cancellation);
        if (!isConfirmed)
        {
            await DescribeAsync(cancellation);
            await CheckAsync(recovered: null, hasSecret: false, cancellation);
        }
    }

    /// <summary>Refuses if a vault needs the key. Otherwise it tells the person what they have not heard yet, and asks them.</summary>
    private async Task CheckAsync(RecoverResult? recovered, bool hasSecret, CancellationToken cancellation)
    {
        DeletionRule rule = new(call.Set, _held, recovered);
        KeyDestruction keys = rule.Keys(OtherCopies.Values, record => _known.Of(record, recovered?.PrivateKey));
        bool isFinal = recovered is not null || !hasSecret;
        bool isInUse = call.State?.IsKeyInUse != false;
        RecordId? only = _held.Leftovers.IsEmpty ? _held.Record?.Id : null;
        (string[] questions, string[] warnings) = keys is { Destroyed: [], HasUnread: false }
            ? ([], [])
            : await vaults.BeforeDeletionAsync(call, keys, only, isFinal, cancellation);

        // The person goes on using the key if they delete a former copy, or if their vault opens with a copy that stays.
        bool servesVault = call.Keyrings is { } vault && keys.Staying.Any(vault.OpensWith);
        bool isLastInUse = call.Set.Id.FreshStartOf is null ? OtherCopies.Count == 0 : call.State?.IsKeyInUse == true;
        _sheets ??= await SheetsAtDeletion.FindAsync(call, hasSecret && isLastInUse && !servesVault, cancellation);

        (bool Holds, string Text)[] doubts =
        [
            (!rule.SilentNodes.IsEmpty, $"these custodians do not answer, so their parts stay: {NodeReport.Join(rule.SilentNodes)}"),
            (rule.HasOtherRecord, "an interrupted change has left another version, which may hold another key: it is deleted too"),
            (
                isFinal && !isInUse && keys.MayLoseKey,
                "no other copy is known to hold this key, so your custodians may have it nowhere else"
            ),
        ];
        const string OtherSecret = "your vault then depends on another copy of the key: make sure that you know the secret of that copy";
        await ConfirmAsync(
            servesVault && isInUse ? [.. questions, OtherSecret] : questions,
            [.. doubts.Where(doubt => doubt.Holds).Select(doubt => doubt.Text), .. warnings, .. _sheets.Plan],
            cancellation
        );
    }

    /// <param name="ofVault">The doubts of the vault's guard, which <c>--yes</c> does not answer for a person.</param>
    private async Task ConfirmAsync(string[] ofVault, string[] others, CancellationToken cancellation)
    {
        string what = $"this removes your key from all {Wording.Count(call.Set.Nodes.Length, "custodian")} of {call.Set.Id}, for good";
        string[] all = [what, .. ofVault, .. others];
        string[] untold = [.. all.Where(_told.Add)];
        bool mustAsk = isConfirmed ? call.Caller.CanBeAsked && untold.Intersect(ofVault).Any() : untold.Length > 0;
        if (mustAsk)
        {
            call.Progress.Pause();
            await TypedConfirmation.RequireAsync(call.Environment, string.Join('\n', untold), "delete", cancellation);
            return;
        }

        Array.ForEach([.. untold.Except([what])], doubt => call.Reporter.Warn(doubt));
    }
}
