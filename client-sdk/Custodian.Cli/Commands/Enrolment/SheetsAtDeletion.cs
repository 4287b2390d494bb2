using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Enrolment;

/// <summary>The recovery sheets while <c>custody delete</c> runs. A sheet gives the key back too, and only the key can delete it.</summary>
internal sealed class SheetsAtDeletion
{
    private readonly KeyCommandContext _call;

    private SheetsAtDeletion(KeyCommandContext call, int[] numbers, bool deletes) => (_call, Left, AreDeleted) = (call, numbers, deletes);

    /// <summary>Whether the command deletes those that hold the key.</summary>
    internal bool AreDeleted { get; }

    /// <summary>The numbers of the sheets that may still give the key back.</summary>
    internal int[] Left { get; private set; }

    /// <summary>What will happen to the sheets; no line if there are none.</summary>
    internal string[] Plan =>
        Left.Length == 0 ? []
        : AreDeleted ? [$"you have {SheetReport.Names(Left)}: each one that holds this key is deleted too"]
        :
        [
            $"your {SheetReport.Names(Left)} can still give the key back afterwards; custody sheet delete NUMBER ends that, while you have the key",
        ];

    /// <param name="hasSecret">Whether the command asks for the secret, and so can get the key.</param>
    internal static async Task<SheetsAtDeletion> FindAsync(KeyCommandContext call, bool hasSecret, CancellationToken cancellation)
    {
        int[] numbers = [.. SheetReport.Live(await BackgroundSheetQuery.AskAsync(call, cancellation)).Select(sheet => sheet.Number)];
        return new SheetsAtDeletion(call, numbers, numbers.Length > 0 && hasSecret && await IsLastCopyAsync(call, cancellation));
    }

    /// <summary>
    /// Call it before the key is deleted. After a crash between the two, the secret still works, and the command goes on.
    /// </summary>
    internal async Task DeleteAsync(SecretBytes key, CancellationToken cancellation)
    {
        if (!AreDeleted)
        {
            return;
        }

        await using VaultForKeyCommand? vault = VaultForKeyCommand.Find(_call, new VaultAccess());
        UserServers servers = new() { Custodians = _call.Client, Vault = vault?.Options };
        SheetRemoval removal = await servers.DeleteSheetsAsync(key, cancellation);
        SheetWarnings.OfRemoval(_call.Reporter, removal);
        Left = [.. removal.Left];
    }

    /// <summary>After a fresh start, a person deletes the former copy, and goes on using the key and its sheets.</summary>
    private static async Task<bool> IsLastCopyAsync(KeyCommandContext call, CancellationToken cancellation) =>
        call.Set.Id.Value.Contains(".again-", StringComparison.Ordinal)
            ? call.State?.IsKeyInUse == true
            : (await call.Client.DescribeRestartsAsync(cancellation)).Count == 0;
}
