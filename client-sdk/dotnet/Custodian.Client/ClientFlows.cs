using System.Security.Cryptography;
using Custodian.Client.Accounts;
using Custodian.Client.Enrolment;
using Custodian.Client.History;
using Custodian.Client.Operations;
using Custodian.Client.Recovery;
using Custodian.Client.Retirement;

namespace Custodian.Client;

/// <summary>
/// The bodies of the methods of <see cref="CustodianClient"/>. Each takes over the secrets that it gets, and disposes them.
/// </summary>
internal sealed class ClientFlows(ClientCore core)
{
    internal Task<RecoverySession> PrepareAsync(GuardedProgress progress, CancellationToken cancellation) =>
        RecoverySession.PrepareAsync(new Operation(core, progress), isShown: true, cancellation);

    internal async Task<AccountDescription> DescribeAsync(
        RecoverResult? recovered,
        GuardedProgress progress,
        CancellationToken cancellation
    )
    {
        Operation operation = new(core, progress);
        return Leftovers.Describe(operation, await AccountQuery.AskAllAsync(operation, cancellation).ConfigureAwait(false), recovered);
    }

    internal Task<AccountHistory> ReadHistoryAsync(GuardedProgress progress, CancellationToken cancellation) =>
        new HistoryFlow(new Operation(core, progress)).RunAsync(cancellation);

    internal async Task<(AccountDescription, AccountHistory)> DescribeWithHistoryAsync(
        GuardedProgress progress,
        CancellationToken cancellation
    )
    {
        Operation operation = new(core, progress);
        Task<AccountView> view = AccountQuery.AskAllAsync(operation, cancellation);
        AccountHistory history = await new HistoryFlow(operation).RunAsync(cancellation).ConfigureAwait(false);
        return (AccountReading.Describe(operation, await view.ConfigureAwait(false)), history);
    }

    internal async Task<DeleteResult> DeleteOwnedAsync(SecretBytes ownerKey, GuardedProgress progress, CancellationToken cancellation)
    {
        using SecretBytes owned = ownerKey;
        Operation operation = new(core, progress);
        AccountView view = (await AccountQuery.AskAllAsync(operation, cancellation).ConfigureAwait(false)).WithStrays();
        Header header = OwnedHeader(operation, view, ownerKey, RecordChoice.Shown(view.Nodes));
        using OwnerKeyRing owners = OwnerKeyRing.Of(header, ownerKey, []);
        return await new Removal(operation, view, owners).RunAsync(cancellation).ConfigureAwait(false);
    }

    /// <summary>Asks all nodes for the user's records, and lets the caller refuse the enrolment by an exception.</summary>
    internal async Task<CheckedAccount> CheckAccountAsync(
        Func<AccountDescription, Task> check,
        GuardedProgress progress,
        CancellationToken cancellation
    )
    {
        Operation operation = new(core, progress);
        AccountView view = await AccountQuery.AskAllAsync(operation, cancellation).ConfigureAwait(false);
        await check(Leftovers.Describe(operation, view, recovered: null)).ConfigureAwait(false);
        return new(operation, view);
    }

    internal async Task<EnrollResult> EnrolAsync(
        KeyMaterial material,
        SecretBytes secret,
        CheckedAccount? account,
        GuardedProgress progress,
        CancellationToken cancellation
    )
    {
        using KeyMaterial key = material;
        using SecretBytes utf8 = secret;
        Operation operation = account?.Operation ?? new(core, progress);
        AccountView view = account?.View ?? await AccountQuery.AskAllAsync(operation, cancellation).ConfigureAwait(false);
        using OwnerKeyRing owners = OwnerKeyRing.None();
        EnrolmentFlow enrolment = new(operation, view, owners, opened: null, change: null);
        ThrowIfEnrolled(view, enrolment.HasEnoughNodes, key.Options);
        if (core.Options.IsOfAccount && enrolment.IsKeptOut)
        {
            throw new SeveralKeysException(view.Outcomes);
        }

        try
        {
            return await enrolment.RunAsync(key, utf8, cancellation).ConfigureAwait(false);
        }
        catch (EnrollmentRefusedException refused) when (refused.Nodes.Values.Any(WasOvertaken))
        {
            ThrowIfEnrolled(
                await AccountQuery.AskAllAsync(operation, cancellation).ConfigureAwait(false),
                isDisplacing: false,
                key.Options
            );
            throw;
        }
    }

