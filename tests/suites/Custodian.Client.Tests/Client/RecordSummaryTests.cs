namespace Custodian.Client.Tests.Client;

/// <summary>Tests how apps compare and log record summaries.</summary>
public sealed class RecordSummaryTests
{
    private static readonly RecordId s_id = RecordId.Read(Draws.Bytes("record", RecordId.Size));

    [Fact]
    public void Equals_SameFieldsReadTwice_IsTrue()
    {
        Assert.Equal(Of("node-1", "node-2"), Of("node-1", "node-2"));
        Assert.Equal(Of("node-1", "node-2").GetHashCode(), Of("node-1", "node-2").GetHashCode());
    }

    [Fact]
    public void Equals_AnotherNodeOrGeneration_IsFalse()
    {
        Assert.NotEqual(Of("node-1", "node-2"), Of("node-1", "node-3"));
        Assert.NotEqual(Of("node-1"), Of("node-1") with { Generation = 2 });
    }

    [Fact]
    public void ToString_NamesTheNodes() =>
        Assert.Equal(
            $"RecordSummary {{ Id = {s_id}, Generation = 1, Created = 1970-01-01 00:00:00Z, Threshold = 2, MaxAttempts = 10, "
                + "Participants = [node-1, node-2] }",
            Of("node-1", "node-2").ToString()
        );

    [Fact]
    public void WithoutParticipants_ComparesAndPrints()
    {
        RecordSummary none = Of() with { Participants = default };

        Assert.Equal(Of(), none);
        Assert.EndsWith("Participants = [] }", none.ToString(), StringComparison.Ordinal);
    }

    private static RecordSummary Of(params string[] nodes) =>
        new(s_id, 1, DateTimeOffset.UnixEpoch, 2, 10, [.. nodes.Select(NodeId.Parse)]);
}
