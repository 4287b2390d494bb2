namespace Custodian.Vault.Tests.Formats;

/// <summary>The stored form of the list of confirmed contacts.</summary>
public sealed class ConfirmationsTests
{
    [Fact]
    public void Seal_OfTheContactInTheSpecification_HasItsMark()
    {
        using var keyring = new Keyring(1, new byte[ItemKey.Size], PrivateJwk.GeneratePoint(), [], [], default);
        var contact = new Contact("Bén", new VaultAccount(Person.Vault, "https://login.example", "ben"), Signing: default, Counter: 7);

        byte[] padded = Jwe.Open("vault-confirmations+jwe", Confirmations.Seal([contact], keyring), keyring.Own);

        Assert.Equal(
            """{"v":1,"contacts":[{"mark":"gmI_xh-GQetSZGjRGbssu7fnBq8Uxorewq9lCMjEFL8"}]}""",
            PaddedText.ReadAscii(padded, "list")
        );
    }
}
