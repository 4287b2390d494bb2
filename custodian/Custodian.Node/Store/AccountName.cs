namespace Custodian.Node.Store;

/// <summary>An account as a call or the operator names it. Notices need this, because no account's id leads to the login's other accounts.</summary>
/// <param name="Set">The set, or a name under which the login starts over.</param>
internal sealed record AccountName(SetId Set, string Issuer, string Subject)
{
    internal AccountId Id { get; } = AccountId.Derive(Set, Issuer, Subject);

    /// <summary>The login's account in the set itself.</summary>
    internal AccountName Main => Set.StartOverOf is { } original ? new AccountName(original, Issuer, Subject) : this;

    /// <summary>N for the account <c>.again-N</c>; 0 for the main account.</summary>
    internal int StartOver => Set.StartOverOf is null ? 0 : Set.Value[^1] - '0';

    /// <summary>The main account, and all in which the login can start over.</summary>
    internal IEnumerable<AccountId> Family =>
        Enumerable
            .Range(1, SetId.MaxStartOvers)
            .Select(Main.Set.StartOver)
            .OfType<SetId>()
            .Select(set => AccountId.Derive(set, Issuer, Subject))
            .Prepend(Main.Id);
}
