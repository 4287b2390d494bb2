using System.Text.Json;
using Custodian.Client.Enrolment;
using Custodian.Client.Tests.Cli;
using Custodian.Vault;
using Google.Protobuf;
using Wire = Custodian.Protocol.Wire;

namespace Custodian.Client.Tests;

/// <summary>A newer record whose shares are right and whose envelope cannot be read, as another client may make one.</summary>
[Trait("Stage", "client")]
public sealed class DamagedRecordTests
{
    private static readonly int[] All = [0, 1, 2, 3, 4];

    [Theory]
    [InlineData("Activate", Wire.RecordState.Pending)]
    [InlineData("Retire", Wire.RecordState.Active)]
    internal async Task Recover_NewerRecordCannotBeRead_GivesTheOlderKeyAndKeepsItsRecord(string lost, Wire.RecordState state)
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        set.ExpectedWarnings.Add("Attempts at record");
        await EnrolAndDamageAsync(set, lost, "secret");
        CustodianClient client = set.NewClient();

        for (int i = 0; i < 2; i++)
        {
            using RecoverResult recovered = await client.RecoverAsync("secret");
            Assert.Empty((await recovered.Settlement).Retired);
            Assert.True(recovered.PrivateKey.FixedTimeEquals(ScriptedSet.Key));
            Assert.All(All, n => Assert.Equal(state, set.At(n).Records.Single(r => r.Header.Generation == 2).State));
        }

        using RecoverResult chosen = await client.RecoverAsync("secret");
        Assert.True(chosen.HasUnreadableRecord);
        await Assert.ThrowsAsync<DamagedRecordException>(() => client.ChangeSecretAsync("secret", "newest"));
        await Assert.ThrowsAsync<DamagedRecordException>(() => client.RecoverAndRenewAsync("secret"));
        using EnrollResult repaired = await client.ReplaceAsync(chosen, ScriptedSet.Key, "secret");

