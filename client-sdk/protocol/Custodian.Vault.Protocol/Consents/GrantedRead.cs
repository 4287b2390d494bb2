namespace Custodian.Vault.Protocol;

/// <summary>A reader's signed request to read a granted item. The log keeps its hash.</summary>
/// <param name="Vault">The vault.</param>
/// <param name="Grant">Hash of the grant.</param>
/// <param name="Read">
/// 16 random bytes. They stay the same when the reader continues after a broken connection, so that the log gets only one entry.
/// </param>
/// <param name="Time">The time of the request, in Unix ms of the reader's device.</param>
internal sealed record GrantedRead(VaultId Vault, ObjectHash Grant, UInt128 Read, long Time)
{
    private const string Type = "vault-read+jws";

    internal string Sign(PrivateJwk reader) => Jws.Sign(Type, reader, json =>
        {
            json.WriteString("vault", Vault.Value);
            json.WriteHash("grant", Grant);
            json.WriteString("read", Base64Text.Encode(Identifier16.ToArray(Read)));
            json.WriteNumber("time", Time);
        });

    /// <exception cref="VaultFormatException">It is no such request, or not signed by this key.</exception>
    internal static GrantedRead Verify(string jws, PublicJwk reader) => Jws.Read(Jws.Verify(Type, jws, reader), "read", fields =>
        {
            VaultId vault = fields.Vault();
            ObjectHash grant = fields.Hash("grant");
            Identifier16.TryRead(fields.Bytes("read", Identifier16.Size), out UInt128 read);
            return new GrantedRead(vault, grant, read, fields.Time("time"));
        });
}
