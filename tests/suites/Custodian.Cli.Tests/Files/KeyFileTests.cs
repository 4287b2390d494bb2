using Custodian.Cli.Files;

namespace Custodian.Cli.Tests.Files;

/// <summary>
/// Files that people have beside their private key, or in its place. Those in <c>KeyFiles</c> were made by the programs that they are named
/// after; each is in a folder with the name of its <see cref="KeyKind"/>.
/// </summary>
public sealed class KeyFileTests
{
    private const string Json = """{ "kty": "OKP", "crv": "Ed25519", "x": "11qYAYKxCrfVS_7TyWQHOg7hcvPapiMlrwIaaPcHURo" }""";

    public static TheoryData<string> Samples => [.. Directory.EnumerateFiles(Folder, "*", SearchOption.AllDirectories).Order()];

    private static string Folder => Path.Combine(AppContext.BaseDirectory, "KeyFiles");

    [Theory]
    [MemberData(nameof(Samples))]
    public void Recognise_FileOfAnotherProgram_GivesItsKind(string path) =>
        Assert.Equal(KindOf(path), KeyFile.Recognise(File.ReadAllBytes(path)));

    /// <summary>Windows PowerShell writes UTF-16 with <c>&gt;</c>, and editors change line ends.</summary>
    [Theory]
    [MemberData(nameof(Samples))]
    public void Recognise_TextInAnotherEncoding_GivesTheSameKind(string path)
    {
        byte[] content = File.ReadAllBytes(path);
        if (KindOf(path) != KeyKind.Unknown && content.All(b => b is (byte)'\n' or (>= 0x20 and < 0x7F)))
        {
            string text = Encoding.ASCII.GetString(content).ReplaceLineEndings("\r\n");
            foreach (Encoding encoding in (Encoding[])[Encoding.UTF8, Encoding.Unicode, Encoding.BigEndianUnicode])
            {
                Assert.Equal(KindOf(path), KeyFile.Recognise([.. encoding.GetPreamble(), .. encoding.GetBytes(text)]));
            }
        }
    }

    [Theory]
    [InlineData(Json, nameof(KeyKind.Public))]
    [InlineData($$"""{ "keys": [{{Json}}, { "kty": "oct", "k": "AAAA" }] }""", nameof(KeyKind.Private))]
    [InlineData("""{ "version": 3, "crypto": { "cipher": "aes-128-ctr", "ciphertext": "5318b4" } }""", nameof(KeyKind.Locked))]
    [InlineData("""{ "password": "x", "ca": "-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----" }""", nameof(KeyKind.Unknown))]
    [InlineData("""{ "key": "x" """, nameof(KeyKind.Unknown))]
    [InlineData("# created by a plugin\nAGE-PLUGIN-YUBIKEY-1QQQSYQGZ8C5\n", nameof(KeyKind.Hardware))]
    [InlineData(
        "-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n-----BEGIN PRIVATE KEY-----\nMC4C\n",
        nameof(KeyKind.Private)
    )]
    [InlineData("-----BEGIN PGP PRIVATE KEY BLOCK-----", nameof(KeyKind.Private))]
    [InlineData("-----BEGIN ", nameof(KeyKind.Unknown))]
    [InlineData("a line\n", nameof(KeyKind.Unknown))]
    [InlineData("", nameof(KeyKind.Unknown))]
    public void Recognise_Text_GivesItsKind(string text, string kind) =>
        Assert.Equal(Enum.Parse<KeyKind>(kind), KeyFile.Recognise(Encoding.UTF8.GetBytes(text)));

    [Fact]
    public void Recognise_RawKeyThatLooksLikeAnOpenPgpSessionKey_IsUnknown() =>
        Assert.Equal(KeyKind.Unknown, KeyFile.Recognise(Convert.FromHexString("8C0E05CAC6ABEECF1CD94E8C1365646A")));

    /// <summary>Any bytes can be a key. The first one is that of each format in turn.</summary>
    [Fact]
    [Trait("Stage", "client")]
    public void Recognise_RawKeys_AreTakenForNothingElse()
    {
        Draws draws = new("raw keys");
        foreach (int i in Effort.Rounds(50_000, 5_000_000))
        {
            byte[] key = draws.Bytes(draws.Pick([16, 32, 64, 256]));
            key[0] = (byte)(i % 256);
            Assert.True(KeyFile.Recognise(key) == KeyKind.Unknown, Convert.ToHexString(key));
        }
    }

    [Theory]
    [MemberData(nameof(Samples))]
    public void Recognise_DamagedFile_GivesSomeAnswer(string path)
    {
        foreach (byte[] mutant in Mutants.Of(File.ReadAllBytes(path), Effort.Rounds(200, 20_000), Path.GetFileName(path)))
        {
            Assert.True(Enum.IsDefined(KeyFile.Recognise(mutant)));
        }
    }

