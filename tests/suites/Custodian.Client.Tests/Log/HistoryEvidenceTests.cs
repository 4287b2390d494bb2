using Custodian.Protocol.Log;

namespace Custodian.Client.Tests.Log;

/// <summary>A saved history may be years old when somebody needs it, and whoever hands it over may have changed it.</summary>
public sealed class HistoryEvidenceTests : IDisposable
{
    private static readonly SetId Set = SetId.Parse("acme");
    private static readonly AccountId User = AccountId.Derive(Set, "https://login.example", "user-1");

    private readonly SigningNode _honest = new("node-1");
    private readonly SigningNode _invented = new("node-9");

    public HistoryEvidenceTests()
    {
        _honest.Add(AuditKind.Activated);
        _invented.Add(AuditKind.DestroyedByOperator);
    }

    /// <summary>
    /// Some versions of the SDK wrote the number of custodians. It is ignored, because the person who hands over the file may have changed
    /// it.
    /// </summary>
    [Theory]
    [InlineData("")]
    [InlineData("\"custodians\": 1,")]
    public void Parse_FileWithOrWithoutTheNumberOfCustodians_IsTheSame(string number)
    {
        string json = $$"""{ "version": 1, "set_id": "acme", {{number}} "account": null, "nodes": [] }""";

        Assert.DoesNotContain("custodians", HistoryEvidence.Parse(json).ToJson(), StringComparison.Ordinal);
    }

    [Fact]
    public void Parse_OneNodeTwice_IsRefused()
    {
        string json = new HistoryEvidence(Set, [_honest.Show(User), _honest.Show(User)]).ToJson();

        FormatException wrong = Assert.Throws<FormatException>(() => HistoryEvidence.Parse(json));

        Assert.Equal("nodes should be a list that has each node once", wrong.Message);
    }

    /// <summary>Anybody can write the answer of a node whose keys the reader does not know.</summary>
    [Fact]
    public void Read_OneNodeHasNoKeys_LeavesItsEventsOut()
    {
        var evidence = HistoryEvidence.Parse(new HistoryEvidence(Set, [_honest.Show(User), _invented.Show(User)]).ToJson());

        AccountHistory history = evidence.Read(CustodianLogKeys.Parse(SigningNode.KeysOf(_honest)));

        Assert.Equal(HistoryEventKind.Enrolled, Assert.Single(history.Events).Kind);
        Assert.Equal(_honest.Id, Assert.Single(history.SignedBy));
        Assert.Equal(_honest.Id, Assert.Single(history.Complete));
        Assert.Equal(NodeCondition.Answered, history.Nodes[_honest.Id].Condition);
        Assert.Equal(NodeCondition.Untrusted, history.Nodes[_invented.Id].Condition);
    }

    [Fact]
    public void FindChanged_LogGrew_IsNone()
    {
        HistoryEvidence before = Shown().Remember(null);
        _honest.Add(AuditKind.Charged);

        Assert.Empty(Shown().FindChanged(before));
    }

    /// <summary>Each answer verifies, and the node signs of both that there are no other events.</summary>
    [Fact]
    public void FindChanged_NodeShowsOtherEventsAsTheUsers_IsThatNode()
    {
        HistoryEvidence before = Shown().Remember(null);
        _honest.HideEvents();
        _honest.Add(AuditKind.Activated);
        HistoryEvidence now = Shown();

        Assert.Equal(_honest.Id, Assert.Single(now.Read(CustodianLogKeys.Parse(SigningNode.KeysOf(_honest))).Complete));
        Assert.Equal(_honest.Id, Assert.Single(now.FindChanged(before)));
    }

    [Fact]
    public void FindChanged_NodeShowsNoEventsAnyMore_IsThatNode()
    {
        HistoryEvidence before = Shown().Remember(null);
        _honest.HideEvents();

        Assert.Equal(_honest.Id, Assert.Single(Shown().FindChanged(before)));
    }

    [Fact]
    public void FindChanged_OlderLog_IsThatNode()
    {
        HistoryEvidence older = Shown();
        _honest.Add(AuditKind.Charged);

        Assert.Equal(_honest.Id, Assert.Single(older.FindChanged(Shown().Remember(null))));
    }

    /// <summary>An honest node may show a checkpoint that is some seconds older than the last one.</summary>
    [Fact]
    public void FindChanged_LogWithoutAnEventOfTheLastMinute_IsNone()
    {
        HistoryEvidence older = Shown();
        _honest.Add(AuditKind.Charged, TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds());

        Assert.Empty(older.FindChanged(Shown().Remember(null)));
    }

    [Fact]
    public void Remember_NodeDidNotAnswer_KeepsWhatItShowedBefore()
    {
        HistoryEvidence kept = new HistoryEvidence(Set, [_invented.Show(User)]).Remember(Shown().Remember(null));
        _honest.HideEvents();
        _honest.Add(AuditKind.Activated);

        Assert.Equal(_honest.Id, Assert.Single(Shown().FindChanged(HistoryEvidence.Parse(kept.ToJson()))));
    }

    private HistoryEvidence Shown() => new(Set, [_honest.Show(User)]);

    public void Dispose()
    {
        _honest.Dispose();
        _invented.Dispose();
    }
}
