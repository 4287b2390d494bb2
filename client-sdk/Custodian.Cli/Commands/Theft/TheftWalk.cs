using System.Security.Cryptography;
using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.Secrets;
using Custodian.Cli.State;
using Custodian.Cli.State.Keys;
using Custodian.Cli.State.Setup;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Theft;

/// <summary>
/// One run of <c>custody stolen</c>. It finds out where things stand, asks all its questions, and then takes the steps that
/// <see cref="TheftRule"/> names. It keeps no note of its progress.
/// </summary>
internal sealed class TheftWalk : IDisposable
{
    private readonly KeyCommandContext _call;
    private readonly TheftChoices _choices;
    private readonly TheftFiles _files;
    private readonly TheftSecrets _secrets;
    private readonly TheftCustody _custody;

    private VaultClient? _vault;
    private SecretBytes? _newKey;
    private SecretText? _newSecret;
    private RecordSummary? _newRecord;

    internal TheftWalk(KeyCommandContext call, TheftChoices choices, TheftFiles files)
    {
        (_call, _choices, _files) = (call, choices, files);
        _secrets = new TheftSecrets(call, choices.Key.AllowsWeakSecret(call.Parsed));
        _custody = new TheftCustody(call, choices, _secrets);
    }

    private RecoverResult Present => _custody.Present;

    private VaultClient Account => _vault ?? throw new InvalidOperationException("the rule names this step only for an open vault");

    /// <param name="vault">Null if there is none, or the person leaves it out.</param>
    internal async Task RunAsync(VaultOfKey? vault, CancellationToken cancellation)
    {
        _newKey = _choices.Key.IsGiven(_call.Parsed.CommandResult) ? _choices.Key.ReadKey(_call) : NewKey.Make();
        AccountDescription account = await _custody.BeginAsync(cancellation);
        ImmutableArray<RecordId> held = [.. account.Attempts.Select(held => held.Record.Id).Where(id => id != Present.Record.Id)];
        TheftFindings found = new(TheftMark.Parse(Present.ContentType), held, await OpenAsync(vault, cancellation))
        {
            HasFormerKeys = _vault?.HasFormerKeys == true,
        };
        if (found.Unfinished is not null && !await _secrets.IsPresentNewAsync(Present.Record, cancellation))
        {
            found = found with { Mark = null };
        }

        ImmutableArray<TheftStep> steps = TheftRule.Steps(found);
        if (steps.IsEmpty)
        {
            throw TheftFailures.VaultInTheWay(found.Vault, hasOthers: !held.IsEmpty);
        }

        TheftReport.Begin(_call.Reporter, found, Present.Record);
        TheftMark mark = found.Unfinished
            ?? new TheftMark(Present.Record.Id, found.OpensVault, Present.PrivateKey.WithBytes(NewKey.IsMade));
        await _custody.GiveUpOthersAsync(account, mark.Former, cancellation);
        if (found.Unfinished is null)
        {
            RequireFit(_newKey, found.OpensVault);
            _newSecret = await _secrets.NextAsync(cancellation);
        }

        DateTimeOffset? begun = found.Unfinished is null ? null : Present.Record.Created;
        await TakeAsync(steps, mark, cancellation);
        TheftReport.End(_call, _newRecord!, _files, mark, found, begun);
    }

    public void Dispose()
    {
        _vault?.Dispose();
        _newKey?.Dispose();
        _custody.Dispose();
        _secrets.Dispose();
    }

    private static async Task WithRootAsync(SecretBytes key, Func<ReadOnlyMemory<byte>, Task> use)
    {
        byte[] root = GC.AllocateArray<byte>(key.Length, pinned: true);
        try
        {
            key.CopyTo(root);
            await use(root);
        }
        finally
        {
            CryptographicOperations.ZeroMemory(root);
        }
    }

    private async Task<VaultFinding> OpenAsync(VaultOfKey? vault, CancellationToken cancellation)
    {
        if (vault is null)
        {
            return _choices.Key.Vaults.IsWaived(_call.Parsed) ? VaultFinding.LeftOut : VaultFinding.None;
        }

        (_vault, bool hasAccount) = await vault.OpenAsync(Present, cancellation);
        return _vault is null ? (hasAccount ? VaultFinding.Closed : VaultFinding.None)
            : _vault.IsKeyHeldByPlatform ? throw ServiceOpening.OnlyInTheApp()
            : _vault.IsRootChanging ? VaultFinding.TwoRoots
            : VaultFinding.OneRoot;
    }

