using System.Text.Json;
using System.Text.Json.Nodes;
using Custodian.Vault;
using Custodian.Vault.Accounts;
using Custodian.Vault.NewKeys;

namespace Custodian.Client.Tests.NewKeys;

/// <summary>
/// Checks the rule of the walk against the scenarios that the SDK for browsers passes too, and for all that it can be shown.
/// </summary>
public sealed class WalkRuleTests
{
    private static readonly JsonNode Shared = JsonNode.Parse(
        File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "vectors", "new-key-v1.json"))
    )!;

    private static readonly RecordId Former = RecordId.Read(Draws.Bytes("former record", RecordId.Size));
    private static readonly bool[] Both = [false, true];
    private static readonly ReplacementTag[] Tags =
    [
        .. from vault in Both from made in Both select new ReplacementTag(Former, vault, made),
    ];

    public static TheoryData<string> Scenarios => [.. Shared["scenarios"]!.AsArray().Select(scenario => (string)scenario!["name"]!)];

    [Theory]
    [MemberData(nameof(Scenarios))]
    public void Decide_SharedScenario_GivesItsPlan(string name)
    {
        JsonNode scenario = Shared["scenarios"]!.AsArray().Single(one => (string)one!["name"]! == name)!;

        WalkPlan plan = WalkRule.Decide(Read(scenario));

        JsonObject decided = new()
        {
            ["obstacle"] = plan.Obstacle is { } obstacle ? Name(obstacle) : null,
            ["questions"] = new JsonArray([.. plan.Questions.Select(Name)]),
            ["steps"] = new JsonArray([.. plan.Steps.Select(Name)]),
        };
        Assert.Equal(scenario["expect"]!.ToJsonString(), decided.ToJsonString());
    }

    [Fact]
    public void MayDestroy_SharedCases_GiveTheirVerdict() =>
        Assert.All(Shared["destroying"]!.AsArray(), root =>
            Assert.Equal(
                (bool)root!["mayDestroy"]!,
                WalkRule.MayDestroy((bool)root["isSaved"]!, (bool)root["isMade"]!, (bool)root["opensVault"]!)
            )
        );

    [Fact]
    public void Parse_TagsOfReleasedClients_StayAsTheyAre() => Assert.All(Shared["marks"]!.AsArray(), shared =>
        {
            string text = (string)shared!["text"]!;
            ReplacementTag? tag = shared["mark"] is { } known
                ? ReadTag(known) with
                {
                    Former = RecordId.Read(Convert.FromHexString((string)known["former"]!)),
                }
                : null;
            Assert.Equal((tag, text), (ReplacementTag.Parse(text), tag?.ContentType ?? text));
        });

    [Fact]
    public void Parse_ATagOrAMutantOfIt_GivesTheSameTextOrNothing() => Assert.All(Tags, tag =>
        {
            string text = tag.ContentType;
            Assert.Equal(tag, ReplacementTag.Parse(text));
            IEnumerable<string> mutants =
                from i in Enumerable.Range(0, text.Length)
                from other in (string[])["", "0", "A", "g", "ü", "; "]
                from mutant in (string[])[text[..i] + other, text[..i] + other + text[(i + 1)..]]
                select mutant;
            Assert.All(mutants, mutant => Assert.Equal(mutant, ReplacementTag.Parse(mutant)?.ContentType ?? mutant));
        });

    [Fact]
    public void Steps_ForEveryFinding_RetireLastAndLoseNoKey() =>
        Assert.All(
            from tag in Tags.Append(null)
            from vault in Enum.GetValues<VaultFinding>()
            from older in Enum.GetValues<KeyMatch>()
            from isOwn in Both
            from isMade in Both
            select new KeyFindings(vault, older, tag) { IsOwnWalk = isOwn, IsMade = isMade },
            key =>
            {
                WalkPlan plan = WalkRule.Decide(
                    new(NewKeyGoal.Theft, RootHolder.Custodians, RootHolder.Custodians) { IsEveryNodeReady = true, Key = key }
                );
                bool goesOn = key is { Tag: not null, IsOwnWalk: true };
                bool isVaultMissing = goesOn && key is { Tag.HasVault: true, Vault: VaultFinding.None };
                Assert.Equal(key.Vault == VaultFinding.Closed || isVaultMissing, plan.Steps.IsEmpty);
                if (!plan.Steps.IsEmpty)
                {
                    bool isOnlyForVault = goesOn ? key.Tag is { HasVault: true, WasMade: true } : key is { IsMade: true, HasVault: true };
                    Assert.Equal(NewKeyStep.DestroyFormer, plan.Steps[^1]);
                    Assert.Equal(!goesOn, plan.Steps.Contains(NewKeyStep.Deposit));
                    Assert.Equal(key.HasVault, plan.Steps is [.., NewKeyStep.Settle, NewKeyStep.ReplaceKeys, _]);
                    Assert.True(
                        plan.Questions.Contains(WalkQuestion.RequireFormerKey) || (isOnlyForVault && key.OlderVault != KeyMatch.Opened)
                    );
                }
            }
        );

    [Fact]
    public void Unfinished_FewerThanThresholdShowTheFormerRecord_IsNoTag()
    {
        LeftoverRecord former = new()
        {
            Record = new RecordSummary(Former, 1, null, 3, 10, []),
            Reason = LeftoverReason.NotTried,
            IsNewer = false,
            IsHeld = true,
            CanBeRetired = true,
            Nodes = [],
        };

        Assert.Equal(Tags[0], ReplacementTag.Unfinished(Tags[0].ContentType, [former]));
        Assert.Null(ReplacementTag.Unfinished(Tags[0].ContentType, [former with { IsHeld = false }]));
    }

    private static JsonNode Name<T>(T value)
        where T : struct, Enum => JsonNamingPolicy.CamelCase.ConvertName(value.ToString());

    private static T Parse<T>(JsonNode? name)
        where T : struct, Enum => Enum.Parse<T>((string)name!, ignoreCase: true);

    private static ReplacementTag ReadTag(JsonNode tag) => new(Former, (bool)tag["hasVault"]!, (bool)tag["wasMade"]!);

    private static WalkFindings Read(JsonNode scenario)
    {
        return new(Parse<NewKeyGoal>(Found("goal")), Parse<RootHolder>(Found("holder")), Parse<RootHolder>(Found("newHolder")))
        {
            IsSharingEnded = (bool)Found("isSharingEnded")!,
            IsEveryNodeReady = (bool)Found("isEveryNodeReady")!,
            CanGetKey = (bool)Found("canGetKey")!,
            HasSeveralRecords = (bool)Found("hasSeveralRecords")!,
            CustodiansKeepKey = (bool)Found("custodiansKeepKey")!,
            IsServiceLocked = (bool)Found("isServiceLocked")!,
            Key = scenario["key"] is null
                ? null
                : new(Parse<VaultFinding>(Key("vault")), Parse<KeyMatch>(Key("olderVault")), Key("mark") is { } tag ? ReadTag(tag) : null)
                {
                    HasFormerKeys = (bool)Key("hasFormerKeys")!,
                    MayBeAbandoned = (bool)Key("mayBeAbandoned")!,
                    IsFromLevel = (bool)Key("isFromHolder")!,
                    IsMade = (bool)Key("isMade")!,
                    IsOwnWalk = (bool?)Key("isOwnWalk"),
                    HasOthers = (bool)Key("hasOthers")!,
                },
        };

        JsonNode? Found(string name) => scenario["found"]![name] ?? Shared["usual_found"]![name];

        JsonNode? Key(string name) => scenario["key"]![name] ?? Shared["usual_key"]![name];
    }
}