    internal async Task<EnrollResult> ReplaceAsync(
        SecretBytes ownerKey,
        KeyMaterial material,
        SecretBytes secret,
        GuardedProgress progress,
        CancellationToken cancellation
    )
    {
        using SecretBytes owned = ownerKey;
        using KeyMaterial key = material;
        using SecretBytes utf8 = secret;
        Operation operation = new(core, progress);
        AccountView view = await AccountQuery.AskAllAsync(operation, cancellation).ConfigureAwait(false);
        using OwnerKeyRing owners = OwnerKeyRing.Of(OwnedChoice(operation, view, ownerKey), ownerKey, []);
        if (await owners.ActivateAsync(operation, view, cancellation).ConfigureAwait(false))
        {
            view = await AccountQuery.AskAllAsync(operation, cancellation).ConfigureAwait(false);
            ChangeFlow.RequireNotPending(operation, view, OwnedChoice(operation, view, ownerKey));
        }

        // The new record does not inherit the Argon2id cost. No secret has opened the present record, so somebody with a copy of the key
        // may have made it with a cost that the user's devices cannot compute. Only a lower limit of attempts is inherited, and only if a
        // threshold of nodes show the record, so that a few lying nodes cannot set it.
        HeldRecord present = view.Choice.Chosen!;
        if (present.Reports.Length >= core.Set.Threshold)
        {
            key.Options = key.Options with { MaxAttempts = key.Options.MaxAttempts ?? core.Options.MaxAttemptsFor(present.Header) };
        }

        key.KeptIn = key.Options.IsSameKey ? [present.Header.RecordId] : [];
        RetirementFacts change = new RetirementFacts(key.Goal, view, present.Header).NamingTheKey();
        return await new EnrolmentFlow(operation, view, owners, opened: null, change)
            .RunAsync(key, utf8, cancellation)
            .ConfigureAwait(false);
    }

    /// <summary>A change that keeps key and secret, so that every node has a share again.</summary>
    internal async Task<EnrollResult> RenewAsync(
        RecoverResult recovered,
        OwnerKeyRing ring,
        KeyMaterial material,
        SecretBytes secret,
        GuardedProgress progress,
        CancellationToken cancellation
    )
    {
        using OwnerKeyRing owners = ring;
        using KeyMaterial key = material;
        using SecretBytes given = secret;
        Operation operation = new(core, progress);
        using SecretBytes? unmarked = SecretWithByteOrderMark.WithoutMark(given);
        if (!await IsSecretOfAsync(operation, recovered, given, cancellation).ConfigureAwait(false))
        {
            throw new ArgumentException(
                "the secret is not the one that recovered the key; to set another, change the secret",
                nameof(secret)
            );
        }

        key.Options = key.Options with { IsRenewal = true };
        return await ReplaceAsync(recovered, owners, key, new SecretBytes((unmarked ?? given).Span), weakness: null, progress, cancellation)
            .ConfigureAwait(false);
    }

    internal async Task<EnrollResult> ChangeSecretAsync(
        SecretBytes oldSecret,
        SecretBytes newSecret,
        EnrollOptions options,
        GuardedProgress progress,
        CancellationToken cancellation
    )
    {
        using SecretBytes utf8 = newSecret;
        using RecoverResult recovered = await RecoverAsync(oldSecret, awaitsSettlement: true, progress, cancellation).ConfigureAwait(false);
        KeyMaterial key = KeyMaterial.Copy(recovered.PrivateKey.Span, options.CompletedFrom(recovered.Label, recovered.ContentType));
        EnrollResult changed = await ReplaceAsync(recovered, recovered.Owners(), key, utf8, weakness: null, progress, cancellation)
            .ConfigureAwait(false);
        SettlementReport settlement = await recovered.Settlement.ConfigureAwait(false);
        changed.ForeignAttempts = ForeignAttemptCount.Sum([settlement.ForeignAttempts, changed.ForeignAttempts]);
        return changed;
    }

    /// <summary>Replaces the record that the user's secret has opened, even if that is not the newest record.</summary>
    /// <remarks>It throws <paramref name="weakness"/>, unless the secret stays the same.</remarks>
    internal async Task<EnrollResult> ReplaceAsync(
        RecoverResult recovered,
        OwnerKeyRing ring,
        KeyMaterial material,
        SecretBytes secret,
        UnsupportedSecretException? weakness,
        GuardedProgress progress,
        CancellationToken cancellation
    )
    {
        using OwnerKeyRing owners = ring;
        using KeyMaterial key = material;
        using SecretBytes utf8 = secret;

        // The key is copied before the first await. Programs written for version 1.0 may dispose the recovery as soon as they have the
        // task.
        key.KeptIn = recovered.Find(key.Key)?.KeptIn ?? [];
        using SecretBytes presentKey = new(recovered.PrivateKey.Span);
        if (weakness is not null && !await IsSecretOfAsync(new(core, progress), recovered, utf8, cancellation).ConfigureAwait(false))
        {
            throw weakness;
        }

        // The change waits for the recovery's Confirms, which activate the record where it was PENDING. The owner key of a PENDING record
        // cannot sign a replacement.
        await recovered.Settlement.WaitAsync(cancellation).ConfigureAwait(false);
        ChangeFlow change = new(new Operation(core, progress), recovered, owners, key, presentKey);
        return await change.RunAsync(utf8, cancellation).ConfigureAwait(false);
    }

