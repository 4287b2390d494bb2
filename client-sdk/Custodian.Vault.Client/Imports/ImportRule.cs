namespace Custodian.Vault.Imports;

/// <summary>An attribute of the account.</summary>
/// <param name="Cards">The cards of its versions, the oldest first.</param>
internal sealed record HeldAttribute(AttributeId Id, IReadOnlyList<Card> Cards, bool IsTrashed);

/// <summary>
/// Decides what an import stores (export.md, section 5). Two versions are the same if their cards are equal. An attribute of the account
/// answers for only one attribute of the list.
/// </summary>
internal sealed class ImportRule(IEnumerable<HeldAttribute> held)
{
    private readonly Dictionary<Card, List<HeldAttribute>> _holders = held.SelectMany(
            attribute => attribute.Cards.Distinct(),
            (attribute, card) => (attribute, card)
        )
        .GroupBy(pair => pair.card, pair => pair.attribute)
        .ToDictionary(holders => holders.Key, holders => holders.ToList());

    /// <summary>Decides for the next attribute of the list.</summary>
    /// <param name="cards">The cards of its versions, the oldest first.</param>
    /// <returns>The attribute that answers for it, or null for a new one; and how many versions at the beginning are not stored.</returns>
    internal (HeldAttribute? Into, int Known) Decide(Card[] cards)
    {
        int known = Array.FindLastIndex(cards, card => _holders.GetValueOrDefault(card)?.Count > 0) + 1;
        if (known == 0)
        {
            return (null, 0);
        }

        Card last = cards[known - 1];
        HeldAttribute? open = _holders[last].Find(attribute => !attribute.IsTrashed && attribute.Cards[^1] == last);
        HeldAttribute found = open ?? _holders[last][0];
        foreach (Card card in found.Cards)
        {
            _holders[card].Remove(found);
        }

        return (known == cards.Length ? found : open, known);
    }
}
