namespace Custodian.Model.Tests.Guesses;

/// <summary>
/// The records of a scenario, and all calls that somebody can sign for them, with real keys. The thief sees each call of the user, also
/// those to honest nodes, and can send it at any time and any number of times.
/// </summary>
internal sealed class SignedCalls
{
    internal static readonly NodeId CorruptNode = NodeId.Parse("node-b.example");

    private readonly GuessRules _rules;
    private readonly Dictionary<(Signer, RecordId, byte, ulong), ConfirmCall> _confirms = [];

    internal SignedCalls(Scenario scenario, GuessRules rules)
    {
        _rules = rules;
        First = new ClientRecord(generation: 1, maxAttempts: scenario.MaxAttempts);
        Renewed = new ClientRecord(generation: 2, maxAttempts: scenario.MaxAttempts);
        OfUser = scenario.Renews ? [First, Renewed] : [First];
        Records = scenario.HasOwnerKey ? [.. OfUser, new ClientRecord(generation: 3)] : OfUser;
        Forgers = [Signer.UserForCorruptNode, Signer.UserForOtherRecord];
        Array.ForEach(Records, AddOwnerCalls);
        if (scenario.HasOwnerKey)
        {
            Forgers.Add(Signer.OwnerKey);
            AddCallsOfThief(own: Records[^1]);
        }
    }

    /// <summary>Who signs a Confirm.</summary>
    internal enum Signer
    {
        User,

        /// <summary>A corrupt node tells the user any sequence, and the thief can charge that attempt_id at the honest node.</summary>
        UserForCorruptNode,
        UserForOtherRecord,
        OwnerKey,
    }

    internal ClientRecord First { get; }

    internal ClientRecord Renewed { get; }

    /// <summary>The records under the user's secret.</summary>
    internal ClientRecord[] OfUser { get; }

    /// <summary>These, and the record that a thief with the owner key makes.</summary>
    internal ClientRecord[] Records { get; }

    /// <summary>The signers from whom the thief gets a Confirm for any attempt and sequence.</summary>
    internal List<Signer> Forgers { get; }

    /// <summary>The calls that store, activate and destroy records.</summary>
    internal List<(string Name, Func<Account, Account> Apply)> OwnerCalls { get; } = [];

    internal Account Confirm(Account account, Grant grant, Signer signer)
    {
        var key = (signer, grant.Record.Id, grant.Attempt, grant.Sequence);
        if (!_confirms.TryGetValue(key, out ConfirmCall? call))
        {
            _confirms[key] = call = new ConfirmCall(grant.Record.Id, grant.AttemptId, grant.Sequence, SignConfirm(grant, signer));
        }

        return _rules.Confirm(account, grant.Record, call);
    }

    private byte[] SignConfirm(Grant grant, Signer signer)
    {
        (ClientRecord record, ClientRecord other) = (grant.Record, grant.Record == First ? Renewed : First);
        byte[] body = SignatureBody.Confirm(grant.AttemptId, grant.Sequence);
        return signer switch
        {
            Signer.UserForCorruptNode => record.Sign(record.Confirmer, SignaturePurpose.Confirm, body, CorruptNode),
            Signer.UserForOtherRecord => other.Sign(other.Confirmer, SignaturePurpose.Confirm, body),
            Signer.OwnerKey => record.Sign(record.Owner, SignaturePurpose.Confirm, body),
            _ => record.Sign(record.Confirmer, SignaturePurpose.Confirm, body),
        };
    }

    private void AddOwnerCalls(ClientRecord record)
    {
        string name = $"record {record.Header.Generation}";
        Add($"Activate {name}", ActivateRule.Decide, record.Activate());
        foreach (RecordState state in new[] { RecordState.Pending, RecordState.Active, RecordState.Superseded })
        {
            Add($"Delete {name} as {state}", DeleteRule.Decide, record.Delete(state));
        }

        foreach (ClientRecord signer in Records)
        {
            Deposit deposit = record.Deposit(replaced: signer);
            OwnerCalls.Add(($"Deposit {name}, signed for record {signer.Header.Generation}", account => _rules.Deposit(account, deposit)));
            Add($"Retire {name}, signed for record {signer.Header.Generation}", RetireRule.Decide, record.Retire(signer));
        }
    }

    /// <summary>
    /// The thief confirms at his own record without limit. Once the node knows the user's first record, he also deposits a header with his
    /// own keys under its record_id. If the node took that, its evaluations would count as those of the user's record.
    /// </summary>
    private void AddCallsOfThief(ClientRecord own)
    {
        OwnerCalls.Add(("the thief recovers his own record", account => Recover(account, own)));
        Deposit twin = new ClientRecord(generation: 4, First.Id).Deposit(replaced: own);
        OwnerCalls.Add(("Deposit under the id of record 1", account => KnowsFirst(account) ? _rules.Deposit(account, twin) : account));

        bool KnowsFirst(Account account) => account.Find(First.Id) is not null || account.FindTombstone(First.Id) is not null;
    }

    private Account Recover(Account account, ClientRecord own)
    {
        byte unused = (byte)((account.Find(own.Id)?.LastSequence ?? 0) + 1);
        var request = new Grant(own, Attempt: unused, Point: unused);
        (Account charged, ulong? granted) = _rules.Evaluate(account, request.Call);
        return granted is { } sequence ? Confirm(charged, request with { Sequence = sequence }, Signer.User) : charged;
    }

    private void Add<TCall>(string name, Func<Account, TCall, AccountId, NodeId, Decision<StateAnswer>> rule, TCall call) =>
        OwnerCalls.Add((name, account => GuessRules.After(account, rule(account, call, First.Account, ClientRecord.Node))));
}
