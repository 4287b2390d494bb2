using System.Collections.Immutable;
using Custodian.Node.Keys;
using Custodian.Node.Verify;

namespace Custodian.Node.Tests.Keys;

/// <summary>The rules for destroying a version of a key. The node has two versions of each key.</summary>
public sealed class KeyRetirementTests
{
    private const long RotatedMs = 1_790_000_000_000;
    private const long LongAfterMs = RotatedMs + (60 * 60 * 1000);

    private static readonly TokenKey[] Keys =
    [
        .. Enum.GetValues<KeyPurpose>().SelectMany(p => (TokenKey[])[new(p, 1, $"{(int)p}1"), new(p, 2, $"{(int)p}2")]),
    ];

    [Theory]
    [InlineData(KeyPurpose.Seal)]
    [InlineData(KeyPurpose.Wrap)]
    [InlineData(KeyPurpose.Audit)]
    public void Obstacles_NothingNeedsTheKey_AreNone(KeyPurpose purpose)
    {
        Assert.Empty(KeyRetirement.Obstacles(Report(Use(2, 2, 7)), purpose, 1));
        Assert.StartsWith("it is the newest", KeyRetirement.Obstacles(Report(Use(1, 1, 0)), purpose, 2).First(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(KeyPurpose.Seal, 1U, 2U)]
    [InlineData(KeyPurpose.Wrap, 2U, 1U)]
    public void Obstacles_RecordsUnderTheKey_AreCounted(KeyPurpose purpose, uint seal, uint wrap) =>
        AssertOnly(purpose, "7 records are under it", Report(Use(seal, wrap, 7)));

    [Fact]
    public void Obstacles_NodesSecretsUnderTheKey_IsOneForTheSealKey() =>
        AssertOnly(KeyPurpose.Seal, "the node's own secrets", Report(Use(2, 2, 1) with { Secrets = new BlobVersions(1, null) }));

    [Theory]
    [InlineData(0, 1)]
    [InlineData((16 * 60 * 1000) - 1, 1)]
    [InlineData(16 * 60 * 1000, 0)]
    public void Obstacles_ClientsMayHoldPreparedKeys_WaitsForThem(long afterMs, int expected)
    {
        KeyReport report = Report(Use(2, 2, 0)) with { AsOfMs = RotatedMs + afterMs };
        string[] seal = [.. KeyRetirement.Obstacles(report, KeyPurpose.Seal, 1)];
        string[] wrap = [.. KeyRetirement.Obstacles(report, KeyPurpose.Wrap, 1)];

        Assert.Equal((expected, expected), (seal.Length, wrap.Length));
        Assert.All(seal.Concat(wrap), obstacle => Assert.Contains("until 2026-09-21T", obstacle, StringComparison.Ordinal));
        Assert.Empty(KeyRetirement.Obstacles(report, KeyPurpose.Audit, 1));
    }

    [Theory]
    [InlineData("", "", true)]
    [InlineData("a:2", "", true)]
    [InlineData("a b", "a b", false)]
    [InlineData("a b", "a:2 b:1", false)]
    [InlineData("a b", "a:2 b:3", true)]
    [InlineData("a b c", "a:2 b:3", true)]
    [InlineData("a b c d", "a:2 b:3", false)]
    [InlineData("a b", "x:2 y:2 a:2", false)]
    public void PeersObstacle_UntilAMajorityKnowsANewerKey_NamesTheOthers(string peers, string accepted, bool isFree)
    {
        NodeId[] nodes = [.. peers.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(peer => NodeId.Parse(peer.Split(':')[0]))];
        var versions = (peers.Contains(':', StringComparison.Ordinal) ? peers : accepted)
            .Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Select(pair => pair.Split(':'))
            .Where(pair => pair.Length == 2)
            .ToDictionary(pair => NodeId.Parse(pair[0]), pair => uint.Parse(pair[1], System.Globalization.CultureInfo.InvariantCulture));

        Assert.Equal(isFree, KeyRetirement.PeersObstacle(versions, nodes, version: 1) is null);
    }

    [Fact]
    public void PreparedUntil_CallsMayTakeLonger_IsLater() =>
        Assert.Equal(
            RotatedMs + (20 * 60 * 1000),
            KeyRetirement.PreparedUntilMs(Report(Use(2, 2, 0)) with { CallTime = TimeSpan.FromMinutes(5) }, KeyPurpose.Wrap)
        );

    [Fact]
    public void Obstacles_NoNodeUsesTheNewestYet_IsOne()
    {
        KeyUse unused = Use(2, 2, 0) with { FirstUseMs = ImmutableDictionary<(KeyPurpose, uint), long>.Empty };
        string obstacle = Assert.Single(KeyRetirement.Obstacles(Report(unused), KeyPurpose.Seal, 1));
        Assert.StartsWith("no serving node", obstacle, StringComparison.Ordinal);
    }

    /// <summary>An HSM process that does not see the newest key uses the one before. The counts may lack what it makes.</summary>
    [Theory]
    [InlineData(KeyPurpose.Seal)]
    [InlineData(KeyPurpose.Wrap)]
    public void Obstacles_NodeUsesAnOlderVersionAgain_IsOneUntilItUsesTheNewest(KeyPurpose purpose)
    {
        KeyUse use = Use(2, 2, 1);
        KeyReport again = Report(use with { FirstUseMs = use.FirstUseMs.Add((purpose, 1), RotatedMs + 1) });
        KeyReport before = Report(use with { FirstUseMs = use.FirstUseMs.Add((purpose, 1), RotatedMs) });

        AssertOnly(purpose, "since 2026-09-21T", again);
        Assert.Contains(
            $"does not see {TokenKeys.LabelOf(purpose, 2)}",
            KeyRetirement.Obstacles(again, purpose, 1).Single(),
            StringComparison.Ordinal
        );
        Assert.Empty(KeyRetirement.Obstacles(before, purpose, 1));
    }

    [Theory]
    [InlineData(59_999, 1)]
    [InlineData(60_000, 0)]
    public void Obstacles_RecordsWereResealedJustNow_WaitsForCallsWithFormerData(long agoMs, int expected) =>
        Assert.Equal(
            expected,
            KeyRetirement.Obstacles(Report(Use(2, 2, 1)) with { LastResealMs = LongAfterMs - agoMs }, KeyPurpose.Seal, 1).Count()
        );

    [Theory]
    [InlineData(KeyPurpose.Seal)]
    [InlineData(KeyPurpose.Wrap)]
    [InlineData(KeyPurpose.Audit)]
    public void Obstacles_ReplicasThatLagOrHaveNotReported_AreNamed(KeyPurpose purpose)
    {
        KeyVersions newest = new(2, 2, 2);
        KeyReport report = Report(Use(2, 2, 1)) with
        {
            Replicas = [new("a", newest, newest), new("b", new(1, 1, 1), newest), new("c", null, null)],
        };

        Assert.Equal(["replica b", "replica c"], KeyRetirement.Obstacles(report, purpose, 1).Select(obstacle => obstacle[..9]));
    }

    [Fact]
    public void Obstacles_RecordsThatNameNoKey_IsOne() =>
        Assert.StartsWith(
            "3 records do not say",
            Assert.Single(KeyRetirement.Obstacles(Report(Use(2, 2, 1) with { Unreadable = 3 }), KeyPurpose.Seal, 1)),
            StringComparison.Ordinal
        );

    [Fact]
    public void Obstacles_NodeCanUseNoNewKey_IsTheOnlyOne()
    {
        KeyReport report = Report(Use(1, 1, 7));
        Assert.Equal(
            ["because"],
            KeyRetirement.Obstacles(report with { Status = report.Status with { Refusal = "because" } }, KeyPurpose.Seal, 1)
        );
    }

    [Theory]
    [InlineData("slot", FindingAdvice.Stray, true)]
    [InlineData("body", FindingAdvice.Stray, true)]
    [InlineData("audit", FindingAdvice.Audit, true)]
    [InlineData("key", FindingAdvice.Key, true)]
    [InlineData("key", FindingAdvice.KeyList, false)]
    [InlineData("slot", FindingAdvice.File, false)]
    [InlineData("audit", FindingAdvice.File, false)]
    [InlineData("record", FindingAdvice.Stray, false)]
    [InlineData("record", FindingAdvice.Account, false)]
    [InlineData("account", FindingAdvice.Account, false)]
    [InlineData("file", FindingAdvice.File, false)]
    [InlineData("schema", FindingAdvice.Schema, false)]
    public void Findings_ThatHideNoRecord_AllowRetiringOtherKeys(string part, string next, bool isKnown)
    {
        var report = new VerificationReport();
        report.Add(new Finding(part, null, "custodian/wrap/1", "it is not as it was", next));

        Assert.Equal(isKnown, report.AreCountsReliableFor("custodian/wrap/2"));
        Assert.False(report.AreCountsReliableFor("custodian/wrap/1"));
    }

    [Fact]
    public void Findings_MoreThanAreListed_AllowRetiringNothing()
    {
        var report = new VerificationReport();
        for (int i = 0; i <= VerificationReport.MostListed; i++)
        {
            Assert.True(report.AreCountsReliableFor("custodian/wrap/1"));
            report.Add(new Finding("slot", null, $"slot {i}", "it is not as it was", FindingAdvice.Stray));
        }

        Assert.False(report.AreCountsReliableFor("custodian/wrap/1"));
    }

    /// <summary>That version 1 of this purpose has one obstacle, and of the other purpose none.</summary>
    private static void AssertOnly(KeyPurpose purpose, string obstacle, KeyReport report)
    {
        Assert.StartsWith(obstacle, Assert.Single(KeyRetirement.Obstacles(report, purpose, 1)), StringComparison.Ordinal);
        Assert.Empty(KeyRetirement.Obstacles(report, purpose == KeyPurpose.Seal ? KeyPurpose.Wrap : KeyPurpose.Seal, 1));
    }

    private static KeyReport Report(KeyUse use) =>
        new(
            new KeyStatus(KeyList.Of(Keys), new KeyInventory(Keys, [.. Keys.Where(key => key.Version == 2)]), null),
            use,
            LastResealMs: null,
            AsOfMs: LongAfterMs,
            TimeSpan.FromMinutes(1)
        );

    private static KeyUse Use(uint seal, uint wrap, long count) =>
        new(
            new Dictionary<BlobVersions, long> { [new BlobVersions(seal, wrap)] = count },
            Unreadable: 0,
            new BlobVersions(2, null),
            Enum.GetValues<KeyPurpose>().ToImmutableDictionary(p => (p, 2U), _ => RotatedMs)
        );
}
