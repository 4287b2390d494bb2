using System.Diagnostics.CodeAnalysis;
using Custodian.Client.Set;
using Custodian.Protocol.Sets;

namespace Custodian.Client;

/// <summary>
/// The custodians that keep a user's records, and how many of them are needed: the manifest an app ships with. Immutable; one exists only
/// if nothing is wrong with it.
/// </summary>
/// <remarks>
/// As a file it is JSON, described by <c>custodian-set.schema.json</c> (<see cref="Schema"/>):
/// <code>
/// { "set_id": "acme-prod", "threshold": 3,
///   "nodes": [ { "node_id": "node-1.eu-west", "region": "eu-west", "operator": "Acme",
///                "address": "https://node-1.acme.example:8443", "spki_sha256": ["..."] } ] }
/// </code>
/// </remarks>
public sealed class CustodianSet
{
    private readonly ImmutableDictionary<NodeId, CustodianNode> _byId;

    private CustodianSet(SetDraft draft)
    {
        Draft = draft;
        Id = draft.Id!.Value;
        Threshold = draft.Threshold!.Value;
        MinThreshold = draft.MinThreshold ?? Threshold;
        Listed = [.. draft.Nodes.Select(n => n.ToNode())];
        Gone = [.. Listed.Where((_, at) => draft.Nodes[at].IsGone)];
        Nodes = [.. Listed.Where((_, at) => !draft.Nodes[at].IsGone)];
        Participants = [.. Nodes.Where(n => !n.Retired)];
        Warnings = LookAlikeNames.Check(draft);
        NameVariants = LookAlikeNames.FindVariants(draft.Nodes);
        _byId = Nodes.ToImmutableDictionary(n => n.Id);
    }

    private CustodianSet(CustodianSet original, SetId id)
    {
        Draft = original.Draft with { Id = id };
        Id = id;
        (Threshold, MinThreshold) = (original.Threshold, original.MinThreshold);
        (Listed, Gone, Nodes, Participants) = (original.Listed, original.Gone, original.Nodes, original.Participants);
        (Warnings, NameVariants) = (original.Warnings, original.NameVariants);
        _byId = original._byId;
    }

    /// <summary>The set's name. It enters every account's name: another set_id makes other accounts (protocol.md section 3).</summary>
    public SetId Id { get; }

    /// <summary>t: how many nodes a new record needs to be recovered. t is at most n and 2t above n, over the nodes not retired.</summary>
    public int Threshold { get; }

    /// <summary>
    /// The lowest threshold that was ever used for new records; a record with a lower one is refused. 1..<see cref="Threshold"/>.
    /// </summary>
    public int MinThreshold { get; }

    /// <summary>The nodes that a client asks, in the order of the file: present and retired ones.</summary>
    public ImmutableArray<CustodianNode> Nodes { get; }

    /// <summary>
    /// The nodes that have closed for good: retired ones with an address under <c>.invalid</c>. Old records name them, and no client asks
    /// them.
    /// </summary>
    public ImmutableArray<CustodianNode> Gone { get; }

    /// <summary>The nodes of a new record: those not retired, 1..16.</summary>
    public ImmutableArray<CustodianNode> Participants { get; }

    /// <summary>
    /// Names that may stand for the same operator or region, if the set would then break a rule. For example, "Acme" and "ACME" may be one
    /// operator with threshold nodes. Letter case, blanks and Unicode forms do not count. Such a set works, but a new set should have no
    /// warnings. Usually empty.
    /// </summary>
    public ImmutableArray<SetMistake> Warnings { get; }

    /// <summary>
    /// Operators and regions that the set writes in several ways, such as "Acme" and "ACME", even if that breaks no rule. A new set should
    /// have none. Usually empty.
    /// </summary>
    public ImmutableArray<SetMistake> NameVariants { get; }

    /// <summary>The SHA-256 of the set in 64 hexadecimal digits. With it, a node says that it follows this set.</summary>
    public string Digest => FollowedSet.DigestOf(Draft);

    /// <summary>The JSON schema of a set file.</summary>
    public static string Schema => SetSchema.Text;

    /// <summary>The set in the form that nodes read, too.</summary>
    internal SetDraft Draft { get; }

    /// <summary>Every node of the file in its order, gone ones included.</summary>
    internal ImmutableArray<CustodianNode> Listed { get; }

