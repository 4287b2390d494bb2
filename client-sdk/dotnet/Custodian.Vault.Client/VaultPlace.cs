using System.Collections.Immutable;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json;
using Custodian.Client;
using Custodian.Protocol.Sets;

namespace Custodian.Vault;

/// <summary>A vault's address, and how to ask for its tokens. The vault's operator hands it out as a small JSON file. Immutable.</summary>
/// <remarks>
/// <code>
/// { "vault_id": "vault.acme.example", "address": "https://vault.acme.example:8444", "ca_file": "ca.pem" }
/// </code>
/// <c>spki_sha256</c> and <c>ca_file</c> are those of a custodian in a set file; <c>audience</c>, <c>resource</c>, <c>scope</c> and
/// <c>subject_claim</c> those of a <c>login.json</c>.
/// </remarks>
public sealed class VaultPlace
{
    private static readonly ImmutableArray<string> Fields =
    [
        "vault_id",
        "address",
        "spki_sha256",
        "ca_file",
        "audience",
        "resource",
        "scope",
        "subject_claim",
    ];

    private VaultPlace(
        VaultId id,
        Uri address,
        ImmutableArray<string> pins,
        ImmutableArray<X509Certificate2> authorities,
        NodeLogin login,
        string? subjectClaim
    ) => (Id, Address, Pins, Authorities, Login, SubjectClaim) = (id, address, pins, authorities, login, subjectClaim);

    /// <summary>The vault's name.</summary>
    public VaultId Id { get; }

    /// <summary>The vault's address.</summary>
    public Uri Address { get; }

    /// <summary>The pins of its certificate.</summary>
    public ImmutableArray<string> Pins { get; }

    /// <summary>The roots that its certificate must lead to.</summary>
    public ImmutableArray<X509Certificate2> Authorities { get; }

    /// <summary>The parameters of a request for its tokens.</summary>
    public NodeLogin Login { get; }

    /// <summary>The claim that names the user; null if the file does not say.</summary>
    public string? SubjectClaim { get; }

    /// <summary>Reads a vault's file, and the <c>ca_file</c> that it names. A relative name begins at the folder of the vault's file.</summary>
    /// <exception cref="IOException">One of the files cannot be read.</exception>
    /// <exception cref="UnauthorizedAccessException">One of the files may not be read.</exception>
    /// <exception cref="FormatException">A field is wrong; the message names it.</exception>
    public static VaultPlace Load(string path)
    {
        string json = SharedFile.ReadText(path, ReadLimit.Small);
        string folder = Path.GetDirectoryName(Path.GetFullPath(path)) ?? "";
        return Parse(json, CertificateFile(json) is { } name ? SharedFile.ReadText(Path.Combine(folder, name), ReadLimit.Small) : null);
    }

    /// <summary>The options for a client of this vault. Change further ones by <c>with</c>.</summary>
    /// <param name="token">See <see cref="VaultOptions.Token"/>.</param>
    public VaultOptions ToOptions(Func<CancellationToken, ValueTask<string>> token) =>
        new()
        {
            Vault = Id,
            Address = Address,
            Pins = Pins,
            Authorities = Authorities,
            Audience = Login.Audience,
            SubjectClaim = SubjectClaim ?? "sub",
            Token = token ?? throw new ArgumentNullException(nameof(token)),
        };

    /// <summary>The <c>ca_file</c> in the text of a vault's file; null if it names none.</summary>
    /// <exception cref="FormatException">The text is not JSON.</exception>
    public static string? CertificateFile(string json) => Read(json, root => Text(root, "ca_file"));

    /// <summary>Reads the text of a vault's file.</summary>
    /// <param name="json">The text.</param>
    /// <param name="certificates">The content of its <c>ca_file</c>; null if it names none.</param>
    /// <exception cref="FormatException">A field is wrong; the message names it.</exception>
    public static VaultPlace Parse(string json, string? certificates) => Read(json, root =>
        {
            if (root.EnumerateObject().Select(field => field.Name).FirstOrDefault(name => !Fields.Contains(name)) is { } other)
            {
                throw new FormatException($"there is no field {other}; there are {string.Join(", ", Fields)}");
            }

            VaultId id = VaultId.TryParse(Text(root, "vault_id"), out VaultId read) ? read : throw Wrong("vault_id", "the vault's name");
            if (certificates is null && Text(root, "ca_file") is not null)
            {
                // Otherwise every authority of the system would be trusted in place of the named one.
                throw Wrong("ca_file", "a file with certificates");
            }

            return new VaultPlace(
                id,
                ReadAddress(Text(root, "address")),
                ReadPins(root),
                ReadAuthorities(certificates),
                new NodeLogin(Text(root, "audience") ?? id.Value, Text(root, "resource"), Text(root, "scope") ?? "vault"),
                Text(root, "subject_claim") is null or "sub" or "oid"
                    ? Text(root, "subject_claim")
                    : throw Wrong("subject_claim", "sub or oid")
            );
        });

    private static T Read<T>(string json, Func<JsonElement, T> read)
    {
        try
        {
            using var document = JsonDocument.Parse(json, new JsonDocumentOptions { AllowDuplicateProperties = false });
            return document.RootElement.ValueKind == JsonValueKind.Object
                ? read(document.RootElement)
                : throw new FormatException("it should be a JSON object");
        }
        catch (JsonException error) when (error.LineNumber is { } line)
        {
            throw new FormatException($"it is not valid JSON: see line {line + 1}{JsonMistake.CauseIn(json)}", error);
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException)
        {
            throw new FormatException("it should be JSON with distinct names and whole characters", error);
        }
    }

    private static string? Text(JsonElement root, string field) =>
        !root.TryGetProperty(field, out JsonElement value) ? null
        : value.ValueKind == JsonValueKind.String && value.GetString() is { Length: > 0 } text ? text
        : throw Wrong(field, "a text");

    private static Uri ReadAddress(string? text) =>
        Uri.TryCreate(text, UriKind.Absolute, out Uri? address) && SetRules.IsAddress(address)
            ? address
            : throw Wrong("address", "https://host:port, without path");

    private static ImmutableArray<string> ReadPins(JsonElement root) =>
        !root.TryGetProperty("spki_sha256", out JsonElement pins) ? []
        : pins.ValueKind == JsonValueKind.Array && pins.EnumerateArray().All(IsPin)
            ? [.. pins.EnumerateArray().Select(pin => pin.GetString()!)]
        : throw Wrong("spki_sha256", "a list of SHA-256 digests in base64");

    private static bool IsPin(JsonElement pin) =>
        pin.ValueKind == JsonValueKind.String && pin.TryGetBytesFromBase64(out byte[]? hash) && hash.Length == 32;

    private static ImmutableArray<X509Certificate2> ReadAuthorities(string? pem)
    {
        X509Certificate2Collection found = [];
        try
        {
            found.ImportFromPem(pem);
        }
        catch (CryptographicException)
        {
            throw Wrong("ca_file", "a file with certificates");
        }

        return pem is null || found.Count > 0 ? [.. found] : throw Wrong("ca_file", "a file with certificates");
    }

    private static FormatException Wrong(string field, string expected) => new($"{field} should be {expected}");
}
