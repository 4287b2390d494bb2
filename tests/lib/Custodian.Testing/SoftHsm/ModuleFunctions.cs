using System.Reflection;
using System.Runtime.InteropServices;
using Net.Pkcs11Interop.LowLevelAPI80;

namespace Custodian.Hsm.Tests.SoftHsm;

/// <summary>The module's functions that the product calls. The names are those of Pkcs11Interop, without <c>C_</c>.</summary>
internal enum Function
{
    GetSlotList,
    GetTokenInfo,
    GetMechanismList,
    InitToken,
    InitPIN,
    OpenSession,
    CloseSession,
    GetSessionInfo,
    Login,
    Logout,
    CreateObject,
    CopyObject,
    DestroyObject,
    GetAttributeValue,
    SetAttributeValue,
    FindObjectsInit,
    FindObjects,
    FindObjectsFinal,
    EncryptInit,
    Encrypt,
    DecryptInit,
    Decrypt,
    SignInit,
    Sign,
    GenerateKey,
    GenerateKeyPair,
    WrapKey,
    UnwrapKey,
    DeriveKey,
    GenerateRandom,
}

/// <summary>
/// Reads and replaces the function pointers of a loaded library. Pkcs11Interop keeps them in private fields. Its version is pinned in this
/// repository, so an update that renames the fields fails here at once.
/// </summary>
internal sealed class ModuleFunctions(Pkcs11Library library)
{
    private const BindingFlags Hidden = BindingFlags.NonPublic | BindingFlags.Instance;

    private readonly object _delegates = typeof(Pkcs11Library).GetField("_delegates", Hidden)!.GetValue(library)!;

    internal nint this[Function function]
    {
        get => Marshal.GetFunctionPointerForDelegate((Delegate)FieldOf(function).GetValue(_delegates)!);
        set => FieldOf(function).SetValue(_delegates, Marshal.GetDelegateForFunctionPointer(value, FieldOf(function).FieldType));
    }

    private FieldInfo FieldOf(Function function) => _delegates.GetType().GetField($"C_{function}", Hidden)!;
}