    /// <summary>The set's own name, also if this is the set of a fresh start.</summary>
    internal SetId OwnId => Id.FreshStartOf ?? Id;

    /// <summary>
    /// The id of a login's main account at this set. A node's webhook names the user by its text, also after a fresh start.
    /// </summary>
    /// <param name="issuer">The <c>iss</c> of the user's tokens, letter for letter.</param>
    /// <param name="subject">Their <c>sub</c>, or the claim that <see cref="CustodianClientOptions.SubjectClaim"/> names.</param>
    /// <exception cref="ArgumentException">A text is empty, or has unpaired surrogates.</exception>
    public AccountId AccountOf(string issuer, string subject)
    {
        ArgumentException.ThrowIfNullOrEmpty(issuer);
        ArgumentException.ThrowIfNullOrEmpty(subject);
        return AccountId.Derive(OwnId, issuer, subject);
    }

    /// <summary>Makes a set in code, under the same rules as a file.</summary>
    /// <param name="id">The set's name.</param>
    /// <param name="threshold">See <see cref="Threshold"/>.</param>
    /// <param name="nodes">See <see cref="Nodes"/> and <see cref="Gone"/>.</param>
    /// <param name="options">Null for the defaults.</param>
    /// <exception cref="ArgumentNullException"><paramref name="nodes"/> is null.</exception>
    /// <exception cref="CustodianSetException">A rule is broken; names all of them.</exception>
    public static CustodianSet Create(SetId id, int threshold, IEnumerable<CustodianNode> nodes, CustodianSetOptions? options = null)
    {
        ArgumentNullException.ThrowIfNull(nodes);
        return Build(
            new SetDraft
            {
                Id = id,
                Threshold = threshold,
                MinThreshold = options?.MinThreshold,
                AllowSharedRegions = options?.AllowSharedRegions ?? false,
                AllowDominantOperator = options?.AllowDominantOperator ?? false,
                Nodes = [.. nodes.Select(NodeDrafts.Of)],
            },
            []
        );
    }

    /// <summary>Reads a set file; a <c>ca_file</c> in it is relative to the file's folder.</summary>
    /// <exception cref="IOException">The file cannot be read.</exception>
    /// <exception cref="UnauthorizedAccessException">The file may not be read.</exception>
    /// <exception cref="CustodianSetException">The file is no usable set; names everything that is wrong with it.</exception>
    public static CustodianSet Load(string path)
    {
        ArgumentException.ThrowIfNullOrEmpty(path);
        string full = Path.GetFullPath(path);
        return Parse(SharedFile.ReadText(full, ReadLimit.Small), Path.GetDirectoryName(full));
    }

    /// <summary>Reads the text of a set file.</summary>
    /// <param name="json">The text.</param>
    /// <param name="folder">The folder that a <c>ca_file</c> is relative to; null for the current directory.</param>
    /// <exception cref="CustodianSetException">The text is no usable set; names everything that is wrong with it.</exception>
    public static CustodianSet Parse([StringSyntax(StringSyntaxAttribute.Json)] string json, string? folder = null)
    {
        string start = folder ?? Directory.GetCurrentDirectory();
        return ParseEmbedded(json, name => SharedFile.ReadText(Path.Combine(start, name), ReadLimit.Small));
    }

    /// <summary>Reads the text of a set file whose <c>ca_file</c>s are no files here, but for example resources of the app.</summary>
    /// <param name="json">The text.</param>
    /// <param name="readCertificates">
    /// Gives the PEM text for the value of a <c>ca_file</c>. If there is none, it throws an <see cref="IOException"/>.
    /// </param>
    /// <exception cref="CustodianSetException">The text is no usable set; names everything that is wrong with it.</exception>
    public static CustodianSet ParseEmbedded([StringSyntax(StringSyntaxAttribute.Json)] string json, Func<string, string> readCertificates)
    {
        ArgumentNullException.ThrowIfNull(json);
        ArgumentNullException.ThrowIfNull(readCertificates);
        List<SetFault> mistakes = [];
        return SetFile.Read(json, readCertificates, mistakes) is { } draft ? Build(draft, mistakes) : throw Refusal(mistakes);
    }

