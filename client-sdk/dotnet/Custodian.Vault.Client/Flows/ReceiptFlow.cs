using System.Text;
using Custodian.Client;
using Grant = Custodian.Vault.Protocol.Grant;

namespace Custodian.Vault.Flows;

/// <summary>Makes the receipt of a grant, for its owner or its reader. Checks it as a third party would, before anybody relies on it.</summary>
internal sealed class ReceiptFlow(VaultSession session, CustodianLogKeys? keys)
{
    /// <summary>For a grant that the user gave, or else the oldest one with this id that the user got.</summary>
    internal Task<VaultReceipt> MakeAsync(GrantId id, CancellationToken cancellation) =>
        session.State.Given.Values.FirstOrDefault(given => given.Grant.Id == id) is { } own
            ? MakeAsync(own.Item.Grant, cancellation)
            : MakeAsync(
                session.Calls.GetGrantAsync(id, withLog: true, cancellation),
                jws => Grant.ReadUnverified(jws).Id == id,
                cancellation
            );

    internal Task<VaultReceipt> MakeAsync(ObjectHash grant, CancellationToken cancellation) =>
        MakeAsync(session.Calls.GetGrantAsync(grant, withLog: true, cancellation), jws => ObjectHash.Of(jws) == grant, cancellation);

    private async Task<VaultReceipt> MakeAsync(Task<GetGrantResponse> call, Func<string, bool> isAskedFor, CancellationToken cancellation)
    {
        try
        {
            GetGrantResponse response = await call.ConfigureAwait(false);
            return response is { Grant: not null, Granted: not null } && isAskedFor(response.Grant.Grant)
                ? await AssembleAsync(response, cancellation).ConfigureAwait(false)
                : throw new VaultFormatException("grant", "the one that was asked for, with its entry of the log");
        }
        catch (VaultException none) when (none.Reason == RefusalReason.NotGranted)
        {
            throw new VaultException(VaultFailure.NotFound, "the vault has no such grant by you or for you", none);
        }
        catch (VaultFormatException wrong)
        {
            throw new VaultException(VaultFailure.Untrustworthy, $"the vault's objects make no valid receipt: {wrong.Message}", wrong);
        }
    }

    private async Task<VaultReceipt> AssembleAsync(GetGrantResponse response, CancellationToken cancellation)
    {
        ReceivedGrant held = response.Grant;
        var grant = Grant.ReadUnverified(held.Grant);
        using Keyring keyring = session.OpenKeyring();
        (byte[] consent, byte[]? answer) =
            grant.Owner == session.Account ? OpenOwn(response, grant, keyring) : OpenGranted(held, grant, keyring);
        var receipt = new Receipt(
            held.Grant,
            consent,
            answer is null
                ? await FindSigningAsync(held, grant.Owner, keyring, cancellation).ConfigureAwait(false)
                : Answer.Read(answer).Signing,
            answer,
            held.Withdrawal.Length > 0 ? held.Withdrawal : null,
            ProofOf(response.Granted),
            response.Withdrawn is { } withdrawn ? ProofOf(withdrawn) : null,
            response.Checkpoint
        );
        return new VaultReceipt(Receipt.Read(receipt.ToJson()), VaultReceipt.KeysOf(session.Account.Vault, keys));
    }

    private static (byte[] Consent, byte[]? Answer) OpenOwn(GetGrantResponse response, Grant grant, Keyring keyring)
    {
        Consent.OpenOwn(response.OwnConsent.ToStringUtf8(), keyring.ConsentKeys, grant, out string json);
        byte[] consent = Encoding.UTF8.GetBytes(json);
        return (consent, response.OwnAnswer.Length > 0 ? Answer.OpenOwn(response.OwnAnswer, keyring.ConsentKeys, consent).Json : null);
    }

    private static (byte[] Consent, byte[]? Answer) OpenGranted(ReceivedGrant held, Grant grant, Keyring keyring)
    {
        string jwe = held.Consent.ToStringUtf8();
        if (Answer.IsInside(jwe))
        {
            return Answer.OpenGranted(jwe, keyring.ReadingKeys(grant.Reader.Vault));
        }

        Consent.OpenGranted(jwe, keyring.ReadingKeys(grant.Reader.Vault), grant, out string json);
        return (Encoding.UTF8.GetBytes(json), null);
    }

    /// <summary>Finds the key that signed a grant without an answer. Any source will do, because the signature shows whether it is right.</summary>
    private async Task<PublicJwk> FindSigningAsync(ReceivedGrant held, VaultAccount owner, Keyring keyring, CancellationToken cancellation)
    {
        // The Change that replaces a key withdraws its grants, and the former key signs these withdrawals.
        IEnumerable<PublicJwk> known = keyring
            .Contacts.Where(contact => contact.Account == owner)
            .SelectMany(contact => contact.Keys)
            .Prepend(keyring.Signing.Public)
            .Concat(SignerRecovery.KeysOf(held.Grant).Where(key => Withdrawal.IsSignedBy(held.Withdrawal, key)));
        if (known.FirstOrDefault(key => Grant.IsSignedBy(held.Grant, key)) is { } found)
        {
            return found;
        }

        try
        {
            return AccountKeys.Verify((await session.Calls.GetKeysAsync(owner, cancellation).ConfigureAwait(false)).Keys).Signing;
        }
        catch (VaultException none) when (none.Failure == VaultFailure.NotFound)
        {
            throw new VaultException(
                VaultFailure.NotFound,
                "the key that signed this grant is no longer known: its owner is no contact of yours, and has no account",
                none
            );
        }
    }

    private static EntryProof ProofOf(ProvenEntry entry) =>
        new(unchecked((long)entry.Index), entry.Entry.ToByteArray(), [.. entry.Proof.Select(hash => hash.ToByteArray())]);
}
