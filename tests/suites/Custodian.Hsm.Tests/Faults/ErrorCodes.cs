using Net.Pkcs11Interop.Common;

namespace Custodian.Hsm.Tests.Faults;

/// <summary>Every return value that has a class, and some that have none.</summary>
internal static class ErrorCodes
{
    internal const ulong DeviceRemoved = 0x32;
    internal const ulong TokenNotPresent = 0xE0;
    internal const ulong SessionCount = 0xB1;

    /// <summary>A vendor's own.</summary>
    internal const ulong UnknownToTheStandard = 0x80000001;

    internal static IReadOnlyDictionary<HsmErrorClass, ulong[]> ByClass { get; } =
        new Dictionary<HsmErrorClass, ulong[]>
        {
            [HsmErrorClass.Session] = [0x90, 0x91, 0xB0, SessionCount, 0xB3],
            [HsmErrorClass.Login] = [0x101],
            [HsmErrorClass.Handle] = [0x60, 0x82, 0xF0, 0x113],
            [HsmErrorClass.Data] = [0x20, 0x21, 0x40, 0x41, 0x62, 0x63, 0x71, 0xC0, 0xC1, 0x110, 0x112],
            [HsmErrorClass.Ambiguous] = [0x5, 0x6],
            [HsmErrorClass.Fatal] = [0x2, 0x30, 0x31, DeviceRemoved, TokenNotPresent, 0xE1, 0x190, 0x54, 0x68, 0x70, UnknownToTheStandard],
            [HsmErrorClass.Pin] = [0xA0, 0xA1, 0xA2, 0xA3, 0xA4],
        };

    internal static IEnumerable<ulong> All => ByClass.Values.SelectMany(codes => codes);

    /// <summary>One return value of each class; in the long run, all of them.</summary>
    internal static IEnumerable<ulong> Sample(Draws draws) => Effort.IsLong ? All : ByClass.Values.Select(codes => draws.Pick(codes));

    internal static HsmErrorClass ClassOf(ulong code) => ByClass.Single(pair => pair.Value.Contains(code)).Key;

    /// <summary>
    /// The class where the call got a blob from outside: a vendor may say with a code of its own that the blob is forged.
    /// </summary>
    internal static HsmErrorClass ClassOfBlob(ulong code) => code == UnknownToTheStandard ? HsmErrorClass.Ambiguous : ClassOf(code);

    internal static string Describe(ulong code) => ReturnValue.Describe((CKR)code);
}
