using System.Collections.Immutable;
using Custodian.Client;
using Custodian.Vault.Unlocking;

namespace Custodian.Vault;

/// <summary>One user's key on one device, and their vault if the app has one. This is the class to begin with.</summary>
/// <remarks>
/// <code>
/// await using CustodianAccount account = CustodianAccount.FromFiles("published", GetTokenAsync, new() { StateFolder = folderOfUser });
/// AccountState state = await account.LookAsync();
/// await using UnlockedAccount unlocked = await (state.Status == AccountStatus.New ? account.CreateAsync(pin) : account.UnlockAsync(pin));
/// Show(await unlocked.AttentionAsync());
/// await unlocked.Vault.PutAsync(file, new VaultCard("Passport", "image/jpeg"));
/// </code>
/// Each method that unlocks takes all steps that a safe unlocking needs. It copies keys and secrets before it returns, and zeroes its
/// copies. A refusal is an <see cref="AccountException"/>. Servers fail with <see cref="CustodyException"/> or
/// <see cref="VaultException"/>.
/// </remarks>
public sealed partial class CustodianAccount : IAsyncDisposable
{
    private readonly AccountDevice _device;
    private readonly UserServers _servers;

    /// <summary>
    /// Makes an account from clients that the app creates and disposes itself. Do not pass a client from
    /// <see cref="CustodianClient.ForRestart"/>: the account itself selects which of the user's numbered enrolments to use.
    /// </summary>
    /// <exception cref="ArgumentException">There are neither custodians nor a vault, or the service has the custodians' set_id.</exception>
    public CustodianAccount(UserServers servers, AccountOptions? options = null) =>
        (_device, _servers) = (new(servers, options ?? new()), servers);

    /// <summary>
    /// Reads those of the operator's files that the folder has: <c>custodians.json</c>, <c>service.json</c>, <c>vault.json</c>,
    /// <c>log-keys.json</c> and <c>vault-keys.json</c>. It connects to nothing yet.
    /// </summary>
    /// <param name="folder">
    /// The folder with the operator's files. Ship it with the app: whoever can change these files can steal the keys of all users.
    /// </param>
    /// <param name="token">Gives the user's access token for a node or for the vault, by its name.</param>
    /// <param name="options">Null for the defaults.</param>
    /// <exception cref="FormatException">The message names the file and its wrong field.</exception>
    /// <exception cref="IOException">A file cannot be read, or the folder has neither custodians nor a vault.</exception>
    public static CustodianAccount FromFiles(
        string folder,
        Func<string, CancellationToken, ValueTask<string>> token,
        AccountOptions? options = null
    ) => new(PublishedFiles.Read(folder, token, options ?? new()), options) { OwnsClients = true };

    internal bool OwnsClients { private get; init; }

    /// <summary>
    /// Says whether the user is new or locked, and who keeps their key. It costs no attempt, and throws only if cancelled.
    /// </summary>
    public async Task<AccountState> LookAsync(CancellationToken cancellation = default)
    {
        using IDisposable call = _device.Tokens.BeginCall();
        Task<AccountState> found = FindAsync(cancellation);
        Task<ImmutableArray<KeptStart>> starts = StartsToChooseAsync(cancellation);
        await Task.WhenAll(found, starts).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        cancellation.ThrowIfCancellationRequested();
        try
        {
            // A failure to list the user's fresh starts is ignored, so that the user can still unlock their first key.
            ImmutableArray<KeptStart> toChoose = starts.IsCompletedSuccessfully ? await starts.ConfigureAwait(false) : [];
            return await found.ConfigureAwait(false) with { StartsToChoose = toChoose };
        }
        catch (Exception failure)
        {
            return new(AccountStatus.Unknown) { Error = failure };
        }
    }

    /// <summary>
    /// Lists the keys that the custodians keep, by number. The first key has the number 0, and each fresh start gets another
    /// number. It costs no attempt.
    /// </summary>
    public async Task<AccountStarts> StartsAsync(CancellationToken cancellation = default)
    {
        using IDisposable call = _device.Tokens.BeginCall();
        return await _device.StartsAsync(cancellation).ConfigureAwait(false);
    }

    /// <summary>
    /// Selects which of the user's enrolments later calls use; null clears the selection. A fresh start adds an enrolment, and the user
    /// is told its number. Never try the secret at numbers that the user did not pick. A thief of the login could have enrolled a guessed
    /// secret there, and would learn whether the guess was right.
    /// </summary>
    public void ChooseStart(int? number) => _device.ChosenStart = number;

