namespace Custodian.Cli.Commands.Deployments.Making;

/// <summary>nginx's server block for the site and the published files.</summary>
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

        Uri address = new(app.Origin);
        string[] listen = app.Listen is { } one ? [one.ToString()] : [$"{address.Port}", $"[::]:{address.Port}"];
        return $$"""
            # Made by "custody deployment make"; see docs/operators/deployment.md. Include it in the http block.
            server {
            {{string.Join('\n', listen.Select(place => $"    listen {place} ssl;"))}}
                server_name {{address.Host}};
                ssl_certificate "{{app.Certificate}}";
                ssl_certificate_key "{{app.Key}}";
                ssl_protocols TLSv1.2 TLSv1.3;

                root "{{folder}}/{{Site.Folder}}/public";
                include "{{folder}}/{{Site.Folder}}/nginx.conf";

                location {{SetupPath}} {
                    alias "{{folder}}/{{Deployment.Published}}/";
                    types { application/json json; }
                    default_type text/plain;
                    add_header Cache-Control "no-cache";
                    add_header X-Content-Type-Options "nosniff";
                }
            }

            """;
    }
}
