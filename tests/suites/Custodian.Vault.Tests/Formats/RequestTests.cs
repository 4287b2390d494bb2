using System.Numerics;
using static Custodian.Vault.Tests.Formats.Questioning;

namespace Custodian.Vault.Tests.Formats;

/// <summary>A business's request, its links, and how a person's app learns who asks.</summary>
public sealed class RequestTests
{
    private static readonly string Link = RequestLink.Of(Signed, new Uri("https://app.example"));
    private static readonly Invitation Published = new(Bank.Account, Bank.Signing.Public.Thumbprint);

    [Fact]
    public void Request_InEitherLink_IsReadWhole()
    {
        Assert.Equal($"https://app.example/#request={Signed.Jws}", Link);
        foreach (string link in (string[])[Link, RequestLink.Of(Signed)])
        {
            SignedRequest read = RequestLink.Open(link, Person.Vault, Now, allowTrial: false);
            read.Verify(ContactFile.Read(Published.ToJson()), Bank.Keys);
            Assert.Equal<RequestItem>(Request.Items, read.Request.Items);
            Assert.Equal(Request, read.Request with { Items = Request.Items });
        }
    }

    [Fact]
    public void Verify_OfARequestInTheNameOfAnothersDomain_IsRefused()
    {
        SignedRequest own = (Request with { Asker = Mallory.Account }).Sign(Mallory.Signing);
        Assert.Equal(RequestFault.NotTheDomains, FaultOf(() => own.Verify(Published, Mallory.Keys)));
        Assert.Equal(
            RequestFault.NotTheDomains,
            FaultOf(() => own.Verify(Published with { Signing = Mallory.Signing.Public.Thumbprint }, Mallory.Keys))
        );
        Assert.Equal(RequestFault.WrongSignature, FaultOf(() => Request.Sign(Mallory.Signing).Verify(Published, Bank.Keys)));
    }

    [Fact]
    public void Verify_WithKeysThatTheVaultPutInBetween_IsRefused()
    {
        SignedRequest forged = Request.Sign(Mallory.Signing);
        Assert.Equal(RequestFault.NotTheDomains, FaultOf(() => forged.Verify(Published, Mallory.Keys with { Account = Bank.Account })));
    }

    [Theory]
    [InlineData(" Bank.EXAMPLE ", "bank.example")]
    [InlineData("b\u0430nk.example", "xn--bnk-6cd.example")]
    public void Domain_AsABusinessTypesIt_BecomesAsciiInLowerCase(string typed, string name)
    {
        var domain = RequestDomain.Parse(typed, allowTrial: false);
        Assert.Equal(name, domain.Name);
        Assert.Equal($"https://{name}/.well-known/custodian-contact.json", domain.ContactFile.AbsoluteUri);
        Assert.Equal($"https://{name}/a%20b?c=d", domain.ReturnOf(new Uri($"https://{typed.Trim()}:443/a b?c=d")));
    }

    [Theory]
    [InlineData("")]
    [InlineData("https://bank.example")]
    [InlineData("bank.example/path")]
    [InlineData("bank..example")]
    [InlineData("0x7f.1")]
    [InlineData("[::1]")]
    [InlineData("localhost")]
    [InlineData("localhost:0")]
    public void Domain_ThatIsNoDnsName_IsRefused(string typed) =>
        Assert.Equal("request.domain", FieldOf(() => RequestDomain.Parse(typed, allowTrial: true)));

    [Fact]
    public void Domain_OfATrial_NeedsTheOption()
    {
        Assert.Equal("request.domain", FieldOf(() => RequestDomain.Parse("localhost:5000", allowTrial: false)));
        var domain = RequestDomain.Parse("localhost:5000", allowTrial: true);
        Assert.Equal("http://localhost:5000/.well-known/custodian-contact.json", domain.ContactFile.AbsoluteUri);
        Assert.Equal("http://localhost:5000/done", domain.ReturnOf(new Uri("http://localhost:5000/done")));
        Assert.Equal("request.return", FieldOf(() => domain.ReturnOf(new Uri("http://localhost:50001/done"))));
    }

    [Theory]
    [InlineData("https://www.bank.example/")]
    [InlineData("https://bank.example:8443/")]
    [InlineData("https://bank.example\\@evil.example/")]
    [InlineData("https://bank.example/\n")]
    [InlineData("/done")]
    public void Sign_WithAReturnElsewhere_IsRefused(string address) =>
        Assert.Equal("request.return", FieldOf(() => (Request with { Return = address }).Sign(Bank.Signing)));

    [Fact]
    public void Sign_BeyondALimit_NamesTheField()
    {
        (ConsentRequest Wrong, string Field)[] cases =
        [
            (Request with { Items = [] }, "request.items"),
            (Request with { Items = [new("")] }, "request.items[0].kind"),
            (Request with { Reference = new string('r', 129) }, "request.reference"),
            (Request with { ReadFor = ConsentRequest.MaxReadFor + 1 }, "request.read_for"),
            (Request with { Expires = Now }, "request.expires"),
            (Request with { Terms = Request.Terms with { Text = new string('t', 6000) } }, "request"),
        ];
        Assert.All(cases, one => Assert.Equal(one.Field, FieldOf(() => one.Wrong.Sign(Bank.Signing))));
    }

