using Custodian.Vault.Transport;
using Grant = Custodian.Vault.Protocol.Grant;

namespace Custodian.Vault.Flows;

/// <summary>The person's side of a business's request: checks who asks, and answers with one Change.</summary>
internal sealed class AnsweringFlow(VaultSession session, ContactFlow contacts, StoringFlow storing, SharingFlow sharing)
{
    /// <summary>Finds the request in a link. Does not check who signed it.</summary>
    internal static SignedRequest Find(string link)
    {
        try
        {
            return RequestLink.Find(link);
        }
        catch (RequestRefusedException refused)
        {
            throw Explain(refused);
        }
    }

    /// <summary>Finds the request in a link, and checks it against the website that it names. Changes nothing.</summary>
    internal async Task<OpenedRequest> OpenAsync(string link, CancellationToken cancellation)
    {
        session.Calls.RequireLogin();
        try
        {
            SignedRequest signed = Find(link);

            // This brings the vault's time, and the answers of other devices.
            await session.SynchroniseAsync(cancellation).ConfigureAwait(false);
            RequireUsable(signed);
            AccountKeys keys = await ReadKeysAsync(signed.Request, cancellation).ConfigureAwait(false);
            Invitation asker = await AskerSite.ReadAsync(signed.Request.Domain, session.Options, cancellation).ConfigureAwait(false);
            signed.Verify(asker, keys);

            using Keyring keyring = session.OpenKeyring();
            IReadOnlyList<Contact> unconfirmed = Confirmations.FindUnconfirmed(keyring, session.State.Confirmations);
            RequestWarnings doubts = KnownAsker.Of(signed.Request.Domain.Name, asker, keyring.Contacts, unconfirmed).Warnings;
            IReadOnlyList<GivenAnswer> earlier = sharing.ListAnswers(signed);
            return new OpenedRequest(signed, asker, earlier.Count == 0 ? doubts : doubts | RequestWarnings.AnsweredBefore, earlier);
        }
        catch (RequestRefusedException refused)
        {
            throw Explain(refused);
        }
    }

    /// <summary>
    /// Grants all items with one Change. The user's copy of the answer travels with that Change. So after a crash or a lost reply, the
    /// vault has either nothing, or the grants together with their return code.
    /// </summary>
    internal async Task<GivenAnswer> AnswerAsync(
        OpenedRequest request,
        IReadOnlyList<VaultItem?> items,
        RequestWarnings confirmed,
        CancellationToken cancellation
    )
    {
        RequireWhole(request.Questions, items);
        RequireConfirmed(request, confirmed);
        var code = ReturnCode.Draw();
        List<Part> parts = [];
        try
        {
            foreach ((int index, VaultItem? item) in items.Index().Where(chosen => chosen.Item is not null))
            {
                parts.Add(new Part(index, item!, await storing.FindKeyAsync(item!, cancellation).ConfigureAwait(false)));
            }

            await session.ChangeAsync(draft => DrawAsync(draft, request, parts, code, cancellation), cancellation).ConfigureAwait(false);
            return sharing.ListAnswers(request.Signed).First(answer => answer.Code == code.Value);
        }
        catch (RequestRefusedException refused)
        {
            throw Explain(refused);
        }
        finally
        {
            parts.ForEach(part => part.Key.Dispose());
        }
    }

