using Custodian.Cli.Secrets;
using Custodian.Cli.State;
using Custodian.Cli.State.Keys;
using Custodian.Cli.State.Setup;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Opening;

/// <summary>Lets the vault's commands recover the root from the custodians, and check that the custodians keep a given root.</summary>
internal sealed class RootCustody(ClientOptions custodians, Caller caller, VaultPlace? place)
{
    private bool IsSetUp => custodians.NamesSet(caller.Parsed) || SavedSetup.Find(caller.Environment) is not null;

    /// <summary>
    /// Gets the key that the custodians keep, from this device's saved key file. It recovers the key instead if there is no such file, or
    /// if the command line has options for the custodians.
    /// </summary>
    /// <exception cref="CommandFailedException">The key cannot be read or recovered, or the secret opens several keys.</exception>
    internal async Task<VaultRoot> GetAsync(CancellationToken cancellation)
    {
        bool isMeant = caller.PassesSecret || custodians.NamesSet(caller.Parsed) || custodians.FreshStart(caller.Parsed) is not null;
        return !isMeant && SavedKeyFile.Find(caller.Environment) is { } path
            ? VaultRoot.Read(path, isRemembered: true)
            : await RecoverAsync(cancellation);
    }

    /// <summary>Asks for the secret, and gets the key back.</summary>
    /// <exception cref="CommandFailedException">The key cannot be recovered, or the secret opens several keys.</exception>
    private async Task<VaultRoot> RecoverAsync(CancellationToken cancellation)
    {
        await using ClientInput input = await ReadAsync(cancellation);
        await using KeyCommandContext call = await OpenAsync(input, cancellation);
        try
        {
            return await RecoverAsync(call, cancellation);
        }
        catch (Exception error) when (FreshStartHint.MayExplain(error))
        {
            throw await call.ExplainAsync(error, cancellation);
        }
    }

    /// <summary>Asks for the secret, and recovers the key with a client that the command has already opened.</summary>
    /// <exception cref="CommandFailedException">The key cannot be recovered, or the secret opens several keys.</exception>
    internal static async Task<VaultRoot> RecoverAsync(KeyCommandContext call, CancellationToken cancellation)
    {
        using RecoverySession session = await call.Client.PrepareRecoveryAsync(call.Progress, cancellation);
        call.RefuseLocked(session);
        call.Progress.Pause();
        if (call.State is { } state && !call.Secrets.IsStandardInput && !Terminal.IsThere(call.Environment.TerminalPath))
        {
            KeyFileNotes.RefuseDamaged(state.Folder);
        }

        using SecretText secret = await call.Secrets.AskAsync("secret of your key", cancellation);
        RecoverResult recovered = await session.RecoverAsync(secret.Span, cancellation);
        try
        {
            RenewalWarnings.Warn(call.Reporter, call.Set, session.Account, recovered);
            return await TakeAsync(call, recovered, cancellation);
        }
        catch
        {
            recovered.Dispose();
            throw;
        }
    }

    private static async Task<VaultRoot> TakeAsync(KeyCommandContext call, RecoverResult recovered, CancellationToken cancellation)
    {
        SettlementReport? settlement = await SettlementWait.AwaitAndWarnAsync(call, recovered, cancellation);
        RecoveryReport.WarnOfOtherRecords(call.Reporter, recovered, settlement);
        if (!recovered.OtherKeys.IsEmpty)
        {
            // The secret opens several keys, and the command does not guess which is meant: it could create a new vault under the wrong
            // key.
            throw SeveralKeys.Refusal(1 + recovered.OtherKeys.Length, recovered.Nodes);
        }

        cancellation.ThrowIfCancellationRequested();
        call.Note(recovered);
        return VaultRoot.Recovered(recovered);
    }

    /// <summary>Objects unless the custodians are known to keep this root. Call it before the root becomes the vault's only one.</summary>
    internal async Task<Objection[]> OfLastRootAsync(VaultRoot root, CancellationToken cancellation) =>
        (root.IsKept ? Tristate.Yes : await KeepsAsync(root, cancellation)) switch
        {
            Tristate.Yes => [],
            Tristate.No => [Objections.LastRootNotKept.About(root.Name, Wording.Argument(root.Name))],
            _ => [Objections.LastRootUnchecked.About(root.Name)],
        };

    /// <summary>
    /// Before a vault is created under this device's saved key file, objects unless the custodians still keep that key. Another device may
    /// have replaced it, as after a theft.
    /// </summary>
    internal async Task<Objection[]> OfSavedKeyFileAsync(VaultRoot root, CancellationToken cancellation) =>
        root.IsRemembered && await KeepsAsync(root, cancellation) != Tristate.Yes ? [Objections.RootOutdated.About(root.Name)] : [];

    /// <summary>
    /// Objects to a key file if the custodians may still keep a key, because the person may have abandoned the switch to it. Call it
    /// before the file becomes the root of a vault that is still under an earlier key. See <see cref="NewKeyObstacle.AbandonedKeyFile"/>.
    /// </summary>
    internal async Task<Objection[]> OfAbandonedFileAsync(VaultRoot root, CancellationToken cancellation)
    {
        bool keepNone =
            !IsSetUp
            || await DescribeAsync(cancellation)
                is { Absence: RecordNotFoundException or RecordLostException }
                    or { Attempts: [{ IsExhausted: true }] };
        return keepNone ? [] : [Objections.AbandonedKeyFile.About(root.Name)];
    }

