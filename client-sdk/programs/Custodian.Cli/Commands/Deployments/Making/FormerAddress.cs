namespace Custodian.Cli.Commands.Deployments.Making;

/// <summary>An entry of <c>app.former_addresses</c>: an address that printed sheets and contact links still have.</summary>
/// <param name="Path">Such as <c>/vault</c>, on the app's own host. Empty for any other host.</param>
internal sealed record FormerAddress(WebHost Host, string Path)
{
    internal const string Field = "former_addresses";

    internal string Address => Host.Origin + Path;

    /// <exception cref="CommandFailedException">An entry is wrong; names it.</exception>
    internal static ImmutableArray<FormerAddress> ReadAll(Section app, WebHost present)
    {
        ImmutableArray<FormerAddress> all = [.. app.Parts(Field, shortFor: "address").Select(entry => Read(entry, present))];

        // The app's own address would redirect to itself.
        return all.Select(former => former.Address).Append(present.Origin).Distinct().Count() == all.Length + 1
            ? all
            : throw app.Wrong(Field, "a list of distinct addresses, without that of app.address");
    }

    private static FormerAddress Read(Section entry, WebHost present)
    {
        entry.Only("address", "tls_certificate", "tls_key");
        string address = entry.RequiredText("address", "a plain https address, such as https://old.acme.example", IsPlain);
        (string origin, string path) = (WebOrigin.Of(address)!, new Uri(address).AbsolutePath.TrimEnd('/'));
        if (origin == present.Origin)
        {
            entry.Only("address");
        }
        else if (path.Length > 0)
        {
            // A second server block for that host would hide its other pages.
            throw entry.Wrong(
                "address",
                "without a path, because it is not on the app's host",
                $"write {origin}, which covers its paths. If that host has other pages, add the redirect to its own server block; "
                    + "see docs/operators/deployment.md"
            );
        }

        return new FormerAddress(present.Beside(origin).WithTlsOf(entry), path);
    }

    /// <summary>The path has no character with a meaning for nginx.</summary>
    private static bool IsPlain(string address) =>
        WebOrigin.Of(address) is not null
        && new Uri(address) is { UserInfo: "", Query: "", Fragment: "" } uri
        && uri.AbsolutePath.All(c => char.IsAsciiLetterOrDigit(c) || c is '/' or '-' or '_' or '.' or '~');
}
