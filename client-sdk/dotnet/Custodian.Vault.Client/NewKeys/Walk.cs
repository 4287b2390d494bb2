using System.Collections.Immutable;
using Custodian.Client;
using Custodian.Client.Enrolment;
using Custodian.Vault.Flows;
using Custodian.Vault.Sheets;

namespace Custodian.Vault.NewKeys;

/// <summary>
/// One run of the steps that replace a user's key (new-key.md section 4). It reads the servers' state, asks the user its questions, and
/// then takes the steps that <see cref="WalkRule"/> returns. It saves no progress: after a crash, the next run finds out from the servers
/// what is left to do.
/// </summary>
internal sealed class Walk : IDisposable
{
    private readonly UserServers _servers;
    private readonly NewKeyOptions _options;
    private readonly SavedKeys _saved;
    private readonly IKeyLevel _from;
    private readonly IKeyLevel _to;

    private LockOut? _lockOut;
    private VaultSession? _session;
    private bool _wasMade;
    private SheetRemoval? _sheets;

    /// <summary>
    /// The root that was recovered last: the present root at first, and the new root after <see cref="NewKeyStep.Recover"/>.
    /// </summary>
    private KeptRoot _kept = null!;

    /// <summary>The new root, from the step <see cref="NewKeyStep.Prepare"/> on.</summary>
    private SecretBytes? _newRoot;

    internal Walk(UserServers servers, NewKeyOptions options)
    {
        _servers = servers;
        _options = options;
        _saved = new SavedKeys(options.Ask, servers.Vault);
        _from = LevelOf(options.Holder);
        _to = NewLevel == options.Holder ? _from : LevelOf(NewLevel);
    }

    private RootHolder NewLevel => _options.NewHolder ?? _options.Holder;

    private VaultSession Vault => _session ?? throw new InvalidOperationException("the rule names this step only for an open vault");

    /// <summary>Lists and deletes the recovery sheets of the root that was recovered last; null without custodians.</summary>
    private UserSheetsFlow? Sheets => _servers.Custodians is { } custodians ? new(custodians, _servers.Vault, _kept.Root) : null;

    /// <summary>
    /// Whether the new record names the record that it replaces (<see cref="ReplacementTag"/>), which it does if the key stays with the
    /// custodians. Otherwise the new root itself names the vault keys that it replaces.
    /// </summary>
    private bool TagsRecord => _options.Holder == RootHolder.Custodians && _from == _to;

