using Custodian.Client.Enrolment;
using Custodian.Client.Operations;
using Custodian.Client.Recovery;
using Custodian.Client.Sheets;
using Wire = Custodian.Protocol.Wire;

namespace Custodian.Client.Tests.Sheets;

/// <summary>The steps that most tests of recovery sheets share.</summary>
internal static class SheetSteps
{
    internal static TimeSpan Week { get; } = TimeSpan.FromDays(7);

    internal static byte[] OtherKey { get; } = Draws.Bytes("another key of a sheet", 32);

    internal static SheetOptions Options(SheetKind kind = SheetKind.Trusted) =>
        new()
        {
            Kind = kind,
            Wait = Week,
            KeyIsRandom = true,
        };

    /// <summary>Two of three nodes: enough for most tests, and cheaper.</summary>
    internal static Task<ScriptedSet> ThreeNodesAsync() => ScriptedSet.StartAsync(3, 2);

    internal static Task<SheetDraft> BeginAsync(this CustodianClient client) => client.BeginSheetAsync(ScriptedSet.Key, Options());

    internal static Task<SheetSummary> FinishAsync(this SheetDraft draft) => draft.FinishAsync(draft.Code.ToGroups().AsSpan()[^4..]);

    /// <summary>Makes a sheet, and gives its code.</summary>
    internal static async Task<string> MakeAsync(this CustodianClient client, SheetKind kind = SheetKind.Trusted, byte[]? key = null)
    {
        await using SheetDraft draft = await client.BeginSheetAsync(key ?? ScriptedSet.Key, Options(kind));
        await draft.FinishAsync();
        return draft.Code.ToGroups();
    }

    internal static async Task<SheetSummary> OnlySheetAsync(this CustodianClient client) =>
        Assert.Single((await client.SheetsAsync(ScriptedSet.Key)).Sheets);

    /// <summary>A holder on a new device, who is logged in as this user or not at all.</summary>
    internal static SheetHolder NewHolder(
        this ScriptedSet set,
        string code,
        string? user = null,
        Action<CustodianClientOptions>? configure = null,
        CustodianSet? custodians = null
    )
    {
        CustodianClientOptions options = new CustodianClientOptions { LoggerFactory = set.Logs }.BePatient();
        options.Token = user is null ? null : (node, _) => ValueTask.FromResult(TestTokens.For(node.Value, user));
        configure?.Invoke(options);
        using SheetCode parsed = SheetCode.Parse(code);
        return new SheetHolder(custodians ?? set.Custodians(), parsed, options);
    }

    internal static void LetTimePass(this ScriptedSet set, TimeSpan time)
    {
        foreach (ScriptedNode node in set.Nodes)
        {
            node.Store.LetTimePass(time);
        }
    }

    internal static int[] Counts(this ScriptedSet set, string method) => [.. set.Nodes.Select(node => node.Script.Count(method))];

    /// <summary>Makes these nodes refuse calls of a method, as nodes whose disk has failed.</summary>
    internal static void Break(this ScriptedSet set, string method, params int[] nodes) =>
        Array.ForEach(nodes, node => set[node].Script.Refuse(RefusedCall.Because(RefusalReason.StorageUnavailable), method));

    internal static async Task AssertOpensAsync(this SheetHolder holder)
    {
        using OpenedSheet opened = await holder.OpenAsync();
        Assert.True(opened.PrivateKey.FixedTimeEquals(ScriptedSet.Key));
    }

    /// <summary>The calls of the set's user, below the SDK's flows.</summary>
    internal static async Task<Operation> CallsAsync(this ScriptedSet set, ClientCore core, int number = 1)
    {
        Operation login = new(core, new GuardedProgress(null, core.Log));
        await login.NameUserAsync(CancellationToken.None);
        return login.Under(set.Custodians().Id.Sheet(number)!.Value);
    }

    internal static ClientCore NewCore(this ScriptedSet set) => new(set.Custodians(), TestCustodians.OptionsFor(set.Subject));

    /// <summary>Deposits a sheet that no SDK would make, at all nodes. Gives the first node's outcome.</summary>
    /// <param name="set">The nodes.</param>
    /// <param name="code">Its code.</param>
    /// <param name="edit">Changes its header.</param>
    /// <param name="subject">The subject in its payload; null for the true one.</param>
    internal static async Task<NodeOutcome> DepositAsync(
        this ScriptedSet set,
        SheetCode code,
        Func<HeaderFields, HeaderFields> edit,
        string? subject = null
    )
    {
        await using ClientCore core = set.NewCore();
        Operation calls = await set.CallsAsync(core, code.Number);
        using SheetKeys keys = new(code, ScriptedSet.Id);
        HeaderFields plan = edit(
            new HeaderFields
            {
                SetId = calls.Set.Id,
                AccountId = calls.Account,
                RecordId = RecordId.Draw(),
                Generation = 1,
                CreatedUnixMs = 0,
                Threshold = set.Threshold,
                MaxAttempts = Limits.MaxAttempts,
                Participants = [.. set.Nodes.Select((node, i) => new HeaderParticipant(node.Id, (byte)(i + 1)))],
                Kdf = SheetAnswerCheck.Cost.WithSalt(new byte[Limits.NewSaltSize]),
                Sheet = new SheetFields(keys.Claim.PublicKey.ToArray(), keys.Claim.PublicKey.ToArray(), Week, Wire.SheetKind.Drawer),
            }
        );
        using EnvelopePayload payload = new(OtherKey, "", "", []) { Issuer = TestTokens.Issuer, Subject = subject ?? set.Subject };
        using NewRecord record = NewRecord.Create(plan, payload.Serialize());
        using SecretBytes stretched = await RecoveryFlow.StretchAsync(calls, keys.Secret, plan.Kdf, CancellationToken.None);
        NodeOutcome[] outcomes = await Task.WhenAll(
            set.Nodes.Select(async node =>
            {
                using PreparedNode prepared = (
                    await PreparedNode.PrepareAsync(calls, plan.RecordId, node.Id, stretched, CancellationToken.None)
                ).Value!;
                Wire.DepositRequest request = Deposits.RequestFor(calls, record, prepared);
                byte[] body = SignatureBody.Deposit(record.Header.Hash.Span, request.MaskedShare.Span);
                request.ClaimSignature = calls.Sign(keys.Claim, SignaturePurpose.Sheet, node.Id, plan.RecordId, body);
                return (await calls.DepositAsync(node.Id, request, CancellationToken.None)).Outcome;
            })
        );
        return outcomes[0];
    }
}
