using System.Collections.Immutable;

namespace Custodian.Vault.Protocol;

/// <summary>The result of <see cref="AnswerRule.Take"/>. Each grant is in one of the lists.</summary>
/// <param name="Whole">The answers.</param>
/// <param name="Incomplete">Grants of answers that lack the grant for an item.</param>
/// <param name="Refused">Grants of answers that contradict themselves. No further grant can fix these.</param>
internal sealed record TakenAnswers(
    ImmutableArray<WholeAnswer> Whole,
    ImmutableArray<AnsweredGrant> Incomplete,
    ImmutableArray<AnsweredGrant> Refused
);
