using System.Collections.Concurrent;
using Google.Protobuf;
using static Custodian.Client.Tests.Sheets.SheetSteps;
using Wire = Custodian.Protocol.Wire;

namespace Custodian.Client.Tests.Sheets;

/// <summary>Somebody checks, claims and opens a recovery sheet by its code (sheets.md section 7).</summary>
public sealed class SheetHolderTests
{
    [Fact]
    public async Task Open_WithoutALogin_GivesTheKeyOnlyBetweenTheWaitAndTheClosing()
    {
        await using ScriptedSet set = await ThreeNodesAsync();
        await using SheetDraft draft = await set.NewClient()
            .BeginSheetAsync(ScriptedSet.Key, Options() with { Label = "mine", ContentType = "a/b" });
        await draft.FinishAsync();
        await using SheetHolder holder = set.NewHolder(draft.Code.ToGroups());

        Assert.Equal(SheetState.Idle, (await holder.CheckAsync()).State);
        await Assert.ThrowsAsync<SheetNotClaimedException>(() => holder.OpenAsync());
        Assert.Equal([0, 0, 0], set.Counts("Claim"));

        SheetStanding claimed = await holder.ClaimAsync();
        set.LetTimePass(Week - TimeSpan.FromHours(1));
        Assert.Equal(claimed.Opens, (await holder.ClaimAsync()).Opens);
        Assert.Equal(claimed.Opens, (await Assert.ThrowsAsync<SheetWaitingException>(() => holder.OpenAsync())).Opens);
        Assert.Equal([0, 0, 0], set.Counts("Evaluate"));

        set.LetTimePass(TimeSpan.FromHours(1));
        using OpenedSheet opened = await holder.OpenAsync();
        using SigningKey pass = opened.CopyPass();
        Assert.True(opened.PrivateKey.FixedTimeEquals(ScriptedSet.Key));
        Assert.Equal(
            ("mine", "a/b", TestTokens.Issuer, set.Subject, false),
            (opened.Label, opened.ContentType, opened.Issuer, opened.Subject, opened.IsOwn)
        );
        Assert.Equal(draft.PassPublicKey.ToArray(), pass.PublicKey.ToArray());
        Assert.Equal([1, 1, 1], set.Counts("Evaluate"));
        Assert.Equal([0, 0, 0], set.Counts("Confirm"));

        set.LetTimePass(TimeSpan.FromDays(30));
        await Assert.ThrowsAsync<SheetNotClaimedException>(() => holder.OpenAsync());
    }

    [Fact]
    public async Task Open_DrawerWithTheOwnersLogin_OpensAtOnceAndForNobodyElse()
    {
        await using ScriptedSet set = await ThreeNodesAsync();
        CustodianClient client = set.NewClient();
        string code = await client.MakeAsync(SheetKind.Drawer);
        await using SheetHolder owner = set.NewHolder(code, set.Subject);
        await using SheetHolder stranger = set.NewHolder(code);

        using OpenedSheet opened = await owner.OpenAsync();

        Assert.True(opened.IsOwn && opened.PrivateKey.FixedTimeEquals(ScriptedSet.Key));
        await Assert.ThrowsAsync<SheetNotClaimedException>(() => stranger.OpenAsync());
        SheetSummary sheet = await client.OnlySheetAsync();
        Assert.True(sheet is { State: SheetState.Idle, OpenedByLogin: not null, OpenedByHolder: null });

        set.Refuse(RefusedCall.Because(RefusalReason.TokenRejected), "Evaluate");
        await Assert.ThrowsAsync<TokenRejectedException>(() => owner.OpenAsync());
        await client.StopSheetAsync(sheet);
        await Assert.ThrowsAsync<SheetStoppedException>(() => owner.OpenAsync());
    }

