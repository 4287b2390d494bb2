using Custodian.Node.Tests.Host;
using Custodian.Server;

namespace Custodian.Node.Tests.Access;

/// <summary>A server and a client, of which both, one or none know that the issuer continues a former one.</summary>
public sealed class ContinuationTests
{
    private const string Old = "https://old.example";

    private static readonly string[] Moved = [$"issuers:0:continues:issuer={Old}", "issuers:0:continues:subject_claim=former_sub"];

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Check_BothSidesHaveIt_NamesTheFormerAccount(bool isBound)
    {
        using LoginCheck server = new([.. Moved, "issuers:0:access_tokens=true"]);

        AccessDecision decision = await server.DecideAsync(Token(server, isBound, new FormerIssuer(Old, "former_sub")));

        Assert.Equal(new Caller(Old, "a-1"), decision.Caller);
    }

    [Theory]
    [InlineData(true, null, null, "iss")]
    [InlineData(false, Old, "former_sub", "iss")]
    [InlineData(true, Old + "/", "former_sub", "iss")]
    [InlineData(true, Old, "sub", "sub")]
    public async Task Check_SidesDiffer_RefusesBothFormsAndNamesTheSetting(bool serverHasIt, string? issuer, string? claim, string field)
    {
        using LoginCheck server = new([.. serverHasIt ? Moved : [], "issuers:0:access_tokens=true"]);
        FormerIssuer? client = issuer is null ? null : new FormerIssuer(issuer, claim!);

        foreach (bool isBound in new[] { true, false })
        {
            AccessDecision decision = await server.DecideAsync(Token(server, isBound, client));

            Assert.Equal(
                (null, RefusalReason.TokenRejected, field),
                (decision.Caller, decision.Refusal!.Reason, decision.Refusal.Fault!.Field)
            );

            // Clients show no more than this.
            Assert.Contains("'continues'", string.Concat(decision.Refusal.Fault.Expected.Take(120)), StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData(true, "id_token.legacy_id")]
    [InlineData(false, "legacy_id")]
    public async Task Check_TokenLacksTheClaim_IsRefusedByItsName(bool isBound, string field)
    {
        using LoginCheck server = new(Moved[0], "issuers:0:continues:subject_claim=legacy_id", "issuers:0:access_tokens=true");

        Assert.Equal(field, await server.FieldAsync(Token(server, isBound, new FormerIssuer(Old, "sub"))));
    }

    [Fact]
    public async Task Check_WrapperAroundAnIdTokenOrAStrangersToken_GrantsNothing()
    {
        using LoginCheck server = new([.. Moved, "issuers:0:access_tokens=true"]);
        FormerIssuer former = new(Old, "former_sub");
        LoginDraft draft = server.Draft();
        (draft.Id["former_sub"], draft.Id["scope"]) = ("a-1", "custody");
        string idToken = draft.IdToken();
        (draft.Id["aud"], draft.Provider) = ("node-1", "stranger");

        Assert.Equal("typ", await server.FieldAsync(former.Wrap(idToken)));
        Assert.Null(await server.FieldAsync(former.Wrap(draft.IdToken())));
    }

    [Theory]
    [InlineData("issuers:0:continues", "issuers:0:continues=" + Old)]
    [InlineData("issuers:0:continues:subject_claim", "issuers:0:continues:subject_claim=email")]
    [InlineData("issuers:0:continues:subject_claim", "issuers:0:continues:subject_claim=AZP")]
    [InlineData("issuers:0:continues:subject_claim", "issuers:0:continues:subject_claim=former sub")]
    [InlineData("issuers:0:continues:subject_claim", "issuers:0:continues:subject_claim=")]
    [InlineData("issuers:0:continues:issuer", "issuers:0:continues:issuer=" + LoginDraft.Issuer)]
    [InlineData(
        "issuers:1:continues:issuer",
        "issuers:1:issuer=https://third.example",
        "issuers:1:continues:issuer=" + LoginDraft.Issuer,
        "issuers:1:continues:subject_claim=sub"
    )]
    [InlineData("limits:accounts:0:issuer", "limits:accounts:0:issuer=" + LoginDraft.Issuer, "limits:accounts:0:subject=bank")]
    public void Load_OneWrongSetting_IsNamed(string setting, params string[] changes)
    {
        using SettingsFolder settings = new();
        string[] rest = [.. Moved.Where(usual => !changes[0].StartsWith(usual.Split('=')[0], StringComparison.Ordinal))];

        Assert.Equal(setting, Assert.Single(settings.Mistakes([.. rest, .. changes])).Setting);
    }

    /// <summary>A token of the user anna, whose former subject is a-1.</summary>
    /// <param name="former">What the client knows.</param>
    private static string Token(LoginCheck server, bool isBound, FormerIssuer? former)
    {
        LoginDraft draft = server.Draft();
        draft.Id["former_sub"] = "a-1";
        if (!isBound)
        {
            (draft.Id["aud"], draft.Id["scope"]) = ("node-1", "custody");
            return former?.Wrap(draft.IdToken()) ?? draft.IdToken();
        }

        if (former is not null)
        {
            (draft.Claims["iss"], draft.Claims["sub"]) = (former.Issuer, draft.Id[former.SubjectClaim]!.DeepClone());
        }

        return draft.Sign();
    }
}
