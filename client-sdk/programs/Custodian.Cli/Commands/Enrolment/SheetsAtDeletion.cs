using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Enrolment;

/// <summary>
/// Handles the recovery sheets during <c>custody delete</c>. A sheet can still recover the key afterwards, and deleting a sheet needs that
/// key.
/// </summary>
internal sealed class SheetsAtDeletion
{
    private readonly KeyCommandContext _call;

    private SheetsAtDeletion(KeyCommandContext call, int[] numbers) => (_call, Left) = (call, numbers);

    /// <summary>Whether the command also deletes the recovery sheets that hold the key.</summary>
    internal bool AreDeleted { get; set; }

    /// <summary>The numbers of the sheets that may still give the key back.</summary>
    internal int[] Left { get; private set; }

    /// <summary>The lines that tell the person what will happen to their recovery sheets; empty if they have no sheets.</summary>
    internal string[] Plan =>
        Left.Length == 0 ? []
        : AreDeleted ? [$"you have {SheetReport.Names(Left)}: each one that holds this key is deleted too"]
        :
        [
            $"your {SheetReport.Names(Left)} can still give the key back afterwards; custody sheet delete NUMBER ends that, while you have the key",
        ];

    internal static async Task<SheetsAtDeletion> FindAsync(KeyCommandContext call, CancellationToken cancellation)
    {
        int[] numbers = [.. SheetReport.Stored(await BackgroundSheetQuery.AskAsync(call, cancellation)).Select(sheet => sheet.Number)];
        return new SheetsAtDeletion(call, numbers);
    }

    /// <summary>
    /// Deletes the key's recovery sheets. Call it before the key is deleted: after a crash in between, the secret still works, so the
    /// command can be repeated.
    /// </summary>
    internal async Task DeleteAsync(SecretBytes key, CancellationToken cancellation)
    {
        if (!AreDeleted || Left is [])
        {
            return;
        }

        await using VaultForKeyCommand? vault = VaultForKeyCommand.Find(_call, new VaultAccess());
        UserServers servers = new() { Custodians = _call.Client, Vault = vault?.Options };
        SheetRemoval removal = await servers.DeleteSheetsAsync(key, cancellation);
        SheetWarnings.OfRemoval(_call.Reporter, removal);
        Left = [.. removal.Left];
    }
}
