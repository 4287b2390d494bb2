using Custodian.Protocol.Log;

namespace Custodian.Client.Tests.Log;

/// <summary>Tests notes, checkpoints and their keys in the formats of C2SP.</summary>
public sealed class SignedNoteTests
{
    /// <summary>The key and the note from the examples of Go's golang.org/x/mod/sumdb/note.</summary>
    private const string GoKey = "PeterNeumann+c74f20a3+ARpc2QcUPDhMQegwxbzhKqiBfsVkmqq/LDE4izWy10TW";

    private const string GoNote =
        "If you think cryptography is the answer to your problem,\nthen you don't know what your problem is.\n\n"
        + "\u2014 PeterNeumann x08go/ZJkuBS9UG/SffcvIAQxVBtiFupLLr8pAcElZInNIuGUgYN1FFYC2pZSNXgKvqfqdngotpRZb6KE6RyyBwJnAM=\n";

    private static readonly byte[] Seed = SHA256.HashData("a witness"u8);

    private static readonly Checkpoint Sample = new("node-1.example/log/0", 20852163, SHA256.HashData("root"u8));

    [Fact]
    public void HasSigned_NoteOfGo_IsTrueForItsKeyAndForNoOtherText()
    {
        NoteKey key = Key(GoKey);

        Assert.Equal(GoKey, key.ToString());
        Assert.True(key.HasSigned(Parse(GoNote)));
        Assert.Equal(GoNote, Parse(GoNote).ToString());
        Assert.False(key.HasSigned(Parse(GoNote.Replace("think", "thank", StringComparison.Ordinal))));
    }

    [Fact]
    public void Checkpoint_Written_HasTheseLines()
    {
        Assert.Equal($"node-1.example/log/0\n20852163\n{Convert.ToBase64String(Sample.Root.Span)}\n", Sample.Text);
        Assert.True(Checkpoint.TryParse(Sample.Text, out Checkpoint? read));
        Assert.Equal((Sample.Origin, Sample.Size), (read.Origin, read.Size));
        Assert.Equal(Sample.Root.ToArray(), read.Root.ToArray());
    }

    [Theory]
    [InlineData("{0}\n{1}\n{2}")]
    [InlineData("\n{1}\n{2}\n")]
    [InlineData("{0}\n0{1}\n{2}\n")]
    [InlineData("{0}\n+{1}\n{2}\n")]
    [InlineData("{0}\n-1\n{2}\n")]
    [InlineData("{0}\n9223372036854775808\n{2}\n")]
    [InlineData("{0}\n{1}\n\n")]
    [InlineData("{0}\n{1}\n {2}\n")]
    [InlineData("{0}\n{1}\n{2}{2}\n")]
    [InlineData("{0}\n{1}\nAAAA\n")]
    [InlineData("{0}\n{1}\n{2}\nmore\n")]
    public void Checkpoint_OtherText_IsNone(string form)
    {
        string[] lines = Sample.Text.Split('\n');
        string text = form.Replace("{0}", lines[0], StringComparison.Ordinal)
            .Replace("{1}", lines[1], StringComparison.Ordinal)
            .Replace("{2}", lines[2], StringComparison.Ordinal);

        Assert.False(Checkpoint.TryParse(text, out _));
    }

    [Fact]
    public void CosignedAt_OwnCosignature_GivesItsTime()
    {
        NoteSignature cosignature = NoteKey.Cosign("node-2.example/witness", Seed, Sample.Text, 1679315147);
        var note = new SignedNote(Sample.Text, [cosignature]);
        NoteKey key = NoteKey.Create("node-2.example/witness", NoteKeyType.Cosignature, NoteKey.PublicKeyOf(Seed))!;

        Assert.Equal(1679315147, key.CosignedAt(Parse(note.ToString())));
        Assert.Null(key.CosignedAt(note with { Text = (Sample with { Size = 1 }).Text }));
        byte[] later = cosignature.Value.ToArray();
        later[7]++;
        Assert.Null(key.CosignedAt(note with { Signatures = [cosignature with { Value = later }] }));
        Assert.Null(NoteKey.Create(key.Name, NoteKeyType.Ed25519, key.PublicKey.Span)!.CosignedAt(note));
    }

    [Fact]
    public void HasSigned_EcdsaSignature_IsTakenInDer()
    {
        using var signer = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        NoteKey key = NoteKey.Create("node-1.example/log", NoteKeyType.Ecdsa, signer.ExportSubjectPublicKeyInfo())!;
        byte[] signature = signer.SignData(
            Encoding.UTF8.GetBytes(Sample.Text),
            HashAlgorithmName.SHA256,
            DSASignatureFormat.Rfc3279DerSequence
        );
        var note = new SignedNote(Sample.Text, [new NoteSignature(key.Name, key.Id, signature)]);

        Assert.True(Key(key.ToString()).HasSigned(Parse(note.ToString())));
        for (int length = 0; length < signature.Length; length++)
        {
            Assert.False(key.HasSigned(note with { Signatures = [new NoteSignature(key.Name, key.Id, signature.AsMemory(0, length))] }));
        }
    }

    [Theory]
    [InlineData("secp256k1")]
    [InlineData("brainpoolP256r1")]
    public void Create_EcdsaKeyOnAnotherCurveOf256Bits_IsNone(string curve)
    {
        using var other = ECDsa.Create(ECCurve.CreateFromFriendlyName(curve));

        Assert.Null(NoteKey.Create("node-1.example/log", NoteKeyType.Ecdsa, other.ExportSubjectPublicKeyInfo()));
    }

    [Fact]
    public void Parse_MutatedNotes_NeverThrowAndNeverCount()
    {
        NoteKey key = Key(GoKey);
        foreach (string mutant in Mutants.OfText(GoNote, Effort.Rounds(500, 50_000), "log/notes"))
        {
            if (SignedNote.TryParse(Encoding.UTF8.GetBytes(mutant), out SignedNote? note) && key.HasSigned(note))
            {
                Assert.Equal(Parse(GoNote).Text, note.Text);
            }
        }
    }

    [Fact]
    public void Parse_MutatedKeys_NeverThrowAndComeBackAsWritten()
    {
        foreach (string mutant in Mutants.OfText(GoKey, Effort.Rounds(500, 50_000), "log/keys"))
        {
            if (NoteKey.TryParse(mutant, out NoteKey? key))
            {
                Assert.Equal(mutant, key.ToString());
            }
        }
    }

    private static NoteKey Key(string text) => NoteKey.TryParse(text, out NoteKey? key) ? key : throw new FormatException(text);

    private static SignedNote Parse(string text) =>
        SignedNote.TryParse(Encoding.UTF8.GetBytes(text), out SignedNote? note) ? note : throw new FormatException(text);
}