    /// <summary>
    /// Whether a switch from a key at the service to custodians or a key file was interrupted. Only then may a user of custodians call
    /// <see cref="UnlockWithServiceAsync"/>, to read the vault and to repeat the switch.
    /// </summary>
    public async Task<bool> IsMoveBrokenOffAsync(CancellationToken cancellation = default) =>
        MayAskService
        && await _device.DescribeVaultAsync(cancellation).ConfigureAwait(false) is { Keyrings.Count: > 1 }
        && (await _device.DescribeServiceAsync(cancellation).ConfigureAwait(false)).Record is not null;

    /// <summary>
    /// Waits until recoveries have reset the nodes' attempt counters, and closes the clients that the account has made. Dispose the
    /// unlocked accounts first.
    /// </summary>
    public async ValueTask DisposeAsync()
    {
        await _device.DisposeAsync().ConfigureAwait(false);
        if (OwnsClients && _servers.Custodians is { } custodians)
        {
            await custodians.DisposeAsync().ConfigureAwait(false);
        }

        if (OwnsClients && _servers.Service is { } service)
        {
            await service.DisposeAsync().ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Whether the service may be asked for the key. False once this device has seen the key with custodians or in a key file, because the
    /// service could pretend that the user never took the key out of its care.
    /// </summary>
    private bool MayAskService => _device.Servers.Service is not null && _device.Notes.Read().Level is (null or RootHolder.Service);

    private async Task<AccountState> FindAsync(CancellationToken cancellation)
    {
        int start = _device.Start;
        AccountDescription? kept = _device.HasCustodians
            ? (await _device.Custodians(start).DescribeAsync(null, cancellation).ConfigureAwait(false)).Certain()
            : null;
        return await FindAsync(start, kept, cancellation).ConfigureAwait(false);
    }

    /// <summary>
    /// Finds out who keeps the user's key, or that the user is new. The custodians are asked first, because a user with a key there must
    /// never be given a key that the service knows.
    /// </summary>
    private async Task<AccountState> FindAsync(int start, AccountDescription? kept, CancellationToken cancellation)
    {
        if (kept?.Record is not null)
        {
            return new(AccountStatus.Locked, RootHolder.Custodians, start) { Description = kept };
        }

        AccountDescription? service =
            start == 0 && MayAskService ? await _device.DescribeServiceAsync(cancellation).ConfigureAwait(false) : null;
        if (service is { Record: not null, IsExhausted: false })
        {
            return new(AccountStatus.Locked, RootHolder.Service);
        }

        // Too many of the user's custodians have closed. The user needs a key file or a recovery sheet, and must not be treated as new.
        if (kept?.Absence is RecordLostException)
        {
            return new(AccountStatus.Locked, RootHolder.Own, start) { Loss = KeyLoss.Certain };
        }

        // If no node keeps a usable key but a vault exists, the user needs their key file. A vault whose reset has taken effect is ignored,
        // so that its user can begin again.
        if (
            await _device.DescribeVaultAsync(cancellation).ConfigureAwait(false) is { Keyrings.Count: > 0 } vault
            && (vault.ResetMs == 0 || VaultTime.Of(vault.ResetMs) > _device.Vault.TimeProvider.GetUtcNow())
        )
        {
            bool mayAllBeGone = _device.Servers.Custodians?.Custodians is { } set && set.Gone.Length >= set.MinThreshold;
            return new(AccountStatus.Locked, RootHolder.Own, start) { Loss = mayAllBeGone ? KeyLoss.Possible : null };
        }

        return new(AccountStatus.New, null, start) { MayUseService = start == 0 && service?.Record is null };
    }

    /// <summary>
    /// Lists the numbers of the user's other fresh starts, as a hint after a failed recovery. If the query fails, the list is empty, so
    /// that the caller still gets the recovery's own error.
    /// </summary>
    private async Task<ImmutableArray<int>> OtherStartsAsync(int start, CancellationToken cancellation)
    {
        try
        {
            var found = await _device.Custodians(0).DescribeRestartsAsync(cancellation).ConfigureAwait(false);
            return [.. AccountDevice.Kept(found).Select(kept => kept.Number).Where(number => number != start)];
        }
        catch (Exception failure) when (failure is CustodyException or OperationCanceledException)
        {
            return [];
        }
    }

    /// <summary>
    /// Lists the user's fresh starts, so that they can pick one on a new device. Empty if the device already knows which key the user uses.
    /// </summary>
    private async Task<ImmutableArray<KeptStart>> StartsToChooseAsync(CancellationToken cancellation) =>
        _device is { HasCustodians: true, ChosenStart: null }
        && _device.Notes.Read() is { Start: null, Level: null or RootHolder.Custodians }
            ? AccountDevice.Kept(await _device.Custodians(0).DescribeRestartsAsync(cancellation).ConfigureAwait(false))
            : [];
}