    internal async Task<RetireResult> RetireAsync(
        SecretBytes ownerKey,
        ImmutableArray<RecordId> records,
        GuardedProgress progress,
        CancellationToken cancellation
    )
    {
        using SecretBytes owned = ownerKey;
        Operation operation = new(core, progress);
        AccountView view = await AccountQuery.AskAllAsync(operation, cancellation).ConfigureAwait(false);
        RetirementFacts now = new(RetirementGoal.Removal, view, OwnedHeader(operation, view, ownerKey, view.ToTry)) { GivenUp = records };
        using SigningKey owner = SigningKey.Create(ownerKey.Span);
        return await RetirementFlow.RunAsync(operation, now.ActiveAsShown(), owner, cancellation).ConfigureAwait(false);
    }

    /// <param name="utf8">The secret.</param>
    /// <param name="awaitsSettlement">
    /// Whether the caller's call waits until attempt counters are reset and replaced records are destroyed.
    /// </param>
    /// <param name="progress">Receives the progress reports.</param>
    /// <param name="cancellation">Cancels.</param>
    internal async Task<RecoverResult> RecoverAsync(
        SecretBytes utf8,
        bool awaitsSettlement,
        GuardedProgress progress,
        CancellationToken cancellation
    )
    {
        using SecretBytes owned = utf8;
        using RecoverySession session = await PrepareForSecretAsync(progress, cancellation).ConfigureAwait(false);
        return await session.RecoverAsync(utf8, awaitsSettlement, cancellation).ConfigureAwait(false);
    }

    internal async Task<CheckResult> CheckAsync(SecretBytes utf8, GuardedProgress progress, CancellationToken cancellation)
    {
        using SecretBytes owned = utf8;
        using RecoverySession session = await PrepareForSecretAsync(progress, cancellation).ConfigureAwait(false);
        using RecoverResult recovered = await session.RecoverAsync(utf8, awaitsSettlement: true, cancellation).ConfigureAwait(false);
        SettlementReport settlement = await recovered.Settlement.WaitAsync(cancellation).ConfigureAwait(false);
        return new CheckResult
        {
            Record = recovered.Record,
            PrivateKeySha256 = SHA256.HashData(recovered.PrivateKey.Span),
            OtherKeys = [.. recovered.OtherKeys.Select(k => k.Record)],
            IsOlderRecord = recovered.IsOlderRecord,
            HasFormerRecord = recovered.HasFormerRecord,
            HasUnreadableRecord = recovered.HasUnreadableRecord,
            NewerRecordError = recovered.NewerRecordError,
            ForeignAttempts = settlement.ForeignAttempts,
            MissingAt = await session.FindLackingAsync(recovered, cancellation).ConfigureAwait(false),
            Settlement = settlement,
        };
    }

    internal async Task<DeleteResult> DeleteRecoveredAsync(
        RecoverResult recovered,
        GuardedProgress progress,
        CancellationToken cancellation
    )
    {
        using OwnerKeyRing owners = recovered.Owners();
        Operation operation = new(core, progress);
        AccountView view = await AccountQuery.AskAllAsync(operation, cancellation).ConfigureAwait(false);
        return await new Removal(operation, view.WithStrays(), owners).RunAsync(cancellation).ConfigureAwait(false);
    }

