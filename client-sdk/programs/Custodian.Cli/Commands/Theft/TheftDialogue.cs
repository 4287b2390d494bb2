using Custodian.Cli.Commands.Recovery;
using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.Secrets;
using Custodian.Cli.State;
using Custodian.Cli.State.Keys;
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
    private readonly TheftSecrets _secrets = new(call, choices.Key.AllowsWeakSecret(call.Parsed));
    private readonly LockOutReport _lockOut = new(call);
    private readonly bool _isKeyGiven = choices.Key.IsGiven(call.Parsed.CommandResult);

    private RecoverResult? _present;
    private bool _isResumed;
    private NewKeyStep? _step;
    private ImmutableArray<NewKeyStep> _steps = [];

    private RecoverResult Present => _present ?? throw new InvalidOperationException("nothing was recovered yet");

    internal async Task RunAsync(UserServers servers, CancellationToken cancellation)
    {
        using SecretBytes newKey = _isKeyGiven ? choices.Key.ReadKey(call) : NewKey.Make();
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
            LeavesVaultOut = choices.Key.Vaults.IsWaived(call.Parsed),
            Ask = new NewKeyQuestions
            {
                Recover = RecoverAsync,
                Secret = _secrets.AskAsync,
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

            if (error is NewKeyException stop)
            {
                throw TheftFailures.Of(stop, _lockOut.Safe!, hasOthers: _present?.Leftovers.Any(other => other.IsHeld) == true);
            }

            throw;
        }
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
        call.State?.Note(call.Environment, recovered);
    }

    /// <exception cref="CommandFailedException">
    /// The person does not agree to destroy the other records, or a script lacks <c>--remove-others</c>.
    /// </exception>
    private async Task<bool> GiveUpAsync(ImmutableArray<LeftoverRecord> others, CancellationToken cancellation)
    {
        if (!choices.MayRemoveOthers && LeftoverRemoval.Unread(call, others, Present.PrivateKey) is { Length: > 0 } unread)
        {
            call.Progress.Pause();
            await TheftFailures.RequireRemovalAsync(call, unread, cancellation);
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
    /// Checks that a new key from <c>--key</c> is a private key, and differs from the stolen key. With a vault, it also refuses a former or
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

        choices.Key.RequirePrivate(call, key);
        if (isRoot)
        {
            using var root = VaultRoot.Of(name, key);
            if (root.IsOfService)
            {
                throw ServiceOpening.OnlyInTheApp();
            }

            NewRoot.RequireSecret(call.Caller, name, root.Bytes);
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
        if (call.State is not null)
        {
            call.State.Keeper.NextKey = key;
            SavedKeyFile.Offer(environment, file);
        }

        if (
            choices.UsesSavedVault
            && SavedVault.Find(environment) is { RootPath: not null } saved
            && (_steps.Contains(NewKeyStep.Settle) || !saved.IsOwnRoot)
        )
        {
            SavedVault next = key.WithBytes(root => saved.WithRoot(file, root));
            (next with { NewRootPath = null, IsOwnRoot = false }).Write(StateFolder.Required(environment));
        }
    }

    /// <summary>
    /// Removes this device's former owner keys. They stay if a custodian may still hold a former record, because removing that record needs
    /// its owner key.
    /// </summary>
    private async Task ForgetFormerAsync(NewKeyResult done, CancellationToken cancellation)
    {
        RecordSummary staying = done.Record!;
        if (call.State?.IsKeyInUse == true)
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
