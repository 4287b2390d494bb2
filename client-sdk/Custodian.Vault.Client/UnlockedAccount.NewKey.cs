using Custodian.Client;
using Custodian.Vault.NewKeys;

namespace Custodian.Vault;

// The walk to a new key, and its loose ends.
public sealed partial class UnlockedAccount
{
    /// <summary>Names the present keys. The invitation changes when the vault gets new ones.</summary>
    private IEnumerable<string> NamesOfKeys => new[] { _vault?.Invitation, Record?.Id.ToString() }.OfType<string>();

    /// <summary>
    /// Gives the user a new key, after a theft or for another level, and uses that key from then on. If it fails, call it again.
    /// </summary>
    /// <param name="options">The account fills in the level and the root, and never leaves the vault out.</param>
    /// <param name="start">A free number, if the key moves to custodians who keep another one.</param>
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
                    Device.OwnerKeys,
                    lockOut => Device.NoteLoginsToEnd(lockOut.Nodes),
                    (at, steps) =>
                    {
                        // From these steps on, the next start of this device needs the new number and the new level.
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
                (Key, Level, _start, VaultError) = (done.Key, level, start ?? _start, null);
                (_isFromLevel, MayBeginVault, IsEndangered) = (true, false, false);
                await TryOpenAsync(beginsVault: false, cancellation).ConfigureAwait(false);
            },
            cancellation
        );

    /// <summary>
    /// Remembers a theft, so that <see cref="AttentionAsync"/> asks for a new key until the key is replaced. Call it when you lock a thief
    /// out.
    /// </summary>
    public Task NoteTheftAsync(CancellationToken cancellation = default) => StepQueue.TakeAsync(() => Task.Run(NoteTheft), cancellation);

    /// <summary>Destroys the key that the custodians still keep after a move. It asks for that key's secret.</summary>
    /// <returns>False if they keep the vault's present key. That one stays.</returns>
    public Task<bool> DestroyFormerKeyAsync(NewKeyQuestions ask, CancellationToken cancellation = default) =>
        StepQueue.TakeAsync(() => Servers.DestroyFormerKeyAsync(RootHolder.Custodians, ask, cancellation), cancellation);

    /// <summary>Whether the user has reported a theft or begun its walk, and the stolen key still counts.</summary>
    internal async Task<bool> FindTheftAsync(CancellationToken cancellation)
    {
        if (Device.Notes.Read().Stolen is { } stolen && NamesOfKeys.Contains(stolen))
        {
            return true;
        }

        if (
            _recovered is null
            || ReplacementTag.Unfinished(_recovered.ContentType, (await _recovered.Settlement.ConfigureAwait(false)).Leftovers) is null
        )
        {
            return false;
        }

        // The walk may have ended since that recovery.
        AccountDescription now = await Custodians.DescribeAsync(null, cancellation).ConfigureAwait(false);
        return now.Record is null || ReplacementTag.Unfinished(_recovered.ContentType, now.Leftovers) is not null;
    }

    private void NoteTheft() => Device.Notes.Change(notes => notes with { Stolen = NamesOfKeys.FirstOrDefault() ?? notes.Stolen });

    /// <summary>Destroys a former key that a crash has left with the service. If the user would have to save it first, it stays.</summary>
    private async Task DestroyAtServiceAsync()
    {
        bool hasReplacedKeys = RootLines.Of(Key.Span).Replaces is not null && _vault?.Session.IsReadOnly == false;
        AccountDescription? kept =
            hasReplacedKeys && Servers.Service is not null ? await Device.DescribeServiceAsync(default).ConfigureAwait(false) : null;
        if (Level == RootHolder.Service ? kept?.Leftovers.Length > 0 : kept?.Record is not null)
        {
            await Servers
                .DestroyFormerKeyAsync(RootHolder.Service, new() { SaveKey = (_, _) => Task.FromResult(false) })
                .ConfigureAwait(false);
        }
    }
}