    internal async Task<DeleteResult> DeleteAsync(SecretBytes secret, GuardedProgress progress, CancellationToken cancellation)
    {
        using SecretBytes utf8 = secret;
        using RecoverResult recovered = await RecoverAsync(new SecretBytes(utf8.Span), awaitsSettlement: true, progress, cancellation)
            .ConfigureAwait(false);
        await recovered.Settlement.WaitAsync(cancellation).ConfigureAwait(false);
        using OwnerKeyRing owners = recovered.Owners();
        Operation operation = new(core, progress);
        Removal removal = new(
            operation,
            (await AccountQuery.AskAllAsync(operation, cancellation).ConfigureAwait(false)).WithStrays(),
            owners
        );
        if (!recovered.IsOlderRecord || !removal.LeavesARecord)
        {
            return await removal.RunAsync(cancellation).ConfigureAwait(false);
        }

        // The secret opened an older record, whose owner key cannot delete a newer record but can replace it. So all records are first
        // replaced by one new record, which is then deleted. After a crash in between, this secret still recovers the key.
        EnrollOptions options = new EnrollOptions { RemoveOtherRecords = true }.CompletedFrom(recovered.Label, recovered.ContentType);
        KeyMaterial key = KeyMaterial.Copy(recovered.PrivateKey.Span, options);
        using EnrollResult only = await ReplaceAsync(recovered, recovered.Owners(), key, utf8, weakness: null, progress, cancellation)
            .ConfigureAwait(false);
        return await DeleteOwnedAsync(only.OwnerKey, progress, cancellation).ConfigureAwait(false);
    }

    /// <summary>
    /// Prepares a recovery for a secret that is already typed, so it does not wait for slow nodes once a record can be tried.
    /// </summary>
    private Task<RecoverySession> PrepareForSecretAsync(GuardedProgress progress, CancellationToken cancellation) =>
        RecoverySession.PrepareAsync(new Operation(core, progress), isShown: false, cancellation);

    private static void ThrowIfEnrolled(AccountView view, bool isDisplacing, EnrollOptions options)
    {
        if (PendingHold.Protected(view, isDisplacing, options.ReplacePending) is { } present)
        {
            throw new AlreadyEnrolledException(
                present.Header.RecordId,
                present.Header.Generation,
                isPending: !present.IsActiveSomewhere,
                view.Outcomes,
                isInDoubt: present.Reports.Length < present.Header.Threshold
            );
        }
    }

    /// <summary>
    /// Whether a node could not store the enrolment because it has another record, perhaps from a device that enrolled at the same time.
    /// </summary>
    private static bool WasOvertaken(NodeOutcome outcome) =>
        outcome == EnrolmentFlow.OtherOwner || outcome.Refusal?.Reason is RefusalReason.StaleGeneration or RefusalReason.BadSignature;

    /// <summary>Whether a secret, with or without a byte-order mark, is the one that opened a record. Asks no node.</summary>
    internal static async Task<bool> IsSecretOfAsync(
        Operation operation,
        RecoverResult recovered,
        SecretBytes given,
        CancellationToken cancellation
    )
    {
        using SecretBytes? unmarked = SecretWithByteOrderMark.WithoutMark(given);
        return (unmarked is not null && await HasOpenedAsync(operation, recovered, unmarked, cancellation).ConfigureAwait(false))
            || await HasOpenedAsync(operation, recovered, given, cancellation).ConfigureAwait(false);
    }

    private static async Task<bool> HasOpenedAsync(
        Operation operation,
        RecoverResult recovered,
        SecretBytes utf8,
        CancellationToken cancellation
    )
    {
        using SecretBytes stretched = await RecoveryFlow
            .StretchAsync(operation, utf8, recovered.Header.Kdf, cancellation)
            .ConfigureAwait(false);
        return stretched.FixedTimeEquals(recovered.Stretched);
    }

    /// <summary>The header of the account's present record. Throws if the owner key does not belong to that record.</summary>
    private static Header OwnedChoice(Operation operation, AccountView view, SecretBytes ownerKey) =>
        OwnedHeader(operation, view, ownerKey, [AccountReading.ChosenOrThrow(operation, view)]);

    /// <summary>Finds the record that an owner key belongs to, among the given records. Throws if there is no match.</summary>
    private static Header OwnedHeader(Operation operation, AccountView view, SecretBytes ownerKey, IReadOnlyCollection<HeldRecord> records)
    {
        if (records.Count == 0)
        {
            throw MissingRecordReason.Explain(operation.Set, view);
        }

        if (!SigningKey.TryCreate(ownerKey.Span, out SigningKey? key))
        {
            throw new OwnerKeyRejectedException(view.Outcomes);
        }

        using (key)
        {
            return records.FirstOrDefault(r => key.PublicKey.SequenceEqual(r.Header.OwnerPublicKey.Span))?.Header
                ?? throw new OwnerKeyRejectedException(view.Outcomes);
        }
    }

    /// <summary>The answers that <see cref="CheckAccountAsync"/> got, so that the enrolment need not ask again.</summary>
    internal sealed record CheckedAccount(Operation Operation, AccountView View);
}
