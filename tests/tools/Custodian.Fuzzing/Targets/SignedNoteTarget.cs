using Custodian.Protocol.Log;

namespace Custodian.Fuzzing.Targets;

/// <summary>A signed note with a checkpoint, under a key of each type. Both parsers run before any check of a signature.</summary>
internal sealed class SignedNoteTarget : Target
{
    private static readonly JsonNode Consent = Vectors.Read("consent");
    private static readonly SignedNote Genuine = Read(Utf8(Consent["receipt"]!.Text("checkpoint")))!;
    private static readonly byte[] Seed = SHA256.HashData("a witness"u8);
    private static readonly NoteKey[] Keys =
    [
        NoteKey.TryParse((string)Consent["log_keys"]!["vault.example"]![0]!, out NoteKey? key) ? key : throw new FormatException(),
        NoteKey.Create("log", NoteKeyType.Ed25519, NoteKey.PublicKeyOf(Seed))!,
        NoteKey.Create("witness", NoteKeyType.Cosignature, NoteKey.PublicKeyOf(Seed))!,
    ];

    internal override IEnumerable<byte[]> Seeds()
    {
        NoteSignature[] further = [NoteKey.Sign("log", Seed, Genuine.Text), NoteKey.Cosign("witness", Seed, Genuine.Text, 1_800_000_000)];
        return [Utf8(Genuine.ToString()), Utf8(new SignedNote(Genuine.Text, [.. further]).ToString())];
    }

    internal override bool Accepts(byte[] input)
    {
        if (Read(input) is not { } note)
        {
            return false;
        }

        Require(Utf8(note.ToString()).SequenceEqual(input), "the note gives the same bytes");
        Require(
            !Checkpoint.TryParse(note.Text, out Checkpoint? checkpoint) || checkpoint.Text == note.Text,
            "the checkpoint gives the same text"
        );
        foreach (NoteKey signer in Keys)
        {
            Require(!signer.HasSigned(note) || note.Text == Genuine.Text, "a changed text has no valid signature");
            Require(signer.CosignedAt(note) is null or 1_800_000_000, "a changed time has no valid signature");
        }

        return true;
    }

    private static SignedNote? Read(byte[] bytes) => SignedNote.TryParse(bytes, out SignedNote? note) ? note : null;
}
