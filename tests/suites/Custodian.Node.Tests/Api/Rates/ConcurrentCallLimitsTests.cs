using Custodian.Server.Limits;

namespace Custodian.Node.Tests.Api.Rates;

/// <summary>Tests who gets a place for one more call. Each account here has an address of its own.</summary>
public sealed class ConcurrentCallLimitsTests
{
    private static readonly CallLimits _default = new() { Calls = 2000, CallsOfAccount = 150 };

    [Fact]
    public void TryTake_SomeTokensHoldAsManyAsTheyGet_LeavePlacesForOthers()
    {
        var places = new ConcurrentCallLimits(_default);
        Assert.Equal(("account_calls", 135), Fill(places, account: 1, login: 1));
        Assert.Equal(("account_calls", 15), Fill(places, account: 1, login: 2));
        for (uint greedy = 3; greedy <= 50; greedy++)
        {
            Assert.Equal("account_calls", Fill(places, greedy, greedy).Limit);
        }

        Assert.Null(places.TryTake(new CallOrigin(200, 200, 200)));
    }

    [Theory]
    [InlineData(515, 15)]
    [InlineData(1600, 15)]
    [InlineData(1864, 1)]
    public void TryTake_AThiefHoldsNineTenthsAndOthersHoldMany_LeavesTheOwnersTokenPlaces(int ofOthers, int left)
    {
        var places = new ConcurrentCallLimits(_default);
        Assert.Equal(135, Fill(places, account: 1, login: 1).Taken);
        for (uint other = 2; other < ofOthers + 2; other++)
        {
            Assert.Null(places.TryTake(new CallOrigin(other, other, other)));
        }

        Assert.Equal(left, Fill(places, account: 1, login: 0).Taken);
    }

    /// <summary>A token gets about a quarter of an idle server, and all that its user's limit allows if the server is large enough.</summary>
    [Theory]
    [InlineData(1, 150, 1, "calls")]
    [InlineData(10, 150, 3, "account_calls")]
    [InlineData(100, 150, 25, "account_calls")]
    [InlineData(1000, 150, 135, "account_calls")]
    [InlineData(2000, 500, 450, "account_calls")]
    [InlineData(10, 0, 10, "calls")]
    public void TryTake_IdleServer_GivesATokenAGoodPart(int calls, int ofAccount, int taken, string limit) =>
        Assert.Equal((limit, taken), Fill(new ConcurrentCallLimits(new CallLimits { Calls = calls, CallsOfAccount = ofAccount }), 1, 1));

    [Fact]
    public void GiveBack_AfterRefusals_LeavesAllPlacesFree()
    {
        var places = new ConcurrentCallLimits(new CallLimits { Calls = 10, CallsOfAccount = 2 });
        for (int round = 0; round < 20; round++)
        {
            Assert.Equal(("account_calls", 2), Fill(places, 1, 1));
            places.GiveBack(new CallOrigin(1, 1, 1));
            places.GiveBack(new CallOrigin(1, 1, 1));
        }
    }

    private static (string Limit, int Taken) Fill(ConcurrentCallLimits places, uint account, uint login)
    {
        for (int taken = 0; ; taken++)
        {
            if (places.TryTake(new CallOrigin(account, account, login)) is { } limit)
            {
                return (limit, taken);
            }
        }
    }
}
