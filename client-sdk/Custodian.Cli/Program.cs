using Custodian.Cli;
using Custodian.Cli.Commands;
using Custodian.Cli.Secrets;
using Custodian.Vault.Protocol;

MissingHomeFolder.UseEmptyStores();
HeaderMapper.UseEverywhere();
using WindowsLetters? letters = WindowsLetters.Begin();
return await CustodyCommand.RunAsync(args, CommandEnvironment.OfProcess());
