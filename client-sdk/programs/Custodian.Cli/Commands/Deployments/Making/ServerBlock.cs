namespace Custodian.Cli.Commands.Deployments.Making;

/// <summary>nginx's server blocks: one for the site and the published files, and one for each former host.</summary>
internal static class ServerBlock
{
    internal const string FileName = "server.conf";

    /// <summary>Where the app's host serves the published files.</summary>
    internal const string SetupPath = "/setup/";

    /// <summary>The paths that nginx takes as they are, for messages.</summary>
    internal const string PathForm = "without \", $, \\, *, ? or [ in its whole path";

    /// <summary>nginx takes <c>$</c> for a variable even between quotes, and <c>include</c> takes patterns.</summary>
    internal static bool Takes(string path) => !path.Any(c => char.IsControl(c) || "\"$\\*?[".Contains(c, StringComparison.Ordinal));

    /// <param name="folder">The full name of the numbered folder. With the link, nginx would serve new files under former headers.</param>
    /// <exception cref="CommandFailedException">nginx cannot take the folder's name.</exception>
    internal static string Of(AppDescription app, string folder)
    {
        if (!Takes(folder))
        {
            throw CommandFailedException.Usage($"for nginx, --out should be a folder {PathForm}");
        }

        string site = $"""
                root "{folder}/{Site.Folder}/public";
                include "{folder}/{Site.Folder}/nginx.conf";

            {Published("", folder)}
            """;

        // The app's block comes first, so that it stays nginx's default.
        IEnumerable<string> blocks = app
            .Former.Select(former => (former.Host, Inside: Redirect(former.Path, app.Origin, folder)))
            .Prepend((app.Host, Inside: site))
            .GroupBy(part => part.Host, part => part.Inside)
            .Select(parts => Server(parts.Key, string.Join("\n\n", parts)));
        return "# Made by \"custody deployment make\"; see docs/operators/deployment.md. Include it in the http block.\n"
            + string.Join('\n', blocks);
    }

    private static string Server(WebHost host, string inside)
    {
        Uri address = new(host.Origin);
        string[] listen = host.Listen is { } one ? [one.ToString()] : [$"{address.Port}", $"[::]:{address.Port}"];
        return $$"""
            server {
            {{string.Join('\n', listen.Select(place => $"    listen {place} ssl;"))}}
                server_name {{address.Host}};
                ssl_certificate "{{host.Certificate}}";
                ssl_certificate_key "{{host.Key}}";
                ssl_protocols TLSv1.2 TLSv1.3;

            {{inside}}
            }

            """;
    }

    /// <summary>
    /// A browser takes the <c>#sheet=</c> of a printed link along. It would remember a 301 for ever, and then go in circles if the app
    /// moves back. The published files stay, because <c>custody</c> follows no redirect to another server.
    /// </summary>
    private static string Redirect(string path, string origin, string folder) =>
        $$"""
                location {{(path.Length == 0 ? "/" : path)}} {
                    return 302 {{origin}}/;
                }

            {{Published(path, folder)}}
            """;

    private static string Published(string path, string folder) =>
        $$"""
                location {{path}}{{SetupPath}} {
                    alias "{{folder}}/{{Deployment.Published}}/";
                    types { application/json json; }
                    default_type text/plain;
                    add_header Cache-Control "no-cache";
                    add_header X-Content-Type-Options "nosniff";
                }
            """;
}