    [Fact]
    public void Link_ForAnAppWithoutTlsOrAQrCode_HasItsLimits()
    {
        Assert.Throws<ArgumentException>(() => RequestLink.Of(Signed, new Uri("http://app.example")));
        Assert.Throws<ArgumentException>(() => RequestLink.Of(Signed, new Uri("https://app.example/#/start")));
        Assert.True(RequestLink.FitsQrCode(new string('a', 2800)));
        Assert.False(RequestLink.FitsQrCode(new string('a', 2801)));
    }

    [Fact]
    public void Id_OfARequestWithTheSecondValidSignature_IsTheSame()
    {
        var order = new BigInteger(Convert.FromHexString("FFFFFFFF00000000FFFFFFFFFFFFFFFFBCE6FAADA7179E84F3B9CAC2FC632551"), true, true);
        string[] parts = Signed.Jws.Split('.');
        byte[] signature = Base64Text.Decode(parts[2]);
        byte[] s = (order - new BigInteger(signature.AsSpan(32), true, true)).ToByteArray(true, true);
        var twin = SignedRequest.ReadUnverified(
            $"{parts[0]}.{parts[1]}.{Base64Text.Encode([.. signature[..32], .. new byte[32 - s.Length], .. s])}"
        );
        Assert.NotEqual(Signed.Jws, twin.Jws);
        Assert.True(twin.IsSignedBy(Bank.Signing.Public));
        Assert.Equal(Signed.Id, twin.Id);
    }

    [Fact]
    public void Find_InMessagesThatWrapAndDecorateTheLink_GivesTheRequest()
    {
        var draws = new Draws("wrapped requests");
        for (int i = 0; i < 100; i++)
        {
            string link = draws.Pick([Link, Link.Replace("=", "=3D", StringComparison.Ordinal), "Custodian\u2011Request:" + Signed.Jws]);
            string breaker = draws.Pick(["\n", "\r\n> > ", "=\r\n", "\u200B", "\u00AD", " "]);
            string wrapped = string.Join(breaker, link.Chunk(draws.Between(5, 90)).Select(line => new string(line)));
            string message = draws.Pick(["", "Our request: <", "\uFEFF\""]) + wrapped + draws.Pick(["", ">.", ". Thanks", "\nBye"]);
            Assert.Equal(Signed.Jws, RequestLink.Find(message).Jws);
        }
    }

    [Fact]
    public void Find_OfALinkCutAnywhere_SaysSo()
    {
        for (int length = Link.IndexOf('=', StringComparison.Ordinal) + 1; length < Link.Length; length += 7)
        {
            Assert.Equal(RequestFault.Damaged, FaultOf(() => RequestLink.Find(Link[..length])));
        }

        Assert.Equal(RequestFault.TooLong, FaultOf(() => RequestLink.Find(Link + new string(' ', RequestLink.MaxTextLength))));
    }

    [Fact]
    public void Find_OfMutants_GivesNoOtherRequestThatVerifies()
    {
        foreach (string mutant in Mutants.OfText(Link, 200, "request links"))
        {
            AssertReadOrRefused<RequestRefusedException>(
                () =>
                {
                    SignedRequest read = RequestLink.Find(mutant);
                    read.Verify(Published, Bank.Keys);
                    Assert.Equal(Signed.Jws, read.Jws);
                    return read;
                },
                mutant
            );
        }
    }

    [Fact]
    public void Reading_OfMutatedPayloadsAndContactFiles_RefusesWithACause()
    {
        string[] parts = Signed.Jws.Split('.');
        foreach (string payload in Mutants.Of(Base64Text.Decode(parts[1]), 300, "requests").Select(bytes => Base64Text.Encode(bytes)))
        {
            AssertReadOrRefused<RequestRefusedException>(
                () => RequestLink.Find($"{parts[0]}.{payload}.{parts[2]}").Request.Domain.ContactFile,
                payload
            );
        }

        foreach (byte[] file in Mutants.Of(Published.ToJson(), 200, "contact files"))
        {
            AssertReadOrRefused<RequestRefusedException>(() => ContactFile.Read(file), Convert.ToHexString(file));
        }
    }

    [Fact]
    public void ContactFile_InAnotherEncodingOrTooLong_IsReadOrRefused()
    {
        Assert.Equal(Published, ContactFile.Read(Encoding.Unicode.GetBytes($"\uFEFF{Encoding.UTF8.GetString(Published.ToJson())}\r\n")));
        byte[] padded = [.. Published.ToJson(), .. Enumerable.Repeat((byte)' ', ContactFile.MaxSize)];
        Assert.Equal(RequestFault.NoContactFile, FaultOf(() => ContactFile.Read(padded)));
    }

    private static RequestFault FaultOf(Action action) => Assert.Throws<RequestRefusedException>(action).Fault;
}
