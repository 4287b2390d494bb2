using Custodian.Cli.Commands.Enrolment;
using Custodian.Cli.Commands.Recovery;
using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.Secrets;
using Custodian.Cli.State;
using Custodian.Cli.State.Setup;
using Custodian.Vault;
using Custodian.Vault.Protocol;

namespace Custodian.Cli.Commands.Theft;

/// <summary>
/// One run of <c>custody stolen</c>. The SDK replaces the key. This class answers the SDK's questions, prints its steps, and saves the new
/// key.
/// </summary>
internal sealed class TheftDialogue(KeyCommandContext call, TheftChoices choices, TheftFiles files) : IDisposable
{
    private readonly TheftSecrets _secrets = new(call);
    private readonly LockOutReport _lockOut = new(call);
    private readonly bool _isKeyGiven = choices.Key.IsGiven(call.Parsed.CommandResult);

    private RecoverResult? _present;
    private bool _isResumed;
    private NewKeyStep? _step;
    private ImmutableArray<NewKeyStep> _steps = [];

    private RecoverResult Present => _present ?? throw new InvalidOperationException("nothing was recovered yet");

    internal async Task RunAsync(UserServers servers, CancellationToken cancellation)
    {
        using SecretBytes newKey = _isKeyGiven ? choices.Key.ReadUnchecked(call) : NewKey.Make();
        using SecretBytes? root = files.ReadRoot();

        // The device saves a MAC of the new key, to recognise it later. The SDK may still append lines to a generated key, so the MAC of
        // such a key is saved only after the key is recovered.
        call.State?.Keeper.NextKey = _isKeyGiven ? newKey : null;
        NewKeyOptions options = new()
        {
            Goal = NewKeyGoal.Theft,
            Root = root,
            NewKey = newKey,
            MayExtendNewKey = !_isKeyGiven,
            Enroll = choices.Key.Beside(call.Parsed),
            LeavesVaultOut = VaultGuard.IsWaived(call),
            Ask = new NewKeyQuestions
            {
                Recover = RecoverAsync,
                Secret = (which, stop) => AskSecretAsync(which, newKey, stop),
                IsOwnWalk = async (record, stop) => _isResumed = await _secrets.IsPresentNewAsync(record, stop),
                GiveUpOthers = GiveUpAsync,
                DeleteSheets = TellOfSheets,
                SaveKey = SaveAsync,
            },
            OnLockOut = _lockOut.Tell,
            OnStep = (at, steps) => Begin(steps[at], steps, newKey),
            UseNewKey = (key, recovered, stop) => KeepAsync(key, recovered!, stop),
        };
        using NewKeyResult done = await WalkAsync(servers, options, cancellation);
        call.State?.Keeper.NextKey = null;
        await ForgetFormerAsync(done, cancellation);
        SheetWarnings.OfRemoval(call.Reporter, done.Sheets);
        if (done.WasFromBeforeNewKey)
        {
            call.Reporter.Warn($"your vault was from before your last new key: {RestoredVault.BackupOrForgery}", "check your items");
        }

        TheftReport.End(call, done, _lockOut.Safe!, files, options.LeavesVaultOut, _isResumed ? Present.Record : null);
    }

    public void Dispose()
    {
        _present?.Dispose();
        _secrets.Dispose();
    }

    private async Task<NewKeyResult> WalkAsync(UserServers servers, NewKeyOptions options, CancellationToken cancellation)
    {
        try
        {
            return await servers.ReplaceKeyAsync(options, cancellation);
        }
        catch (Exception error) when (error is not OperationCanceledException)
        {
            call.Progress.Pause();
            if (_step is not (null or NewKeyStep.Prepare) || error is VaultException)
            {
                TheftReport.BrokeOff(
                    call.Reporter,
                    hasNewRecord: _isResumed || _steps.IndexOf(NewKeyStep.Deposit) < _steps.IndexOf(_step ?? default)
                );
            }

            if (error is UnsupportedSecretException { IsWeak: true })
            {
                throw (Objections.WeakSecret.About(error.Message) with { Outcome = TheftFailures.AfterLockOut }).Refusal();
            }

            if (error is NewKeyException stop)
            {
                throw TheftFailures.Of(stop, _lockOut.Safe!, hasOthers: _present?.Leftovers.Any(other => other.IsHeld) == true);
            }

            throw;
        }
    }

