using Custodian.Node.Keys;
using Custodian.Node.Verify;

namespace Custodian.Node.Tests.Keys;

/// <summary>
/// A key may be destroyed only if nothing is under it. These counts must be right, also if records and keys change meanwhile.
/// </summary>
public sealed class KeyUseTests : SealedNodeTests
{
    [Fact]
    public async Task Verify_RecordsUnderAMissingKey_AreCounted()
    {
        await _node.AddAsync(3);
        using NodeSecrets secrets = await NodeDatabase.OpenSecretsAsync(_node.Options, NodeDatabase.ReadIdentity(_node.Options), _node.Hsm);
        KeyInventory keys = await _node.Hsm.RefreshKeysAsync();
        KeyInventory without = keys with
        {
            Fit = [.. keys.Fit.Where(k => k.Purpose != KeyPurpose.Wrap), new TokenKey(KeyPurpose.Wrap, 9, "aa")],
        };
        VerificationReport gone = new(),
            unfit = new(),
            present = new();

        await CheckAsync(without, gone);
        await CheckAsync(without with { Unused = [new UnusedKey("custodian/wrap/1", "it was changed")] }, unfit);
        await CheckAsync(keys, present);

        Assert.Equal("the HSM's token lacks it, and 3 records are under it", Assert.Single(gone.Findings).What);
        Assert.Equal(
            "the token has it but the node cannot use it: it was changed, and 3 records are under it",
            Assert.Single(unfit.Findings).What
        );
        Assert.Empty(present.Findings);

        Task CheckAsync(KeyInventory token, VerificationReport report) =>
            KeyVersionCheck.RunAsync(_node.Options, secrets, () => ValueTask.FromResult(token), report);
    }

    [Fact]
    public async Task VerifyAndStatus_TokenHasAnotherKeyOfTheListedVersion_CountTheRecordsAsLost()
    {
        await _node.AddAsync(2);
        await _node.ListAsync(new TokenKey(KeyPurpose.Wrap, 1, "aa"), mayReseal: false);

        Assert.EndsWith("and 2 records are under it", Assert.Single(await _node.FindingsOfKeysAsync()).What, StringComparison.Ordinal);
        Assert.Equal([new LackingKey("custodian/wrap/1", 2)], LackingKey.FindAll(await _node.UseAsync(), (await _node.StatusAsync()).Keys));
    }

    [Fact]
    public async Task Verify_KeyIsRotatedAndUsedMeanwhile_FindsNothing()
    {
        await _node.AddAsync();
        Assert.Empty(
            await VerifyBesideAsync(async () =>
            {
                await _node.RotateSealAsync(mayReseal: false);
                await _node.AddAsync();
            })
        );
    }

    [Fact]
    public async Task Verify_LastRecordIsDestroyedAndItsKeyRetiredMeanwhile_FindsNothing()
    {
        SealedRecord last = await _node.AddAsync();
        Assert.Empty(
            await VerifyBesideAsync(
                () => _node.Store.DecideAsync(last.Account, DeleteRule.DecideForOperator, CancellationToken.None),
                token => token with { Fit = [.. token.Fit.Where(k => k.Purpose != KeyPurpose.Wrap)] }
            )
        );
    }

    /// <summary>A key is destroyed by counts of authentic rows only.</summary>
    [Fact]
    public async Task ReadVerified_VersionsEditedOnceTheirPagesWereVerified_CountsWhatWasVerified()
    {
        await _node.AddAsync(2);
        await _node.RotateSealAsync(mayReseal: false);
        await _node.AddAsync();

        // The version of the seal key comes after the part's length and the first bytes of its header.
        _node.Hsm.OnRefresh = () =>
            _node.Tamper("UPDATE sealed_parts SET part = CAST(substr(part, 1, 8) || x'00000002' || substr(part, 13) AS BLOB)");
        KeyReport report = await _node.ReadVerifiedAsync();

        Assert.Equal(0, (await _node.UseAsync()).Under(KeyPurpose.Seal, 1));
        Assert.Equal((2L, 1L, 0L), (report.Use.Under(KeyPurpose.Seal, 1), report.Use.Under(KeyPurpose.Seal, 2), report.Use.Unreadable));
        Assert.True(report.Use.HoldsSecrets(KeyPurpose.Seal, 1));
        Assert.Contains(KeyRetirement.Obstacles(report, KeyPurpose.Seal, 1), h =>
            h.StartsWith("2 records are under it", StringComparison.Ordinal)
        );

        // The next verification finds the edited versions.
        VerificationReport? findings = null;
        await _node.ReadVerifiedAsync(found => findings = found);
        Assert.NotNull(findings);
    }

    /// <summary>The time is read before the counting begins. A record that is stored later may be missing from the counts.</summary>
    [Fact]
    public async Task ReadVerified_RecordStoredWhenTheTimeIsRead_IsCounted()
    {
        await _node.AddAsync();
        var clock = new ActingClock(() => _node.AddAsync().GetAwaiter().GetResult());

        KeyReport report = await _node.ReadVerifiedAsync(time: clock);

        Assert.Equal(2, report.Use.Under(KeyPurpose.Wrap, 1));
        Assert.Equal(clock.ReadMs, report.AsOfMs);
    }

    /// <summary>Destroying a tampered account can leave such a part behind. It must not keep a key for ever.</summary>
    [Fact]
    public async Task ReadVerified_PartThatBelongsToNoRecord_IsNotCounted()
    {
        await _node.AddAsync(2);
        _node.Tamper("INSERT INTO sealed_parts (slot, part) SELECT 99, part FROM sealed_parts WHERE slot = 1");

        KeyReport report = await _node.ReadVerifiedAsync(found => Assert.True(found.AreCountsReliableFor("custodian/wrap/1")));

        Assert.Equal(2, report.Use.Under(KeyPurpose.Wrap, 1));
    }

    /// <summary>Verifies the keys, and runs an action right after the first look at the token.</summary>
    private async Task<IReadOnlyList<Finding>> VerifyBesideAsync(Func<Task> happens, Func<KeyInventory, KeyInventory>? change = null)
    {
        using NodeSecrets secrets = await NodeDatabase.OpenSecretsAsync(_node.Options, NodeDatabase.ReadIdentity(_node.Options), _node.Hsm);
        var report = new VerificationReport();
        bool hasHappened = false;
        await KeyVersionCheck.RunAsync(_node.Options, secrets, ReadTokenAsync, report);
        Assert.True(hasHappened);
        return report.Findings;

        async ValueTask<KeyInventory> ReadTokenAsync()
        {
            KeyInventory token = await _node.Hsm.RefreshKeysAsync();
            if (!hasHappened)
            {
                hasHappened = true;
                await happens();
            }

            return change?.Invoke(token) ?? token;
        }
    }

    /// <summary>A clock that runs an action whenever its time is read.</summary>
    private sealed class ActingClock(Action act) : TimeProvider
    {
        internal long ReadMs { get; private set; }

        public override DateTimeOffset GetUtcNow()
        {
            act();
            DateTimeOffset now = base.GetUtcNow();
            ReadMs = now.ToUnixTimeMilliseconds();
            return now;
        }
    }
}
