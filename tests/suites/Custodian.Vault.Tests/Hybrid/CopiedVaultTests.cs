using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Custodian.Server.Data;
using Custodian.Vault.Tests.Client;
using Custodian.Vault.Tests.Service;

namespace Custodian.Vault.Tests.Hybrid;

/// <summary>Somebody has all that a vault stores, and every private key of P-256 and RSA, but no root.</summary>
public sealed partial class CopiedVaultTests : ServedVaultTests
{
    [Fact]
    public async Task Copy_WithEveryClassicalPrivateKey_OpensAClassicalShare_AndNoHybridOne()
    {
        using VaultClient owner = await VaultClient.OpenAsync(
            People.RootOf("owner"),
            _vault.OptionsFor("owner") with
            {
                PublishHybridKeyIfNew = false,
            }
        );
        using VaultClient bank = await VaultClient.OpenAsync(
            People.RootOf("bank"),
            _vault.OptionsFor("bank") with
            {
                ReadingKeyBits = 2048,
                PublishHybridKeyIfNew = false,
            }
        );
        (VaultContact toOwner, VaultContact toBank) = await People.IntroduceAsync(owner, bank);
        await AskAndShareAsync("classical");
        await owner.PublishHybridKeyAsync();
        await bank.PublishHybridKeyAsync();
        await AskAndShareAsync("hybrid");

        string[] jwes = [.. ReadEverything().SelectMany(text => CompactJwe().Matches(text)).Select(match => match.Value).Distinct()];
        PrivateJwk[] broken = [.. ClassicalKeysOf("owner", jwes), .. ClassicalKeysOf("bank", jwes)];
        string[] opened = [.. OpenAll(jwes, (type, jwe) => Jwe.OpenFor(type, jwe, broken, JoseHeader.ReadEncrypted(jwe, type).Grant))];

        // Each kind has an ask, a consent and a wrapped key.
        Assert.Equal(3, jwes.Count(jwe => HeaderOf(jwe, "alg") == HybridJwe.Algorithm));
        Assert.Equal(3, opened.Length);
        Assert.Contains(
            "classical",
            Assert.Single(opened, text => text.Contains("\"purpose\"", StringComparison.Ordinal)),
            StringComparison.Ordinal
        );
        byte[] dek = Base64Text.Decode(
            (string)JsonNode.Parse(Assert.Single(opened, text => text.Contains("\"dek\"", StringComparison.Ordinal)))!["dek"]!
        );
        byte[] cardKey = HKDF.Expand(HashAlgorithmName.SHA256, dek, 32, "custodian/vault/v1 card"u8.ToArray());
        Assert.Contains(
            "classical.txt",
            Assert.Single(OpenAll(jwes, (type, jwe) => Jwe.Open(type, jwe, cardKey))),
            StringComparison.Ordinal
        );

        async Task AskAndShareAsync(string name)
        {
            VaultConsent words = new(name, "Bank, 1 High Street", "The bank reads it.");
            await bank.AskAsync(toOwner, name, words);
            await owner.ShareAsync((await People.PutAsync(owner, name, "a scan")).Id, toBank, words, People.Tomorrow);
        }
    }

    /// <summary>Stands in for the quantum computer. Only this step uses a root.</summary>
    private static IEnumerable<PrivateJwk> ClassicalKeysOf(string user, string[] jwes)
    {
        byte[] key = Keyring.DeriveKey(People.RootOf(user), Person.Vault);
        return jwes.Where(jwe => HeaderOf(jwe, "typ") == "vault-keyring+jwe" && Keyring.IsUnder(jwe, key))
            .Select(jwe => Keyring.Open(jwe, key))
            .SelectMany(keyring => keyring.Reading.Add(keyring.Signing));
    }

    private static IEnumerable<string> OpenAll(string[] jwes, Func<string, string, byte[]> open)
    {
        return jwes.Select(TryOpen).OfType<string>();

        string? TryOpen(string jwe)
        {
            try
            {
                return Encoding.UTF8.GetString(open(HeaderOf(jwe, "typ"), jwe));
            }
            catch (VaultFormatException)
            {
                return null;
            }
        }
    }

    private static string HeaderOf(string jwe, string field) => (string)JsonNode.Parse(Base64Text.Decode(jwe.Split('.')[0]))![field]!;

    /// <summary>Every cell of every table, and every file in a folder beside the database.</summary>
    private List<string> ReadEverything()
    {
        using Sql sql = _folder.OpenSql();
        List<string> queries = sql.ReadAll(
            "SELECT 'SELECT CAST(ifnull([' || c.name || '], 0) AS BLOB) FROM ' || t.name FROM sqlite_master t, pragma_table_info(t.name) c",
            row => row.Text(0)
        );
        IEnumerable<string> files = Directory
            .GetDirectories(_folder.Data)
            .SelectMany(folder => Directory.GetFiles(folder, "*", SearchOption.AllDirectories));
        return
        [
            .. queries
                .SelectMany(query => sql.ReadAll(query, row => row.Blob(0)))
                .Concat(files.Select(File.ReadAllBytes))
                .Select(Encoding.ASCII.GetString),
        ];
    }

    [GeneratedRegex(@"eyJ[\w-]+(\.[\w-]*){4}")]
    private static partial Regex CompactJwe();
}