    /// <summary>
    /// The SDK asks for the new secret after it has locked the thief out, and before it changes the key. The objections come here, so that
    /// none of them delays the lock-out.
    /// </summary>
    private async Task<ReadOnlyMemory<char>> AskSecretAsync(WhichSecret which, SecretBytes newKey, CancellationToken cancellation)
    {
        if (which == WhichSecret.New)
        {
            using VaultRoot? root =
                _isKeyGiven && _steps.Contains(NewKeyStep.AddRoot) ? VaultRoot.Of(choices.Key.NameOf(call.Parsed), newKey) : null;
            await ObjectAsync(_isKeyGiven ? choices.Key.Inspect(call, newKey) : [], cancellation);
            await ObjectAsync(root is null ? [] : NewRoot.OfContent(root), cancellation);
            await ObjectAsync(call.UnconfirmedSet is { } unconfirmed ? [unconfirmed] : [], cancellation);
            call.WarnOfKeptRecords(hasFormerRecords: true);
        }

        return await _secrets.AskAsync(which, cancellation);
    }

    private async Task<RecoverResult> RecoverAsync(CancellationToken cancellation)
    {
        _present = await _secrets.RecoverPresentAsync(cancellation);
        await NoteAsync(_present, cancellation);
        TheftReport.Begin(call.Reporter, _present);
        return _present;
    }

    private async Task NoteAsync(RecoverResult recovered, CancellationToken cancellation)
    {
        await SettlementWait.AwaitAllAndWarnAsync(call, recovered, ForeignAttempts.AdviceBeforeNewSecret, cancellation);
        call.State?.Keep(call.Reporter, recovered);
        call.Note(recovered);
    }

    private Task<bool> ObjectAsync(Objection[] found, CancellationToken cancellation) =>
        call.ObjectAsync(found.Select(objection => objection with { Outcome = TheftFailures.AfterLockOut }), cancellation);

    /// <exception cref="CommandFailedException">Records with unknown keys would be destroyed, and nobody has accepted that.</exception>
    private async Task<bool> GiveUpAsync(ImmutableArray<LeftoverRecord> others, CancellationToken cancellation)
    {
        if (LeftoverRemoval.Unread(call, others, Present.PrivateKey) is { Length: > 0 } unread)
        {
            Objection objection = Objections.OtherRecordsAfterTheft.About(string.Join(", and ", unread.Select(LeftoverReport.Name)));
            await ObjectAsync([objection with { Details = [new("leftovers", LeftoverReport.ToJson(unread))] }], cancellation);
        }

        return true;
    }

    /// <summary>
    /// Warns that the stolen key's recovery sheets will be deleted. It asks for no consent, because the person can still stop at the prompt
    /// for the new secret.
    /// </summary>
    private Task<bool> TellOfSheets(ImmutableArray<SheetSummary> sheets, CancellationToken _)
    {
        call.Reporter.Warn(
            $"this deletes your {SheetReport.Names(sheets)}, because a sheet holds the stolen key",
            "afterwards, make a new one with custody sheet make FILE"
        );
        return Task.FromResult(true);
    }

    /// <summary>
    /// Writes a key that the SDK offers to a file, and returns whether it is saved. With <c>--discard-former-key</c>, the former key is
    /// reported as saved without a file: the person has a copy, or no longer needs it.
    /// </summary>
    private async Task<bool> SaveAsync(KeyToSave offer, CancellationToken cancellation)
    {
        // KeepAsync has already written the new key's file.
        if (offer.Which == WhichKey.New)
        {
            return true;
        }

        if (offer.Which == WhichKey.Former && choices.MayDiscardFormer)
        {
            return true;
        }

        bool isSavedByEarlierRun = offer.UnreadRecord is { } record && files.FindFormer(record);
        if (isSavedByEarlierRun)
        {
            return true;
        }

        if (offer is { UnreadRecord: not null, IsRequired: false } && !await _secrets.WantsFormerKeyAsync(cancellation))
        {
            return false;
        }

        try
        {
            files.KeepFormer(await offer.ReadAsync(cancellation));
            return true;
        }
        catch (CustodyException closed) when (closed is WrongSecretException or LockedException)
        {
            string cause = closed is LockedException ? "it is locked" : "this is not its secret";
            if (offer.IsRequired)
            {
                throw TheftFailures.FormerKeyNeeded(cause);
            }

            call.Reporter.Warn($"your former key is not saved: {cause}");
            return false;
        }
    }

