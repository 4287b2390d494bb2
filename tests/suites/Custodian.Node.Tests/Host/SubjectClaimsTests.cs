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

    [Fact]
    public void Missing_TwoMoves_NamesOnlyAFirstIssuerThatNobodyContinues()
    {
        ImmutableSortedDictionary<string, string> moved = SubjectClaims.Merge(Known, [Continuing("b", "a")], "file");
        ImmutableSortedDictionary<string, string> again = SubjectClaims.Merge(moved, [Continuing("c", "a")], "file");

        Assert.Empty(SubjectClaims.Missing(again, [Continuing("c", "a")]));
        Assert.Empty(SubjectClaims.Missing(again, [Issuer("a", "sub")]));
        Assert.Equal(["a"], SubjectClaims.Missing(again.Remove("a"), [Issuer("d", "sub")]));
    }

    /// <summary>The server has had a and x, and b continues a.</summary>
    [Theory]
    [InlineData("b", null, "sub", "continues has changed")]
    [InlineData("b", "x", "sub", "continues has changed")]
    [InlineData("b", "a", "former_sub", "continues has changed")]
    [InlineData("x", "a", "sub", "continues is new")]
    [InlineData("c", "b", "sub", "continues:issuer is 'b', which continues 'a'")]
    [InlineData("c", "a/", "sub", "continues:issuer is 'a/', but this server has only had a, x;")]
    public void Merge_ContinuesWouldHideAccounts_IsRefused(string issuer, string? former, string claim, string message)
    {
        ImmutableSortedDictionary<string, string> known = SubjectClaims.Merge(Known, [Continuing("b", "a"), Issuer("x", "sub")], "file");

        var refused = Assert.Throws<OperatorException>(() =>
            SubjectClaims.Merge(known, [former is null ? Issuer(issuer, claim) : Continuing(issuer, former, claim)], "file")
        );

        Assert.StartsWith($"issuers:0:{message}", refused.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Merge_ServerJoinsAfterTheMove_TakesAFormerIssuerThatItNeverHad() =>
        Assert.Equal("sub continues a", SubjectClaims.Merge(SubjectClaims.None, [Continuing("b", "a")], "file")["b"]);

    private static IssuerSettings Continuing(string name, string former, string claim = "sub") =>
        new(name, null, null) { Tokens = new TokenProfile { Continues = new FormerIssuer(former, claim) } };

    private static IssuerSettings Issuer(string name, string claim) =>
        new(name, null, null) { Tokens = new TokenProfile { SubjectClaim = claim } };
}
