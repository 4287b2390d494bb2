namespace Custodian.Vault.Protocol;

/// <summary>
/// Lets the holder of a recovery sheet read an account without its login (docs/spec/sheets.md, section 6). It holds no secret.
/// </summary>
/// <param name="Account">The account that it opens.</param>
/// <param name="Change">The hash of the Change that was the last one when the pass was signed.</param>
/// <param name="Set">The sheet's name, which ends in <c>.sheet-N</c>.</param>
/// <param name="Record">The sheet's record.</param>
/// <param name="Key">The public key that signs the holder's tokens, SEC1 compressed.</param>
/// <param name="Time">When it was signed, in Unix ms.</param>
internal sealed record SheetPass(VaultAccount Account, ObjectHash Change, SetId Set, RecordId Record, ReadOnlyMemory<byte> Key, long Time)
{
    internal const string Type = "vault-pass+jws";

    /// <summary>The name of its key in the vault's log.</summary>
    internal ObjectHash KeyHash => ObjectHash.Of(Key.Span);

    /// <exception cref="VaultFormatException">It is no pass of this account, or not signed by this key.</exception>
    internal static SheetPass Verify(string jws, VaultAccount account, PublicJwk owner) => Read(Jws.Verify(Type, jws, owner), account);

    /// <summary>Reads what a vault lists, without the signature. A vault could as well refuse a pass that it has.</summary>
    /// <returns>Null if it is no pass of this account.</returns>
    internal static SheetPass? ReadListed(string jws, VaultAccount account)
    {
        try
        {
            return Read(Jws.ReadUnverified(Type, jws), account);
        }
        catch (VaultFormatException)
        {
            return null;
        }
    }

    /// <summary>The id by which a <see cref="SlotRemoval"/> names it.</summary>
    internal static ObjectHash IdOf(string jws) => ObjectHash.Of(Jws.ReadUnverified(Type, jws));

    /// <summary>The JWS for PutSlot.</summary>
    internal string Sign(PrivateJwk signing) => Jws.Sign(Type, signing, json =>
        {
            Account.Write(json);
            json.WriteHash("change", Change);
            json.WriteString("set", Set.Value);
            json.WriteString("record", Base64Text.Encode(Record.ToArray()));
            json.WriteString("key", Base64Text.Encode(Key.Span));
            json.WriteNumber("time", Time);
        });

    private static SheetPass Read(byte[] payload, VaultAccount account) => Jws.Read(payload, "slot", fields =>
        {
            if (VaultAccount.Read(fields) != account)
            {
                throw fields.Wrong("sub", "the account of the access token");
            }

            SetId set =
                SetId.TryParse(fields.Text("set", DnsLikeName.MaxLength), out SetId name) && name.SheetOf is not null
                    ? name
                    : throw fields.Wrong("set", "the name of a set, followed by .sheet-1 to .sheet-9");
            var record = RecordId.Read(fields.Bytes("record", RecordId.Size));
            byte[] key = fields.Bytes("key", P256.CompressedSize);
            return P256.IsCompressedPoint(key)
                ? new SheetPass(account, fields.Hash("change"), set, record, key, fields.Time("time"))
                : throw fields.Wrong("key", "a point of P-256, SEC1 compressed");
        });
}
