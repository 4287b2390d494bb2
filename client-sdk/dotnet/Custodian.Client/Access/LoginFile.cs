using System.Text.Json;

namespace Custodian.Client.Access;

/// <summary>Reads the JSON of a <see cref="CustodianLogin"/>, notes each wrong field, and goes on.</summary>
internal sealed class LoginFile
{
    private const string Scopes = "one or more scopes with blanks between them";
    private const string Printable = "a text of printable ASCII characters";

    // The range and the defaults of the servers' setting login_life_s.
    private const int ShortestLife = 60;
    private const int LongestLife = 86_400;
    private const int NodeLife = 3600;
    private const int VaultLife = 43_200;

    private static readonly JsonDocumentOptions Strict = new() { AllowDuplicateProperties = false };
    private static readonly ImmutableArray<string> RootFields =
    [
        "issuer",
        "client_id",
        "scope",
        "subject_claim",
        "nodes",
        "bound",
        "continues",
    ];
    private static readonly ImmutableArray<string> BoundFields =
    [
        "issuer",
        "client_id",
        "bound",
        "scope",
        "subject_claim",
        "ports",
        "client_secret",
        "prompt",
        "login_life_s",
        "vault_login_life_s",
        "continues",
    ];
    private static readonly ImmutableArray<string> FormerFields = ["issuer", "subject_claim"];
    private static readonly ImmutableArray<string> NodeFields = ["node_id", "audience", "resource", "scope"];

    private readonly List<string> _mistakes = [];

    private LoginFile() { }

    /// <exception cref="FormatException">Names every wrong field.</exception>
    internal static CustodianLogin Read(string json, CustodianSet custodians)
    {
        var file = new LoginFile();
        try
        {
            using var document = JsonDocument.Parse(json, Strict);
            CustodianLogin? login = file.ReadRoot(document.RootElement, custodians);
            return file._mistakes.Count == 0 ? login! : throw new FormatException(string.Join("; ", file._mistakes));
        }
        catch (JsonException error) when (error.LineNumber is { } line)
        {
            throw new FormatException($"the file should be JSON: see line {line + 1}{JsonMistake.CauseIn(json)}", error);
        }
        catch (JsonException error)
        {
            throw new FormatException($"the file should be JSON with distinct names: {error.Message}", error);
        }
        catch (InvalidOperationException error)
        {
            throw new FormatException("the file should be Unicode text, without half of a surrogate pair", error);
        }
    }

    private CustodianLogin? ReadRoot(JsonElement root, CustodianSet custodians)
    {
        bool isBound = root.ValueKind == JsonValueKind.Object && IsBound(root);
        if (!IsObject(root, "", isBound ? BoundFields : RootFields))
        {
            return null;
        }

        string? scope = Text(root, "scope", IsScopes, Scopes, isRequired: !isBound);
        string claim = Text(root, "subject_claim", claim => claim is "sub" or "oid", "sub or oid", isRequired: false) ?? "sub";
        string issuer = Text(root, "issuer", IsIssuer, "an https address without query and fragment (http only on loopback)")!;
        FormerIssuer? former = ReadFormer(root, issuer);
        return new CustodianLogin
        {
            Issuer = issuer,
            Continues = former,
            ClientId = Text(root, "client_id", IsPrintable, Printable)!,
            SubjectClaim = claim,
            Bound = isBound ? ReadBound(root, scope ?? ((former?.SubjectClaim ?? claim) == "oid" ? "openid profile" : "openid")) : null,
            Nodes = isBound
                ? custodians.Listed.ToImmutableDictionary(node => node.Id, node => new NodeLogin(node.Id.Value, null, LoginToken.NodeScope))
                : ReadNodes(root, scope ?? "", custodians),
        };
    }

    private FormerIssuer? ReadFormer(JsonElement root, string issuer)
    {
        const string Path = "continues";
        return root.TryGetProperty(Path, out JsonElement former) && IsObject(former, Path, FormerFields)
            ? new FormerIssuer(
                Text(former, "issuer", name => IsPrintable(name) && name != issuer, "the exact iss of the former provider", path: Path)!,
                Text(former, "subject_claim", FormerIssuer.IsClaim, FormerIssuer.ClaimForm, path: Path)!
            )
            : null;
    }

    private bool IsBound(JsonElement root)
    {
        if (root.TryGetProperty("bound", out JsonElement bound) && bound.ValueKind is not (JsonValueKind.True or JsonValueKind.False))
        {
            Note("bound", "true or false, without quotes");
        }

        return bound.ValueKind is not (JsonValueKind.Undefined or JsonValueKind.False);
    }

    private BoundLoginSettings ReadBound(JsonElement root, string scope)
    {
        if (!scope.Split(' ').Contains("openid"))
        {
            Note("scope", "one that includes openid");
        }

        return new BoundLoginSettings(
            scope,
            ReadPorts(root),
            Text(root, "client_secret", IsPrintable, Printable, isRequired: false),
            Text(root, "prompt", IsScopes, "a value of OpenID's parameter prompt, such as select_account", isRequired: false),
            ReadLife(root, "login_life_s", NodeLife),
            ReadLife(root, "vault_login_life_s", VaultLife)
        );
    }

