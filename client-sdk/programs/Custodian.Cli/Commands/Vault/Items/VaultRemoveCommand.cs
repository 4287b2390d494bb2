using Custodian.Cli.Commands.Vault.Opening;
using Custodian.Cli.Commands.Vault.Sharing;
using Custodian.Cli.Secrets;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Items;

/// <summary><c>custody vault remove</c>.</summary>
internal static class VaultRemoveCommand
{
    private const string Details = """
        Removes all versions, for good, on all your devices. Nobody can read it any more; what a contact has read before, they keep.
        With --version or --old-versions, it removes only old versions. custody vault list --versions shows them.
        custody vault trash puts an item into the trash instead, from where you can take it out again.
        """;

    private const string Word = "remove";

    internal static Command Build(CommandEnvironment environment)
    {
        Argument<string> name = FileArgument.Argument<string>("NAME", "what you stored, by its name");
        Option<uint?> version = OldVersions.Option("only this old version, such as 1");
        Option<bool> old = new("--old-versions") { Description = "all versions but the newest" };
        Option<bool> yes = new("--yes") { Description = "do not ask for confirmation" };
        DocumentedCommand command = new("remove", "delete something from your vault", Details) { name, version, old, yes };
        command.RefuseIf(
            result => result.GetValue(version) is not null && result.GetValue(old),
            "--version and --old-versions exclude each other"
        );
        VaultCommandRunner.Attach(command, environment, (call, cancellation) =>
        {
            VaultItem item = call.FindToDelete(call.Parsed.GetRequiredValue(name));
            uint? number = call.Parsed.GetValue(version);
            bool isConfirmed = call.Parsed.GetValue(yes);
            return number is null && !call.Parsed.GetValue(old)
                ? RemoveAsync(call, item, isConfirmed, cancellation)
                : RemoveOldAsync(call, item, ChooseOld(call, item, number), isConfirmed, cancellation);
        });
        return command;
    }

    private static async Task RemoveAsync(VaultCommandContext call, VaultItem item, bool isConfirmed, CancellationToken cancellation)
    {
        string name = Wording.Line(ItemNames.PathOf(item));
        if (!isConfirmed)
        {
            await TypedConfirmation.RequireAsync(call.Environment, $"this removes {name} from your vault, for good", Word, cancellation);
        }

        await call.Client.RemoveAsync(item.Id, cancellation);
        WaitingUploads.WarnOf(call, item);
        call.Reporter.Result(VaultReport.ToJson(item), $"{name} is removed\n");
    }

    /// <param name="number">The one version that the person means; null for all old ones.</param>
    /// <exception cref="CommandFailedException">It is the newest, or there is none of that number.</exception>
    private static VaultItem[] ChooseOld(VaultCommandContext call, VaultItem item, uint? number)
    {
        if (number == item.Version)
        {
            throw CommandFailedException.Usage(
                $"version {number} is the newest of {Wording.Line(item.Card.Name)}, so it cannot be removed alone",
                "first store the right file as a new version; custody vault get --version N reads an old one. Without --version, all are removed"
            );
        }

        VaultItem[] chosen =
        [
            .. call.Client.ListOldVersions().Where(old => old.Id == item.Id && (number is null || old.Version == number)),
        ];
        return number is { } missing && chosen.Length == 0 ? throw OldVersions.NotFound(item, missing) : chosen;
    }

    private static async Task RemoveOldAsync(
        VaultCommandContext call,
        VaultItem item,
        VaultItem[] old,
        bool isConfirmed,
        CancellationToken cancellation
    )
    {
        string name = Wording.Line(item.Card.Name);
        uint[] numbers = [.. old.Select(version => version.Version)];
        string what = $"{(old.Length == 1 ? "version" : "versions")} {string.Join(", ", numbers)} of {name}";
        string readers = ReadersOf(call, item, numbers);
        if (!isConfirmed && old.Length > 0)
        {
            await TypedConfirmation.RequireAsync(
                call.Environment,
                $"this removes {what} from your vault, for good{readers}",
                Word,
                cancellation
            );
        }

        await call.Client.RemoveOldVersionsAsync(item.Id, numbers, cancellation);
        call.Reporter.Result(
            new JsonObject { ["removed"] = VaultReport.List(old, VaultReport.ToJson) },
            old.Length == 0
                ? $"{name} has no old versions\n"
                : $"removed {what} ({VaultWording.Size(old.Sum(version => version.Size))}){readers}\n"
        );
    }

    /// <summary>A permission is for one version, and ends with it. Empty if nobody can read these versions.</summary>
    private static string ReadersOf(VaultCommandContext call, VaultItem item, uint[] versions)
    {
        string[] readers =
        [
            .. VaultWithdrawCommand
                .Open(call)
                .Where(share => share.Attribute == item.Id && versions.Contains(share.Version))
                .Select(share => Wording.Line(share.Reader.Name))
                .Distinct(),
        ];
        return readers.Length == 0 ? "" : $"; that ends the permission of {string.Join(", ", readers)}";
    }
}
