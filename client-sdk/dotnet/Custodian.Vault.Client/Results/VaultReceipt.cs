using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using Custodian.Client;
using Custodian.Protocol.Log;

namespace Custodian.Vault;

/// <summary>
/// The proof of one consent, which anybody can check without a server. It has no private key and no content. Immutable.
/// </summary>
/// <remarks>
/// <para>
/// The owner's key signed all properties but <see cref="Confirmation"/>. Anybody can make a key and write any login beside it. Only
/// <see cref="Confirmation"/> shows that the key belonged to <see cref="Owner"/>, and that is the word of the vault's log.
/// </para>
/// <para>
/// A receipt never proves that no withdrawal followed, or that the reader asked. All its texts come from others: escape them before you
/// show them.
/// </para>
/// </remarks>
public sealed class VaultReceipt
{
    private readonly Receipt _receipt;
    private readonly CheckedReceipt _read;

    internal VaultReceipt(Receipt receipt, ImmutableArray<NoteKey> keys) => (_receipt, _read) = (receipt, ReceiptRule.Check(receipt, keys));

    /// <summary>The vault.</summary>
    public VaultId Vault => _read.Grant.Owner.Vault;

    /// <summary>The grant.</summary>
    public GrantId Grant => _read.Grant.Id;

    /// <summary>The login of the person who agreed. The name is empty.</summary>
    public VaultContact Owner => LoginOf(_read.Grant.Owner);

    /// <summary>The thumbprint of the key that signed (RFC 7638), in base64url.</summary>
    public string OwnerKey => _receipt.Signing.Thumbprint.ToString();

    /// <summary>The login that was allowed to read. The name is empty.</summary>
    public VaultContact Reader => LoginOf(_read.Grant.Reader);

    /// <summary>The item that was shared.</summary>
    public AttributeId Attribute => _read.Grant.Attribute;

    /// <summary>Its version.</summary>
    public uint Version => _read.Grant.Version;

    /// <summary>The beginning of the grant.</summary>
    public DateTimeOffset From => VaultTime.Of(_read.Grant.From);

    /// <summary>The end of the grant. At this moment, the grant no longer counts.</summary>
    public DateTimeOffset Until => VaultTime.Of(_read.Grant.Until);

    /// <summary>The words that the owner agreed to.</summary>
    public VaultConsent Consent => VaultConsent.Of(_read.Consent);

    /// <summary>The time of the consent, by the owner's device.</summary>
    public DateTimeOffset Agreed => VaultTime.Of(_read.Consent.Time);

    /// <summary>The question that the grant answers; null if the receipt names none.</summary>
    public ReceiptQuestion? Question => _read.Answer is { } answer ? new ReceiptQuestion(answer) : null;

    /// <summary>Whether the receipt has a withdrawal.</summary>
    public bool HasWithdrawal => _read.WithdrawnMs is not null;

    /// <summary>
    /// The time of the withdrawal, by the owner's device. Null if the receipt has none, or if a newer key than <see cref="OwnerKey"/>
    /// signed it.
    /// </summary>
    public DateTimeOffset? Withdrawn => _read.Withdrawal is { } withdrawal ? VaultTime.Of(withdrawal.Time) : null;

    /// <summary>The word of the vault's log; null if its signature was not checked. Then anybody could have made the receipt.</summary>
    public ReceiptConfirmation? Confirmation => _read.IsConfirmed ? new ReceiptConfirmation(_read) : null;

    /// <summary>Checks a receipt, and that the vault signed its log. The result has a <see cref="Confirmation"/>.</summary>
    /// <param name="json">The text of <see cref="ToJson"/>.</param>
    /// <param name="keys">The keys of the vault's log. Take them from the vault's operator, never from whoever shows the receipt.</param>
    /// <exception cref="FormatException">
    /// It is no receipt, it was changed, or these are not its vault's keys. The message says which.
    /// </exception>
    public static VaultReceipt Verify([StringSyntax(StringSyntaxAttribute.Json)] string json, CustodianLogKeys keys)
    {
        ArgumentNullException.ThrowIfNull(keys);
        return Read(json, vault =>
            KeysOf(vault, keys) is { IsEmpty: false } known
                ? known
                : throw new FormatException($"the receipt is of the vault {vault}, and no key of that vault was given")
        );
    }

    /// <summary>
    /// Checks that the parts of a receipt fit each other, but not who made it. The result has no <see cref="Confirmation"/>.
    /// </summary>
    /// <param name="json">The text of <see cref="ToJson"/>.</param>
    /// <exception cref="FormatException">It is no receipt, or its parts do not fit. The message names the field.</exception>
    public static VaultReceipt ReadUnconfirmed([StringSyntax(StringSyntaxAttribute.Json)] string json) => Read(json, _ => []);

    /// <summary>The file to keep (docs/spec/consent.md, section 6).</summary>
    public string ToJson() => _receipt.ToJson();

    /// <summary>The keys of a vault's log; empty if none are known.</summary>
    internal static ImmutableArray<NoteKey> KeysOf(VaultId vault, CustodianLogKeys? keys) => keys?.Of(NodeId.Parse(vault.Value)) ?? [];

    private static VaultReceipt Read(string json, Func<VaultId, ImmutableArray<NoteKey>> keysOf)
    {
        ArgumentNullException.ThrowIfNull(json);
        try
        {
            var receipt = Receipt.Read(json);
            return new VaultReceipt(receipt, keysOf(ReceiptRule.VaultOf(receipt)));
        }
        catch (VaultFormatException wrong)
        {
            throw new FormatException(ForeignText.Line(wrong.Message), wrong);
        }
    }

    private static VaultContact LoginOf(VaultAccount account) => new("", account.Issuer, account.Subject);
}