    /// <summary>
    /// Whether the custodians keep this root. If the device's saved state cannot tell, the key is recovered with the secret, and
    /// compared.
    /// </summary>
    private async Task<Tristate> KeepsAsync(VaultRoot root, CancellationToken cancellation)
    {
        if (!IsSetUp)
        {
            return Tristate.Unknown;
        }

        CommandEnvironment environment = caller.Environment;
        Tristate isKept = await DescribeAsync(cancellation) switch
        {
            { Absence: RecordNotFoundException or RecordLostException } => Tristate.No,
            { Record: { } record } account when !IsFinal(account, record) => Tristate.No,
            { Record: { } record } when StateFolder.Of(environment) is { } folder => new KeptKey(folder, record.Id).Opens(root.Bytes),

            _ => Tristate.Unknown,
        };
        if (isKept != Tristate.Unknown || !caller.CanGiveSecret)
        {
            return isKept;
        }

        using VaultRoot recovered = await RecoverAsync(cancellation);
        return recovered.IsKept && recovered.StandsFor(root) ? Tristate.Yes : Tristate.No;
    }

    /// <summary>The key that the custodians of <c>--set</c> keep now; null without that option, or if they show none.</summary>
    internal async Task<KeptKey?> KeyOfNamedSetAsync(CancellationToken cancellation) =>
        custodians.NamesSet(caller.Parsed)
        && StateFolder.Of(caller.Environment) is { } folder
        && await DescribeAsync(cancellation) is { Record: { } record }
            ? new KeptKey(folder, record.Id)
            : null;

    /// <summary>Whether a record is in effect, and no newer one can still take its place.</summary>
    private static bool IsFinal(AccountDescription account, RecordSummary record) =>
        account.AtNodes.Values.Count(records => records.Any(at => at.Record.Id == record.Id && at.State == RecordState.Active))
            >= record.Threshold
        && account.OtherRecords.All(other => other.Generation < record.Generation);

    /// <summary>The person's recovery sheets; null if there are no custodians, or they cannot be asked.</summary>
    /// <param name="root">The key to compare with each sheet's key; null to compare nothing.</param>
    internal async Task<SheetOverview?> SheetsAsync(VaultRoot? root, CancellationToken cancellation) =>
        IsSetUp ? await AskAsync(call => call.Client.SheetsAsync(root?.Bytes, cancellation), cancellation) : null;

    /// <summary>
    /// Copies this device's owner key into a vault that was just created from a key file, so that any device can change a forgotten secret.
    /// Failures are ignored.
    /// </summary>
    internal async Task KeepOwnerKeyAsync(VaultRoot root, KeptKey? last, VaultOptions vault, CancellationToken cancellation)
    {
        if (!root.IsRecovered && VaultRoots.MadeFor(root.Bytes) == RootHolder.Custodians && last?.Is(root.Bytes) == Tristate.Yes && IsSetUp)
        {
            await ((Task)AskAsync(KeepAsync, cancellation)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        async Task<object> KeepAsync(KeyCommandContext call)
        {
            using SecretBytes key = new(root.Bytes);
            using SecretBytes ownerKey = last.OwnerKey() ?? throw Failures.NoOwnerKeyHere();
            UserServers servers = new() { Custodians = call.Client, Vault = vault };
            await VaultForKeyCommand.TryAsync(
                call,
                (_, either) => servers.KeepOwnerKeyAsync(key, last.Record, ownerKey, either),
                cancellation
            );
            return call;
        }
    }

    private Task<AccountDescription?> DescribeAsync(CancellationToken cancellation) =>
        AskAsync(call => call.Client.DescribeAsync(call.Progress, cancellation), cancellation);

    /// <summary>Runs a query at the custodians. Returns null if it fails, because a script may have a token only for the vault.</summary>
    private async Task<T?> AskAsync<T>(Func<KeyCommandContext, Task<T>> ask, CancellationToken cancellation)
        where T : class
    {
        try
        {
            await using ClientInput input = await ReadAsync(cancellation);
            await using KeyCommandContext call = await OpenAsync(input, cancellation);
            return await ask(call);
        }
        catch (Exception error) when (error is CustodyException or LoginException or CommandFailedException)
        {
            return null;
        }
    }

    private async Task<ClientInput> ReadAsync(CancellationToken cancellation)
    {
        ClientInput input = await custodians.ReadAsync(caller, isLoginNeeded: false, cancellation);
        try
        {
            if (place is not null)
            {
                SavedVault.RefuseCustodian(input.Set, input.Login, place);
            }

            return input;
        }
        catch (CommandFailedException)
        {
            await input.DisposeAsync();
            throw;
        }
    }

    private Task<KeyCommandContext> OpenAsync(ClientInput input, CancellationToken cancellation) =>
        KeyCommandContext.OpenAsync(caller, input, custodians.FreshStart(caller.Parsed), adjust: null, cancellation);
}
