using System.Collections.Immutable;
using Custodian.Client;
using Custodian.Vault.Flows;
using Custodian.Vault.Sheets;

namespace Custodian.Vault.NewKeys;

/// <summary>
/// One try at the walk to a new key. It looks at the present state, asks its questions, and then takes the steps that
/// <see cref="WalkRule"/> names (new-key.md section 4). It keeps no note of its progress.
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

    /// <summary>The root that its level gave back last.</summary>
    private KeptRoot _kept = null!;

    /// <summary>The new root, from the step <see cref="NewKeyStep.Prepare"/> on.</summary>
    private SecretBytes? _next;

    internal Walk(UserServers servers, NewKeyOptions options)
    {
        (_servers, _options, _saved) = (servers, options, new SavedKeys(options.Ask, servers.Vault));
        _from = LevelOf(options.Holder);
        _to = NewLevel == options.Holder ? _from : LevelOf(NewLevel);
    }

    private RootHolder NewLevel => _options.NewHolder ?? _options.Holder;

    private VaultSession Vault => _session ?? throw new InvalidOperationException("the rule names this step only for an open vault");

    /// <summary>The sheets of the root that its level gave back last; null without custodians.</summary>
    private UserSheetsFlow? Sheets => _servers.Custodians is { } custodians ? new(custodians, _servers.Vault, _kept.Root) : null;

    /// <summary>Every other walk names the former keys in the new root.</summary>
    private bool TagsRecord => _options.Holder == RootHolder.Custodians && _from == _to;

    internal async Task<NewKeyResult> RunAsync(CancellationToken cancellation)
    {
        if (_options.Goal == NewKeyGoal.Theft)
        {
            Tell(await LockOutFlow.RunAsync(_servers, _options.Root, cancellation).ConfigureAwait(false));
        }

        ImmutableArray<NewKeyStep> steps = await AskAsync(cancellation).ConfigureAwait(false);
        bool wasFromBefore = _session?.IsFromBeforeNewKey == true;
        await TakeAsync(steps, cancellation).ConfigureAwait(false);
        RecoverResult? recovered = (_to as RecordLevel)?.Recovered;
        if (recovered is not null && NewLevel == RootHolder.Custodians)
        {
            bool isAlone = _options.Goal is NewKeyGoal.Theft or NewKeyGoal.Move;
            Task? storing = _session is null
                ? _options.OwnerKeys?.SaveAsync(recovered, isAlone)
                : OwnerKeySlot.StoreAsync(_session, recovered, isAlone, cancellation);

            // The walk is done without the owner key, and the next recovery tries again.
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
        _next?.Dispose();
    }

    private WalkPlan PlanOrStop(WalkFindings found, CustodyException? shortage) =>
        WalkRule.Decide(found) switch
        {
            { Obstacle: NewKeyObstacle.NodesMissing } when shortage is null => throw _lockOut!.VaultError!,

            // A new login would bring these nodes back.
            { Obstacle: NewKeyObstacle.NodesMissing } when shortage is TokenRejectedException => throw shortage,
            { Obstacle: { } obstacle } => throw new NewKeyException(obstacle, obstacle == NewKeyObstacle.NodesMissing ? shortage : null),
            var plan => plan,
        };

    private IKeyLevel LevelOf(RootHolder level) =>
        level == RootHolder.Own
            ? new KeyFileLevel(_options.Ask, level == _options.Holder ? _options.Root : null)
            : new RecordLevel(level, _servers, _options.Ask, _saved, level == RootHolder.Custodians ? _options.Enroll : null);

    private void Tell(LockOut lockOut)
    {
        _lockOut = lockOut;
        _options.OnLockOut?.Invoke(lockOut);
    }

    /// <summary>Looks at the present state, and asks all questions but that for the new secret or file.</summary>
    private async Task<ImmutableArray<NewKeyStep>> AskAsync(CancellationToken cancellation)
    {
        WalkSurvey survey = new(_servers, _options, _from, _to);
        (WalkFindings found, CustodyException? shortage) = await survey.LookAtNodesAsync(_lockOut, cancellation).ConfigureAwait(false);
        PlanOrStop(found, shortage);

        (found, _kept, _session) = await survey.LookAtKeyAsync(found, cancellation).ConfigureAwait(false);
        if (_lockOut is { IsSharingEnded: false } && found.Key is { Vault: not VaultFinding.Closed })
        {
            bool isEnded = _session is null || await LockOutFlow.EndSharingAsync(_session, cancellation).ConfigureAwait(false);
            Tell(new LockOut(_lockOut.Vault, _lockOut.Outcomes, isEnded) { VaultError = _lockOut.VaultError });
        }

        if (_options.Holder == RootHolder.Own && _session is { IsFromBeforeNewKey: true })
        {
            found = found with
            {
                Key = found.Key! with { MayBeAbandoned = await survey.IsAnyKeyKeptAsync(cancellation).ConfigureAwait(false) },
            };
        }

        bool isOwnWalk =
            PlanOrStop(found, shortage).Questions.Contains(WalkQuestion.OwnWalk)
            && _options.Ask.IsOwnWalk is { } ask
            && await ask(_kept.Recovery!.Record, cancellation).ConfigureAwait(false);
        WalkPlan plan = PlanOrStop(found with { Key = found.Key! with { IsOwnWalk = isOwnWalk } }, shortage);
        ReplacementTag? tag = isOwnWalk ? _kept.Unfinished : null;
        _wasMade = tag?.WasMade ?? found.Key.IsMade;
        if (plan.Steps.Contains(NewKeyStep.Prepare))
        {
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

    /// <summary>The service's other keys are left to <see cref="SavedKeys.ReleaseAsync"/>: no user has ever seen them.</summary>
    private async Task OfferKeysAsync(ReplacementTag? tag, bool isRequired, CancellationToken cancellation)
    {
        ImmutableArray<RecoveredKey> others = _options.Holder == RootHolder.Custodians ? _kept.Recovery!.OtherKeys : [];
        foreach (RecoveredKey other in others.Where(other => other.Record.Id != tag?.Former))
        {
            await _saved.OfferAsync(new KeyToSave(WhichKey.Other, isRequired: false, other.PrivateKey), cancellation).ConfigureAwait(false);
        }

        // A root of the walk's own carries what backups of the vault need. An app's key may not.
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

    /// <summary>Once only the new root opens the vault, it must not depend on a record that the former owner key can replace.</summary>
    private bool IsNewKeyExposed(ImmutableArray<NewKeyStep> taken) =>
        _options.Goal == NewKeyGoal.Theft && _from == _to && _to is RecordLevel && taken.Contains(NewKeyStep.UseNewKey);

    private Task TakeAsync(NewKeyStep step, CancellationToken cancellation) =>
        step switch
        {
            NewKeyStep.Prepare => PrepareAsync(cancellation),
            NewKeyStep.AddRoot => RootChange.BeginAsync(Vault, _next!.Memory, cancellation, isWalk: true),
            NewKeyStep.Deposit => _to.DepositAsync(
                _next!,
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

        if (plain.FixedTimeEquals(_kept.Root) || spellings.Contains(_kept.Root.Span))
        {
            throw new ArgumentException("NewKey should differ from the present key");
        }

        bool staysAsItIs = _session is null || (TagsRecord && _options is { NewKey: not null, MayExtendNewKey: false });
        using Keyring? named = TagsRecord ? null : _session?.OpenKeyring();
        _next = staysAsItIs
            ? new SecretBytes(plain.Span)
            : VaultRoots.Extended(plain, _kept.Root, Vault.Key, named?.Signing.Public.Thumbprint);
        await _to.PrepareAsync(_next, cancellation).ConfigureAwait(false);

        // Only the former key deletes its sheets, and after a crash in a later step no device may have it. So they go now.
        _sheets = Sheets is { } flow ? await flow.DeleteAllAsync(cancellation).ConfigureAwait(false) : null;
    }

    /// <summary>The session has the new root already, and settles on it. So the level must have given back that very root.</summary>
    private async Task RecoverAsync(CancellationToken cancellation)
    {
        KeptRoot back = await _to.RecoverAsync(cancellation).ConfigureAwait(false);
        _kept = back.Root.FixedTimeEquals(_next!) ? back : throw new NewKeyException(NewKeyObstacle.Overtaken);
    }

    private async Task DestroyFormerAsync(CancellationToken cancellation)
    {
        if (_options.Goal != NewKeyGoal.Finish)
        {
            bool staysAtLevel = _from == _to;
            await (staysAtLevel ? _to.DestroyOthersAsync(cancellation) : _from.DestroyAllAsync(cancellation)).ConfigureAwait(false);
        }
        else if (_servers.Service is not null)
        {
            // The root does not say who kept the former one. Custodians need their secret, so the app asks the user about that key later.
            await FormerKeyFlow.RunAsync(_servers, RootHolder.Service, _options.Ask, cancellation).ConfigureAwait(false);
        }
    }
}
