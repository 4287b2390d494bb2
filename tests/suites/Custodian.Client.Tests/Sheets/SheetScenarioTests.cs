using System.Collections.Immutable;
using System.Text.Json.Nodes;
using Custodian.Client.Sheets;
using Custodian.Vault.Protocol;
using Custodian.Vault.Sheets;
using Google.Protobuf;
using Wire = Custodian.Protocol.Wire;

namespace Custodian.Client.Tests.Sheets;

/// <summary>The scenarios of sheet-rules-v1.json, which the SDK for browsers runs too. vectors/README.md has their format.</summary>
public sealed class SheetScenarioTests
{
    private static readonly JsonNode File = JsonNode.Parse(
        System.IO.File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "vectors", "sheet-rules-v1.json"))
    )!;

    private static readonly Dictionary<string, Header> Headers = File["sheets"]!
        .AsObject()
        .ToDictionary(s => s.Key, s => HeaderOf(s.Value!));

    [Fact]
    public void OwnerView_EachScenario_GivesWhatItExpects() => Assert.All(File["owner"]!.AsArray(), scenario =>
        {
            CustodianSet set = SetOf(scenario!);
            OwnerView view = new(set, Answering(scenario!).ToDictionary(n => n.Node, n => OwnersAnswer(set, n.Node, n.Reports)));
            JsonNode expect = scenario!["expect"]!;
            Assert.Equal(
                expect["sheets"]!.AsArray().Select(sheet => Expected(sheet!)),
                view.Summarise(sheet => SheetKeys.IsKeptIn(KeyOf("own"), sheet), KeyOf("own")).Select(Listed)
            );
            Assert.Equal((int?)expect["free_number"], view.FreeNumber);
            Assert.Equal((bool)expect["voids_pass"]!, view.VoidsPass(Headers["S"].SetId, Headers["S"].RecordId));
            Assert.False(view.VoidsPass(SetId.Parse("other-set.sheet-1"), Headers["S"].RecordId));
        });

    [Fact]
    public void WithoutPass_EachScenario_NamesWhatItExpects() => Assert.All(File["without_pass"]!.AsArray(), scenario =>
        {
            CustodianSet set = SetOf(scenario!);
            OwnerView view = new(set, Answering(scenario!).ToDictionary(n => n.Node, n => OwnersAnswer(set, n.Node, n.Reports)));
            SheetOverview seen = new(
                view,
                view.Summarise(sheet => SheetKeys.IsKeptIn(KeyOf("own"), sheet), KeyOf("own")),
                CustodyException.NoNodes
            );
            IEnumerable<Header> Named(string member) => scenario![member]!.AsArray().Select(name => Headers[(string)name!]);

            var lacking = PassRule.WithoutPass([.. Named("passes").Select(PassOf)], seen);

            Assert.Equal(Named("expect").Select(header => header.RecordId), lacking.Select(sheet => sheet.Record));
        });

    [Fact]
    public void DeletedInEffect_EachScenario_NamesWhatItExpects() => Assert.All(File["deleted_in_effect"]!.AsArray(), scenario =>
        {
            CustodianSet set = SetOf(scenario!);
            OwnerView view = new(set, Answering(scenario!).ToDictionary(n => n.Node, n => OwnersAnswer(set, n.Node, n.Reports)));

            SheetSummary[] sheets = view.Summarise(_ => null);

            Assert.Equal(SheetState.Waiting, Assert.Single(sheets).State);
            Assert.Equal(
                scenario!["expect"]!.AsArray().Select(name => Headers[(string)name!].RecordId),
                sheets.Where(sheet => sheet.IsDeletedInEffect).Select(sheet => sheet.Record)
            );
        });

    [Theory]
    [InlineData("S", false)]
    [InlineData(null, false)]
    [InlineData("another", true)]
    public void VoidsPass_WhereEveryNodeHasAHeaderThatCannotBeRead_OnlyIfTheyNameAnotherRecord(string? named, bool voids)
    {
        CustodianSet set = SetOf(new JsonObject());
        Header sheet = Headers["S"];
        byte[] record = named switch
        {
            null => [],
            "S" => sheet.RecordId.ToArray(),
            _ => Draws.Bytes(named, RecordId.Size),
        };
        Wire.DescribeResponse account = new()
        {
            SetId = sheet.SetId.Value,
            Records =
            {
                new Wire.RecordStatus
                {
                    Header = ByteString.CopyFrom([0xff]),
                    State = Wire.RecordState.Active,
                    RecordId = ByteString.CopyFrom(record),
                },
                new Wire.RecordStatus
                {
                    State = Wire.RecordState.Destroyed,
                    RecordId = ByteString.CopyFrom(sheet.RecordId.ToArray()),
                    Sheet = new() { Commitment = ByteString.CopyFrom(sheet.Commitment.Span) },
                },
            },
        };
        NodeSheets Answer(NodeId node) =>
            new([SheetAnswerCheck.Read(account, node, set.MinThreshold, sheet.AccountId)], TimeSpan.FromDays(1));

        OwnerView view = new(set, set.Nodes.ToDictionary(node => node.Id, node => Answer(node.Id)));

        Assert.Equal(voids, view.VoidsPass(sheet.SetId, sheet.RecordId));
    }

    [Fact]
    public void HolderView_EachScenario_GivesWhatItExpects() => Assert.All(File["holder"]!.AsArray(), scenario =>
        {
            CustodianSet set = SetOf(scenario!).Named(Headers["S"].SetId);
            using SigningKey claim = ClaimKeyOf("own");
            var answers = Answering(scenario!)
                .ToImmutableDictionary(
                    n => n.Node,
                    n => SheetAnswerCheck.ReadForHolder(Account(n.Node, set.Id, n.Reports), n.Node, set, claim).Shown!.Value
                );
            AccountId? login = (string?)scenario!["login"] is { } user ? AccountOf(set.Id, user) : null;
            Assert.Equal(scenario["expect"]!.ToJsonString(), Standing(new HolderView(set, answers, [], login)).ToJsonString());
        });

    private static ListedPass PassOf(Header sheet) =>
        new(default, new SheetPass(default!, default, sheet.SetId, sheet.RecordId, sheet.Sheet!.PassPublicKey, 0));

    private static JsonObject Standing(HolderView view)
    {
        if (view.Find() is not { } sheet)
        {
            return new()
            {
                ["absent"] = view.ExplainAbsence() switch
                {
                    SheetDeletedException => "deleted",
                    SheetWornOutException => "worn_out",
                    UnknownSheetException => "unknown",
                    TooFewNodesException => "too_few_nodes",
                    var other => other.Message,
                },
            };
        }

        JsonObject standing = new() { ["state"] = NameOf(sheet.State) };
        if ((sheet.Opens ?? sheet.Closes) is { } until)
        {
            standing["until"] = until.ToUnixTimeMilliseconds();
        }

        (standing["claims"], standing["evaluates"]) = (string.Concat(sheet.ToClaim), sheet.CanOpen ? string.Concat(sheet.Willing) : "");
        standing["margin"] = sheet.Margin;
        return standing;
    }

    private static string Expected(JsonNode sheet) =>
        Text(File["usual_listed"]!.AsObject().Concat(sheet.AsObject()).GroupBy(member => member.Key, (_, same) => same.Last()));

    private static string Listed(SheetSummary sheet) =>
        Text(
            new JsonObject
            {
                ["sheet"] = Headers.First(h => sheet.Header?.IsSameAs(h.Value) ?? h.Value.RecordId == sheet.Record).Key,
                ["state"] = NameOf(sheet.State),
                ["at"] = string.Concat(sheet.AtNodes.Keys.Order()),
                ["claimed"] = sheet.Claimed?.ToUnixTimeMilliseconds(),
                ["until"] = (sheet.Opens ?? sheet.Closes)?.ToUnixTimeMilliseconds(),
                ["by_token"] = sheet.OpenedByHolder?.ToUnixTimeMilliseconds(),
                ["by_login"] = sheet.OpenedByLogin?.ToUnixTimeMilliseconds(),
                ["missing"] = string.Concat(sheet.MissingAt),
                ["silent"] = string.Concat(sheet.Silent),
                ["disagree"] = sheet.NodesDisagree,
                ["cannot_be_held"] = sheet.CannotBeHeld,
                ["should_be_replaced"] = sheet.ShouldBeReplaced,
                ["margin"] = sheet.Margin,
                ["stopped_in_effect"] = sheet.IsStoppedInEffect,
                ["successor"] = sheet.Successor,
                ["holds_key"] = sheet.HoldsKey,
                ["deserves_pass"] = sheet.DeservesPass,
                ["unfinished"] = sheet.HoldsKey == true && OwnerView.IsUnfinished(sheet, UnixTime.FromMs((long)File["now"]!)),
            }
        );

    private static string Text(IEnumerable<KeyValuePair<string, JsonNode?>> members) =>
        string.Join(' ', members.Select(member => $"{member.Key}={member.Value}").Order(StringComparer.Ordinal));

    private static string NameOf(SheetState state) => state.ToString().ToLowerInvariant();

    /// <summary>The nodes that are not silent.</summary>
    private static IEnumerable<(NodeId Node, JsonArray Reports)> Answering(JsonNode scenario) =>
        scenario["shown"]!.AsObject().Where(node => node.Value is not null).Select(node => (NodeId.Parse(node.Key), node.Value!.AsArray()));

    private static NodeSheets OwnersAnswer(CustodianSet set, NodeId node, JsonArray reports)
    {
        Wire.SheetsResponse response = new()
        {
            Accounts = { reports.GroupBy(report => Headers[(string)report!["sheet"]!].SetId, (name, same) => Account(node, name, same)) },
        };
        Assert.Null(SheetAnswerCheck.WhyFaulty(response, node, set.Id));
        var accounts = response.Accounts.Select(a =>
            SheetAnswerCheck.Read(a, node, set.MinThreshold, AccountOf(SetId.Parse(a.SetId), "owner"))
        );
        return new NodeSheets([.. accounts], TimeSpan.FromDays(1));
    }

    private static Wire.DescribeResponse Account(NodeId node, SetId name, IEnumerable<JsonNode?> reports) =>
        new()
        {
            NodeId = node.Value,
            SetId = name.Value,
            Records = { reports.Select(report => Status(report!)) },
        };

    private static Wire.RecordStatus Status(JsonNode report)
    {
        Header header = Headers[(string)report["sheet"]!];
        bool isLive = Enum.TryParse((string)report["state"]!, ignoreCase: true, out Wire.SheetState state);
        return new Wire.RecordStatus
        {
            Header = isLive ? ByteString.CopyFrom(header.Bytes.Span) : ByteString.Empty,
            State = isLive ? Wire.RecordState.Active : Wire.RecordState.Destroyed,
            RecordId = ByteString.CopyFrom(header.RecordId.ToArray()),
            Sheet = new Wire.SheetStatus
            {
                State = state,
                ClaimedUnixMs = (long?)report["claimed"] ?? 0,
                UntilUnixMs = (long?)report["until"] ?? 0,
                TokenEvaluatedUnixMs = (long?)report["by_token"] ?? 0,
                LoginEvaluatedUnixMs = (long?)report["by_login"] ?? 0,
                Commitment = isLive ? ByteString.Empty : ByteString.CopyFrom(header.Commitment.Span),
            },
        };
    }

    private static CustodianSet SetOf(JsonNode scenario)
    {
        JsonNode set = scenario["set"] ?? File["usual_set"]!;
        string gone = (string?)set["gone"] ?? "";
        IEnumerable<CustodianNode> nodes = $"{set["nodes"]}{gone}".Select(node => new CustodianNode
        {
            Id = NodeId.Parse($"{node}"),
            Region = $"region-{node}",
            Operator = $"operator-{node}",
            Address = new Uri($"https://{node}.{(gone.Contains(node, StringComparison.Ordinal) ? "invalid" : "test")}"),
            Pins = [Convert.ToBase64String(Draws.Bytes($"pin of {node}", 32))],
            Retired = $"{set["retired"]}{gone}".Contains(node, StringComparison.Ordinal),
        });
        return CustodianSet.Create(
            ScriptedSet.Id,
            (int)set["threshold"]!,
            nodes,
            new CustodianSetOptions { MinThreshold = (int)set["min_threshold"]! }
        );
    }

    private static AccountId AccountOf(SetId name, string user) => AccountId.Derive(name, TestTokens.Issuer, user);

    private static byte[] KeyOf(string name) => Draws.Bytes($"{name} key", 32);

    private static SigningKey ClaimKeyOf(string name) => SigningKey.Create([1, .. Draws.Bytes($"{name} code", 31)]);

    private static Header HeaderOf(JsonNode sheet)
    {
        SetId name = ScriptedSet.Id.Sheet((int)sheet["number"]!)!.Value;
        RecordId record = RecordId.Read(Draws.Bytes((string)sheet["record"]!, RecordId.Size));
        using SecretBytes recoveryKey = SheetKeys.RecoveryKey(KeyOf((string)sheet["key"]!), record);
        using RecordKeys keys = RecordKeys.Derive(recoveryKey.Span, record);
        using SigningKey claim = ClaimKeyOf((string)sheet["code"]!);
        var kind = Enum.Parse<Wire.SheetKind>((string)sheet["kind"]!, ignoreCase: true);
        TimeSpan wait = (int?)sheet["wait_s"] is { } seconds ? TimeSpan.FromSeconds(seconds) : SheetSteps.Week;
        byte[] salt = (string?)sheet["label"] is { } label
            ? SheetLabels.SaltWith(label, KeyOf((string)sheet["key"]!), record)
            : new byte[Limits.NewSaltSize];
        return Header.Create(
            new HeaderFields
            {
                SetId = name,
                AccountId = AccountOf(name, "owner"),
                RecordId = record,
                Generation = 1,
                CreatedUnixMs = (long)sheet["created"]!,
                Threshold = (int)sheet["threshold"]!,
                MaxAttempts = Limits.MaxAttempts,
                Participants =
                [
                    .. ((string)sheet["participants"]!).Select((node, i) => new HeaderParticipant(NodeId.Parse($"{node}"), (byte)(i + 1))),
                ],
                Kdf = new StretchParameters([.. salt], (int)sheet["memory_kib"]!, 1, 1),
                Commitment = keys.Commitment.ToArray(),
                OwnerPublicKey = keys.Owner.PublicKey.ToArray(),
                ConfirmPublicKey = keys.Confirm.PublicKey.ToArray(),
                EnvelopeDigest = new byte[Limits.WordSize],
                Sheet = new SheetFields(claim.PublicKey.ToArray(), claim.PublicKey.ToArray(), wait, kind),
            }
        );
    }
}
