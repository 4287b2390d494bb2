using System.Collections.Immutable;
using Custodian.Protocol.Log;

namespace Custodian.Vault.Protocol;

/// <summary>An entry of a vault's log, with the proof that a checkpoint contains it.</summary>
/// <param name="Index">Its place in the log, from 0.</param>
/// <param name="Entry">Its bytes.</param>
/// <param name="Proof">The inclusion proof of RFC 6962.</param>
internal sealed record EntryProof(long Index, byte[] Entry, ImmutableArray<byte[]> Proof)
{
    internal static EntryProof Read(JsonFields fields) =>
        new(fields.Number("index", 0), fields.Bytes("entry"), fields.Hashes("proof", LogTree.LongestProof));

    internal void Write(Utf8JsonWriter json)
    {
        json.WriteNumber("index", Index);
        json.WriteString("entry", Base64Text.Encode(Entry));
        json.WriteStartArray("proof");
        foreach (byte[] hash in Proof)
        {
            json.WriteStringValue(Base64Text.Encode(hash));
        }

        json.WriteEndArray();
    }

    internal bool IsIn(Checkpoint log) =>
        Index < log.Size && LogTree.IsIncluded(LogTree.Leaf(Entry), Index, log.Size, Proof, log.Root.Span);
}
