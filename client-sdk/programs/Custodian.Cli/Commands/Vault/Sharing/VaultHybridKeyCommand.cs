using Custodian.Cli.Commands.Vault.Opening;

namespace Custodian.Cli.Commands.Vault.Sharing;

/// <summary><c>custody vault hybrid-key</c>.</summary>
internal static class VaultHybridKeyCommand
{
    private const string Details = """
        Somebody who copies the vault today could later open shared items with a quantum computer. While your hybrid key is published, others
        share with you in a way that withstands that. A new vault has one from the start. Without an option, the command says whether the key
        is published.
        """;

    internal static Command Build(CommandEnvironment environment)
    {
        Option<bool> publish = new("--publish") { Description = "publish the key" };
        Option<bool> remove = new("--remove") { Description = "remove the key; you can still read what was shared for it" };
        DocumentedCommand command = new("hybrid-key", "protect what others share with you from quantum computers", Details)
        {
            publish,
            remove,
        };
        command.RefuseIf(result => result.GetValue(publish) && result.GetValue(remove), "use only one of --publish, --remove");
        VaultCommandRunner.Attach(
            command,
            environment,
            new VaultAccess { MayBegin = parsed => parsed.GetValue(publish) },
            async (call, cancellation) =>
            {
                if (call.Parsed.GetValue(publish))
                {
                    await call.Client.PublishHybridKeyAsync(cancellation);
                }
                else if (call.Parsed.GetValue(remove))
                {
                    await call.Client.RemoveHybridKeyAsync(cancellation);
                }

                bool isPublished = await call.Client.IsHybridKeyPublishedAsync(cancellation);
                call.Reporter.Result(
                    new JsonObject { ["published"] = isPublished },
                    isPublished
                        ? "your hybrid key is published\n"
                        : "your hybrid key is not published; custody vault hybrid-key --publish does that\n"
                );
            }
        );
        return command;
    }
}
