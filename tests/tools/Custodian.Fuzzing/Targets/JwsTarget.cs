using System.Buffers.Text;
using Custodian.Vault.Protocol;

namespace Custodian.Fuzzing.Targets;

/// <summary>
/// The vault's signed objects. The target signs each input of two parts, so the parsers behind the signature get any bytes.
/// </summary>
internal sealed class JwsTarget : Target
{
    private static readonly JsonNode Vault = Vectors.Read("vault");
    private static readonly PrivateJwk Owner = Vault.Key("owner", "signing");
    private static readonly VaultAccount Account = AccountKeys.Verify(Vault["keys"]!.Text("jws")).Account;
    private static readonly ECDsa Signer = Owner.OpenForSigning();

    internal override IEnumerable<byte[]> Seeds()
    {
        string[] kinds = ["manifest", "grant", "withdrawal", "read", "keys", "change"];
        IEnumerable<string> objects = kinds
            .Select(kind => Vault[kind]!.Text("jws"))
            .Append(Vectors.Read("hybrid").Text("slot"))
            .Append(Vectors.Read("consent")["request"]!.Text("jws"));
        return objects.Select(Compact.SignedPart).Append(Vault["reader_keys"]!.Text("jws")).Select(Compact.ToInput);
    }

    internal override bool Accepts(byte[] input)
    {
        string text = Compact.Of(input);
        string jws =
            text.Count('.') == 1 ? $"{text}.{Base64Url.EncodeToString(Signer.SignData(Utf8(text), HashAlgorithmName.SHA256))}" : text;
        if (Unless<VaultFormatException, Func<PrivateJwk, string>>(() => Read(jws)) is not { } signAgain)
        {
            return false;
        }

        try
        {
            Require(JsonNode.DeepEquals(Compact.Payload(signAgain(Owner)), Compact.Payload(jws)), "the values give the same JSON");
        }
        catch (VaultFormatException refusal) when (refusal.Fault.Field == "request")
        {
            // Escapes can make a request too long to sign again.
        }

        return true;
    }

    /// <returns>The method that writes the object again.</returns>
    private static Func<PrivateJwk, string> Read(string jws) =>
        Compact.TypeOf(jws) switch
        {
            "vault-manifest+jws" => Manifest.Verify(jws, Owner.Public).Sign,
            "vault-grant+jws" => Grant.Verify(jws, Owner.Public).Sign,
            "vault-withdraw+jws" => Withdrawal.Verify(jws, Owner.Public).Sign,
            "vault-read+jws" => GrantedRead.Verify(jws, Owner.Public).Sign,
            "vault-keys+jws" => AccountKeys.Verify(jws).Sign,
            HybridKeySlot.Type => HybridKeySlot.Verify(jws, Account, Owner.Public).Sign,
            SignedRequest.Type when SignedRequest.ReadUnverified(jws).Request is var request => key => request.Sign(key).Jws,
            _ => VaultChange.Verify(jws, Owner.Public).Sign,
        };
}
