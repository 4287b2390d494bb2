using System.Text;
using Custodian.Protocol.Log;

namespace Custodian.Vault.Protocol;

/// <summary>The file that proves a consent to a third party (docs/spec/consent.md, section 6). <see cref="ReceiptRule"/> checks it.</summary>
/// <param name="Grant">The JWS.</param>
/// <param name="Consent">The consent's exact bytes.</param>
/// <param name="Signing">The owner's public key.</param>
/// <param name="Answer">The answer's exact bytes; null if the grant answers no request.</param>
/// <param name="Withdrawal">The JWS; null if there is none.</param>
/// <param name="Granted">The log's entry about the grant.</param>
/// <param name="Withdrawn">The log's entry about the withdrawal; null if there is none.</param>
/// <param name="Checkpoint">The signed note of a log that has these entries.</param>
internal sealed record Receipt(
    string Grant,
    byte[] Consent,
    PublicJwk Signing,
    byte[]? Answer,
    string? Withdrawal,
    EntryProof Granted,
    EntryProof? Withdrawn,
    string Checkpoint
)
{
    /// <summary>The longest file, in characters. The longest consent fits.</summary>
    internal const int MaxLength = 4 << 20;

    private const int MaxJwsLength = 64 * 1024;

    /// <summary>Reads the fields, and checks only their form. The text may have a byte-order mark and any white space of JSON.</summary>
    /// <exception cref="VaultFormatException">It is no receipt.</exception>
    internal static Receipt Read(string json) =>
        json.Length <= MaxLength
            ? JsonFields.Read(Encoding.UTF8.GetBytes(json.TrimStart('\uFEFF')), "receipt", Read)
            : throw new VaultFormatException("receipt", $"at most {MaxLength} characters");

    internal string ToJson() =>
        Encoding.UTF8.GetString(
            JsonText.Write(json =>
            {
                json.WriteNumber("v", 1);
                json.WriteString("grant", Grant);
                json.WriteString("consent", Base64Text.Encode(Consent));
                json.WriteObject("signing", Signing.Write);
                json.WriteOptional("answer", Answer is null ? null : Base64Text.Encode(Answer));
                json.WriteOptional("withdrawal", Withdrawal);
                json.WriteObject("granted", Granted.Write);
                if (Withdrawn is not null)
                {
                    json.WriteObject("withdrawn", Withdrawn.Write);
                }

                json.WriteString("checkpoint", Checkpoint);
            })
        );

    private static Receipt Read(JsonFields fields)
    {
        if (fields.OptionalNumber("v", 0) != 1)
        {
            throw fields.Wrong("v", "1; this is no receipt, or one of a newer version");
        }

        return new Receipt(
            fields.Text("grant", MaxJwsLength),
            fields.Bytes("consent"),
            fields.Object("signing", PublicJwk.ReadPoint),
            fields.OptionalBytes("answer"),
            fields.OptionalText("withdrawal", MaxJwsLength),
            fields.Object("granted", EntryProof.Read),
            fields.OptionalObject("withdrawn", EntryProof.Read),
            fields.Text("checkpoint", SignedNote.MaxBytes)
        );
    }
}
