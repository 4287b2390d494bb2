using System.Text.Json.Nodes;
using Custodian.Client.Sheets;

namespace Custodian.Client.Tests.Sheets;

/// <summary>The vectors of sheets-v1.json and sheet-labels-v1.json. Python code from the specification gives the same.</summary>
public sealed class SheetVectorTests
{
    private static readonly string VectorFile = Path.Combine(AppContext.BaseDirectory, "vectors", "sheets-v1.json");
    private static readonly JsonNode Vectors = JsonNode.Parse(File.ReadAllText(VectorFile))!;
    private static readonly JsonNode Labels = JsonNode.Parse(Repository.Read("docs/spec/vectors/sheet-labels-v1.json"))!;

    [Fact]
    public void TryParse_EachTypedCode_GivesThePublishedCodeOrFault() => Assert.All(Vectors["codes"]!.AsArray(), typed =>
        {
            _ = SheetCode.TryParse((string)typed!["typed"]!, out SheetCode? code, out SheetCodeFault fault);
            using (code)
            {
                string read = code?.ToGroups().Replace("-", "", StringComparison.Ordinal) ?? fault.ToString();
                Assert.Equal((string)(typed["code"] ?? typed["fault"])!, read, ignoreCase: true);
            }
        });

    [Fact]
    public void Keys_OfThePublishedSheet_AreThePublishedOnes()
    {
        using SheetCode code = SheetCode.Parse(Text("code"));
        using SheetKeys keys = new(code, SetId.Parse(Text("set_id")));
        using SecretBytes pass = keys.Pass(Bytes("key"));
        using SecretBytes recoveryKey = SheetKeys.RecoveryKey(Bytes("key"), RecordId.Read(Bytes("record_id")));

        Assert.Equal(Text("secret"), Encoding.ASCII.GetString(keys.Secret.Span));
        Assert.Equal(Bytes("claim_public_key"), keys.Claim.PublicKey.ToArray());
        Assert.Equal(Bytes("pass_private_key"), pass.Span.ToArray());
        Assert.Equal(Bytes("recovery_key"), recoveryKey.Span.ToArray());
    }

    [Fact]
    public void TryNormalize_EachTypedLabel_GivesThePublishedOneOrRefuses()
    {
        Assert.All(Labels["typed"]!.AsArray(), typed =>
        {
            bool fits = SheetLabels.TryNormalize((string)typed!["typed"]!, out string? label);
            Assert.Equal((typed["label"] is not null, (string?)typed["label"]), (fits, label));
        });
        Assert.False(SheetLabels.TryNormalize("a\ud800", out _));
    }

    [Fact]
    public void ReadLabel_EachPublishedSalt_GivesThePublishedLabelOrNone() => Assert.All(Labels["salts"]!.AsArray(), published =>
        {
            (byte[] key, byte[] salt) = (Convert.FromHexString((string)Labels["key"]!), Convert.FromHexString((string)published!["salt"]!));
            RecordId record = RecordId.Read(Convert.FromHexString((string)Labels["record_id"]!));
            string? label = (string?)published["label"];

            Assert.Equal(label, SheetLabels.Read(salt, key, record));
            Assert.Equal(salt, label is null ? salt : SheetLabels.SaltWith(label, key, record));
        });

    private static string Text(string name) => (string)Vectors["sheet"]![name]!;

    private static byte[] Bytes(string name) => Convert.FromHexString(Text(name));
}
