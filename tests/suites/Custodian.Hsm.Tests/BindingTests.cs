using System.Runtime.InteropServices;
using Net.Pkcs11Interop.Common;
using Net.Pkcs11Interop.LowLevelAPI80;
using Net.Pkcs11Interop.LowLevelAPI80.MechanismParams;

namespace Custodian.Hsm.Tests;

/// <summary>Checks that structure sizes match the module's headers, and that each return value gets the right class.</summary>
public sealed class BindingTests
{
    [Fact]
    public void Structures_OnLinux_HaveTheSizesOfTheHeaders()
    {
        Assert.Equal(24, Marshal.SizeOf<CK_MECHANISM>());
        Assert.Equal(24, Marshal.SizeOf<CK_ATTRIBUTE>());
        Assert.Equal(48, Marshal.SizeOf<CK_C_INITIALIZE_ARGS>());
        Assert.Equal(48, Marshal.SizeOf<CK_GCM_PARAMS>());
        Assert.Equal(40, Marshal.SizeOf<CK_ECDH1_DERIVE_PARAMS>());
        Assert.Equal(208, Marshal.SizeOf<CK_TOKEN_INFO>());
        Assert.Equal(32, Marshal.SizeOf<CK_SESSION_INFO>());
    }

    [Theory]
    [InlineData(HsmErrorClass.Session, new uint[] { 0xB0, 0xB3, 0x90, 0x91 })]
    [InlineData(HsmErrorClass.Login, new uint[] { 0x101 })]
    [InlineData(HsmErrorClass.Handle, new uint[] { 0x60, 0x82, 0xF0, 0x113 })]
    [InlineData(HsmErrorClass.Data, new uint[] { 0x20, 0x21, 0x40, 0x41, 0xC0, 0xC1, 0x110, 0x112, 0x63, 0x62, 0x71 })]
    [InlineData(HsmErrorClass.Ambiguous, new uint[] { 0x5, 0x6 })]
    [InlineData(HsmErrorClass.Fatal, new uint[] { 0x30, 0x31, 0x32, 0xE0, 0xE1, 0x190, 0x2, 0x54, 0x68, 0x7FFFFFFF })]
    [InlineData(HsmErrorClass.Pin, new uint[] { 0xA0, 0xA1, 0xA2, 0xA3, 0xA4 })]
    public void Classify_ReturnValue_IsOfTheClass(HsmErrorClass expected, uint[] values) =>
        Assert.All(values, value => Assert.Equal(expected, ReturnValue.Classify((CKR)value)));

    [Theory]
    [InlineData(0x32, "CKR_DEVICE_REMOVED (0x32)")]
    [InlineData(0xA0, "CKR_PIN_INCORRECT (0xA0)")]
    [InlineData(0x80000001, "CK_RV 0x80000001")]
    public void Describe_ReturnValue_NamesItAsTheStandardDoes(uint value, string expected) =>
        Assert.Equal(expected, ReturnValue.Describe((CKR)value));

    [Theory]
    [InlineData(HsmErrorClass.Session, true)]
    [InlineData(HsmErrorClass.Login, true)]
    [InlineData(HsmErrorClass.Handle, true)]
    [InlineData(HsmErrorClass.Data, false)]
    [InlineData(HsmErrorClass.Ambiguous, false)]
    [InlineData(HsmErrorClass.Fatal, false)]
    [InlineData(HsmErrorClass.Pin, false)]
    public void IsTransient_OfAClass_IsWhatMayPassByItself(HsmErrorClass errorClass, bool expected) =>
        Assert.Equal(expected, new HsmException(errorClass, 1, "C_Test", "Test.").IsTransient);
}
