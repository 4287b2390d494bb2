using System.Text;
using Custodian.Protocol.Log;

namespace Custodian.Vault.Protocol;

/// <summary>Checks a receipt without any server (docs/spec/consent.md, section 6).</summary>
internal static class ReceiptRule
{
    /// <param name="receipt">The receipt.</param>
    /// <param name="keys">The keys of the log of the vault that the grant names. If there are none, the result is not confirmed.</param>
    /// <exception cref="VaultFormatException">A part does not fit the others. The field is one of the receipt.</exception>
    internal static CheckedReceipt Check(Receipt receipt, IReadOnlyCollection<NoteKey> keys)
    {
        Grant grant = Part("grant", () => Grant.ReadUnverified(receipt.Grant));
        Require(Grant.IsSignedBy(receipt.Grant, receipt.Signing), "grant", "signed by the key in receipt.signing");
        Consent consent = Part("consent", () => Consent.Read(receipt.Consent, grant));
        Answer? answer = receipt.Answer is null ? null : Part("answer", () => CheckAnswer(receipt, grant));
        VaultId vault = grant.Owner.Vault;
        Checkpoint log = CheckCheckpoint(receipt.Checkpoint, vault, keys);
        long grantedMs = CheckEntry("granted", receipt.Granted, (vault, VaultEvent.Granted, ObjectHash.Of(receipt.Grant)), log);
        Require(receipt.Withdrawal is null == receipt.Withdrawn is null, "withdrawal", "there if receipt.withdrawn is, and only then");
        var read = new CheckedReceipt(grant, consent, answer, Withdrawal: null, grantedMs, WithdrawnMs: null, keys.Count > 0);
        if (receipt.Withdrawal is not { } jws)
        {
            return read;
        }

        // An owner who has new keys signs with them. Then only the log shows that the withdrawal is the owner's.
        Withdrawal withdrawal = Part("withdrawal", () => Withdrawal.ReadKnown(jws).Of(vault, ObjectHash.Of(receipt.Grant)));
        return read with
        {
            Withdrawal = Withdrawal.IsSignedBy(jws, receipt.Signing) ? withdrawal : null,
            WithdrawnMs = CheckEntry("withdrawn", receipt.Withdrawn!, (vault, VaultEvent.Withdrawn, ObjectHash.Of(jws)), log),
        };
    }

    /// <summary>The vault whose keys <see cref="Check"/> needs.</summary>
    /// <exception cref="VaultFormatException">The receipt has no grant.</exception>
    internal static VaultId VaultOf(Receipt receipt) => Part("grant", () => Grant.ReadUnverified(receipt.Grant)).Owner.Vault;

    private static Answer CheckAnswer(Receipt receipt, Grant grant)
    {
        var answer = Answer.Read(receipt.Answer!, receipt.Consent);
        answer.CheckGrant(grant);
        return answer.Signing.Thumbprint == receipt.Signing.Thumbprint
            ? answer
            : throw new VaultFormatException("answer.signing", "the key that signed the grant");
    }

    private static Checkpoint CheckCheckpoint(string text, VaultId vault, IReadOnlyCollection<NoteKey> keys)
    {
        if (
            !SignedNote.TryParse(Encoding.UTF8.GetBytes(text), out SignedNote? note) || !Checkpoint.TryParse(note.Text, out Checkpoint? log)
        )
        {
            throw Wrong("checkpoint", "a signed checkpoint");
        }

        Require(LogOrigin.Parse(log.Origin)?.Node.Value == vault.Value, "checkpoint", $"one of the log of {vault}");
        NoteKey[] named = [.. keys.Where(key => note.Signatures.Any(line => (line.Name, line.KeyId) == (key.Name, key.Id)))];
        Require(
            keys.Count == 0 || (named.Any(key => key.Type == NoteKeyType.Ecdsa) && named.All(key => key.HasSigned(note))),
            "checkpoint",
            $"signed by one of the given keys of {vault}"
        );
        return log;
    }

    /// <summary>Any entry of the log has a valid proof. Only this event with this hash says that the vault took the object.</summary>
    /// <returns>The time of the entry.</returns>
    private static long CheckEntry(
        string field,
        EntryProof proof,
        (VaultId Vault, VaultEvent Event, ObjectHash Signed) about,
        Checkpoint log
    )
    {
        Require(proof.IsIn(log), field, "an entry that its proof places in the checkpoint");
        return
            VaultLogEntry.TryParse(proof.Entry, out VaultLogEntry? entry)
            && ObjectHash.TryRead(entry.Signed.Span, out ObjectHash signed)
            && (entry.Vault, entry.Event, signed) == about
            ? entry.Ms
            : throw Wrong(field, $"the log's entry about this {(about.Event == VaultEvent.Granted ? "grant" : "withdrawal")}");
    }

    /// <summary>Reads an object inside the receipt. A refusal names the receipt's field, and then the cause inside it.</summary>
    private static T Part<T>(string field, Func<T> read)
    {
        try
        {
            return read();
        }
        catch (VaultFormatException wrong)
        {
            throw Wrong(field, $"whole and unchanged ({wrong.Message})");
        }
    }

    private static void Require(bool holds, string field, string expected)
    {
        if (!holds)
        {
            throw Wrong(field, expected);
        }
    }

    private static VaultFormatException Wrong(string field, string expected) => new($"receipt.{field}", expected);
}