    /// <summary>
    /// Checks the newest state again: while the user read the request, it may have expired, or another device may have acted.
    /// </summary>
    private async Task DrawAsync(
        ChangeDraft draft,
        OpenedRequest request,
        List<Part> parts,
        ReturnCode code,
        CancellationToken cancellation
    )
    {
        RequireUsable(request.Signed);
        var standing = KnownAsker.Of(request.Domain, request.Asker, draft.Keyring.Contacts, draft.Unconfirmed);
        if (sharing.ListAnswers(request.Signed).Count > request.EarlierAnswers.Count)
        {
            throw new VaultException(VaultFailure.Outdated, "nothing more is shared: the request was answered after you opened it");
        }

        if (!request.Warnings.HasFlag(standing.Warnings))
        {
            throw new VaultException(
                VaultFailure.Outdated,
                $"nothing is shared: your contact {request.Domain} changed while you read this"
            );
        }

        AccountKeys keys = await contacts.KeysAsync(standing.Contact, cancellation).ConfigureAwait(false);
        IPublicReadingKey reading = await contacts.ReadingKeyAsync(standing.Contact, keys, cancellation).ConfigureAwait(false);
        draft.Keep(standing.Contact.Saw(keys), isConfirmed: true);
        foreach (Part part in parts)
        {
            IEnumerable<int> all = parts.Select(other => other.Index);
            var answer = Answer.Make(request.Signed, part.Index, all, draft.Keyring.Signing.Public, code, session.Level);
            Give(draft, part, answer, keys.Account, reading);
        }
    }

    private void Give(ChangeDraft draft, Part part, Answer answer, VaultAccount reader, IPublicReadingKey reading)
    {
        byte[] consent = answer.WriteConsent(draft.NowMs);
        var grant = new Grant(
            GrantId.Draw(),
            draft.Account,
            reader,
            reading.Thumbprint,
            part.Item.Id,
            part.Item.Version,
            session.State.Held(part.Item.Id, part.Item.Version).Manifest,
            draft.NowMs,
            draft.NowMs + answer.Request.Request.ReadFor,
            ObjectHash.Of(consent)
        );
        draft.Give(grant, part.Key, reading, consent, answer);
    }

    private void RequireUsable(SignedRequest signed)
    {
        signed.CheckUsable(session.Account.Vault, session.NowMs, session.Options.AllowLocalRequests);
        if (signed.Request.Asker == session.Account)
        {
            throw VaultException.OfRequest(VaultCause.Other, "this request is your own; only another account can answer it");
        }
    }

    private async Task<AccountKeys> ReadKeysAsync(ConsentRequest request, CancellationToken cancellation)
    {
        try
        {
            return AccountKeys.Verify((await session.Calls.GetKeysAsync(request.Asker, cancellation).ConfigureAwait(false)).Keys);
        }
        catch (VaultException none) when (none.Failure == VaultFailure.NotFound)
        {
            throw VaultException.OfRequest(VaultCause.DomainMismatch, "the vault does not have the account that the request names", none);
        }
        catch (VaultFormatException wrong)
        {
            throw VaultException.Of(wrong);
        }
    }

    private static void RequireWhole(IReadOnlyList<RequestQuestion> questions, IReadOnlyList<VaultItem?> items)
    {
        if (items.Count != questions.Count)
        {
            throw new ArgumentException($"the request has {questions.Count} questions: give one item, or null, for each", nameof(items));
        }

        foreach ((int index, RequestQuestion question) in questions.Index())
        {
            if (items[index] is null && !question.IsOptional)
            {
                throw new ArgumentException($"the question at index {index} is not optional, and has no item", nameof(items));
            }
        }

        if (items.All(item => item is null))
        {
            throw new ArgumentException("an answer needs at least one item", nameof(items));
        }
    }

    private static void RequireConfirmed(OpenedRequest request, RequestWarnings confirmed)
    {
        if (!confirmed.HasFlag(request.Warnings))
        {
            throw new VaultException(
                VaultFailure.Unconfirmed,
                $"nothing is shared: the user has not confirmed the warning {request.Warnings & ~confirmed}"
            );
        }
    }

    private static VaultException Explain(RequestRefusedException refused) =>
        VaultException.OfRequest(
            refused.Fault switch
            {
                RequestFault.OtherVault => VaultCause.OtherVault,
                RequestFault.Expired => VaultCause.RequestExpired,
                RequestFault.Trial => VaultCause.LocalRequest,
                RequestFault.NoContactFile or RequestFault.NotTheDomains => VaultCause.DomainMismatch,
                _ => VaultCause.LinkDamaged,
            },
            refused.Message,
            refused
        );

    /// <summary>The item that answers one question, with its key.</summary>
    private sealed record Part(int Index, VaultItem Item, ItemKey Key);
}
