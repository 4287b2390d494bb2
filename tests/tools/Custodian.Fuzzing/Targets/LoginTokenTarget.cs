namespace Custodian.Fuzzing.Targets;

/// <summary>The token of a bound login. Its parser runs before any check of a signature.</summary>
internal sealed class LoginTokenTarget : Target
{
    /// <summary>With an escape for each character, a longer token may be too long to write again.</summary>
    private const int LongestRewritten = LoginToken.Longest / 8;

    private static readonly JsonNode[] Logins = [.. Vectors.Read("login-v1").Rows("cases")];
    private static readonly string[] Genuine = [.. Logins.Select(login => Compact.SignedPart(login.Text("token")))];
    private static readonly LoginKey Key = LoginKey.Create(Logins[0].Hex("private_key"), Logins[0].Hex("salt"));

    internal override IEnumerable<byte[]> Seeds() => Logins.Select(login => Compact.ToInput(login.Text("token")));

    internal override bool Accepts(byte[] input)
    {
        string text = Compact.Of(input);
        if (LoginToken.Read(text) is not { } reading)
        {
            return false;
        }

        if (reading.Token is not { } token)
        {
            Require(reading.Fault is not null, "a refusal names its fault");
            return false;
        }

        Require(!token.IsSigned() || Genuine.Contains(Compact.SignedPart(text)), "a changed token has no valid signature");
        if (text.Length <= LongestRewritten)
        {
            Require(LoginToken.Read(Key.Sign(token.Claims))?.Token?.Claims == token.Claims, "the claims are written as they were read");
        }

        return true;
    }
}
