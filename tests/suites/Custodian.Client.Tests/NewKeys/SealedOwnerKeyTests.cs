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

    private static byte[]? Open(string text)
    {
        Assert.True(AccountId.TryRead(Bytes("account_id"), out AccountId account));
        using SecretBytes key = new(Bytes("key"));
        using SecretBytes? opened = new SealedOwnerKey(account, RecordId.Read(Bytes("record_id")), (ulong)Vector["generation"]!).Open(
            text,
            key
        );
        return opened?.Span.ToArray();
    }

    private static byte[] Bytes(string name) => Convert.FromHexString((string)Vector[name]!);
}
