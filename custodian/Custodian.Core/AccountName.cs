namespace Custodian.Core;

/// <summary>
/// An account as a call or the operator names it. Notices need this, because no account's id leads to the login's other accounts.
/// </summary>
/// <param name="Set">The set, the name of a fresh start, or that of a sheet.</param>
internal sealed record AccountName(SetId Set, string Issuer, string Subject)
{
    internal AccountId Id { get; } = AccountId.Derive(Set, Issuer, Subject);

    /// <summary>The login's account in the set itself.</summary>
    internal AccountName Main => (Set.FreshStartOf ?? Set.SheetOf) is { } original ? new AccountName(original, Issuer, Subject) : this;

    /// <summary>Whether it is a <c>.sheet-N</c> account.</summary>
    internal bool IsOfSheet => Set.SheetOf is not null;

    /// <summary>
    /// The accounts of the login's sheets, by their numbers. There are none if the set's name is too long for the suffix.
    /// </summary>
    internal IEnumerable<AccountName> Sheets => Numbered(SetId.MaxSheets, Main.Set.Sheet);

    /// <summary>The main account, those of its fresh starts, and those of its sheets.</summary>
    internal IEnumerable<AccountName> FamilyNames => Numbered(SetId.MaxFreshStarts, Main.Set.FreshStart).Concat(Sheets).Prepend(Main);

    /// <summary>The ids of <see cref="FamilyNames"/>.</summary>
    internal IEnumerable<AccountId> Family => FamilyNames.Select(name => name.Id);

    private IEnumerable<AccountName> Numbered(int count, Func<int, SetId?> nameOf) =>
        Enumerable.Range(1, count).Select(nameOf).OfType<SetId>().Select(set => new AccountName(set, Issuer, Subject));
}
