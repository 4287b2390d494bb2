using Custodian.Server.Limits;
using Custodian.Vault.Tests.Service;

namespace Custodian.Vault.Tests.Grants;

/// <summary>The setting <c>limits:accounts</c>.</summary>
public sealed class NamedAccountTests : IDisposable
{
    private static readonly string[] Bank = ["limits:accounts:0:issuer=https://login.example", "limits:accounts:0:subject=bank"];

    private readonly VaultFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Read_WithARateAlone_LetsEachCallBeAWrite() =>
        Assert.Equal(
            new NamedAccount(KeyOf("bank"), new Rate(200, 2000), new Rate(12_000, 12_000, Seconds: 60), CallsAtOnce: 450),
            Assert.Single(_folder.Load([.. Bank, "limits:accounts:0:rate=200"]).Limits.Calls.Accounts)
        );

    [Theory]
    [InlineData("limits:accounts:1:subject: is missing", "limits:accounts:1:issuer=https://login.example")]
    [InlineData(
        "limits:accounts:1:issuer: is 'https://login.example/'",
        "limits:accounts:1:issuer=https://login.example/",
        "limits:accounts:1:subject=a"
    )]
    [InlineData("'bank' is named twice", "limits:accounts:1:issuer=https://login.example", "limits:accounts:1:subject=bank")]
    [InlineData("limits:accounts:0:calls: is '0'", "limits:accounts:0:calls=0")]
    public void Read_WithAMistake_NamesTheSetting(string expected, params string[] settings) =>
        Assert.Contains(
            expected,
            Assert.Throws<InvalidOperationException>(() => _folder.Load([.. Bank, .. settings])).Message,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("bank", 405)]
    [InlineData("anna", 135)]
    public void TryTake_WithOneAccessToken_GivesNineTenthsOfTheAccountsOwnPlaces(string user, int expected)
    {
        var places = new ConcurrentCallLimits(_folder.Load(Bank).Limits.Calls);
        var origin = new CallOrigin(Address: 1, KeyOf(user), Login: 1);

        Assert.Equal(expected, Enumerable.Range(0, 2000).Count(_ => places.TryTake(origin) is null));
    }

    private static UInt128 KeyOf(string user) => CallRates.KeyOf("https://login.example", user);
}
