namespace Custodian.Node.Tests.Records;

/// <summary>A recovery sheet as a client makes it for one node, with its claim key.</summary>
internal sealed class ClientSheet
{
    /// <param name="wait">Default 7 days.</param>
    /// <param name="claimKey">Null for a new one.</param>
    internal ClientSheet(
        SheetKind kind = SheetKind.Trusted,
        TimeSpan? wait = null,
        string subject = ClientRecord.Subject,
        int number = 3,
        ulong generation = 1,
        SigningKey? claimKey = null
    )
    {
        ClaimKey = claimKey ?? ClientRecord.NewKey();
        Name = new AccountName(ClientRecord.Set.Sheet(number)!.Value, ClientRecord.Issuer, subject);
        using SigningKey pass = ClientRecord.NewKey();
        var terms = new SheetFields(ClaimKey.PublicKey.ToArray(), pass.PublicKey.ToArray(), wait ?? TimeSpan.FromDays(7), kind);
        Record = new ClientRecord(generation, maxAttempts: 100, account: Name.Id, set: Name.Set, sheet: terms);
    }

    internal SigningKey ClaimKey { get; }

    internal AccountName Name { get; }

    internal ClientRecord Record { get; }

    internal RecordId Id => Record.Id;

    internal byte[] ClaimSignature(SigningKey? key = null, SignaturePurpose purpose = SignaturePurpose.Sheet) =>
        Record.Sign(key ?? ClaimKey, purpose, SignatureBody.Deposit(Record.Header.Hash.Span, Record.MaskedShare));

    internal byte[] EvaluateSignature(AttemptId attempt, ReadOnlySpan<byte> blinded, NodeId? node = null) =>
        Record.Sign(ClaimKey, SignaturePurpose.Evaluate, SignatureBody.Evaluate(attempt, blinded), node);

    /// <summary>The decision of its Deposit, with a sealed part that no HSM opens.</summary>
    internal Decision<StateAnswer> Store(Account account, long nowMs) =>
        DepositRule.Decide(
            account,
            Record.Deposit() with
            {
                Sheet = new SheetDeposit(ClaimSignature(), Name.Main.Id, TimeSpan.Zero),
            },
            RandomNumberGenerator.GetBytes(300),
            Name.Id,
            ClientRecord.Node,
            nowMs
        );
}