    /// <summary>
    /// A fingerprint of a set and its login: 20 characters in groups, such as <c>7Q2M-K9XD-0F4T-ZR8B-3HJW</c>. The maker of the set gives
    /// it to users separately from the files, and they type it: see <see cref="IsFingerprint"/>. The form of the files, such as their line
    /// ends, does not count.
    /// </summary>
    /// <param name="custodians">The set.</param>
    /// <param name="login">The content of the <c>login.json</c> beside the set file; null if there is none.</param>
    public static string Fingerprint(CustodianSet custodians, CustodianLogin? login)
    {
        ArgumentNullException.ThrowIfNull(custodians);
        return SetFingerprint.Of(custodians, login);
    }

    /// <summary>
    /// Whether a text is the fingerprint of a set and its login, as people type it: letter case, blanks and hyphens do not count, O is
    /// taken as 0, and I and L as 1.
    /// </summary>
    /// <param name="typed">The text.</param>
    /// <param name="custodians">See <see cref="Fingerprint"/>.</param>
    /// <param name="login">See <see cref="Fingerprint"/>.</param>
    public static bool IsFingerprint(string typed, CustodianSet custodians, CustodianLogin? login)
    {
        ArgumentNullException.ThrowIfNull(typed);
        return FingerprintText.Matches(Fingerprint(custodians, login), typed);
    }

    /// <summary>
    /// Whether a person must type the fingerprint again before a new version of a set is used: fewer than threshold nodes are left with the
    /// same address, pins and root certificates, or the set's name, a threshold or the issuer of the tokens is another one. False nodes
    /// could then guess the secret of a new enrolment, or refuse to give the key back. The same holds if <see cref="MinThreshold"/> nodes
    /// have become gone: if they still run, they can open a sheet that its owner has stopped.
    /// </summary>
    /// <param name="confirmed">The set whose fingerprint was typed last. Versions that were taken since do not count.</param>
    /// <param name="confirmedLogin">Its login; null if it had none.</param>
    /// <param name="custodians">The new version.</param>
    /// <param name="login">Its login; null if it has none.</param>
    public static bool NeedsFingerprint(
        CustodianSet confirmed,
        CustodianLogin? confirmedLogin,
        CustodianSet custodians,
        CustodianLogin? login
    )
    {
        ArgumentNullException.ThrowIfNull(confirmed);
        ArgumentNullException.ThrowIfNull(custodians);
        return SetChange.NeedsConfirmation(confirmed, confirmedLogin, custodians, login);
    }

    /// <summary>Finds one of <see cref="Nodes"/> by name. False if there is none of that name.</summary>
    public bool TryGetNode(NodeId id, [NotNullWhen(true)] out CustodianNode? node) => _byId.TryGetValue(id, out node);

    /// <summary>
    /// Asks every node, without a token, whether it is the one that the set describes: whether something answers at its address, with a
    /// certificate that clients accept, and under the node's name. Asks each node once. No node learns who the user is.
    /// </summary>
    /// <param name="options">The time-outs and the clock; null for the defaults.</param>
    /// <param name="cancellation">Cancels.</param>
    /// <returns>A probe for each node, in the order of <see cref="Nodes"/>.</returns>
    /// <exception cref="OperationCanceledException">Cancelled.</exception>
    public async Task<ImmutableArray<NodeProbe>> ProbeAsync(
        CustodianClientOptions? options = null,
        CancellationToken cancellation = default
    )
    {
        options ??= new CustodianClientOptions();
        return [.. await Task.WhenAll(Nodes.Select(node => NodeProbing.AskAsync(node, options, cancellation))).ConfigureAwait(false)];
    }

    internal bool IsGone(NodeId id) => Gone.Any(node => node.Id == id);

    /// <summary>The set under the name of a fresh start; null if it has none.</summary>
    internal CustodianSet? FreshStart(int number) => Id.FreshStart(number) is { } name ? Named(name) : null;

    /// <summary>The same nodes and rules under another name.</summary>
    internal CustodianSet Named(SetId name) => new(this, name);

    /// <summary>The error for a set whose name cannot take the suffix of a sheet.</summary>
    internal NotSupportedException HasNoSheets() => new($"the set {OwnId} can have no recovery sheets: its name cannot take a suffix");

    private static CustodianSet Build(SetDraft draft, List<SetFault> mistakes)
    {
        SetRules.Check(draft, mistakes);
        return mistakes.Count == 0 ? new CustodianSet(draft) : throw Refusal(mistakes);
    }

    private static CustodianSetException Refusal(List<SetFault> mistakes) => new(mistakes.Select(fault => fault.ToMistake()));
}
