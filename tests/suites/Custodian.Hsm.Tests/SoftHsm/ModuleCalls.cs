using Net.Pkcs11Interop.Common;

namespace Custodian.Hsm.Tests.SoftHsm;

/// <summary>Calls that the binding never makes. They show how other software in the process can affect a node's sessions.</summary>
internal static class ModuleCalls
{
    /// <summary>Closes all sessions of the process at the token, as a network HSM does when its connection drops.</summary>
    public static void CloseAllSessions(string label)
    {
        using var module = Pkcs11Module.Acquire(SoftHsmDirectory.ModulePath);
        Assert.Equal(CKR.CKR_OK, module.Library.C_CloseAllSessions(TokenChoice.Find(module, label).Id));
    }

    public static void Logout(string label)
    {
        using var module = Pkcs11Module.Acquire(SoftHsmDirectory.ModulePath);
        using var session = module.OpenSession(TokenChoice.Find(module, label));
        session.Logout();
    }
}
