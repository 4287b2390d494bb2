namespace Custodian.Model.Tests.Exhaustive;

/// <summary>
/// Checks protocol.md section 14: in every reachable state, the old or the new secret recovers. With one device, a normal run explores all
/// sets of up to three nodes and a random larger one. With two devices, it explores the set of two nodes, and one case with three. The long
/// run explores all sets of up to five; with two devices, the three sets of five take turns.
/// </summary>
public sealed class EveryStateTests(ITestOutputHelper output)
{
    private static readonly Operation[] s_changes =
    [
        Operation.Replace,
        Operation.Change,
        Operation.Delete,
        Operation.DeleteOwned,
        Operation.Recover,
    ];

    private static readonly (int Nodes, int Threshold)[] s_sizes =
    [
        .. from n in Enumerable.Range(1, 5) from t in Enumerable.Range(1, n) where 2 * t > n select (n, t),
    ];

    /// <summary>These calls follow a change that was interrupted when its record was ACTIVE at only some nodes.</summary>
    private static readonly string[] s_bringing = ["BringingForward Activate", "SecondQuery Describe"];

    public static TheoryData<int, int> WalkedSizes => Sizes(s_sizes.Where(s => s.Nodes <= Effort.Times(3, 5)));

    /// <summary>Two devices reach about ten times as many states with three nodes as with two.</summary>
    public static TheoryData<int, int> SizesForTwoDevices =>
        Sizes(Effort.IsLong ? [.. s_sizes.Where(s => s.Nodes < 5), .. Effort.Turn(s_sizes.Where(s => s.Nodes == 5))] : [(2, 2)]);

    [Theory]
    [MemberData(nameof(WalkedSizes))]
    public void OneDevice_EveryFaultAtEveryStep_OldOrNewSecretRecoversWithAnyNodesLost(int n, int t)
    {
        foreach (bool isPartial in new[] { false, true })
        {
            foreach (Operation operation in new[] { Operation.Enrol }.Concat(s_changes))
            {
                AssertKept(n, t, new ClientRules { IsPartial = isPartial }, operation);
            }
        }
    }

    [Fact]
    public void OneDevice_LargerSet_OldOrNewSecretRecoversWithAnyNodesLost()
    {
        (int n, int t) = new Draws("larger set").Pick([.. s_sizes.Where(s => s.Nodes > 3)]);
        foreach (Operation operation in s_changes)
        {
            AssertKept(n, t, new ClientRules(), operation);
        }
    }

    [Theory]
    [Trait("Stage", "model-changes")]
    [MemberData(nameof(SizesForTwoDevices))]
    public void TwoDevices_EveryFaultAtEveryStep_OldOrNewSecretRecovers(int n, int t)
    {
        var pairs = s_changes.SelectMany((_, i) => s_changes.Skip(i), (first, second) => (First: first, Second: second));
        StateSearch.OnEachProcessor(pairs, pair => AssertKept(n, t, new ClientRules(), pair.First, pair.Second));
    }

    /// <summary>The smallest set whose threshold is below its number of nodes.</summary>
    [Fact]
    public void TwoDevices_TwoOfThreeNodes_OldOrNewSecretRecovers() =>
        AssertKept(3, 2, new ClientRules(), Operation.Replace, Operation.Replace);

    /// <summary>
    /// Somebody may use the new secret or owner key while the change is still running, or after its device died. A recovery then finishes
    /// the change, and another change follows it.
    /// </summary>
    [Theory]
    [Trait("Stage", "model-given")]
    [MemberData(nameof(SizesForTwoDevices))]
    public void ChangeAndOneGivenItsNewRecord_EveryFaultAtEveryStep_OldOrNewSecretRecovers(int n, int t)
    {
        var pairs = s_changes.Take(2).SelectMany(_ => s_changes, (first, second) => new[] { first, second });
        Exploration[] found = StateSearch.OnEachProcessor(pairs, pair => AssertKept(n, t, new ClientRules(), givesNew: true, pair));

        string[] expected = ["Confirming Confirm", "RetiringAfterRecovery Retire", "Removing Delete", .. n > 1 ? s_bringing : []];
        Assert.Empty(expected.Except(found.SelectMany(exploration => exploration.Calls)));
    }

