namespace Custodian.Node.Tests.Storage;

/// <summary>Accounts, records and decisions to store.</summary>
internal static class Samples
{
    private static readonly AttemptPolicy NoDelay = new() { FirstDelay = TimeSpan.Zero };

    internal static AccountId NewAccount() =>
        AccountId.Derive(ClientRecord.Set, ClientRecord.Issuer, Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(8)));

    /// <summary>An ACTIVE record with random values.</summary>
    internal static StoredRecord Record(
        AccountId account,
        ulong generation = 1,
        int maxAttempts = 5,
        int envelopeSize = 541,
        int sealedSize = 300
    )
    {
        var record = new ClientRecord(generation, maxAttempts: maxAttempts, account: account, envelopeSize: envelopeSize);
        return new StoredRecord
        {
            Header = record.Header,
            SealedPart = RandomNumberGenerator.GetBytes(sealedSize),
            MaskedShareDigest = SHA256.HashData(record.MaskedShare),
            Envelope = record.Envelope,
            DepositSignature = record.DepositSignature(),
            StoredMs = 1_790_000_000_123,
            State = RecordState.Active,
        };
    }

    internal static Decision<StateAnswer> Add(Account account, StoredRecord record) =>
        Decision<StateAnswer>.Write(
            new StateAnswer(record.State, record.AttemptsRemaining),
            account.Add(record),
            AuditEvent.Of(AuditKind.Deposited, record)
        );

    internal static Decision<StateAnswer> Destroy(Account account, RecordId id) =>
        account.Find(id) is { } record
            ? Decision<StateAnswer>.Write(
                new StateAnswer(RecordState.Destroyed, 0),
                account.Destroy(record, DestroyReason.Deleted),
                AuditEvent.Of(AuditKind.Deleted, record)
            )
            : Decision<StateAnswer>.Refuse(RefusalReason.RecordNotFound);

    internal static Decision<EvaluateGrant> Evaluate(Account account, RecordId id) =>
        EvaluateRule.Decide(
            account,
            new EvaluateCall(id, AttemptId.Draw(), RandomNumberGenerator.GetBytes(32)),
            NoDelay,
            1_790_000_001_000
        );

    internal static Task<Decision<StateAnswer>> AddAsync(this NodeStore store, AccountId account, StoredRecord record) =>
        store.DecidePatientlyAsync(store.RowOf(account), a => Add(a, record), CancellationToken.None);

    /// <summary>Stores a record of a new account.</summary>
    internal static async Task<(AccountId Account, StoredRecord Record)> AddNewAsync(this NodeStore store)
    {
        AccountId account = NewAccount();
        StoredRecord record = Record(account);
        await store.AddAsync(account, record);
        return (account, record);
    }

    /// <summary>Adds entries of an account to the audit log.</summary>
    internal static Task FillLogAsync(this NodeStore store, AccountId account, int entries) =>
        Task.WhenAll(
            Enumerable.Range(0, entries).Select(_ => store.AppendAuditAsync(account, AuditKind.ShownToOperator, CancellationToken.None))
        );

    internal static Task<Decision<StateAnswer>> DestroyAsync(this NodeStore store, AccountId account, RecordId id) =>
        store.DecideAsync(account, a => Destroy(a, id), CancellationToken.None);

    internal static Task<Decision<EvaluateGrant>> EvaluateAsync(this NodeStore store, AccountId account, RecordId id) =>
        store.DecideAsync(account, a => Evaluate(a, id), CancellationToken.None);

    internal static Task<Account> ReadAsync(this NodeStore store, AccountId account) => store.ReadAsync(account, CancellationToken.None);

    internal static async Task<List<AuditRow>> ReadAuditAsync(this NodeStore store, AccountId? account = null, long from = 0)
    {
        // The type is explicit, because the conversion from arrays would turn a plain null into an empty row.
        ReadOnlyMemory<byte>? row = account is { } id ? store.RowOf(id) : default(ReadOnlyMemory<byte>?);
        List<AuditRow> rows = [];
        await foreach (AuditRow entry in store.Log.ReadAsync(store.Database, from, row, CancellationToken.None))
        {
            rows.Add(entry);
        }

        return rows;
    }

    /// <summary>Checks that every field of a record was stored and read.</summary>
    internal static void AssertSame(StoredRecord expected, StoredRecord found)
    {
        Assert.Equal(expected.Header.Bytes.ToArray(), found.Header.Bytes.ToArray());
        Assert.Equal(expected.Header.Hash.ToArray(), found.Header.Hash.ToArray());
        Assert.Equal(expected.SealedPart.ToArray(), found.SealedPart.ToArray());
        Assert.Equal(expected.MaskedShareDigest.ToArray(), found.MaskedShareDigest.ToArray());
        Assert.Equal(expected.Envelope.ToArray(), found.Envelope.ToArray());
        Assert.Equal(expected.DepositSignature.ToArray(), found.DepositSignature.ToArray());
        Assert.Equal(expected.Replacement?.Replaced, found.Replacement?.Replaced);
        Assert.Equal(expected.Replacement?.Signature.ToArray(), found.Replacement?.Signature.ToArray());
        Assert.Equal(expected.StoredMs, found.StoredMs);
        Assert.Equal(expected.State, found.State);
        Assert.Equal(expected.LastSequence, found.LastSequence);
        Assert.Equal(expected.ConfirmedAttempt, found.ConfirmedAttempt);
        Assert.Equal(expected.ConfirmedSequence, found.ConfirmedSequence);
        Assert.Equal(expected.Charges.Select(Flat), found.Charges.Select(Flat));
    }

    internal static void AssertSame(Account expected, Account found)
    {
        Assert.Equal(expected.HighestGeneration, found.HighestGeneration);
        Assert.Equal(expected.ForgottenGeneration, found.ForgottenGeneration);
        Assert.Equal(expected.Tombstones.AsEnumerable(), found.Tombstones.AsEnumerable());
        Assert.Equal(expected.Records.Length, found.Records.Length);
        foreach ((StoredRecord one, StoredRecord other) in expected.Records.Zip(found.Records))
        {
            AssertSame(one, other);
        }
    }

    private static (AttemptId, string, long, ulong, uint) Flat(Charge charge) =>
        (charge.Attempt, Convert.ToHexString(charge.BlindedDigest.Span), charge.ChargedMs, charge.Sequence, charge.Evaluations);
}
