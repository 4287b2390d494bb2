using System.Text.Json.Nodes;
using Custodian.Vault.NewKeys;

namespace Custodian.Client.Tests.NewKeys;

/// <summary>The vector of docs/spec/new-key.md, section 7.</summary>
public sealed class SealedOwnerKeyTests
{
    private static readonly JsonNode Vector = JsonNode.Parse(Repository.Read("docs/spec/vectors/sealed-owner-key.json"))!;
    private static readonly string Sealed = (string)Vector["sealed"]!;

    [Fact]
    public void Open_TheVectorAlsoWithALineEnd_GivesTheOwnerKey() => Assert.Equal(Bytes("owner_key"), Open($"{Sealed}\r\n"));

    [Fact]
    public void Open_ChangedOrCutAnywhere_GivesNothing() => Assert.All(Enumerable.Range(0, Sealed.Length), at =>
        {
            Assert.Null(Open(Sealed[..at]));
            Assert.Null(Open($"{Sealed[..at]}{(char)(Sealed[at] + 1)}{Sealed[(at + 1)..]}"));
        });

    [Fact]
    public void NameFor_TheVector_IsItsName()
    {
        using SecretBytes key = new(Bytes("key"));

        Assert.Equal((string)Vector["name"]!, OfRecord().NameFor(key));
    }

    [Fact]
    public void IsNamedIn_NewTextAndOneWithARandomNonce_OnlyTheNewOneNamesItsRecord()
    {
        using SecretBytes key = new(Bytes("key"));
        using SecretBytes ownerKey = new(Bytes("owner_key"));

        string text = OfRecord().Seal(ownerKey, key);

        Assert.Equal(Bytes("record_id")[..8], System.Buffers.Text.Base64Url.DecodeFromChars(text)[1..9]);
        Assert.Equal((true, false), (OfRecord().IsNamedIn(text), OfRecord().IsNamedIn(Sealed)));
    }

    private static SealedOwnerKey OfRecord()
    {
        Assert.True(AccountId.TryRead(Bytes("account_id"), out AccountId account));
        return new(account, RecordId.Read(Bytes("record_id")), (ulong)Vector["generation"]!);
    }

    private static byte[]? Open(string text)
    {
        using SecretBytes key = new(Bytes("key"));
        using SecretBytes? opened = OfRecord().Open(text, key);
        return opened?.Span.ToArray();
    }

    private static byte[] Bytes(string name) => Convert.FromHexString((string)Vector[name]!);
}