    /// <summary>
    /// A change of the key keeps the secret, so the secret then opens both records. The change can fail at any step. The former key still
    /// recovers until the new one is in effect at so many nodes that the change retires the former one.
    /// </summary>
    [Theory]
    [MemberData(nameof(SizesForTwoDevices))]
    public void KeyChangeBesideAnother_EveryFaultAtEveryStep_KeyThatNobodyGaveUpRecovers(int n, int t)
    {
        AssertKept(n, t, new ClientRules(), Operation.NewKey);
        foreach (Operation second in new[] { Operation.Recover, Operation.Change, Operation.NewKey })
        {
            AssertKept(n, t, new ClientRules(), Operation.NewKey, second);
        }
    }

    /// <summary>
    /// The second device has the new secret, or the new owner key. The former key goes only with the Retires of the change itself, or when
    /// the user asks for it.
    /// </summary>
    [Theory]
    [MemberData(nameof(SizesForTwoDevices))]
    public void ChangeOfKeyAndSecretAndOneGivenItsNewRecord_EveryFaultAtEveryStep_KeyThatNobodyGaveUpRecovers(int n, int t)
    {
        AssertKept(n, t, new ClientRules(), givesNew: true, Operation.NewKeyAndSecret, Operation.Recover);
        AssertKept(n, t, new ClientRules(), givesNew: true, Operation.NewKeyBesideFormer, Operation.Recover);
        AssertKept(n, t, new ClientRules(), givesNew: true, Operation.NewKeyBesideFormer, Operation.Retire);
    }

    /// <summary>Two devices change to the same secret, so the second one can prove that the record of the first holds its key.</summary>
    [Theory]
    [MemberData(nameof(SizesForTwoDevices))]
    public void TwoChangesToOneSecret_EveryFaultAtEveryStep_OldOrNewSecretRecovers(int n, int t) =>
        AssertKept(n, t, new ClientRules { SharesNewSecret = true }, Operation.Change, Operation.Change);

    [Fact]
    [Trait("Stage", "model-rest")]
    public void KeyChangeBesideARecovery_TwoOfThreeNodes_KeyThatNobodyGaveUpRecovers() =>
        AssertKept(3, 2, new ClientRules(), Operation.NewKey, Operation.Recover);

    [Fact]
    public void KeyChangeBesideARecovery_RecoveryRetiresWhateverIsOlder_IsCaught() =>
        AssertCaught(
            2,
            2,
            new ClientRules { RetiresOtherKeys = true },
            "a key that nobody gave up is gone",
            Operation.NewKey,
            Operation.Recover
        );

    /// <summary>
    /// If a first enrolment reports its record as in effect, that record recovers. This holds even if another device has used the record
    /// before the enrolment was done.
    /// </summary>
    [Theory]
    [MemberData(nameof(SizesForTwoDevices))]
    public void FirstEnrolmentAndOneGivenItsRecord_EveryFaultAtEveryStep_WhatIsReportedInEffectRecovers(int n, int t)
    {
        foreach (Operation second in s_changes)
        {
            AssertKept(n, t, new ClientRules(), givesNew: true, Operation.Enrol, second);
        }
    }

    /// <summary>
    /// The first enrolment fails and removes its record, while another device recovers that record. Too few nodes may then keep the record
    /// in effect.
    /// </summary>
    [Fact]
    public void FirstEnrolmentThatFailsWhileItsRecordIsRecovered_NextEnrolment_MayNeedTheOwnerKey() =>
        AssertCaught(
            2,
            2,
            new ClientRules { AsksAll = true },
            "no secret recovers, and nobody can enrol",
            givesNew: true,
            Operation.Enrol,
            Operation.Recover
        );