    /// <summary>Checks a key that the person has brought.</summary>
    private void RequireFit(SecretBytes key, bool isRoot)
    {
        if (!_choices.Key.IsGiven(_call.Parsed.CommandResult))
        {
            return;
        }

        string name = _choices.Key.NameOf(_call.Parsed);
        using RootSpellings spellings = key.WithBytes(RootSpellings.Of);
        if (key.FixedTimeEquals(Present.PrivateKey) || Present.PrivateKey.WithBytes(spellings.Contains))
        {
            throw TheftFailures.SameKey(name);
        }

        _choices.Key.RequirePrivate(_call, key);
        if (isRoot)
        {
            using var root = VaultRoot.Of(name, key);
            if (root.IsOfService)
            {
                throw ServiceOpening.OnlyInTheApp();
            }

            NewRoot.RequireSecret(_call.Caller, name, root.Bytes);
        }
    }

    private async Task TakeAsync(ImmutableArray<TheftStep> steps, TheftMark mark, CancellationToken cancellation)
    {
        foreach (TheftStep step in steps)
        {
            try
            {
                cancellation.ThrowIfCancellationRequested();
                await TakeAsync(step, mark, cancellation);
                _call.Progress.Pause();
                TheftReport.Done(_call.Reporter, step, isKeyNew: Present.Record.Id != mark.Former);
            }
            catch (Exception error) when (error is not OperationCanceledException && step != TheftStep.KeepFormerKey)
            {
                TheftReport.BrokeOff(_call.Reporter, hasNewRecord: _newRecord is not null || Present.Record.Id != mark.Former);
                throw;
            }
        }
    }

    private async Task TakeAsync(TheftStep step, TheftMark mark, CancellationToken cancellation)
    {
        switch (step)
        {
            case TheftStep.KeepFormerKey:
                await KeepFormerAsync(mark.Former, cancellation);
                break;
            case TheftStep.WithdrawGrants:
                await Account.WithdrawAllAsync(cancellation);
                break;
            case TheftStep.AddNewRoot:
                await WithRootAsync(_newKey!, root => Account.ChangeRootAsync(root, cancellation));
                break;
            case TheftStep.Deposit:
                _newRecord = await _custody.DepositAsync(_newKey!, _newSecret!, mark, cancellation);
                break;
            case TheftStep.Recover:
                await _custody.RecoverAsync(_newRecord!.Id, _newSecret!, cancellation);
                break;
            case TheftStep.KeepNewKey:
                KeepNew();
                break;
            case TheftStep.SettleVault:
                await WithRootAsync(Present.PrivateKey, root => Account.SettleRootAsync(root, cancellation));
                break;
            case TheftStep.ReplaceKeys:
                await Account.ReplaceKeysAsync(cancellation);
                break;
            default:
                _newRecord = await _custody.RetireAsync(cancellation);
                break;
        }
    }

    private async Task KeepFormerAsync(RecordId former, CancellationToken cancellation)
    {
        foreach (RecoveredKey other in Present.OtherKeys)
        {
            _files.KeepFormer(other.PrivateKey);
        }

        if (_choices.MayDiscardFormer)
        {
            return;
        }

        if (Present.Record.Id == former)
        {
            _files.KeepFormer(Present.PrivateKey);
        }
        else if (Present.OtherKeys.All(other => other.Record.Id != former) && !_files.FindFormer(former))
        {
            await _custody.ReadFormerAsync(former, _files.KeepFormer, cancellation);
        }
    }

    /// <summary>If the device cannot save the new place of the root, the vault keeps both roots, and the next run tries again.</summary>
    private void KeepNew()
    {
        CommandEnvironment environment = _call.Environment;
        string file = _files.KeepNew(Present.PrivateKey);
        if (_call.State is not null)
        {
            SavedKeyFile.Offer(environment, file);
        }

        if (
            _choices.UsesSavedVault
            && SavedVault.Find(environment) is { RootPath: not null } saved
            && (_vault is not null || !saved.IsOwnRoot)
        )
        {
            (saved with { RootPath = file, NewRootPath = null, IsOwnRoot = false }).Write(StateFolder.Required(environment));
        }
    }
}
