using System.Text.Json;

namespace Custodian.Cli.Files;

/// <summary>A set of custodians with the files that it was read from.</summary>
/// <param name="LoginPath">Where the <c>login.json</c> of the set is, if there is one: see <see cref="LoginInput"/>.</param>
/// <param name="Files">The set file, the certificates that it names, and the <c>login.json</c>.</param>
internal sealed record SetInput(CustodianSet Set, string LoginPath, ImmutableArray<NamedFile> Files)
{
    /// <summary>Reads a set file, once: it may be a pipe.</summary>
    /// <param name="use">The option that names it.</param>
    /// <inheritdoc cref="CustodianSet.Load" path="/exception"/>
    internal static SetInput Read(string use, string path)
    {
        string full = Path.GetFullPath(path);
        string folder = Path.GetDirectoryName(full) ?? full;
        string json = SharedFile.ReadText(full, ReadLimit.Small);
        var set = CustodianSet.Parse(json, folder);
        IEnumerable<NamedFile> certificates = CertificateFiles(json)
            .Select(file => new NamedFile("a ca_file of the set", Path.Combine(folder, file)));
        string login = Path.Combine(folder, CustodianLogin.FileName);
        return new SetInput(set, login, [new NamedFile(use, path), new NamedFile("the login file of the set", login), .. certificates]);
    }

    /// <summary>The names of the certificate files in a set file; none if the text is no set.</summary>
    internal static ImmutableArray<string> CertificateFiles(string json)
    {
        try
        {
            using var document = JsonDocument.Parse(json);
            return
            [
                .. document
                    .RootElement.GetProperty("nodes")
                    .EnumerateArray()
                    .Select(node => node.TryGetProperty("ca_file", out JsonElement file) ? file.GetString() : null)
                    .OfType<string>(),
            ];
        }
        catch (Exception error) when (error is JsonException or KeyNotFoundException or InvalidOperationException)
        {
            // The caller parses the set and names its mistakes.
            return [];
        }
    }
}
