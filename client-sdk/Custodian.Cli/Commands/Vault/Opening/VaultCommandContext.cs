using Custodian.Cli.Commands.Vault.Sharing;
using Custodian.Vault;

namespace Custodian.Cli.Commands.Vault.Opening;

/// <summary>The parts that every command of a vault uses.</summary>
/// <param name="Environment">Input, output and clock.</param>
/// <param name="Reporter">How the command speaks.</param>
/// <param name="Client">The user's account at the vault.</param>
internal sealed record VaultCommandContext(ParseResult Parsed, CommandEnvironment Environment, Reporter Reporter, VaultClient Client)
{
    /// <summary>The person or script that runs the command.</summary>
    internal Caller Caller => new(Parsed, Environment, Reporter);

    /// <summary>The newest version of the attribute that a person means.</summary>
    /// <param name="name">Its name, in any letter case, or its id.</param>
    /// <exception cref="CommandFailedException">There is none, or there are several.</exception>
    internal VaultItem Find(string name)
    {
        VaultItem[] found = [.. Client.List().Where(item => IsName(item.Card.Name, name) || item.Id.ToString() == name)];
        return found.Length == 1
            ? found[0]
            : throw Unclear(
                found.Length == 0 ? $"there is nothing called {name} in your vault" : $"{found.Length} things are called {name}",
                found.Length == 0 ? "custody vault list shows what is there" : $"use the id: {string.Join(", ", found.Select(Describe))}"
            );
    }

    /// <summary>Tells a thing from others of its name.</summary>
    internal static string Describe(VaultItem item) => $"{item.Id} ({VaultWording.Size(item.Size)}, {Wording.Time(item.Changed)})";

    /// <summary>The user's contacts, as they are now.</summary>
    internal ContactNames ReadContacts() => new(Client.Contacts);

    /// <summary>Claims the place of a result. A file that the command reads is refused, also with <c>--force</c>.</summary>
    /// <param name="use">The option that names it.</param>
    /// <param name="overwrite">Whether a file of that name may be replaced.</param>
    /// <param name="forEverybody">Whether other users may read it.</param>
    /// <exception cref="CommandFailedException">It cannot be written.</exception>
    internal PrivateFile Claim(string use, string path, bool overwrite, bool forEverybody = false)
    {
        DistinctFiles.Require([new NamedFile(use, path)], [.. Environment.Redirected, .. VaultAccess.Inputs(Parsed, Environment)]);
        return PrivateFile.Claim(path, overwrite, forEverybody);
    }

    /// <summary>
    /// Whether a person means this name. Letter case and blanks at the ends do not count, nor how a system writes an umlaut.
    /// </summary>
    internal static bool IsName(string name, string typed) => string.Equals(Plain(name), Plain(typed), StringComparison.OrdinalIgnoreCase);

    /// <summary>A name as it is stored: macOS writes ü as two characters, and other systems as one.</summary>
    internal static string Plain(string name) => name.Trim().Normalize(NormalizationForm.FormC);

    private static CommandFailedException Unclear(string message, string hint) => new(ExitCode.NoRecord, "not_found", message, hint);
}
