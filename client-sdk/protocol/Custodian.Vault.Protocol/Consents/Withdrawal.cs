namespace Custodian.Vault.Protocol;

/// <summary>The owner ends a grant. The reader still keeps the proof that the owner gave it.</summary>
/// <param name="Vault">The vault.</param>
/// <param name="Grant">Hash of the grant.</param>
/// <param name="Time">The time of the withdrawal, in Unix ms of the owner's device.</param>
internal sealed record Withdrawal(VaultId Vault, ObjectHash Grant, long Time)
{
    private const string Type = "vault-withdraw+jws";

    internal string Sign(PrivateJwk owner) => Jws.Sign(Type, owner, json =>
        {
            json.WriteString("vault", Vault.Value);
            json.WriteHash("grant", Grant);
            json.WriteNumber("time", Time);
        });

    /// <exception cref="VaultFormatException">It is no withdrawal, or not signed by this key.</exception>
    internal static Withdrawal Verify(string jws, PublicJwk owner) => Read(Jws.Verify(Type, jws, owner));

    /// <summary>Returns this withdrawal if it is about the grant.</summary>
    /// <exception cref="VaultFormatException">It is about another grant.</exception>
    internal Withdrawal Of(VaultId vault, ObjectHash grant) =>
        (Vault, Grant) == (vault, grant) ? this : throw new VaultFormatException("withdrawal.grant", "the hash of its grant");

    internal static bool IsSignedBy(string jws, PublicJwk key) => Jws.IsSignedBy(Type, jws, key);

    /// <summary>Reads a withdrawal without checking its signature. One of the owner's Changes must name its hash.</summary>
    /// <exception cref="VaultFormatException">It is no withdrawal.</exception>
    internal static Withdrawal ReadKnown(string jws) => Read(Jws.ReadUnverified(Type, jws));

    private static Withdrawal Read(byte[] payload) =>
        Jws.Read(payload, "withdrawal", fields => new Withdrawal(fields.Vault(), fields.Hash("grant"), fields.Time("time")));
}