    internal async Task<NewKeyResult> RunAsync(CancellationToken cancellation)
    {
        if (_options.Goal == NewKeyGoal.Theft)
        {
            ReportLockOut(await LockOutFlow.RunAsync(_servers, _options.Root, cancellation).ConfigureAwait(false));
        }

        ImmutableArray<NewKeyStep> steps = await AskAsync(cancellation).ConfigureAwait(false);
        bool wasFromBefore = _session?.IsFromBeforeNewKey == true;
        await TakeAsync(steps, cancellation).ConfigureAwait(false);
        RecoverResult? recovered = (_to as RecordLevel)?.Recovered;
        if (recovered is not null && NewLevel == RootHolder.Custodians)
        {
            bool isAlone = _options.Goal is NewKeyGoal.Theft or NewKeyGoal.Move;
            Task? storing = _session is null
                ? _options.KeepOwnerKey?.Invoke(recovered, isAlone)
                : OwnerKeySlot.StoreAsync(_session, recovered, isAlone, cancellation);

            // A failure to store the owner key is ignored. The key is already replaced, and the next recovery stores the owner key.
            await (storing ?? Task.CompletedTask).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        return new NewKeyResult(new SecretBytes(_kept.Root.Span))
        {
            Record = recovered?.Record,
            HasVault = _session is not null,
            WasFromBeforeNewKey = wasFromBefore,
            WasFormerKeyMade = _wasMade,
            Sheets = _sheets,
        };
    }

    public void Dispose()
    {
        _session?.Dispose();
        _from.Dispose();
        _to.Dispose();
        _newRoot?.Dispose();
    }

    private WalkPlan PlanOrStop(WalkFindings found, CustodyException? shortage) =>
        WalkRule.Decide(found) switch
        {
            { Obstacle: NewKeyObstacle.NodesMissing } when shortage is null => throw _lockOut!.VaultError!,

            // The nodes are up, but reject the tokens. The caller gets that error, because a new login solves it.
            { Obstacle: NewKeyObstacle.NodesMissing } when shortage is TokenRejectedException => throw shortage,
            { Obstacle: { } obstacle } => throw new NewKeyException(obstacle, obstacle == NewKeyObstacle.NodesMissing ? shortage : null),
            var plan => plan,
        };

    private IKeyLevel LevelOf(RootHolder level) =>
        level == RootHolder.Own
            ? new KeyFileLevel(_options.Ask, level == _options.Holder ? _options.Root : null)
            : new RecordLevel(level, _servers, _options.Ask, _saved, level == RootHolder.Custodians ? _options.Enroll : null);

    private void ReportLockOut(LockOut lockOut)
    {
        _lockOut = lockOut;
        _options.OnLockOut?.Invoke(lockOut);
    }

    /// <summary>
    /// Reads the servers' state, asks the user's consent where it is needed, and returns the steps to take. The new secret or key file is
    /// asked for later, in <see cref="NewKeyStep.Prepare"/>.
    /// </summary>
    private async Task<ImmutableArray<NewKeyStep>> AskAsync(CancellationToken cancellation)
    {
        WalkSurvey survey = new(_servers, _options, _from, _to);
        (WalkFindings found, CustodyException? shortage) = await survey.LookAtNodesAsync(_lockOut, cancellation).ConfigureAwait(false);
        PlanOrStop(found, shortage);

        (found, _kept, _session) = await survey.LookAtKeyAsync(found, cancellation).ConfigureAwait(false);
        if (_lockOut is { IsSharingEnded: false } && found.Key is { Vault: not VaultFinding.Closed })
        {
            bool isEnded = _session is null || await LockOutFlow.EndSharingAsync(_session, cancellation).ConfigureAwait(false);
            ReportLockOut(new LockOut(_lockOut.Vault, _lockOut.Outcomes, isEnded) { VaultError = _lockOut.VaultError });
        }

        if (_options.Holder == RootHolder.Own && _session is { IsFromBeforeNewKey: true })
        {
            bool isAnyKeyKept = await survey.IsAnyKeyKeptAsync(cancellation).ConfigureAwait(false);
            found = found with { Key = found.Key! with { MayBeAbandoned = isAnyKeyKept } };
        }

        bool seemsInterrupted = PlanOrStop(found, shortage).Questions.Contains(WalkQuestion.OwnWalk);
        bool isOwnWalk =
            seemsInterrupted && _options.Ask.IsOwnWalk is { } ask && await ask(_kept.Recovery!.Record, cancellation).ConfigureAwait(false);
        WalkPlan plan = PlanOrStop(found with { Key = found.Key! with { IsOwnWalk = isOwnWalk } }, shortage);
        ReplacementTag? tag = isOwnWalk ? _kept.Unfinished : null;
        _wasMade = tag?.WasMade ?? found.Key.IsMade;
        if (plan.Steps.Contains(NewKeyStep.Prepare))
        {
            RequireNewKeyOfApp();
            await AskAboutSheetsAsync(cancellation).ConfigureAwait(false);
        }

        if (plan.Questions.Contains(WalkQuestion.GiveUpOthers))
        {
            await _saved
                .GiveUpAsync([.. _kept.Unopened.Where(other => other.Record.Id != tag?.Former)], cancellation)
                .ConfigureAwait(false);
        }

        if (_options.Goal is NewKeyGoal.Theft or NewKeyGoal.Move)
        {
            await OfferKeysAsync(tag, plan.Questions.Contains(WalkQuestion.RequireFormerKey), cancellation).ConfigureAwait(false);
        }

        return plan.Steps;
    }

    /// <summary>
    /// Without a vault, only the app uses the key. If the app made that key, it would misread the text that the SDK generates as a key.
    /// </summary>
    private void RequireNewKeyOfApp()
    {
        if (_options.NewKey is null && _servers.Vault is null && VaultRoots.MadeFor(_kept.Root.Span) is null)
        {
            throw new ArgumentException("NewKey should be given, because the present key is the app's own");
        }
    }

    private async Task AskAboutSheetsAsync(CancellationToken cancellation)
    {
        if (_options.Ask.DeleteSheets is not { } ask || Sheets is not { } flow)
        {
            return;
        }

        SheetOverview? seen = await flow.TryListAsync(cancellation).ConfigureAwait(false);
        ImmutableArray<SheetSummary> sheets = seen is null ? [] : flow.Holding(seen);
        if (!sheets.IsEmpty && !await ask(sheets, cancellation).ConfigureAwait(false))
        {
            throw new NewKeyException(NewKeyObstacle.Declined);
        }
    }

    /// <summary>
    /// Offers the user the keys that will be destroyed, to save as files. Additional keys at the service are not offered, because the user
    /// has never seen them. <see cref="SavedKeys.ReleaseAsync"/> checks them before they are destroyed.
    /// </summary>
    private async Task OfferKeysAsync(ReplacementTag? tag, bool isRequired, CancellationToken cancellation)
    {
        ImmutableArray<RecoveredKey> others = _options.Holder == RootHolder.Custodians ? _kept.Recovery!.OtherKeys : [];
        foreach (RecoveredKey other in others.Where(other => other.Record.Id != tag?.Former))
        {
            await _saved.OfferAsync(new KeyToSave(WhichKey.Other, isRequired: false, other.PrivateKey), cancellation).ConfigureAwait(false);
        }

        // A root that the SDK generates also opens older backups of the vault, so the user does not need the former key. A key from the app
        // may not open them, so the former key is then always offered.
        if (!isRequired && _options.NewKey is null)
        {
            return;
        }

        KeyToSave former = tag is null
            ? new(WhichKey.Former, isRequired, _kept.Root)
            : ((RecordLevel)_from).OfferOf(tag.Former, isRequired);
        await _saved.OfferAsync(former, cancellation).ConfigureAwait(false);
    }

    private async Task TakeAsync(ImmutableArray<NewKeyStep> steps, CancellationToken cancellation)
    {
        foreach ((int at, NewKeyStep step) in steps.Index())
        {
            try
            {
                cancellation.ThrowIfCancellationRequested();
                _options.OnStep?.Invoke(at, steps);
                await TakeAsync(step, cancellation).ConfigureAwait(false);
            }
            catch (Exception) when (IsNewKeyExposed(steps[..at]) && !cancellation.IsCancellationRequested)
            {
                await _saved.OfferAsync(new KeyToSave(WhichKey.New, isRequired: false, _kept.Root), cancellation).ConfigureAwait(false);
                throw;
            }
        }
    }

    /// <summary>
    /// Whether a failure after these steps must offer the new key as a file. By then the vault may open only with the new key, while the
    /// thief's owner key can still replace that key's record at the same nodes.
    /// </summary>
    private bool IsNewKeyExposed(ImmutableArray<NewKeyStep> taken) =>
        _options.Goal == NewKeyGoal.Theft && _from == _to && _to is RecordLevel && taken.Contains(NewKeyStep.UseNewKey);

    private Task TakeAsync(NewKeyStep step, CancellationToken cancellation) =>
        step switch
        {
            NewKeyStep.Prepare => PrepareAsync(cancellation),
            NewKeyStep.AddRoot => RootChange.BeginAsync(Vault, _newRoot!.Memory, cancellation, isWalk: true),
            NewKeyStep.Deposit => _to.DepositAsync(
                _newRoot!,
                TagsRecord ? new ReplacementTag(_kept.Recovery!.Record.Id, HasVault: _session is not null, _wasMade) : null,
                cancellation
            ),
            NewKeyStep.Recover => RecoverAsync(cancellation),
            NewKeyStep.UseNewKey => _options.UseNewKey?.Invoke(_kept.Root, _kept.Recovery, cancellation) ?? Task.CompletedTask,
            NewKeyStep.Settle => RootChange.SettleOnOwnAsync(Vault, cancellation),
            NewKeyStep.ReplaceKeys => new KeyFlow(Vault).ReplaceAllAsync(Vault.Options.ReadingKeyBits, cancellation),
            NewKeyStep.DestroyFormer => DestroyFormerAsync(cancellation),
            _ => throw new ArgumentOutOfRangeException(nameof(step)),
        };

    private async Task PrepareAsync(CancellationToken cancellation)
    {
        using SecretBytes plain = _options.NewKey is { } own ? new SecretBytes(own.Span) : VaultRoots.Make(NewLevel);
        using var spellings = RootSpellings.Of(plain.Span);
        if (_session is not null && plain.Length < Keyring.MinRootSize)
        {
            throw new ArgumentException($"NewKey should have {Keyring.MinRootSize} bytes or more");
        }

        KeyMaterial.ThrowIfZeros(plain.Span, nameof(NewKeyOptions.NewKey));
        if (plain.FixedTimeEquals(_kept.Root) || spellings.Contains(_kept.Root.Span))
        {
            throw new ArgumentException("NewKey should differ from the present key");
        }

        bool staysAsItIs = _session is null || (TagsRecord && _options is { NewKey: not null, MayExtendNewKey: false });
        using Keyring? named = TagsRecord ? null : _session?.OpenKeyring();
        _newRoot = staysAsItIs
            ? new SecretBytes(plain.Span)
            : VaultRoots.Extended(plain, _kept.Root, Vault.Key, named?.Signing.Public.Thumbprint);
        await _to.PrepareAsync(_newRoot, cancellation).ConfigureAwait(false);

        // The former key's recovery sheets are deleted this early because only that key can delete them. After a crash in a later step, it
        // may be that no device has the former key.
        _sheets = Sheets is { } flow ? await flow.DeleteAllAsync(cancellation).ConfigureAwait(false) : null;
    }

    /// <summary>
    /// Recovers the new root, and checks that it is the root that this run has stored. A later step makes it the vault's only root, so the
    /// vault would be lost if the nodes kept another key.
    /// </summary>
    private async Task RecoverAsync(CancellationToken cancellation)
    {
        KeptRoot back = await _to.RecoverAsync(cancellation).ConfigureAwait(false);
        if (!back.Root.FixedTimeEquals(_newRoot!))
        {
            throw new NewKeyException(NewKeyObstacle.Overtaken);
        }

        _kept = back;
    }

    private async Task DestroyFormerAsync(CancellationToken cancellation)
    {
        if (_options.Goal != NewKeyGoal.Finish)
        {
            bool staysAtLevel = _from == _to;
            if (staysAtLevel)
            {
                await _to.DestroyOthersAsync(cancellation).ConfigureAwait(false);
            }
            else
            {
                await _from.DestroyAllAsync(cancellation).ConfigureAwait(false);
            }
        }
        else if (_servers.Service is not null)
        {
            // The new root does not say who kept the former key. The service needs no secret, so a former key there is destroyed now. A
            // former key at the custodians needs its secret, so the app asks the user about it later.
            await FormerKeyFlow.RunAsync(_servers, RootHolder.Service, _options.Ask, cancellation).ConfigureAwait(false);
        }
    }
}
