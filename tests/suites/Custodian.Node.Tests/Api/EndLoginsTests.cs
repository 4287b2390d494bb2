using Custodian.Node.Tests.Api.Node;
using Custodian.Server.Revocation;
using Grpc.Core;

namespace Custodian.Node.Tests.Api;

/// <summary>EndLogins at a node.</summary>
[Trait("Database", "Both")]
public sealed class EndLoginsTests(TestNode node) : IClassFixture<TestNode>
{
    [Fact]
    public async Task EndLogins_WithTheLoginAlone_RefusesThisPersonsOlderLoginsInAllSets()
    {
        (TestUser user, TestUser other) = (node.NewUser(), node.NewUser());

        await user.EndLoginsAsync(issued: 1000);

        foreach (string set in (string[])[ClientRecord.Set.Value, $"{ClientRecord.Set}.again-1", "acme-test"])
        {
            var request = new DescribeRequest { SetId = set };
            Refused refused = await Refused.ByAsync(user.Node.DescribeAsync(request, user.TokenFrom(999)));
            Assert.Equal((StatusCode.Unauthenticated, "TOKEN_REJECTED", "login"), (refused.Status, refused.Reason, refused.Field));
            await user.Node.DescribeAsync(request, user.TokenFrom(1000));
            await other.Node.DescribeAsync(request, other.TokenFrom(999));
        }
    }

    [Fact]
    public async Task EndLogins_WithAnAuthTime_StoresItAndRefusesNewerTokensOfAnOlderSignIn()
    {
        TestUser user = node.NewUser();
        Metadata own = user.TokenOf("iat=1000 auth_time=917");

        await user.Node.EndLoginsAsync(ClientRequests.EndLogins(), own);

        Refused refused = await Refused.ByAsync(
            user.Node.EndLoginsAsync(ClientRequests.EndLogins(), user.TokenOf("iat=2000 auth_time=916"))
        );
        Assert.Equal(("TOKEN_REJECTED", "login"), (refused.Reason, refused.Field));
        await user.Node.DescribeAsync(ClientRequests.Describe(), own);
        await user.Node.DescribeAsync(ClientRequests.Describe(), user.TokenFrom(1000));
        List<EndedLogin> rows = await node.Store.Database.ReadAsync(sql => EndedLoginTable.ReadBehind(sql, 0), CancellationToken.None);
        Assert.Contains(rows, row => row is { IsAuthentication: true, Time: 917 });
    }

    [Fact]
    public async Task EndLogins_OfAnEnrolledPerson_ChangesNeitherRecordNorLog()
    {
        (TestUser user, _) = await node.EnrolAsync();
        DescribeResponse before = await user.Node.DescribeAsync(ClientRequests.Describe(), user.Token);
        long newest = await NewestEntryAsync();

        await user.EndLoginsAsync(issued: 1000);

        Assert.Equal(before, await user.Node.DescribeAsync(ClientRequests.Describe(), user.TokenFrom(1000)));
        Assert.Equal(newest, await NewestEntryAsync());
    }

    private Task<long> NewestEntryAsync() => node.Store.Database.ReadAsync(node.Store.Log.ReadNewest, CancellationToken.None);
}
