using System.Buffers.Text;
using System.Text.RegularExpressions;
using Custodian.Server.Data;
using Custodian.Vault.Tests.Client;
using Custodian.Vault.Tests.Service;

namespace Custodian.Vault.Tests.Story;

/// <summary>Somebody has everything that the vault has stored, and looks for what only people may read.</summary>
public sealed partial class StolenVaultTests : IDisposable
{
    // These have blanks, or are long: ciphertext in base64url can have any short word in it.
    private const string Content = "passport number P123";
    private const string NameOfOwner = "Anna of High Street";
    private const string NameOfReader = "The bank";

    /// <summary>Everybody can read this in a manifest. If the search does not find it, it finds nothing.</summary>
    private const string Readable = "\"commitment\"";

    private readonly VaultFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Data_AfterEverythingThatPeopleDo_HasNoContentNameOrPurposeInAnyForm()
    {
        await using ServedVault vault = await ServedVault.StartAsync(_folder);
        using VaultClient anna = await VaultClient.OpenAsync(People.RootOf("anna"), vault.OptionsFor("anna"));
        using VaultClient bank = await VaultClient.OpenAsync(People.RootOf("bank"), vault.OptionsFor("bank"));
        VaultContact asOwner = await bank.AddContactAsync(NameOfOwner, anna.Invitation);
        await anna.AddContactAsync(NameOfReader, bank.Invitation);
        VaultItem passport = await People.PutAsync(anna, "Passport", Content);
        await bank.AskAsync(asOwner, "your passport", People.Words);
        await anna.RefreshAsync();
        VaultAsk ask = Assert.Single(await anna.AsksAsync());
        await anna.ShareAsync(passport.Id, ask.From, ask.Consent, People.Tomorrow);
        await bank.RefreshAsync();
        await bank.GetSharedAsync(Assert.Single(await bank.SharedWithMeAsync()), Stream.Null);

        byte[][] stored = [.. ReadDatabase().Concat(ReadFiles()).SelectMany(FormsOf)];

        string[] secrets =
        [
            Content,
            "Passport",
            "your passport",
            NameOfOwner,
            NameOfReader,
            People.Words.Purpose,
            People.Words.Controller,
            People.Words.Text,
        ];
        Assert.Equal([Readable], secrets.Append(Readable).Where(text => stored.Any(form => Has(form, text))));
    }

    /// <summary>Every value of every table.</summary>
    private List<byte[]> ReadDatabase()
    {
        using Sql connection = _folder.OpenSql();
        List<(string Table, string Column)> columns = connection.ReadAll(
            "SELECT t.name, c.name FROM sqlite_master AS t JOIN pragma_table_info(t.name) AS c WHERE t.type = 'table'",
            found => (found.Text(0), found.Text(1))
        );
        return
        [
            .. columns.SelectMany(at =>
                connection.ReadAll($"SELECT CAST(\"{at.Column}\" AS BLOB) FROM \"{at.Table}\" WHERE \"{at.Column}\" IS NOT NULL", found =>
                    found.Blob(0)
                )
            ),
        ];
    }

    private IEnumerable<byte[]> ReadFiles() =>
        Directory
            .EnumerateFiles(_folder.Data, "*", SearchOption.AllDirectories)
            .Where(file => !Path.GetFileName(file).StartsWith("vault.db", StringComparison.Ordinal))
            .Select(File.ReadAllBytes);

    /// <summary>The bytes as they are, and each part of a JWS or JWE in them decoded.</summary>
    private static IEnumerable<byte[]> FormsOf(byte[] bytes) =>
        Encoded()
            .Matches(Encoding.Latin1.GetString(bytes))
            .Where(part => Base64Url.IsValid(part.ValueSpan))
            .Select(part => Base64Url.DecodeFromChars(part.ValueSpan))
            .Prepend(bytes);

    private static bool Has(byte[] form, string text) => form.AsSpan().IndexOf(Encoding.UTF8.GetBytes(text)) >= 0;

    [GeneratedRegex("[A-Za-z0-9_-]{8,}")]
    private static partial Regex Encoded();
}
