using System.Diagnostics.CodeAnalysis;
using Custodian.Client.Access;

namespace Custodian.Client;

/// <summary>
/// The identity provider of a <see cref="CustodianSet"/>, and the parameters to get each node's token there. Immutable.
/// </summary>
/// <remarks>
/// As a file it is the JSON file <c>login.json</c> beside the set file. A bound login needs only a public client there:
/// <code>
/// { "issuer": "https://login.acme.example", "client_id": "custodian", "bound": true }
/// </code>
/// A login with access tokens needs a provider that gives each node its own:
/// <code>
/// { "issuer": "https://login.acme.example", "client_id": "custody", "scope": "custody",
///   "nodes": [ { "node_id": "node-1.eu-west", "resource": "https://custody.acme.example/node-1.eu-west",
///                "audience": "https://custody.acme.example/node-1.eu-west" } ] }
/// </code>
/// It has no secret: the client is a public one (RFC 6749 section 2.1).
/// </remarks>
public sealed class CustodianLogin
{
    /// <summary>The name of the file beside a set file.</summary>
    public const string FileName = "login.json";

    internal CustodianLogin() { }

    /// <summary>The identity provider: the exact <c>iss</c> of its tokens, and the address of its OpenID discovery.</summary>
    public required string Issuer { get; init; }

    /// <summary>The provider's name for the program that asks for tokens.</summary>
    public required string ClientId { get; init; }

    /// <summary>
    /// The claim that names the user: <see cref="CustodianClientOptions.SubjectClaim"/>. <c>sub</c> unless the file says so.
    /// </summary>
    public required string SubjectClaim { get; init; }

    /// <summary>The issuer whose accounts this provider continues; null if the login has never moved.</summary>
    public FormerIssuer? Continues { get; internal init; }

    /// <summary>The parameters for each node of the set.</summary>
    public required ImmutableDictionary<NodeId, NodeLogin> Nodes { get; init; }

    /// <summary>Whether the device binds a key to one ID token, and signs the token of each server itself (login.md).</summary>
    public bool IsBound => Bound is not null;

    /// <summary>Null for a login with access tokens.</summary>
    internal BoundLoginSettings? Bound { get; init; }

    /// <summary>The node whose token shows whose login it is. Never a server that was added, which may be out of order.</summary>
    internal NodeId First => FirstOfFile ?? Nodes.Keys.Min();

    private NodeId? FirstOfFile { get; init; }

    /// <summary>Reads a login file.</summary>
    /// <param name="path">The file.</param>
    /// <param name="custodians">The set that it belongs to.</param>
    /// <exception cref="IOException">The file cannot be read.</exception>
    /// <exception cref="UnauthorizedAccessException">The file may not be read.</exception>
    /// <exception cref="FormatException">The file is wrong; names every wrong field.</exception>
    public static CustodianLogin Load(string path, CustodianSet custodians) =>
        Parse(SharedFile.ReadText(path, ReadLimit.Small), custodians);

    /// <summary>Reads the text of a login file.</summary>
    /// <param name="json">The text.</param>
    /// <param name="custodians">The set that it belongs to.</param>
    /// <exception cref="FormatException">The text is wrong; names every wrong field.</exception>
    public static CustodianLogin Parse([StringSyntax(StringSyntaxAttribute.Json)] string json, CustodianSet custodians)
    {
        ArgumentNullException.ThrowIfNull(json);
        ArgumentNullException.ThrowIfNull(custodians);
        return LoginFile.Read(json, custodians);
    }

    /// <summary>The same login with one more server, such as a vault. Its tokens come from the same provider.</summary>
    /// <param name="server">The server's name, for <see cref="OpenIdTokens.GetAsync"/>.</param>
    /// <param name="login">
    /// The parameters of its tokens. A bound login needs none: its tokens have the name as <c>aud</c>, and the scope <c>vault</c>.
    /// </param>
    /// <exception cref="ArgumentException">
    /// A node has the same name, audience or resource. The server could use that node's tokens.
    /// </exception>
    public CustodianLogin With(NodeId server, NodeLogin login)
    {
        ArgumentNullException.ThrowIfNull(login);
        login = IsBound ? new NodeLogin(server.Value, null, LoginToken.VaultScope) : login;
        bool isOfANode = Nodes.Any(node =>
            node.Key == server
            || node.Value.Audience == login.Audience
            || (login.Resource is not null && node.Value.Resource == login.Resource)
        );
        if (isOfANode)
        {
            throw new ArgumentException($"{server} needs a name, an audience and a resource of its own", nameof(login));
        }

        return new CustodianLogin
        {
            Issuer = Issuer,
            ClientId = ClientId,
            SubjectClaim = SubjectClaim,
            Continues = Continues,
            Nodes = Nodes.Add(server, login),
            Bound = Bound,
            FirstOfFile = First,
        };
    }

    /// <summary>Has a client take the tokens of this provider.</summary>
    public void ApplyTo(CustodianClientOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        options.Audience = node => Nodes[node].Audience;
        options.SubjectClaim = SubjectClaim;
    }
}

/// <summary>The parameters of a request for one node's token.</summary>
/// <param name="Audience">The only <c>aud</c> of the token. Some providers take it as the parameter <c>audience</c>.</param>
/// <param name="Resource">The parameter <c>resource</c> (RFC 8707); null if the provider takes none.</param>
/// <param name="Scope">The parameter <c>scope</c>: one or more scopes with blanks between them.</param>
public sealed record NodeLogin(string Audience, string? Resource, string Scope);
