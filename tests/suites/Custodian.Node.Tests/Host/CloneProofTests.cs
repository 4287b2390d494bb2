using Custodian.Hsm.Tests;
using Custodian.Server;
using Net.Pkcs11Interop.Common;

namespace Custodian.Node.Tests.Host;

[Trait("Stage", "node")]
public sealed class CloneProofTests : IDisposable
{
    private readonly NodeOnDisk _node = new();

    /// <summary>A Luna partition that wraps private keys clones none. All records open with such a clone.</summary>
    [Fact]
    public async Task CheckProof_CloneLacksTheAuditKeyAlone_NamesTheCommandThatLetsItServe()
    {
        await DoneAsync("init");
        await DoneAsync("doctor", "--make-proof", _node["proof.json"]);
        DestroyFirst(KeyPurpose.Audit);

        string found = await DoneAsync("doctor", "--check-proof", _node["proof.json"], "--override", "data=elsewhere");

        Assert.Matches("(?m)^weaker +signs with that token's audit key +another audit key\n.*custodian keys rotate --purpose audit", found);
        Assert.DoesNotContain("UNFIT", found, StringComparison.Ordinal);
        Assert.Equal(ExitCode.Findings, (await _node.RunAsync("doctor")).Status);
        await DoneAsync("keys", "rotate", "--purpose", "audit");
        await DoneAsync("doctor");
    }

    [Fact]
    public async Task CheckProof_CloneLacksAnotherKey_IsNoClone()
    {
        await DoneAsync("init");
        await DoneAsync("keys", "rotate", "--purpose", "wrap");
        await DoneAsync("doctor", "--make-proof", _node["proof.json"]);
        DestroyFirst(KeyPurpose.Wrap);

        (int status, string found) = await _node.RunAsync("doctor", "--check-proof", _node["proof.json"], "--override", "data=elsewhere");

        Assert.Equal(ExitCode.Findings, status);
        Assert.Matches("(?m)^UNFIT .*lacks custodian/wrap/1", found);
    }

    public void Dispose() => _node.Dispose();

    private void DestroyFirst(KeyPurpose purpose)
    {
        using var module = Pkcs11Module.Acquire(SoftHsmDirectory.ModulePath);
        using Pkcs11Session session = TokenVersions.OpenSoftHsm();
        session.Login(CKU.CKU_USER, _node.Token.Pin.Bytes);
        TokenVersions.Destroy(session, purpose, 1);
        session.Logout();
    }

    private async Task<string> DoneAsync(params string[] command)
    {
        (int status, string said) = await _node.RunAsync(command);
        Assert.True(status == ExitCode.Done, said);
        return said;
    }
}