    [Theory]
    [InlineData(SheetKind.Drawer, "somebody else", false)]
    [InlineData(SheetKind.Trusted, "user-1", true)]
    public async Task Open_OtherLoginOrOtherKind_WaitsSendsNoLoginAndSaysWhoseItIs(SheetKind kind, string user, bool isOwn)
    {
        await using ScriptedSet set = await ThreeNodesAsync();
        await using SheetHolder holder = set.NewHolder(await set.NewClient().MakeAsync(kind), user);
        ConcurrentBag<string> tokens = [];
        set[0].Script.CheckToken = tokens.Add;

        Assert.False((await holder.ClaimAsync()).CanOpen);
        set.LetTimePass(Week);
        using OpenedSheet opened = await holder.OpenAsync();

        Assert.Equal(isOwn, opened.IsOwn);
        Assert.Equal(["node-1"], tokens.Select(token => KeyToken.Read(token, KeyToken.SheetType)?.Audience).Distinct());
    }

    [Fact]
    public async Task Claim_TwoNodesAreDown_OpensWithTheOthersAndCanBeRepeated()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        string code = await set.NewClient().MakeAsync();
        await Task.WhenAll(set[0].StopAsync(), set[1].StopAsync());
        await using (SheetHolder first = set.NewHolder(code))
        {
            Assert.Equal([set[0].Id, set[1].Id], (await first.ClaimAsync()).Unclaimed.ToArray());
        }

        await Task.WhenAll(set[0].StartAsync(), set[1].StartAsync());
        set.LetTimePass(Week);
        await using SheetHolder holder = set.NewHolder(code);

