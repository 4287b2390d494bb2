using System.Net;

namespace Custodian.Cli.Commands.Deployments.Checks;

/// <summary>Judges the answers of a node or a vault. Pure.</summary>
internal static class ServerRules
{
    private const string TakeFile = "give it the present servers.json, and restart it";

    /// <summary>A server warns in its own log from the same day on.</summary>
    private static readonly TimeSpan SoonOver = TimeSpan.FromDays(14);

    internal static Finding OfCertificate(DateTimeOffset ends, DateTimeOffset now) =>
        ends - now < SoonOver
            ? Finding.Unsure("certificate", $"it ends on {Wording.Time(ends)}; renew it")
            : Finding.Ok("certificate", $"valid until {Wording.Time(ends)}");

    /// <param name="answer">That of <see cref="Probes.ReadyPath"/>.</param>
    internal static Finding OfReadiness(ExpectedServer server, WebAnswer answer) =>
        answer.Header(Probes.NodeIdHeader) is not { } name ? Finding.Wrong("state", $"another program answers at {server.Address}")
        : name != server.Name ? Finding.Wrong("state", $"the server at {server.Address} calls itself {Wording.Line(name)}")
        : answer.Status == HttpStatusCode.OK ? Finding.Ok("state", "ready")
        : Finding.Wrong("state", Wording.Line(Encoding.UTF8.GetString(answer.Body.AsSpan(0, Math.Min(answer.Body.Length, 400))).Trim()));

    internal static Finding OfLogin(ExpectedLogin login, ServerFacts.Terms? terms) =>
        terms is null ? Finding.Wrong("issuer", $"it does not take {login.Issuer}; {TakeFile}")
        : !terms.TakesClient ? Finding.Wrong("issuer", $"it does not take the client {login.ClientId}; {TakeFile}")
        : (terms.AccountIssuer, terms.SubjectClaim) != (login.AccountIssuer, login.SubjectClaim)
            ? Finding.Wrong(
                "issuer",
                $"it names accounts by {Wording.Line(terms.AccountIssuer)} and the claim {Wording.Line(terms.SubjectClaim)}, but login.json "
                    + $"by {login.AccountIssuer} and {login.SubjectClaim}; compare subject_claim and continues"
            )
        : !terms.HasKeys ? Finding.Wrong("issuer", $"it has no keys of {login.Issuer}; run doctor there")
        : Finding.Ok("issuer", login.Issuer);

    internal static Finding OfWitnesses(ExpectedServer server, ServerFacts facts) =>
        server.Witnesses.Except(facts.Witnesses).ToList() is [_, ..] unasked
            ? Finding.Wrong("witnesses", $"it does not ask {string.Join(", ", unasked)}; {TakeFile}")
        : server.Witnessed.Except(facts.Witnessed).ToList() is [_, ..] unserved
            ? Finding.Wrong("witnesses", $"it does not witness {string.Join(", ", unserved)}; {TakeFile}")
        : server.Witnesses.IsEmpty ? Finding.Unsure("witnesses", "it has none, so it cannot notice an older database")
        : !facts.IsCosigned ? Finding.Wrong("witnesses", "too few have cosigned its log; after a start, wait a minute; its log says why")
        : Finding.Ok("witnesses", "a majority has cosigned its log");

    /// <param name="preflight">The answer to a browser's question before a call, under the roots of this system.</param>
    internal static Finding OfOrigin(string origin, WebAnswer preflight) =>
        preflight.Failure is { } failure ? Finding.Wrong("origin", $"a browser cannot reach it, and takes no pin or ca_file: {failure}")
        : preflight.Status == HttpStatusCode.NoContent && preflight.Admits(origin) ? Finding.Ok("origin", origin)
        : Finding.Wrong("origin", $"it does not let {origin} in (status {(int)preflight.Status}); {TakeFile}");
}
