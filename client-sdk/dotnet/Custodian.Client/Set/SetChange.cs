namespace Custodian.Client.Set;

/// <summary>Decides how much of a set may change before a person must check it again.</summary>
internal static class SetChange
{
    /// <summary>
    /// Whether the nodes that differ from the confirmed set could guess the secret of a new enrolment or refuse its recovery, or whether the
    /// rules or the login changed that protect it.
    /// </summary>
    internal static bool NeedsConfirmation(
        CustodianSet confirmed,
        CustodianLogin? confirmedLogin,
        CustodianSet set,
        CustodianLogin? login
    ) => HasOtherNodes(confirmed, set) || HasOtherLogin(confirmed, confirmedLogin, set, login);

    /// <summary>The same for a set that the former custodians have installed. They vouch only for its nodes and thresholds.</summary>
    internal static bool NeedsMoreThanVotes(
        CustodianSet confirmed,
        CustodianLogin? confirmedLogin,
        CustodianSet set,
        CustodianLogin? login
    ) =>
        HasOtherLogin(confirmed, confirmedLogin, set, login)
        // This login becomes the confirmed one. Over two changes, a node could otherwise get the audience of another.
        || confirmedLogin?.Nodes.Any(known => login!.Nodes.TryGetValue(known.Key, out var now) && now.Audience != known.Value.Audience)
            == true;

    private static bool HasOtherNodes(CustodianSet confirmed, CustodianSet set) =>
        set.Threshold != confirmed.Threshold
        || set.MinThreshold != confirmed.MinThreshold
        // Confirmed nodes may also have been removed or retired. The others alone must be able to recover a new key. As the threshold is a
        // majority, there are fewer than threshold new nodes then, and these cannot guess the secret.
        || set.Participants.Count(node => IsAmong(confirmed.Participants, node)) < set.Threshold
        // Retired nodes get no new shares, but they are asked about a user and get tokens for that.
        || set.Nodes.Count(node => !IsAmong(confirmed.Nodes, node)) >= set.Threshold
        // No Stop goes to a gone node. If that many still ran, a sheet could open there while its owner sees it as stopped.
        || confirmed.Nodes.Count(node => set.IsGone(node.Id)) >= set.MinThreshold;

    private static bool HasOtherLogin(CustodianSet confirmed, CustodianLogin? confirmedLogin, CustodianSet set, CustodianLogin? login) =>
        // Under another name, every user has another account. There, a thief of the login may have enrolled a guess.
        set.Id != confirmed.Id
        || login?.Issuer != confirmedLogin?.Issuer
        || login?.SubjectClaim != confirmedLogin?.SubjectClaim
        || login?.Continues != confirmedLogin?.Continues
        // The nodes see the ID token of a bound login. One for another client could log them in at another app.
        || login?.Bound?.Scope != confirmedLogin?.Bound?.Scope
        || (login?.IsBound == true && login.ClientId != confirmedLogin?.ClientId)
        || (login is not null && set.Nodes.Any(node => GetsOtherTokens(node, login.Nodes[node.Id], confirmedLogin!)));

    /// <summary>Whether a node would get tokens that are for another node, or that allow more than custody.</summary>
    private static bool GetsOtherTokens(CustodianNode node, NodeLogin login, CustodianLogin confirmed) =>
        confirmed.Nodes.Any(known => known.Key != node.Id && known.Value.Audience == login.Audience)
        || confirmed.Nodes.Values.All(known => known.Scope != login.Scope);

    private static bool IsAmong(IEnumerable<CustodianNode> confirmed, CustodianNode node) =>
        confirmed.Select(NodeDrafts.Of).Any(NodeDrafts.Of(node).IsSameServer);
}
