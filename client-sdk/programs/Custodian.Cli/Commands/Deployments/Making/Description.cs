namespace Custodian.Cli.Commands.Deployments.Making;

/// <summary><c>deployment.json</c>, with the cards that it names.</summary>
/// <param name="Login">The content of <c>login.json</c>. <see cref="Deployment"/> checks it, because that needs the set.</param>
/// <param name="From">The set file of a deployment that was made in another folder, or by hand.</param>
/// <param name="Origins">The origins of further apps that may call the servers.</param>
internal sealed record Description(
    Section Root,
    Section Login,
    SetDescription Custodians,
    string? From,
    VaultCard? Vault,
    AppDescription? App,
    ImmutableArray<string> Origins
)
{
    /// <param name="read">Gives the text of a file.</param>
    /// <exception cref="CommandFailedException">A field is wrong; names it and its file.</exception>
    internal static Description Read(string file, Func<string, string> read)
    {
        Section root = Section.Parse(file, read(file)).Trimmed().Only("login", "app", "set", "nodes", "vault", "origins");
        Section login = root.RequiredPart("login");
        if (!login.Json.TryAdd("bound", true) && !login.Flag("bound"))
        {
            throw login.Wrong("bound", "true or left out: a deployment uses the bound login");
        }

        Section set = root.Part("set") ?? new Section(file, "set.", []);
        set.Only("set_id", "threshold", "retired", "gone", "allow_shared_regions", "allow_dominant_operator", "from");
        string? vault = root.Text("vault", "the file of the vault's card") is { } card ? root.PathOf(card) : null;
        return new Description(
            root,
            login,
            SetDescription.Read(set, root, read),
            set.Text("from", "the set file that people use now") is { } from ? root.PathOf(from) : null,
            vault is null ? null : VaultCard.Parse(vault, read(vault)),
            root.Part("app") is { } app ? AppDescription.Read(app, hasVault: vault is not null, read) : null,
            [.. root.Texts("origins", PageOrigin.Form, text => PageOrigin.Of(text) is not null).Select(text => PageOrigin.Of(text)!)]
        );
    }
}
