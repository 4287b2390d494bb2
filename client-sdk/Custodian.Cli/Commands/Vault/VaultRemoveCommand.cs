using Custodian.Cli.Secrets;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault;

/// <summary><c>custody vault remove</c>.</summary>
internal static class VaultRemoveCommand
{
    private const string Details = """
        Removes all versions, for good, on all your devices. Nobody can read it any more; what a contact has read before, they keep.
        """;

    internal static Command Build(CommandEnvironment environment)
    {
        Argument<string> name = BareFile.Argument<string>("NAME", "what you stored, by its name");
        Option<bool> yes = new("--yes") { Description = "do not ask for confirmation" };
        DocumentedCommand command = new("remove", "delete something from your vault", Details) { name, yes };
        VaultBody.Attach(command, environment, async (call, cancellation) =>
        {
            VaultItem item = call.Find(call.Parsed.GetRequiredValue(name));
            if (!call.Parsed.GetValue(yes))
            {
                string what = $"this removes {Wording.Line(item.Card.Name)} from your vault, for good";
                await TypedWord.RequireAsync(environment, what, "remove", cancellation);
            }

            await call.Client.RemoveAsync(item.Id, cancellation);
            call.Reporter.Result(VaultReport.ToJson(item), $"{Wording.Line(item.Card.Name)} is removed\n");
        });
        return command;
    }
}
