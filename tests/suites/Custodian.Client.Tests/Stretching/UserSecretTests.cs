using System.Globalization;
using Custodian.Client.Stretching;
using Custodian.Cryptography.Tests;

namespace Custodian.Client.Tests.Stretching;

public sealed class UserSecretTests
{
    /// <summary>Behaves like .NET's invariant globalization mode: it reports success but changes no text.</summary>
    private static readonly Nfkc s_invariant = new(
        static (source, destination, out written, _) =>
        {
            written = source.Length;
            return source.TryCopyTo(destination);
        }
    );

    private static readonly Nfkc s_unsupported = new(static (_, _, out _, _) => throw new PlatformNotSupportedException());

    public static TheoryData<string> Cases => Vectors.Names;

    [Theory]
    [Trait("Stage", "client")]
    [MemberData(nameof(Cases))]
    public void Stretch_ProtocolVector_GivesItsStretchedSecret(string name)
    {
        VectorCase vector = Vectors.Case(name);
        Assert.True(UserSecret.TryNormalise(vector.Text("user_secret"), out SecretBytes? utf8, out _));

        using SecretBytes stretched = UserSecret.Stretch(utf8, vector.Kdf);

        Assert.True(stretched.FixedTimeEquals(vector.Hex("stretched")));
    }

    [Theory]
    [InlineData("paﬁ Åé", "pafi Åé")]
    [InlineData("Å", "Å")]
    [InlineData("e\u0301", "\u00e9")]
    [InlineData("①Ⅳ２", "1IV2")]
    [InlineData("\u1112\u1161\u11ab", "한")]
    [InlineData("ｶﾞ", "ガ")]
    [InlineData("🔑 \uE000", "🔑 \uE000")]
    [InlineData("  inner  and outer spaces stay ", "  inner  and outer spaces stay ")]
    public void TryNormalise_Accepted_IsNfkcInUtf8(string secret, string expected)
    {
        Assert.True(UserSecret.TryNormalise(secret, out SecretBytes? utf8, out SecretProblem problem));
        Assert.Equal(SecretProblem.None, problem);
        Assert.Equal(expected, Text(utf8));
    }

    [Theory]
    [InlineData("ﷺ", 1)]
    [InlineData("ﷺ", 300)]
    [InlineData("a\u0301\u0323", 200)]
    public void TryNormalise_LongerOrShorterAfterwards_IsWhole(string piece, int count)
    {
        string secret = string.Concat(Enumerable.Repeat(piece, count));
        Assert.True(UserSecret.TryNormalise(secret, out SecretBytes? utf8, out _));
        Assert.Equal(secret.Normalize(NormalizationForm.FormKC), Text(utf8));
    }

    [Theory]
    [InlineData("", SecretProblem.Empty)]
    [InlineData("a\u0378", SecretProblem.UnassignedCodePoint)]
    [InlineData("\ufdd0", SecretProblem.UnassignedCodePoint)]
    [InlineData("a\uffff", SecretProblem.UnassignedCodePoint)]
    [InlineData("\U0010fffe", SecretProblem.UnassignedCodePoint)]
    [InlineData("\U000e0080", SecretProblem.UnassignedCodePoint)]
    public void TryNormalise_Refused_SaysWhy(string secret, SecretProblem expected)
    {
        foreach (Nfkc nfkc in (Nfkc[])[Nfkc.Platform, s_invariant])
        {
            Assert.False(UserSecret.TryNormalise(secret, nfkc, out SecretBytes? utf8, out SecretProblem problem));
            Assert.Null(utf8);
            Assert.Equal(expected, problem);
        }
    }

    [Fact]
    public void TryNormalise_HalfASurrogatePair_IsRefused()
    {
        // These texts cannot be attribute arguments, because attributes are stored as UTF-8, which has no unpaired surrogates.
        foreach (string secret in (string[])["pin\ud83d", "\udd11pin", "\ud83da", "\ud83d\ud83d\udd11", "\udd11\ud83d"])
        {
            Assert.False(UserSecret.TryNormalise(secret, out _, out SecretProblem problem));
            Assert.Equal(SecretProblem.UnpairedSurrogate, problem);
        }
    }

