using System.Globalization;
using System.Text;
using Custodian.Protocol.Sets;

namespace Custodian.Client.Set;

/// <summary>
/// Finds rules that a set keeps only because it writes one name in several ways, such as "Acme" and "ACME". The set's mistakes compare
/// names exactly, since a set that is in use must go on working.
/// </summary>
internal static class LookAlikeNames
{
    /// <summary>The rules that a set without mistakes breaks once each operator and each region is written in one way.</summary>
    internal static ImmutableArray<SetMistake> Check(SetDraft draft)
    {
        Dictionary<string, string> spellings = [];
        string? Unify(string? name) => name is null || spellings.TryAdd(Fold(name), name) ? name : spellings[Fold(name)];
        List<SetFault> mistakes = [];
        IEnumerable<NodeDraft> unified = draft.Nodes.Select(n => n with { Region = Unify(n.Region), Operator = Unify(n.Operator) });
        SetRules.Check(draft with { Nodes = [.. unified] }, mistakes);
        return [.. mistakes.Select(fault => fault.ToMistake())];
    }

    /// <summary>Every operator and region that the set writes in another way than before. Gone nodes do not count.</summary>
    internal static ImmutableArray<SetMistake> FindVariants(ImmutableArray<NodeDraft> nodes) =>
        [.. FindVariants(nodes, "operator", n => n.Operator), .. FindVariants(nodes, "region", n => n.Region)];

    private static IEnumerable<SetMistake> FindVariants(ImmutableArray<NodeDraft> nodes, string field, Func<NodeDraft, string?> name)
    {
        Dictionary<string, string> spellings = [];
        foreach ((int i, NodeDraft node) in nodes.Index().Where(listed => !listed.Item.IsGone))
        {
            if (name(node) is { } given && !spellings.TryAdd(Fold(given), given) && spellings[Fold(given)] is var first && first != given)
            {
                yield return new SetMistake($"nodes[{i}].{field}", $"\"{given}\" and \"{first}\" look like one name; write it in one way");
            }
        }
    }

    /// <summary>A name without what a reader may miss: letter case, blanks, invisible characters, the Unicode form of a letter.</summary>
    private static string Fold(string name) =>
        string.Concat(name.EnumerateRunes().Where(IsVisible)).Normalize(NormalizationForm.FormKC).ToUpperInvariant();

    // U+FFFE is no character, and the only one that Normalize refuses.
    private static bool IsVisible(Rune character) =>
        !Rune.IsWhiteSpace(character)
        && Rune.GetUnicodeCategory(character) is not (UnicodeCategory.Format or UnicodeCategory.Control)
        && character.Value != 0xFFFE;
}
