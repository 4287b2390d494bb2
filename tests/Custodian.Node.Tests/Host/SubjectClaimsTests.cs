using System.Collections.Immutable;
using Custodian.Server;
using Custodian.Server.Tokens;

namespace Custodian.Node.Tests.Host;

/// <summary>One claim of the issuer's tokens names a user's account. This claim can never change.</summary>
public sealed class SubjectClaimsTests
{
    private static readonly ImmutableSortedDictionary<string, string> Known = ImmutableSortedDictionary<string, string>.Empty.Add(
        "a",
        "sub"
    );

    [Fact]
    public void Merge_NewIssuer_IsAddedAndAFormerOneStays() =>
        Assert.Equal(Known.Add("b", "oid"), SubjectClaims.Merge(Known, [Issuer("b", "oid")], "file"));

    [Fact]
    public void Merge_ClaimIsAnother_IsRefusedWithBothAndWhatToDo()
    {
        var refused = Assert.Throws<OperatorException>(() =>
            SubjectClaims.Merge(Known, [Issuer("b", "sub"), Issuer("a", "oid")], "the-file")
        );

        Assert.StartsWith("issuers:1:subject_claim is 'oid'", refused.Message, StringComparison.Ordinal);
        Assert.Contains("set it back to 'sub'", refused.Message, StringComparison.Ordinal);
        Assert.Contains("the-file", refused.Message, StringComparison.Ordinal);
    }

    private static IssuerSettings Issuer(string name, string claim) =>
        new(name, null, null) { Tokens = new TokenProfile { SubjectClaim = claim } };
}
