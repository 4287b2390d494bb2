using Custodian.Client;
using Custodian.Vault.NewKeys;

namespace Custodian.Vault;

// The methods that replace the user's key, and that clean up after an interrupted replacement.
public sealed partial class UnlockedAccount
{
    /// <summary>
    /// Public values that change when the key is replaced, the most reliable first. They show whether a key that was reported stolen is
    /// still in use. The record's id is last, because a new secret changes it too.
    /// </summary>
    private IEnumerable<string> NamesOfKeys => new[] { _vault?.Invitation, Fingerprint, Record?.Id.ToString() }.OfType<string>();

    private string? Fingerprint => VaultRoots.IsRandom(Key.Span, Device.IsKeyRandom) ? VaultRoots.Fingerprint(Key.Span) : null;

    /// <summary>
    /// Gives the user a new key, after a theft or to change who keeps it, and uses that key from then on. If it fails, call it again.
    /// An app that has its own keys and no vault must pass <see cref="NewKeyOptions.NewKey"/>.
    /// </summary>
    /// <param name="options">
    /// The settings. The account sets <see cref="NewKeyOptions.Holder"/> and <see cref="NewKeyOptions.Root"/> itself, and ignores
    /// <see cref="NewKeyOptions.LeavesVaultOut"/>.
    /// </param>
    /// <param name="start">An unused number to enrol the new key under, if the custodians already keep another key of the user.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <inheritdoc cref="UserServers.ReplaceKeyAsync" path="/exception"/>
    public Task ReplaceKeyAsync(NewKeyOptions options, int? start = null, CancellationToken cancellation = default) =>
        StepQueue.TakeAsync(
            async () =>
            {
                ArgumentNullException.ThrowIfNull(options);
                RootHolder level = options.NewHolder ?? Level;
                if (options.Goal == NewKeyGoal.Theft)
                {
                    NoteTheft();
                }

                NewKeyOptions walk = options.For(
                    Level,
                    Key,
                    Device.OwnerKeys is { } ownerKeys ? ownerKeys.SaveAsync : null,
                    lockOut => Device.NoteLoginsToEnd(lockOut.Nodes),
                    (at, steps) =>
                    {
                        // The device saves the new enrolment's number once the new key is stored. It saves who keeps the new key before the
                        // former key is destroyed. After a crash, it needs both to find the new key.
                        if (steps[at] == NewKeyStep.Recover && start is { } number)
                        {
                            Device.RememberStart(number);
                        }
                        else if (steps[at] == NewKeyStep.DestroyFormer || options.Goal == NewKeyGoal.Undo)
                        {
                            Device.Notes.Change(notes => notes with { Level = level });
                        }
                    }
                );
                NewKeyResult done = await Device.ServersAt(start ?? _start).ReplaceKeyAsync(walk, cancellation).ConfigureAwait(false);
                DropKeys();
                Key = done.Key;
                Level = level;
                _start = start ?? _start;
                VaultError = null;
                _isFromLevel = true;
                MayBeginVault = false;
                IsSigningUp = false;
                IsEndangered = false;
                if (options.Goal == NewKeyGoal.Theft)
                {
                    // After an interruption, the account already had the new key, so the note of the theft may name that key.
                    Device.Notes.Change(notes => notes with { Stolen = null });
                }

                await TryOpenAsync(cancellation).ConfigureAwait(false);
            },
            cancellation
        );

    /// <summary>
    /// Remembers a theft, so that <see cref="AttentionAsync"/> asks for a new key until the key is replaced. Call it when you lock a thief
    /// out.
    /// </summary>
    public Task NoteTheftAsync(CancellationToken cancellation = default) => StepQueue.TakeAsync(() => Task.Run(NoteTheft), cancellation);

    /// <summary>
    /// Destroys the key that the custodians still keep after the user has switched to a key file. It asks for that key's secret.
    /// </summary>
    /// <returns>False if the custodians' key turns out to open the present vault. That key is not destroyed.</returns>
    public Task<bool> DestroyFormerKeyAsync(NewKeyQuestions ask, CancellationToken cancellation = default) =>
        StepQueue.TakeAsync(() => Servers.DestroyFormerKeyAsync(RootHolder.Custodians, ask, cancellation), cancellation);

    /// <summary>
    /// Whether a stolen key still awaits its replacement: the user has reported the present key as stolen, or the nodes show an unfinished
    /// replacement.
    /// </summary>
    internal async Task<bool> FindTheftAsync(CancellationToken cancellation)
    {
        if (Device.Notes.Read().Stolen is { } stolen && NamesOfKeys.Contains(stolen))
        {
            return true;
        }

        if (_recovered is null)
        {
            return false;
        }

        string contentType = _recovered.ContentType;
        SettlementReport settled = await _recovered.Settlement.ConfigureAwait(false);
        if (ReplacementTag.Unfinished(contentType, settled.Leftovers) is null)
        {
            return false;
        }

        // The last recovery showed an unfinished replacement. The nodes are asked again, because it may have been finished since.
        AccountDescription now = await Custodians.DescribeAsync(null, cancellation).ConfigureAwait(false);
        return now.Record is null || ReplacementTag.Unfinished(_recovered.ContentType, now.Leftovers) is not null;
    }

    private void NoteTheft() => Device.Notes.Change(notes => notes with { Stolen = NamesOfKeys.FirstOrDefault() ?? notes.Stolen });

    /// <summary>
    /// Destroys a former key that an interrupted replacement has left with the service. This runs in the background and cannot ask the
    /// user, so a key that the user would have to save first is not destroyed.
    /// </summary>
    private async Task DestroyAtServiceAsync()
    {
        bool hasReplacedKeys = RootLines.Of(Key.Span).Replaces is not null && _vault?.Session.IsReadOnly == false;
        if (!hasReplacedKeys || Servers.Service is null)
        {
            return;
        }

        AccountDescription kept = await Device.DescribeServiceAsync(default).ConfigureAwait(false);
        bool keepsFormerKey = Level == RootHolder.Service ? kept.Leftovers.Length > 0 : kept.Record is not null;
        if (keepsFormerKey)
        {
            await Servers
                .DestroyFormerKeyAsync(RootHolder.Service, new() { SaveKey = (_, _) => Task.FromResult(false) })
                .ConfigureAwait(false);
        }
    }
}