    /// <summary>WireGuard writes both keys alike.</summary>
    [Theory]
    [InlineData("wg.pub", nameof(KeyKind.Public))]
    [InlineData("keys/publickey", nameof(KeyKind.Public))]
    [InlineData("privatekey", nameof(KeyKind.Unknown))]
    public void Recognise_BareText_GoesByItsName(string path, string kind) =>
        Assert.Equal(Enum.Parse<KeyKind>(kind), KeyFile.Recognise(path, File.ReadAllBytes(Path.Combine(Folder, "Unknown", "wireguard"))));

    [Theory]
    [InlineData("age")]
    [InlineData("gnupg")]
    public async Task Enroll_PublicKeyFile_StopsAPersonAndAScript(string sample)
    {
        await using DeviceWithVault device = await DeviceWithVault.StartAsync();
        string file = Path.Combine(Folder, "Public", sample);

        var person = await device.PersonAsync(["enroll", file]);
        var script = await device.ScriptAsync("secret\n", "enroll", file);
        var meant = await device.ScriptAsync("secret\n", "enroll", file, "--allow-public-key");

        Assert.Equal((ExitCode.Usage, ExitCode.Usage, ExitCode.Done), (person.Status, script.Status, meant.Status));
        Assert.All([person, script], ran => Assert.Contains($"{sample} holds a public key", ran.Messages, StringComparison.Ordinal));
        Assert.DoesNotContain("holds a public key", meant.Messages, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Enroll_PublicKeyInPem_IsRefusedInScriptsUnlessItIsMeant()
    {
        await using CustodyAtNodes custody = await CustodyAtNodes.StartAsync();
        string file = Path.Combine(Folder, "Public", "openssl-ec-text");

        var refused = await custody.RunAsync("secret\n", "enroll", "--key", file);
        var meant = await custody.RunAsync("secret\n", "enroll", "--key", file, "--allow-public-key");

        Assert.Equal((ExitCode.Usage, ExitCode.Done), (refused.Status, meant.Status));
        Assert.Contains("holds a public key", refused.Result.GetProperty("message").GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task ChangeSecret_PublicKeyFileWouldDestroyAKey_StopsAScriptToo()
    {
        await using DeviceWithVault device = await DeviceWithVault.StartAsync();
        await device.DoAsync("secret\n", "enroll", device.Key("private"));

        var refused = await device.ScriptAsync("secret\nanother\n", "change-secret", "--key", Path.Combine(Folder, "Public", "gnupg"));

        Assert.Equal(ExitCode.Usage, refused.Status);
        await device.DoAsync("secret\n", "check");
    }

    [Theory]
    [InlineData("id.pub", "name the private key, which is probably ")]
    [InlineData("other.pub", "name the private key; if you mean this file")]
    public async Task Enroll_PublicKeyOfSsh_NamesThePrivateKeyIfItIsBeside(string name, string hint)
    {
        await using CustodyAtNodes custody = await CustodyAtNodes.StartAsync();
        custody.Folder.Write("id", "the private key");

        var refused = await custody.RunAsync("secret\n", "enroll", custody.Folder.Write(name, "ssh-ed25519 AAAA somebody@home\n"));

        Assert.Contains(hint, refused.Result.GetProperty("hint").GetString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("openssh-ed25519")]
    [InlineData("gnupg")]
    public async Task Enroll_KeyInHardware_IsRefused(string sample)
    {
        await using CustodyAtNodes custody = await CustodyAtNodes.StartAsync();

        var refused = await custody.RunAsync("secret\n", "enroll", Path.Combine(Folder, "Hardware", sample));

        Assert.Equal("hardware_key", refused.Result.GetProperty("error").GetString());
    }

    /// <summary>There is no terminal here, so a person is only warned before the secret would be asked for.</summary>
    [Theory]
    [Trait("Stage", "client")]
    [InlineData("Locked/openssh", "", "a passphrase of its own")]
    [InlineData("Locked/openssh", "secret\n", null)]
    [InlineData("Sealed/age", "", "encrypted to another key")]
    [InlineData("Private/openssh", "", null)]
    [InlineData("Unknown/wireguard", "", null)]
    public async Task Enroll_KeyThatNeedsMoreThanTheSecret_Warns(string sample, string input, string? warning)
    {
        await using LoggedInDevice device = await LoggedInDevice.StartAsync();

        var enrolled = await device.RunAsync(input, ["enroll", Path.Combine(Folder, sample)]);

        Assert.Equal(warning is not null, enrolled.Messages.Contains("custody: warning: this ", StringComparison.Ordinal));
        Assert.Contains(warning ?? "", enrolled.Messages, StringComparison.Ordinal);
        Assert.Equal(input.Length > 0, enrolled.Status == ExitCode.Done);
    }

    private static KeyKind KindOf(string path) => Enum.Parse<KeyKind>(Path.GetFileName(Path.GetDirectoryName(path)!));
}
