using Custodian.Vault;

namespace Custodian.Cli.Commands.Sheets;

/// <summary>The parts of a command for whoever has the code of a sheet.</summary>
/// <param name="Vault">The vault that the sheet may open; null if none is known.</param>
/// <param name="Login">The custodians under a login; null if there is none.</param>
internal sealed record SheetHolderContext(Caller Caller, SheetHolder Sheet, VaultPlace? Vault, KeyCommandContext? Login);
