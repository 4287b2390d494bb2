namespace Custodian.Vault.Imports;

/// <summary>An item of the account.</summary>
/// <param name="Cards">The cards of its versions, the oldest first.</param>
internal sealed record HeldItem(AttributeId Id, IReadOnlyList<Card> Cards, bool IsTrashed);

/// <summary>
/// Decides what an import stores (export.md, section 5). Two versions are the same if their cards are equal. An item of the account
/// answers for only one item of the list.
/// </summary>
internal sealed class ImportRule(IEnumerable<HeldItem> held)
{
    private readonly Dictionary<Card, List<HeldItem>> _itemsByCard = held.SelectMany(
            item => item.Cards.Distinct(),
            (item, card) => (item, card)
        )
        .GroupBy(pair => pair.card, pair => pair.item)
        .ToDictionary(items => items.Key, items => items.ToList());

    /// <summary>Decides for the next item of the list.</summary>
    /// <param name="cards">The cards of its versions, the oldest first.</param>
    /// <returns>The item that answers for it, or null for a new one; and how many versions at the beginning are not stored.</returns>
    internal (HeldItem? Into, int Known) Decide(Card[] cards)
    {
        int known = Array.FindLastIndex(cards, card => _itemsByCard.GetValueOrDefault(card)?.Count > 0) + 1;
        if (known == 0)
        {
            return (null, 0);
        }

        Card last = cards[known - 1];
        HeldItem? open = _itemsByCard[last].Find(item => !item.IsTrashed && item.Cards[^1] == last);
        HeldItem found = open ?? _itemsByCard[last][0];
        foreach (Card card in found.Cards)
        {
            _itemsByCard[card].Remove(found);
        }

        return (known == cards.Length ? found : open, known);
    }
}
