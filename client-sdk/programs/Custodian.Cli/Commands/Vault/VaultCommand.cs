using Custodian.Cli.Commands.Vault.Account;
using Custodian.Cli.Commands.Vault.Folders;
using Custodian.Cli.Commands.Vault.Items;
using Custodian.Cli.Commands.Vault.Requests;
using Custodian.Cli.Commands.Vault.Sharing;

namespace Custodian.Cli.Commands.Vault;

/// <summary><c>custody vault</c>: personal data that only its owner can read, and lets others read one by one.</summary>
internal static class VaultCommand
{
    private const string Summary = "keep documents and personal data so that nobody else can read them, and share one at a time";

    internal static Command Build(CommandEnvironment environment) =>
        new("vault", Summary)
        {
            VaultSetupCommand.Build(environment),
            VaultPutCommand.Build(environment),
            VaultResumeCommand.Build(environment),
            VaultGetCommand.Build(environment),
            VaultListCommand.Build(environment),
            VaultMoveCommand.Build(environment),
            VaultRenameCommand.Build(environment),
            VaultTrashCommand.Build(environment),
            VaultRemoveCommand.Build(environment),
            VaultOpenCommand.Build(environment),
            VaultContactCommand.Build(environment),
            VaultHybridKeyCommand.Build(environment),
            VaultShareCommand.Build(environment),
            VaultWithdrawCommand.Build(environment),
            VaultConfirmSharesCommand.Build(environment),
            VaultAskCommand.Build(environment),
            VaultAsksCommand.Build(environment),
            VaultReceiptCommand.Build(environment),
            VaultRequestCommand.Build(environment),
            VaultHistoryCommand.Build(environment),
            VaultBackupCommand.Build(environment),
            VaultExportCommand.Build(environment),
            VaultImportCommand.Build(environment),
            VaultChangeRootCommand.Build(environment),
            VaultResetCommand.Build(environment),
            VaultUndoResetCommand.Build(environment),
            VaultDeleteCommand.Build(environment),
        };
}
