using Custodian.Client.Access;

namespace Custodian.Fuzzing.Targets;

/// <summary>A provider's access token, and the continued token that a client wraps around it. Each input is read as both.</summary>
internal sealed class ContinuedTokenTarget : Target
{
    private static readonly FormerIssuer Former = new("https://old.example", "former_sub");

    internal override IEnumerable<byte[]> Seeds()
    {
        string[] tokens = [.. Vectors.Read("continued-token-v1").Rows("cases").Select(row => row.Text("token"))];
        return tokens.Concat(tokens.Select(Wrap).OfType<string>()).Distinct().Select(Compact.ToInput);
    }

    internal override bool Accepts(byte[] input)
    {
        string text = Compact.Of(input).Trim();
        ContinuedToken? atServer = ContinuedToken.Read(text);
        if (TokenClaims.Read(text) is { } atClient && atServer is not null)
        {
            Require((atClient.Issuer, atClient.Subject) == (atServer.Issuer, atServer.Subject), "client and server read the same user");
        }

        if (Wrap(text) is not { } wrapped)
        {
            return atServer is not null;
        }

        Require(Wrap(wrapped) == wrapped, "a token is wrapped only once");
        Require(wrapped == text || ContinuedToken.Read(wrapped)?.AccessToken == text, "a server reads the token that was wrapped");
        return true;
    }

    private static string? Wrap(string token) => Unless<FormatException, string>(() => Former.Wrap(token));
}
