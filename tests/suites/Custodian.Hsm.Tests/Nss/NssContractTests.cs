using static Net.Pkcs11Interop.Common.CKA;
using static Net.Pkcs11Interop.Common.CKK;
using static Net.Pkcs11Interop.Common.CKO;

namespace Custodian.Hsm.Tests.Nss;

public sealed class NssContractTests(OpenNss fixture) : HsmContract(fixture.Hsm), IClassFixture<OpenNss>
{
    [Fact]
    public void CreateKeys_ModuleThatTakesFewerProtections_SaysWhichItDidNot()
    {
        var wrap = fixture.Keys.Single(key => key.Label == "custodian/wrap/1");

        Assert.Contains("whoever holds the PIN can unwrap keys as extractable", wrap.Missing);
    }

    [Fact]
    public void RequireSeal_KeyThatWasImported_IsRefused()
    {
        using var session = fixture.OpenSession();
        using var known = new AttributeTemplate()
            .Add(CKA_CLASS, CKO_SECRET_KEY)
            .Add(CKA_KEY_TYPE, CKK_AES)
            .Add(CKA_TOKEN, false)
            .Add(CKA_PRIVATE, true)
            .Add(CKA_SENSITIVE, true)
            .Add(CKA_EXTRACTABLE, false)
            .Add(CKA_ENCRYPT, true)
            .Add(CKA_DECRYPT, true)
            .Add(CKA_VALUE, new byte[32]);

        var failure = Assert.Throws<HsmException>(() => KeyPolicy.RequireSeal(session, session.Create(known), "custodian/seal/1"));

        Assert.Contains("CKA_ALWAYS_SENSITIVE off", failure.Message, StringComparison.Ordinal);
    }
}