        Assert.True(await holder.ClaimAsync() is { State: SheetState.Open, Unclaimed: [] });
        await holder.AssertOpensAsync();
        Assert.Equal([1, 1, 1, 1, 1], set.Counts("Claim"));
        Assert.Equal([0, 0, 1, 1, 1], set.Counts("Evaluate"));
    }

    [Fact]
    public async Task Open_ParticipantHasLeftTheSet_CountsAsSilent()
    {
        await using ScriptedSet set = await ThreeNodesAsync();
        string code = await set.NewClient().MakeAsync();
        CustodianSet smaller = CustodianSet.Create(ScriptedSet.Id, 2, set.Custodians().Nodes.Skip(1));
        await using SheetHolder holder = set.NewHolder(code, custodians: smaller);

        await holder.ClaimAsync();
        set.LetTimePass(Week);
        await holder.AssertOpensAsync();

        CustodianClient owner = set.NewClient(custodians: smaller);
        SheetSummary sheet = await owner.OnlySheetAsync();
        Assert.True(sheet is { ShouldBeReplaced: false, CannotBeHeld: false, NodesDisagree: false, UnknownNodes.Length: 1 });
        Assert.True(await owner.StopSheetAsync(sheet) is { IsInEffect: true, Missing.Length: 1 });
        Assert.Equal(["Sheets", "Prepare", "Deposit"], set[0].Script.Calls);
    }

    [Fact]
    public async Task Open_TwoNodesLie_GivesTheKeyAndNamesThem()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        set.ExpectedWarnings.AddRange(["node-1", "node-2"]);
        await using SheetHolder holder = set.NewHolder(await set.NewClient().MakeAsync());
        await holder.ClaimAsync();
        set.LetTimePass(Week);
        new TestNode(set[0]).Lies = true;
        set[1].Script.Evaluate = (_, answer) => answer.MaskedShare = ByteString.CopyFrom(new byte[32]);

        using OpenedSheet opened = await holder.OpenAsync();

        Assert.True(opened.PrivateKey.FixedTimeEquals(ScriptedSet.Key));
        Assert.Equal([set[0].Id, set[1].Id], opened.Nodes.Where(n => n.Value.Condition == NodeCondition.Faulty).Select(n => n.Key).Order());
        set.Break("Evaluate", 4);
        await Assert.ThrowsAsync<TooFewNodesException>(() => holder.OpenAsync());
    }

    [Fact]
    public async Task Check_HeaderOfAnotherAccountOrCode_IsNotTaken()
    {
        await using ScriptedSet set = await ThreeNodesAsync();
        set.ExpectedWarnings.Add("another code");
        await using SheetHolder holder = set.NewHolder(await set.NewClient().MakeAsync(SheetKind.Drawer), "victim");
        AccountId victim = AccountId.Derive(ScriptedSet.Id.Sheet(1)!.Value, TestTokens.Issuer, "victim");

        EditHeader(set[0], header => header.AccountId = ByteString.CopyFrom(victim.ToArray()));
        Assert.True(await holder.CheckAsync() is { IsOwn: false, AtNodes.Count: 2 });

        Array.ForEach([set[0], set[1]], node => EditHeader(node, header => header.Sheet.ClaimPublicKey = header.OwnerPublicKey));
        await Assert.ThrowsAsync<UnknownSheetException>(() => holder.CheckAsync());
    }

    [Fact]
    public async Task Open_SheetNamesAnotherLoginThanItsAccount_IsRefused()
    {
        await using ScriptedSet set = await ThreeNodesAsync();
        using SheetCode code = SheetCode.Draw(1);
        await set.DepositAsync(code, plan => plan, subject: "victim");
        await using SheetHolder holder = set.NewHolder(code.ToGroups(), "victim");
        await holder.ClaimAsync();
        set.LetTimePass(Week);

        await Assert.ThrowsAsync<DamagedRecordException>(() => holder.OpenAsync());
    }

    [Fact]
    public async Task Check_CodeThatNobodyMade_IsUnknownUnlessTooManyNodesAreSilent()
    {
        await using ScriptedSet set = await ThreeNodesAsync();
        using SheetCode code = SheetCode.Draw(5);
        await using SheetHolder holder = set.NewHolder(code.ToGroups(), configure: o => o.MaxRetries = 0);
        await Assert.ThrowsAsync<UnknownSheetException>(() => holder.ClaimAsync());

        set.Break("Describe", 0, 1);
        Assert.True((await Assert.ThrowsAsync<TooFewNodesException>(() => holder.CheckAsync())).IsTransient);
    }

    [Theory]
    [InlineData(3)]
    [InlineData(-3)]
    public async Task Check_DevicesClockIsWrong_SaysByHowMuch(int hours)
    {
        await using ScriptedSet set = await ThreeNodesAsync();
        string code = await set.NewClient().MakeAsync();
        await using SheetHolder holder = set.NewHolder(code, configure: o =>
            o.TimeProvider = new TestClock(TimeProvider.System.GetUtcNow().AddHours(hours))
        );

        var wrong = await Assert.ThrowsAsync<WrongClockException>(() => holder.CheckAsync());

        Assert.Equal(hours, Math.Round(wrong.ClockAhead.TotalHours));
    }

    [Fact]
    public async Task Open_NodeHangs_DoesNotWaitForIt()
    {
        await using ScriptedSet set = await ThreeNodesAsync();
        string code = await set.NewClient().MakeAsync(SheetKind.Drawer);
        await using SheetHolder holder = set.NewHolder(code, set.Subject, o => o.SlowNodeGrace = TimeSpan.Zero);
        set[0].Script.Hang("Describe");

        using OpenedSheet opened = await holder.OpenAsync();

        Assert.Equal(NodeCondition.Unanswered, opened.Nodes[set[0].Id].Condition);
    }

    [Fact]
    public async Task Open_OwnerStopsItAtTheLastMoment_SaysThatItIsStopped()
    {
        await using ScriptedSet set = await ThreeNodesAsync();
        CustodianClient owner = set.NewClient();
        await using SheetHolder holder = set.NewHolder(await owner.MakeAsync());
        await holder.ClaimAsync();
        set.LetTimePass(Week);
        SheetSummary sheet = await owner.OnlySheetAsync();
        foreach (ScriptedNode node in set.Nodes)
        {
            node.Script.Before = (method, cancellation) =>
                method == "Evaluate" ? owner.StopSheetAsync(sheet, cancellation) : Task.CompletedTask;
        }

        await Assert.ThrowsAsync<SheetStoppedException>(() => holder.OpenAsync());
    }

    private static void EditHeader(ScriptedNode node, Action<Wire.RecordHeader> edit) =>
        node.Script.Describe = answer =>
        {
            Wire.RecordHeader header = Wire.RecordHeader.Parser.ParseFrom(answer.Records[0].Header);
            edit(header);
            answer.Records[0].Header = header.ToByteString();
        };
}
