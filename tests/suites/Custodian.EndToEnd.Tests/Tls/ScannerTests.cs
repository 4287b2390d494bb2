using System.Xml.Linq;

namespace Custodian.EndToEnd.Tests.Tls;

/// <summary>Tests a node with an independent scanner, <c>sslscan</c>, and with hellos that the scanner cannot send.</summary>
[Collection(SingleNode.Collection)]
public sealed class ScannerTests(SingleNode one)
{
    private const ushort X25519 = 0x001d;
    private const ushort X25519MlKem768 = 0x11ec;
    private const byte NoCompression = 0;
    private const byte Deflate = 1;

    private static readonly string[] Suites =
    [
        "TLSv1.2 ECDHE-ECDSA-AES128-GCM-SHA256",
        "TLSv1.2 ECDHE-ECDSA-AES256-GCM-SHA384",
        "TLSv1.2 ECDHE-ECDSA-CHACHA20-POLY1305",
        "TLSv1.3 TLS_AES_128_GCM_SHA256",
        "TLSv1.3 TLS_AES_256_GCM_SHA384",
        "TLSv1.3 TLS_CHACHA20_POLY1305_SHA256",
    ];

    [ProgramFact("sslscan")]
    [Trait("Stage", "endtoend-rest")]
    public async Task Scan_OfANode_FindsStrongTlsAloneAndNoRenegotiation()
    {
        int seconds = (int)Patience.Limit.TotalSeconds;
        string[] options = ["--xml=-", "--no-cipher-details", "--no-groups", "--no-heartbleed", $"--timeout={seconds}"];
        ProcessOutcome scan = Expect.Success(await ChildProcess.RunAsync("sslscan", [.. options, new Uri(one.Node.Address).Authority]));
        XElement found = XDocument.Parse(scan.Output).Descendants("ssltest").Single();

        Assert.Equal(
            [
                ("ssl", "2", false),
                ("ssl", "3", false),
                ("tls", "1.0", false),
                ("tls", "1.1", false),
                ("tls", "1.2", true),
                ("tls", "1.3", true),
            ],
            found.Elements("protocol").Select(p => ((string)p.Attribute("type")!, (string)p.Attribute("version")!, Is(p, "enabled")))
        );
        Assert.Equal(
            Suites,
            found
                .Elements("cipher")
                .Select(c => $"{(string)c.Attribute("sslversion")!} {(string)c.Attribute("cipher")!}")
                .Order(StringComparer.Ordinal)
        );
        Assert.False(Is(Assert.Single(found.Elements("renegotiation")), "supported"));
        Assert.All(found.Elements("compression"), c => Assert.False(Is(c, "supported")));
    }

    [Fact]
    public async Task Hello_OfferingCompression_IsRefused()
    {
        HelloAnswer plain = await ClientHello.SendAsync(one.Node.Address, [X25519], [NoCompression]);
        HelloAnswer compressed = await ClientHello.SendAsync(one.Node.Address, [X25519], [Deflate, NoCompression]);

        Assert.Equal(new HelloAnswer(X25519, NoCompression), plain);
        Assert.Equal(HelloAnswer.Refused, compressed);
    }

    /// <summary>A node accepts the hybrid group if its system supports it. Otherwise it refuses the hello.</summary>
    [Fact]
    public async Task Hello_OfferingTheHybridGroupAlone_IsTakenWhereThePlatformHasIt()
    {
        HelloAnswer answer = await ClientHello.SendAsync(one.Node.Address, [X25519MlKem768], [NoCompression]);

        Assert.Equal(MLKem.IsSupported ? new HelloAnswer(X25519MlKem768, NoCompression) : HelloAnswer.Refused, answer);
    }

    private static bool Is(XElement element, string attribute) => (string?)element.Attribute(attribute) == "1";
}