    private ImmutableArray<int> ReadPorts(JsonElement root)
    {
        if (!root.TryGetProperty("ports", out JsonElement list))
        {
            return [];
        }

        int?[] ports =
            list.ValueKind == JsonValueKind.Array ? [.. list.EnumerateArray().Select(port => Number(port, 1024, ushort.MaxValue))] : [];
        if (ports.Length == 0 || ports.Contains(null))
        {
            Note("ports", $"a list of one or more numbers from 1024 to {ushort.MaxValue}");
        }

        return [.. ports.OfType<int>()];
    }

    private TimeSpan ReadLife(JsonElement root, string field, int usual)
    {
        int? seconds = root.TryGetProperty(field, out JsonElement value) ? Number(value, ShortestLife, LongestLife) : usual;
        if (seconds is null)
        {
            Note(field, $"a number of seconds from {ShortestLife} to {LongestLife}");
        }

        return TimeSpan.FromSeconds(seconds ?? usual);
    }

    private static int? Number(JsonElement value, int least, int most) =>
        value.ValueKind == JsonValueKind.Number && value.TryGetInt32(out int number) && number >= least && number <= most ? number : null;

    private ImmutableDictionary<NodeId, NodeLogin> ReadNodes(JsonElement root, string scope, CustodianSet custodians)
    {
        Dictionary<NodeId, NodeLogin> logins = [];
        if (!root.TryGetProperty("nodes", out JsonElement nodes) || nodes.ValueKind != JsonValueKind.Array)
        {
            Note("nodes", "a list with an entry for each node of the set, unless bound is true");
            return ImmutableDictionary<NodeId, NodeLogin>.Empty;
        }

        foreach ((int i, JsonElement node) in nodes.EnumerateArray().Index())
        {
            string path = $"nodes[{i}]";
            if (!IsObject(node, path, NodeFields))
            {
                continue;
            }

            string? name = Text(node, "node_id", text => NodeId.TryParse(text, out _), DnsLikeName.Form, path: path);
            NodeLogin login = ReadNode(node, path, scope);
            if (login.Audience is { } audience && logins.Values.Any(other => other.Audience == audience))
            {
                Note($"{path}.audience", "another one than those of the other nodes: a node could use their tokens");
            }

            if (NodeId.TryParse(name, out NodeId id) && (custodians.Listed.All(listed => listed.Id != id) || !logins.TryAdd(id, login)))
            {
                Note($"{path}.node_id", "a node of the set, once");
            }
        }

        foreach (CustodianNode missing in custodians.Nodes.Where(n => !logins.ContainsKey(n.Id)))
        {
            Note("nodes", $"a list with an entry for {missing.Id}");
        }

        return logins.ToImmutableDictionary();
    }

    private NodeLogin ReadNode(JsonElement node, string path, string scope) =>
        new(
            Text(node, "audience", IsPrintable, "the aud of the node's tokens", path: path)!,
            Text(node, "resource", IsResource, "an absolute URI without fragment", isRequired: false, path),
            Text(node, "scope", IsScopes, Scopes, isRequired: false, path) ?? scope
        );

    private bool IsObject(JsonElement element, string path, ImmutableArray<string> fields)
    {
        if (element.ValueKind != JsonValueKind.Object)
        {
            Note(path, "a JSON object");
            return false;
        }

        foreach (JsonProperty other in element.EnumerateObject().Where(p => !fields.Contains(p.Name)))
        {
            Note(At(path, other.Name), $"left out; the fields are {string.Join(", ", fields)}");
        }

        return true;
    }

    /// <summary>A text that fits; null, with a mistake noted, for anything else.</summary>
    private string? Text(
        JsonElement element,
        string field,
        Predicate<string> fits,
        string expected,
        bool isRequired = true,
        string path = ""
    )
    {
        bool isThere = element.TryGetProperty(field, out JsonElement value);
        if (isThere && value.ValueKind == JsonValueKind.String && value.GetString() is { } text && fits(text))
        {
            return text;
        }

        if (isThere || isRequired)
        {
            Note(At(path, field), expected);
        }

        return null;
    }

    private void Note(string field, string expected) => _mistakes.Add($"{(field.Length == 0 ? "the file" : field)} should be {expected}");

    private static string At(string path, string field) => path.Length == 0 ? field : $"{path}.{field}";

    private static bool IsPrintable(string text) => text.Length > 0 && !text.AsSpan().ContainsAnyExceptInRange(' ', '~');

    /// <summary>Scopes as RFC 6749 section 3.3 writes them.</summary>
    private static bool IsScopes(string text) =>
        IsPrintable(text) && !text.AsSpan().ContainsAny('"', '\\') && text.Split(' ').All(scope => scope.Length > 0);

    private static bool IsResource(string text) =>
        IsPrintable(text) && !text.AsSpan().ContainsAny(' ', '#') && Uri.TryCreate(text, UriKind.Absolute, out Uri? uri) && !uri.IsFile;

    private static bool IsIssuer(string text) =>
        IsResource(text)
        && !text.Contains('?', StringComparison.Ordinal)
        && new Uri(text) is { Host.Length: > 0 } uri
        && (uri.Scheme == Uri.UriSchemeHttps || (uri.Scheme == Uri.UriSchemeHttp && uri.IsLoopback));
}