    [Theory]
    [MemberData(nameof(SizesForTwoDevices))]
    public void TwoFirstEnrolments_EveryFaultAtEveryStep_WhatIsInEffectRecoversAndTheNextIsPossible(int n, int t) =>
        AssertKept(n, t, new ClientRules(), Operation.Enrol, Operation.Enrol);

    /// <summary>
    /// ReplacePending may displace a record that is just taking effect. Then neither record may be at enough nodes to recover. If one of
    /// them took effect at some node, nobody without its owner key can enrol. But a record that was reported to be in effect stays.
    /// </summary>
    [Theory]
    [MemberData(nameof(SizesForTwoDevices))]
    public void FirstEnrolmentAndOneThatReplacesPending_EveryFaultAtEveryStep_WhatIsReportedInEffectRecovers(int n, int t) =>
        AssertKept(n, t, new ClientRules(), Operation.Enrol, Operation.EnrolDisplacing);

    [Fact]
    public void TwoFirstEnrolments_WhatIsPendingIsDisplacedAtOnce_IsCaught() =>
        AssertCaught(
            2,
            2,
            new ClientRules { DisplacesAtOnce = true },
            "no secret recovers, and nobody can enrol",
            Operation.Enrol,
            Operation.Enrol
        );

    /// <summary>
    /// This is why an enrolment needs every node by default. With ceil((n+t)/2) nodes, each device can displace the other's record at some
    /// nodes. Among the sets of up to five nodes, only the one with threshold three of five allows an enrolment without one node.
    /// </summary>
    [Fact]
    [Trait("Stage", "model-rest")]
    public void TwoFirstEnrolments_OneNodeMayBeLeftOut_IsCaught() =>
        AssertCaught(
            5,
            3,
            new ClientRules { IsPartial = true },
            "no secret recovers, and nobody can enrol",
            Operation.Enrol,
            Operation.Enrol
        );

    [Fact]
    public void TwoDevices_RetireAsSoonAsOneNodeActivated_IsCaught() =>
        AssertCaught(
            2,
            2,
            new ClientRules { RetiresAtOnce = true },
            "neither the old nor a new secret recovers",
            Operation.Replace,
            Operation.Replace
        );

    private Exploration AssertKept(int n, int t, ClientRules rules, params Operation[] operations) =>
        AssertKept(n, t, rules, givesNew: false, operations);

    private Exploration AssertKept(int n, int t, ClientRules rules, bool givesNew, params Operation[] operations)
    {
        Exploration found = StateSearch.Explore(output, n, t, rules, givesNew, operations);
        Assert.True(
            found.Broken is null,
            $"n={n} t={t} {string.Join('/', operations)}{(rules.IsPartial ? " partial" : "")}: {found.Broken}"
        );
        Assert.Contains(found.Ends, end => end.Key.EndsWith(nameof(Step.Succeeded), StringComparison.Ordinal));
        Assert.Contains(found.Ends, end => end.Key.EndsWith(nameof(Step.Failed), StringComparison.Ordinal));
        return found;
    }

    private void AssertCaught(int n, int t, ClientRules rules, string promise, params Operation[] operations) =>
        AssertCaught(n, t, rules, promise, givesNew: false, operations);

    private void AssertCaught(int n, int t, ClientRules rules, string promise, bool givesNew, params Operation[] operations)
    {
        Exploration found = StateSearch.Explore(output, n, t, rules, givesNew, operations);
        output.WriteLine($"{found.Broken}");
        Assert.StartsWith(promise, found.Broken, StringComparison.Ordinal);
    }

    private static TheoryData<int, int> Sizes(IEnumerable<(int Nodes, int Threshold)> chosen)
    {
        TheoryData<int, int> sizes = [];
        foreach ((int n, int t) in chosen)
        {
            sizes.Add(n, t);
        }

        return sizes;
    }
}