    [Fact]
    public void TryNormalise_EveryNoncharacter_IsRefused()
    {
        IEnumerable<int> noncharacters = Enumerable
            .Range(0xfdd0, 32)
            .Concat(from plane in Enumerable.Range(0, 17) from last in (int[])[0xfffe, 0xffff] select plane << 16 | last);

        Assert.All(noncharacters, codePoint =>
        {
            Assert.False(UserSecret.TryNormalise($"a{char.ConvertFromUtf32(codePoint)}", out _, out SecretProblem problem));
            Assert.Equal(SecretProblem.UnassignedCodePoint, problem);
        });
    }

    [Fact]
    public void TryNormalise_NormalisationDoesNothing_RefusesAllButAscii()
    {
        foreach (Nfkc nfkc in (Nfkc[])[s_invariant, s_unsupported])
        {
            Assert.True(UserSecret.TryNormalise("482913 correct~", nfkc, out SecretBytes? utf8, out SecretProblem problem));
            Assert.Equal("482913 correct~", Text(utf8));
            foreach (string secret in (string[])["é", "paﬁ", "a\u0301", "\u0080", "密码"])
            {
                Assert.False(UserSecret.TryNormalise(secret, nfkc, out _, out problem));
                Assert.Equal(SecretProblem.NormalisationUnavailable, problem);
            }
        }
    }

    /// <summary>
    /// The runtime's real behaviour decides, not a setting. With ICU, normalisation works. In invariant mode, the probe must notice that
    /// it does not.
    /// </summary>
    [Fact]
    public void PlatformNormalisation_Probed_AgreesWithWhatItDoes()
    {
        Assert.Equal("ﬁ".Normalize(NormalizationForm.FormKC) == "fi", Nfkc.Platform.Works);
        Assert.True(Nfkc.Platform.Works);
    }

    [Theory]
    [InlineData(15, 19456, 1, 1)]
    [InlineData(65, 19456, 1, 1)]
    [InlineData(16, 19455, 1, 1)]
    [InlineData(16, 1048577, 1, 1)]
    [InlineData(16, 19456, 0, 1)]
    [InlineData(16, 19456, 17, 1)]
    [InlineData(16, 19456, 1, 0)]
    [InlineData(16, 19456, 1, 17)]
    public void Stretch_ParametersThatAClientRefuses_Throws(int saltLength, int memoryKib, int iterations, int parallelism)
    {
        using var utf8 = new SecretBytes("482913"u8);
        StretchParameters cost = new([.. new byte[saltLength]], memoryKib, iterations, parallelism);
        Assert.Throws<ArgumentException>(() => UserSecret.Stretch(utf8, cost));
    }

    [Fact]
    public void Stretching_NothingSaid_Is64MebibytesThreePassesAndFourLanes() =>
        Assert.Equal(new StretchingCost(64 * 1024, 3, 4), new CustodianClientOptions().Stretching);

    [Fact]
    public void Stretch_Cancelled_Throws()
    {
        using var utf8 = new SecretBytes("482913"u8);
        StretchParameters cost = new([.. new byte[16]], 19456, 1, 1);
        Assert.Throws<OperationCanceledException>(() => UserSecret.Stretch(utf8, cost, new CancellationToken(canceled: true)));
    }

    [Fact]
    public void TryNormalise_UnderAnyCulture_IsTheSame()
    {
        CultureInfo before = CultureInfo.CurrentCulture;
        try
        {
            CultureInfo.CurrentCulture = new CultureInfo("tr-TR");
            Assert.True(UserSecret.TryNormalise("Iıİi", out SecretBytes? utf8, out _));
            Assert.Equal("Iıİi", Text(utf8));
        }
        finally
        {
            CultureInfo.CurrentCulture = before;
        }
    }

    private static string Text(SecretBytes utf8)
    {
        byte[] bytes = new byte[utf8.Length];
        utf8.CopyTo(bytes);
        return Encoding.UTF8.GetString(bytes);
    }
}