    private void Begin(NewKeyStep step, ImmutableArray<NewKeyStep> steps, SecretBytes newKey)
    {
        call.Progress.Pause();
        if (_step is { } done)
        {
            TheftReport.Done(call.Reporter, done, isKeyNew: files.New is not null);
        }
        else if (_isResumed)
        {
            call.Reporter.Step($"going on with the run of {RecordReport.Created(Present.Record)}");
        }

        (_step, _steps) = (step, steps);
        if (step == NewKeyStep.Prepare)
        {
            RequireUsableKey(newKey, isRoot: steps.Contains(NewKeyStep.AddRoot));
        }
    }

    /// <summary>
    /// Checks that a new key from <c>--key</c> differs from the stolen key. With a vault, it also refuses a former or
    /// new key that was made for the service, because only the app can change those.
    /// </summary>
    private void RequireUsableKey(SecretBytes key, bool isRoot)
    {
        if (isRoot && Present.PrivateKey.WithBytes(VaultRoots.MadeFor) == RootHolder.Service)
        {
            throw ServiceOpening.OnlyInTheApp();
        }

        if (!_isKeyGiven)
        {
            return;
        }

        string name = choices.Key.NameOf(call.Parsed);
        using RootSpellings spellings = key.WithBytes(RootSpellings.Of);
        if (key.FixedTimeEquals(Present.PrivateKey) || Present.PrivateKey.WithBytes(spellings.Contains))
        {
            throw TheftFailures.SameKey(name);
        }

        if (isRoot)
        {
            using var root = VaultRoot.Of(name, key);
            if (root.IsOfService)
            {
                throw ServiceOpening.OnlyInTheApp();
            }
        }
    }

    /// <summary>
    /// Writes the new key's file, and saves its path as the vault's root. If that fails, the replacement stops before the vault drops the
    /// former root, and the next run tries again.
    /// </summary>
    private async Task KeepAsync(SecretBytes key, RecoverResult recovered, CancellationToken cancellation)
    {
        CommandEnvironment environment = call.Environment;
        if (recovered != Present)
        {
            await NoteAsync(recovered, cancellation);
        }

        string file = files.KeepNew(key);
        call.State?.Keeper.NextKey = key;
        call.RememberFile(file);

        if (
            choices.UsesSavedVault
            && SavedVault.Find(environment) is { RootPath: not null } saved
            && (_steps.Contains(NewKeyStep.Settle) || !saved.IsOwnRoot)
        )
        {
            SavedVault next = key.WithBytes(root => saved.WithRoot(file, root));
            (next with { IsOwnRoot = false }).Write(StateFolder.Required(environment));
        }
    }

    /// <summary>
    /// Removes this device's former owner keys. They stay if a custodian may still hold a former record, because removing that record needs
    /// its owner key.
    /// </summary>
    private async Task ForgetFormerAsync(NewKeyResult done, CancellationToken cancellation)
    {
        RecordSummary staying = done.Record!;
        if (call.IsKeyInUse)
        {
            call.Roots.NoteKey(staying.Id, done.Key);
        }

        AccountDescription account = await call.Client.DescribeAsync(call.Progress, cancellation);
        NodeId[] behind =
        [
            .. staying.Participants.Where(node => account.AtNodes.GetValueOrDefault(node, []) is not [var only] || only.Record != staying),
        ];
        if (behind.Length > 0)
        {
            call.Reporter.Warn(
                $"a part of the former key may be left at {NodeReport.Join(behind)}; it is too little to give that key back",
                "run custody check when all custodians answer, and custody renew if it says so"
            );
        }
        else
        {
            call.State?.Account?.RemoveOwnerKeysBut(staying.Id);
        }
    }
}