        Assert.True(repaired.IsComplete);
        Assert.All(All, n => Assert.Equal(3UL, Assert.Single(set.At(n).Records).Header.Generation));
    }

    /// <summary>
    /// A later version may have made the unreadable record. "Run custody change-secret again" would then destroy the newer key.
    /// </summary>
    [Theory]
    [InlineData("secret\n", "renew")]
    [InlineData("secret\nnewest\n", "change-secret")]
    public async Task Command_NewerRecordCannotBeRead_SaysToUpdateFirst(string input, string command)
    {
        await using CustodyAtNodes custody = await CustodyAtNodes.StartAsync();
        custody.Set.ExpectedWarnings.Add("Attempts at record");
        await EnrolAndDamageAsync(custody.Set, "Retire", "secret");

        (int checkedStatus, JsonElement check) = await custody.RunAsync("secret\n", "check");
        (int changedStatus, JsonElement change) = await custody.RunAsync(input, command);

        Assert.Equal((ExitCode.Done, ExitCode.Conflict), (checkedStatus, changedStatus));
        string[] warnings = [.. check.GetProperty("warnings").EnumerateArray().Select(warning => warning.GetString()!)];
        Assert.Contains("a key that this version of custody cannot read", warnings[0], StringComparison.Ordinal);
        Assert.All(warnings, warning => Assert.Contains("update custody", warning, StringComparison.Ordinal));
        Assert.All(warnings, warning => Assert.DoesNotContain("change-secret", warning, StringComparison.Ordinal));
        Assert.StartsWith("update custody", change.GetProperty("hint").GetString(), StringComparison.Ordinal);
        Assert.All(All, n => Assert.Equal(2, custody.Set.At(n).Records.Length));
    }

    [Fact]
    public async Task AccountChangeSecret_NewerRecordCannotBeRead_KeepsBothRecords()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        set.ExpectedWarnings.Add("Attempts at record");
        await EnrolAndDamageAsync(set, "Retire", "secret");
        await using CustodianAccount account = new(new UserServers { Custodians = set.NewClient() });
        await using UnlockedAccount unlocked = await account.UnlockAsync("secret");

        var refused = await Assert.ThrowsAsync<SeveralKeysException>(() => unlocked.ChangeSecretAsync("four words make sense"));

        Assert.Equal(LeftoverReason.Unreadable, Assert.Single(refused.Leftovers).Reason);
        Assert.All(All, n => Assert.Equal(2, set.At(n).Records.Length));
    }

    [Fact]
    public async Task Recover_OnlyTheDamagedRecordHasTheSecret_FailsAndKeepsTheOther()
    {
        await using ScriptedSet set = await ScriptedSet.StartAsync();
        set.ExpectedWarnings.Add("Attempts at record");
        await EnrolAndDamageAsync(set, "Retire", "new");

        // One node shows its records only when the others have got their attempts back.
        TaskCompletionSource givenBack = new(TaskCreationOptions.RunContinuationsAsynchronously);
        set[4].Script.Before = (method, _) => method == "Describe" ? givenBack.Task : Task.CompletedTask;

        // A program may end at once, so the attempts must have been given back by then.
        int confirmed = set.Nodes.Sum(n => n.Script.Count("Confirm"));
        using (CustodianClient client = set.NewClient())
        {
            Task recovering = client.RecoverAsync("new");
            await Eventually.HoldsAsync(() => set.Nodes.Sum(n => n.Script.Count("Confirm")) == confirmed + 4);
            givenBack.SetResult();
            await Assert.ThrowsAsync<DamagedRecordException>(() => recovering);
            Assert.Equal(confirmed + 5, set.Nodes.Sum(n => n.Script.Count("Confirm")));
        }

        Assert.Equal(["secret"], await set.WorkingSecretsAsync("secret"));
    }

    [Fact]
    public void Create_PayloadThatCannotBeRead_Throws()
    {
        HeaderFields plan = new()
        {
            SetId = ScriptedSet.Id,
            AccountId = AccountId.Derive(ScriptedSet.Id, "issuer", "subject"),
            RecordId = RecordId.Draw(),
            Generation = 1,
            Threshold = 1,
            MaxAttempts = 10,
            Participants = [new HeaderParticipant(NodeId.Parse("node-1"), 1)],
            Kdf = new StretchingCost(19456, 1, 1).WithSalt(new byte[Limits.NewSaltSize]),
            CreatedUnixMs = 0,
        };

        Assert.Throws<InvalidOperationException>(() => NewRecord.Create(plan, [0xff]));
    }

    /// <summary>A change of the key loses a step, and the envelope of its record is exchanged for one that does not open.</summary>
    private static async Task EnrolAndDamageAsync(ScriptedSet set, string lost, string newSecret)
    {
        using SecretBytes former = await set.EnrolAsync(ScriptedSet.Key, "secret");
        set.Refuse(RefusedCall.Because(RefusalReason.HsmUnavailable), lost);

        using EnrollResult changed = await set.NewClient().ReplaceAsync(former, DyingDevice.NewerKey, newSecret);
        set.Heal();
        set.OutwaitPending();
        using var owner = SigningKey.Create(changed.OwnerKey.Span);
        using var formerOwner = SigningKey.Create(former.Span);
        byte[] envelope = RandomNumberGenerator.GetBytes(Limits.MinEnvelopeSize);
        foreach (int n in All)
        {
            set.Put(n, Damaged(set.At(n).Records.Single(r => r.Header.Generation == 2), envelope, set[n].Id, owner, formerOwner));
        }
    }

    private static StoredRecord Damaged(StoredRecord record, byte[] envelope, NodeId node, SigningKey owner, SigningKey formerOwner)
    {
        Wire.RecordHeader edited = Wire.RecordHeader.Parser.ParseFrom(record.Header.Bytes.Span);
        edited.EnvelopeDigest = ByteString.CopyFrom(Envelope.Digest(envelope));
        Assert.True(Header.TryParse(edited.ToByteArray(), out Header? header, out FieldFault? fault), $"{fault}");
        byte[] deposit = SignatureBody.Deposit(header.Hash.Span, SoftwareHsm.MaskedShareOf(record.SealedPart).Span);
        byte[] replace = SignatureBody.Replace(header.Hash.Span);
        return record with
        {
            Header = header,
            Envelope = envelope,
            DepositSignature = Sign(owner, SignaturePurpose.Deposit, node, header, deposit),
            Replacement = record.Replacement! with { Signature = Sign(formerOwner, SignaturePurpose.Replace, node, header, replace) },
        };
    }

    private static byte[] Sign(SigningKey key, SignaturePurpose purpose, NodeId node, Header header, byte[] body) =>
        key.Sign(OwnerSignature.Message(purpose, node, header.AccountId, header.RecordId, body));
}
