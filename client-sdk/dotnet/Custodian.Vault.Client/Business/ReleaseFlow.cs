using System.Collections.Immutable;

namespace Custodian.Vault.Business;

/// <summary>Opens stored answers. Each is checked again, so a changed row of the business's database releases nothing that a customer did not sign.</summary>
internal sealed class ReleaseFlow(BusinessAccount account)
{
    /// <param name="choose">Picks one of the answers that hold.</param>
    /// <exception cref="FormatException">The text of an answer is damaged.</exception>
    internal async Task<ReleasedAnswer?> ReleaseAsync(
        IEnumerable<SealedAnswer> answers,
        Func<IEnumerable<WholeAnswer>, WholeAnswer?> choose,
        CancellationToken cancellation
    )
    {
        ImmutableArray<ArrivedGrant>[] stored = [.. answers.Select(answer => answer.ReadGrants())];
        if (stored.Length == 0)
        {
            return null;
        }

        VaultSession session = await account.OpenAsync(cancellation).ConfigureAwait(false);
        string keyring = session.State.Keyring;
        WholeAnswer[] whole = Open(stored, session);

        // Another process may have taken an answer with a key that this one lacks.
        if (whole.Length < stored.Length && await account.HasOtherKeysAsync(keyring, cancellation).ConfigureAwait(false))
        {
            whole = Open(stored, session);
        }

        return choose(whole) is { } chosen ? ReleasedAnswer.Of(chosen) : null;
    }

    private static WholeAnswer[] Open(ImmutableArray<ArrivedGrant>[] stored, VaultSession session)
    {
        using Keyring keyring = session.OpenKeyring();
        return [.. stored.SelectMany(grants => Open(grants, session.Account, keyring))];
    }

    private static ImmutableArray<WholeAnswer> Open(ImmutableArray<ArrivedGrant> grants, VaultAccount business, Keyring keyring)
    {
        try
        {
            return AnswerRule
                .Take(
                    grants
                        .Select(grant => AnswerRule.Check(grant, business, keyring.ReadingKeys(business.Vault), keyring.Signing.Public))
                        .OfType<AnsweredGrant>()
                )
                .Whole;
        }
        catch (VaultFormatException)
        {
            return [];
        }
    }
}
